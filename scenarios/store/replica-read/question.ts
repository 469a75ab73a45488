/** A node comes back with an old copy. What does a client read? */
import { ms } from '../../../sim-core/base/time.ts';
import { apart, saidIn, timeFrom } from '../../../sim-core/run/played.ts';
import { drop, prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  stop: { kind: 'restart', node: 'N2' },

  ask: () => ({
    text: prose`While N2 was away, A changed *roadster* to *sedan*, and was told ok. Now N2 is back
      with its old copy, and B reads three times. What will B see?`,
    choices: [
      { text: 'always *sedan*', because: 'The change was made long ago.' },
      { text: '*roadster*, and later *sedan*', because: 'N2 has to catch up first.' },
      { text: '*sedan*, and later *roadster*', because: 'Another node may answer each time.' },
    ],
  }),

  tell(run) {
    const reads = run.all({ kind: 'end', node: 'B', type: 'get' });
    const values = reads.map((read) => saidIn(read, 'value'));
    const old = values.indexOf('roadster');
    const right = old < 0 ? 0 : values.slice(0, old).includes('sedan') ? 2 : 1;
    const back = { kind: 'restart', node: 'N2' } as const;
    const told =
      run
        .all({ kind: 'deliver', node: 'N2', type: 'replicate', after: back })
        .find((event) => saidIn(event, 'entries').includes('sedan')) ?? null;
    const asked = run.first({ kind: 'deliver', node: 'N2', peer: 'B', type: 'get' });
    const isLate = (asked?.index ?? Infinity) > (told?.index ?? Infinity);
    const by = apart(asked, told);
    return {
      right,
      happened: `B read *${values.join('*, *')}*.`,
      because:
        right > 0
          ? `B asked N2 ${by} before the change reached it.`
          : asked && !isLate
            ? 'N2 said that it was the wrong node, as long as it was not up to date.'
            : asked
              ? `B asked N2 only ${by} after the change had reached it.`
              : 'B never asked N2: the other nodes answered.',
      decides: asked ?? told,
      label: asked ? `${by} ${isLate ? 'after' : 'before'} the change` : 'N2 is up to date',
      shows: right > 0 ? (reads[old] ?? null) : (reads.at(-1) ?? null),
      measure: timeFrom(told, asked),
    };
  },

  often: {
    ask: 'In how many of 100 runs does B read the old one?',
    counts: [1, 2],
    yes: 'showed B the old one',
    no: 'showed B nothing old',
    by: { title: 'When B first asked N2, from the arrival of the change there', unit: 'ms' },
  },
  next: {
    ask: 'Which one message, moved, would show B nothing old?',
    answer: 'Its last `get`, 10 ms later. By then N2 has the change.',
    change: { ...drop('B', 'N2', 'get'), do: 'delay', by: ms(10) },
  },
};

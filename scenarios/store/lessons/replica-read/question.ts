/** Question: a node restarts with a stale copy. What does a client read? */
import { ms } from '../../../../sim-core/base/time.ts';
import { formatGap, getField, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { drop, prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'restart', node: 'N2' },

  ask: () => ({
    text: prose`While N2 was down, A changed *roadster* to *sedan* and got *ok*. Now N2 restarts
      with its old copy, and B reads \`car\` three times, at random moments.`,
    choices: [
      {
        text: 'All three reads return *sedan*',
        because: 'The write was acknowledged before B started.',
      },
      {
        text: 'The first read returns *roadster*',
        because: 'N2 has to catch up first.',
        violates: 'reads-the-newest',
      },
      {
        text: 'The first read returns *sedan*, and a later one *roadster*',
        because: 'A different node serves each read.',
        violates: 'reads-the-newest',
      },
      {
        text: 'The reads find that `car` does not exist',
        because: 'N2 lost its copy in the crash.',
        whyNot: 'N2 restarts with the copy on its disk, so every copy has some value.',
      },
    ],
  }),
  order: [0, 3, 1, 2],
  sampled,

  tell(run) {
    const reads = run.all({ kind: 'end', node: 'B', type: 'get' });
    const values = reads.map((read) => getField(read, 'value'));
    const old = values.indexOf('roadster');
    const right = old < 0 ? 0 : values.slice(0, old).includes('sedan') ? 2 : 1;
    const restart = { kind: 'restart', node: 'N2' } as const;
    const catchUp =
      run
        .all({ kind: 'deliver', node: 'N2', type: 'replicate', after: restart })
        .find((event) => getField(event, 'entries').includes('sedan')) ?? null;
    const request = run.first({ kind: 'deliver', node: 'N2', peer: 'B', type: 'get' });
    const isLate = (request?.index ?? Infinity) > (catchUp?.index ?? Infinity);
    const by = formatGap(request, catchUp);
    return {
      right,
      happened: `B read *${values.join('*, *')}*.`,
      because:
        right > 0
          ? `B asked N2 ${by} before the change reached N2.`
          : request && !isLate
            ? 'Until N2 was up to date, it replied “wrong node”.'
            : request
              ? `B did not ask N2 until ${by} after the change had reached N2.`
              : 'B never asked N2. The other nodes served B’s reads.',
      decides: request ?? catchUp,
      label: request ? `${by} ${isLate ? 'after' : 'before'} the change` : 'N2 is up to date',
      shows: right > 0 ? (reads[old] ?? null) : (reads.at(-1) ?? null),
      measure: timeFrom(catchUp, request),
    };
  },

  often: {
    ask: 'In how many of 100 runs does B read the stale value?',
    counts: [1, 2],
    yes: 'gave B the stale value',
    no: 'gave B no stale value',
    by: { title: 'B’s first request to N2, relative to the arrival of the change', unit: 'ms' },
  },
  next: {
    ask: 'Which single message could you delay so that B reads nothing stale?',
    answer: 'B’s last `get`, by 10 ms. By then N2 has the change.',
    change: { ...drop('B', 'N2', 'get'), do: 'delay', by: ms(10) },
  },
};

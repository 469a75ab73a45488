/** A looks at a car, and buys it later. Is it the same car? */
import { ms } from '../../../sim-core/base/time.ts';
import { drop, prose, type Question } from '../../vocabulary.ts';
import { arrival } from '../arrivals.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'A', type: 'get' },

  ask: () => ({
    text: prose`A wants a roadster. It looks at the \`car\`, thinks about it, and buys it if it is
      still there. What will A get?`,
    choices: [
      { text: 'the car that it saw', because: 'The store compares before it sells.' },
      { text: 'another roadster', because: 'One roadster looks like another.' },
      { text: 'none', because: 'Another client may be faster.' },
    ],
  }),

  tell(run) {
    const look = arrival(run, 'A', 'get');
    const order = arrival(run, 'A', 'compare_and_swap');
    const has = run.first({ kind: 'fact', node: 'A', type: 'holds' });
    const changes = run.all({ kind: 'fact', type: 'committed' }).filter(({ index }) => {
      return index > (look?.index ?? 0) && index < (order?.index ?? 0);
    });
    return {
      ...toldOf(has !== null, order ? changes.length : null),
      decides: changes.at(-1) ?? order ?? look,
      shows: run.last({ kind: 'end', node: 'A' }),
      measure: order ? changes.length : null,
    };
  },

  often: {
    ask: 'In how many of 100 runs does A get another car than it saw?',
    counts: [1],
    yes: 'sold A another car',
    no: 'sold A the car that it saw, or none',
    by: { title: 'How often the car changed between A’s look and its order', unit: 'times' },
  },
  next: {
    ask: 'Which one message, moved, would save A from this?',
    answer: 'That of C, 10 ms later. Then A is refused.',
    change: { ...drop('C', 'server', 'compare_and_swap'), do: 'delay', by: ms(10) },
  },
};

/** @param changes how often the car changed while A was thinking; null: A did not order it */
function toldOf(hasOne: boolean, changes: number | null) {
  if (hasOne && changes === 0) {
    return {
      right: 0,
      happened: 'A got the car that it saw.',
      because: 'Nothing had changed while A was thinking.',
      label: 'still the same car',
    };
  }
  if (hasOne) {
    return {
      right: 1,
      happened: 'A got another roadster.',
      because: prose`While A was thinking, B took the first one away, and C brought a second one.
        The store compared *roadster* with *roadster*.`,
      label: 'another roadster',
    };
  }
  const refused = { right: 2, happened: 'A got no car.', label: 'not the car that A wants' };
  if (changes === null) {
    return { ...refused, because: 'B had been there already. A saw that, and did not order.' };
  }
  return {
    ...refused,
    because:
      changes === 1
        ? 'While A was thinking, B took it away. A was refused.'
        : 'There was a roadster again, but with another number. A was refused.',
  };
}

/** Question: A reads a car and buys it later. Does it get the same car? */
import { ms } from '../../../../sim-core/base/time.ts';
import { drop, prose, type Question } from '../../../shared/vocabulary.ts';
import { arrivals, firstArrival } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'begin', node: 'A', type: 'get' },

  ask: () => ({
    text: prose`A reads \`car\` and, if it sees the *roadster*, tries once to buy it a little
      later. At any time B may swap the roadster for a *sedan*, and C may swap the sedan for
      another *roadster*.`,
    choices: [
      { text: 'A buys the roadster that it saw', because: 'The store compares before it sells.' },
      {
        text: 'A buys a roadster that it never saw',
        because: 'One roadster looks like another.',
        whyNot: 'The second roadster has a higher version number, so A’s comparison fails.',
        violates: 'fooled',
      },
      { text: 'A buys no car', because: 'Another client is faster.' },
      {
        text: 'A buys the sedan',
        because: 'The car changes after A has read it.',
        whyNot:
          'The server compares and swaps in one step, and *sedan* does not match what A read.',
      },
    ],
  }),
  order: [3, 0, 1, 2],
  sampled,

  tell(run) {
    const swap = firstArrival(run, 'A', 'compare_and_swap');
    // A reads again if a reply is lost.
    const read = arrivals(swap ? run.before(swap) : run, 'A', 'get').at(-1) ?? null;
    const purchase = run.first({ kind: 'fact', node: 'A', type: 'holds' });
    const changes = run.all({ kind: 'fact', type: 'committed' }).filter(({ index }) => {
      return index > (read?.index ?? 0) && index < (swap?.index ?? 0);
    });
    return {
      ...describeOutcome(purchase !== null, swap ? changes.length : null),
      decides: changes.at(-1) ?? swap ?? read,
      shows: run.last({ kind: 'end', node: 'A' }),
      measure: swap ? changes.length : null,
    };
  },

  often: {
    ask: 'In how many of 100 runs does A get a different car from the one it saw?',
    counts: [1],
    yes: 'sold A a different car',
    no: 'sold A the car that it saw, or none',
    by: { title: 'Changes to the car between A’s read and its swap', unit: 'times' },
  },
  next: {
    ask: 'Which single message could you delay so that A does not get a different car?',
    answer: 'C’s swap, by 10 ms. A’s swap is then rejected.',
    change: { ...drop('C', 'server', 'compare_and_swap'), do: 'delay', by: ms(10) },
  },
};

/** @param changes number of changes while A was thinking, or null if A did not try to buy */
function describeOutcome(hasCar: boolean, changes: number | null) {
  if (hasCar && changes === 0) {
    return {
      right: 0,
      happened: 'A bought the roadster that it had seen.',
      because: 'Nothing changed while A was thinking.',
      label: 'still the same car',
    };
  }
  if (hasCar) {
    return {
      right: 1,
      happened: 'A bought a roadster that it had never seen.',
      because: prose`While A was thinking, B took the first roadster and C added a second one. The
        store compared *roadster* with *roadster*.`,
      label: 'another roadster',
    };
  }
  const noCar = { right: 2, happened: 'A bought no car.', label: 'not the car that A wants' };
  if (changes === null) {
    return {
      ...noCar,
      because: 'B had already taken the roadster. A saw that and did not try to buy.',
    };
  }
  return {
    ...noCar,
    because:
      changes === 1
        ? 'B took the car while A was thinking, so A’s swap was rejected.'
        : 'The entry held a roadster again, but with a different version, so A’s swap was ' +
          'rejected.',
  };
}

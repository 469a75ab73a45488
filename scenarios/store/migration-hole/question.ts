/** An entry is on its way to another node. What is a client told that puts it once more? */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

/** Why N3 knows of the car, whenever it is asked. */
const WAITS: Readonly<Record<string, string>> = {
  'copy-then-join': 'N3 had got its entries before it joined.',
  'copy-hand-over-join': 'N3 had got its entries before it joined.',
  'try-again': 'N3 answered only when it had all its entries.',
};

export const question: Question = {
  stop: { kind: 'begin', node: 'B', type: 'put' },

  ask: () => ({
    text: prose`There is a \`car\` already, on N1. A new node, N3, is to have it from now on. B puts
      another \`car\`. What will B be told?`,
    choices: [
      { text: 'that there is one already', because: 'The store has it, on one node or the other.' },
      { text: 'ok', because: 'The new node may not have it yet.' },
      { text: 'that it cannot be done now', because: 'Nothing works while data moves.' },
    ],
  }),

  tell(run) {
    const end = run.first({ kind: 'end', node: 'B', type: 'put' });
    const isOk = end?.why === 'ok';
    const puts = run.all({ kind: 'deliver', peer: 'B', type: 'put' });
    const put = puts.filter(({ index }) => index < (end?.index ?? 0)).at(-1) ?? null;
    const car = firstCarAt(run, isOk);
    return {
      right: isOk ? 1 : saidIn(end, 'error') === 'alias_already_exists' ? 0 : 2,
      happened: isOk ? 'B was told ok. Now there are two cars.' : 'B was told that there is one.',
      because:
        put?.node !== 'N3'
          ? 'N1 answered, and it still had the `car`.'
          : isOk
            ? prose`B’s \`put\` reached N3 ${apart(put, car)} before the \`car\` did. N3 has to
              overwrite one of the two.`
            : (WAITS[run.variant] ?? `B’s \`put\` reached N3 ${apart(put, car)} after a \`car\`.`),
      decides: put,
      label: `${put?.node ?? ''} gets B’s put`,
      shows: end,
      measure: put?.node === 'N3' ? timeFrom(car, put) : null,
    };
  },

  often: {
    ask: 'In how many of 100 runs is B told ok?',
    counts: [1],
    yes: 'told B ok',
    no: 'told B that there is one',
    by: { title: 'When B’s `put` reached N3, from the arrival of the `car` there', unit: 'ms' },
  },
  next: {
    ask: 'Whose claim is broken?',
    answer: 'B’s: it was told ok, and its car is overwritten. The store lost an entry.',
  },
};

/** When N3 had a car: the one that was there before, or one that A stored there meanwhile. */
function firstCarAt(run: Played, isWithoutA: boolean): TraceEvent | null {
  const at = { kind: 'deliver', node: 'N3' } as const;
  const moved = run.first({ ...at, type: 'migrant', data: { alias: 'car' } });
  const written = isWithoutA ? null : run.first({ ...at, peer: 'A', type: 'update' });
  return written && written.index < (moved?.index ?? Infinity) ? written : moved;
}

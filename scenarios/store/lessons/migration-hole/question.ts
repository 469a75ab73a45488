/** Question: a client puts an entry that is migrating to another node. What is the reply? */
import {
  formatGap,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

/** Explanations for the variants in which N3 always knows about the car. */
const WHY_N3_KNOWS: Readonly<Record<string, string>> = {
  'copy-then-join': 'N3 had fetched its entries before it joined.',
  'copy-hand-over-join': 'N3 had fetched its entries before it joined.',
  'try-again': 'N3 served requests only once it had all its entries.',
};

export const question: Question = {
  stop: { kind: 'begin', node: 'B', type: 'put' },

  ask: () => ({
    text: prose`\`car\` already exists. At about the time of the move, B tries to create it with
      \`put\`, which fails if the serving node has the key. No node fails, and B retries until
      some node serves the request.`,
    choices: [
      {
        text: 'B is told that `car` already exists',
        because: 'The store has it, on one node or the other.',
      },
      {
        text: 'B gets *ok* and creates a second `car`',
        because: 'The new owner does not have the entry yet.',
        whyNot: 'N3 serves `car` only once it has a copy of the entry.',
        violates: 'never-two-successful-puts',
      },
      {
        text: 'B never gets an answer, because no node owns `car`',
        because: 'N1 has let go before N3 has taken over.',
        whyNot: 'Either N1 or N3 owns `car`, and B retries until it reaches the owner.',
      },
    ],
  }),
  order: [2, 1, 0],
  sampled,

  tell(run) {
    const end = run.first({ kind: 'end', node: 'B', type: 'put' });
    const isOk = end?.why === 'ok';
    const puts = run.all({ kind: 'deliver', peer: 'B', type: 'put' });
    const put = puts.filter(({ index }) => index < (end?.index ?? 0)).at(-1) ?? null;
    const car = findFirstCar(run, isOk);
    return {
      right: isOk ? 1 : getField(end, 'error') === 'alias_already_exists' ? 0 : 2,
      happened: isOk
        ? 'B got *ok*, and so created a second `car`.'
        : 'B’s put failed because the entry already exists.',
      because:
        put?.node !== 'N3'
          ? 'N1 handled the request, and it still had the `car`.'
          : isOk
            ? prose`B’s \`put\` reached N3 ${formatGap(put, car)} before the \`car\` did. N3 has to
              overwrite one of the two.`
            : (WHY_N3_KNOWS[run.variant] ??
              `B’s \`put\` reached N3 ${formatGap(put, car)} after N3 had received a \`car\`.`),
      decides: put,
      label: `${put?.node ?? ''} gets B’s put`,
      shows: end,
      measure: put?.node === 'N3' ? timeFrom(car, put) : null,
    };
  },

  often: {
    ask: 'In how many of 100 runs does B’s put succeed?',
    counts: [1],
    yes: 'accepted B’s put',
    no: 'rejected B’s put',
    by: { title: 'Arrival of B’s `put` at N3, relative to the arrival of `car`', unit: 'ms' },
  },
  next: {
    ask: 'Who turns out to be wrong?',
    answer: 'B. Its put succeeded, but its car is overwritten. The store lost an entry.',
  },
};

/** Returns the event that first gave N3 a car: the migrated entry, or an earlier update from A. */
function findFirstCar(run: RunHistory, ignoreA: boolean): TraceEvent | null {
  const at = { kind: 'deliver', node: 'N3' } as const;
  const moved = run.first({ ...at, type: 'migrant', data: { alias: 'car' } });
  const written = ignoreA ? null : run.first({ ...at, peer: 'A', type: 'update' });
  return written && written.index < (moved?.index ?? Infinity) ? written : moved;
}

/** The guesses that reading a history takes. Each has a second reading, for `decide.ts`. */
import type { Json } from '../../../base/json.ts';
import {
  adviseAssuming,
  ASSUMPTIONS,
  type Assumption,
} from '../../../checkers/claims/assumptions.ts';
import { formatTyped } from '../../../checkers/models/format-value.ts';
import { advise } from '../../../checkers/claims/remedies.ts';
import type { Checkable, Guess } from '../checkable.ts';
import type { ImportOptions } from '../source.ts';
import type { History, Operation } from './history.ts';
import { applyAssumptions, findEarlyEntry, isFailedTimeout } from './reading.ts';
import { KEY_READINGS, ORDERINGS } from './reading.ts';
import type { WrittenValues } from './written-values.ts';

/** Returns the same history with these further options, or null if it then cannot be checked. */
export type Reread = (options: ImportOptions) => Checkable | null;

interface Choice extends Pick<Guess, 'detail' | 'undermines'> {
  readonly taken: Assumption;
  readonly other: Assumption;
}

/** Returns nothing if the user has stated either assumption. */
export function guessBetween(
  { taken, other, ...guess }: Choice,
  { assume = [] }: ImportOptions,
  reread: Reread,
): Guess[] {
  if (assume.includes(taken) || assume.includes(other)) return [];
  return [
    {
      ...guess,
      condition: ASSUMPTIONS[other],
      detail:
        `${guess.detail} ${advise('assume')} ${other} if so, ` +
        `${advise('orAssume')} ${taken} if not.`,
      settledBy: [taken, other],
      reread: () => reread({ assume: [...assume, other] }),
    },
  ];
}

export function guessOrder(history: History, options: ImportOptions, reread: Reread): Guess[] {
  if (ORDERINGS.some(({ assumption }) => options.assume?.includes(assumption))) return [];
  return ORDERINGS.flatMap((ordering) => {
    const early = findEarlyEntry(history.source.entries, ordering);
    if (!early) return [];
    const detail = `In the file, ${ordering.field} runs backwards on line ${early.line}.`;
    const choice = { taken: 'file-order', other: ordering.assumption } as const;
    const guesses = guessBetween({ ...choice, detail, undermines: 'both' }, options, reread);
    if (guesses.length === 0 || applyAssumptions(history, [ordering.assumption]).ok) return guesses;
    const settledBy = [choice.taken];
    const problem = `In that order, the calls do not pair up. Correct ${ordering.field}.`;
    const advice = `${detail} ${problem} ${adviseAssuming(settledBy)}`;
    return guesses.map((guess) => ({ ...guess, detail: advice, settledBy }));
  });
}

/** Lists the guesses about a Jepsen history's keys, written values and timeouts. */
export function guessMeanings(
  { history, conflict }: WrittenValues,
  options: ImportOptions,
  reread: Reread,
): Guess[] {
  const { keySource, operations, lineOf } = history;
  const keys = KEY_READINGS[keySource];
  const timeout = operations.find(isFailedTimeout);
  const choices: (Choice | undefined)[] = [
    keys && { ...keys, detail: 'No entry has a :key.', undermines: 'both' },
    conflict && {
      ...conflict,
      detail: `Invocation and completion differ on line ${lineOf(conflict.example.ended)}.`,
      undermines: 'both',
    },
    timeout && {
      ...TIMEOUTS,
      detail: `Line ${lineOf(timeout.ended)} has one. Log a timeout as :info.`,
    },
  ];
  return choices.flatMap((choice) => (choice ? guessBetween(choice, options, reread) : []));
}

export const TIMEOUTS = {
  taken: 'failed-timeouts',
  other: 'open-timeouts',
  undermines: 'violated',
} as const;

/** Checking a failed call as a result can only add a violation. */
export const ERRORS = {
  taken: 'other-errors',
  other: 'state-errors',
  undermines: 'holds',
} as const;

export function guessInitialZero(reread: Reread): Guess {
  return {
    condition: 'the registers start empty',
    detail: `The initial 0 is a guess. ${advise('confirmZero')}`,
    undermines: 'holds',
    reread: () => reread({ initial: null }),
  };
}

/**
 * @param observed for some keys, a value that an operation saw and that no operation wrote
 * @param isWorkload true if all keys share one initial state
 */
export function guessInitialEmpty(
  observed: ReadonlyMap<Operation, Json>,
  { lineOf }: History,
  reread: Reread,
  isWorkload = false,
): Guess[] {
  const [first] = observed;
  if (!first) return [];
  const [operation, value] = first;
  const initialByKey = Object.fromEntries([...observed].map(([{ key }, one]) => [key, one]));
  const other = isWorkload ? { initial: value } : { initialByKey };
  return [
    {
      condition: 'the objects do not start empty',
      detail:
        `Line ${lineOf(operation.ended)} observes ${formatTyped(value)}, which nobody wrote. ` +
        advise('stateInitial'),
      undermines: 'violated',
      reread: () => reread(other),
    },
  ];
}

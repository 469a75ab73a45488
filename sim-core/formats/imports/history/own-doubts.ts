/** The doubts about a history in Lightcone's own format, which states all but why calls failed. */
import { adviseAssuming } from '../../../checkers/claims/assumptions.ts';
import { isCausal } from '../../../checkers/consistency.ts';
import type { HistoryOperation } from '../../../checkers/histories/history.ts';
import type { HistoryFile } from '../../exchange/history-file.ts';
import { describeFailure, describeUnknownError } from '../../exchange/history-warnings.ts';
import {
  findMeantError,
  hasUnknownError,
  isLoggedTimeout,
} from '../../exchange/history-warnings.ts';
import { isMiss } from '../../exchange/history-warnings.ts';
import type { Checkable, Gap, Guess } from '../checkable.ts';
import type { ImportOptions } from '../source.ts';
import { ERRORS, guessBetween, TIMEOUTS } from './guesses.ts';

interface Context {
  readonly gaps?: readonly Gap[];
  /** The guesses that parsing took. */
  readonly guesses?: readonly Guess[];
  /** The same operations with the events' numbers in the file, if those differ. */
  readonly original?: HistoryFile;
}

export function addOwnDoubts(
  given: HistoryFile,
  options: ImportOptions,
  { gaps = [], guesses: taken = [], original = given }: Context = {},
): HistoryFile & Pick<Checkable, 'doubts'> {
  const { model, operations } = original;
  const { assume = [] } = options;
  const reread = (other: ImportOptions): Checkable => addOwnDoubts(given, { ...options, ...other });
  // Causal consistency is defined only for reads and writes, which have no errors of their own.
  const unknown = isCausal(options.consistency)
    ? []
    : operations.filter((one) => hasUnknownError(model, one));
  const timeouts = operations.filter((one) => isLoggedTimeout(model, one));
  // An error whose meaning is open even under the assumption can only be renamed.
  const unclear = unknown.filter((one) => findMeantError(model, one) === null);
  const errors = assume.includes('other-errors') ? [] : unclear.length > 0 ? unclear : unknown;
  const guesses = [...taken];
  if (errors.length > 0) {
    const detail = describeUnknownError(model, errors);
    const guess = { ...ERRORS, detail };
    if (unclear.length === 0) guesses.push(...guessBetween(guess, options, reread));
    else
      guesses.push({
        ...guess,
        ...UNCLEAR,
        detail: `${detail} ${adviseAssuming(UNCLEAR.settledBy)}`,
      });
  }
  const misses = errors.length > 0 ? [] : operations.filter((one) => isMiss(model, one));
  if (misses.length > 0) {
    const detail = `${describeFailure(misses)} Log a read of nothing as “ok”.`;
    guesses.push(...guessBetween({ ...ERRORS, detail }, options, reread));
  }
  if (timeouts.length > 0) {
    const detail = `${describeFailure(timeouts)} Log a timeout as “info”.`;
    guesses.push(...guessBetween({ ...TIMEOUTS, detail }, options, reread));
  }
  const interpret = (one: HistoryOperation): HistoryOperation => {
    if (assume.includes('open-timeouts') && isLoggedTimeout(model, one))
      return { ...one, outcome: 'info', ended: Infinity };
    if (!assume.includes('state-errors')) return one;
    if (isMiss(model, one)) return { ...one, outcome: 'ok', value: model.initial, error: '' };
    if (!hasUnknownError(model, one)) return one;
    return { ...one, error: findMeantError(model, one) ?? one.error };
  };
  return { ...given, operations: given.operations.map(interpret), doubts: { gaps, guesses } };
}

const UNCLEAR = {
  condition: 'the state of the object caused an error',
  settledBy: ['other-errors'],
  reread: () => null,
} as const;

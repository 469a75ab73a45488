/** The candidates for a history's blanks: the values that its calls could produce in any order. */
import { getItem } from '../../base/checked.ts';
import type { Call, Filling, History, Term } from '../notation/history.ts';
import { calculate, EMPTY, isInteger } from './terms.ts';
import { returnsBoolean } from './values.ts';

const MAX_FILLINGS = 256;

/** Each filling is checked on its own, so this bounds the fillings times the calls. */
const MAX_CHECKED_CALLS = 2600;

const MAX_VISITS = 2 * MAX_FILLINGS;

/** Null if there are too many. */
type Values = readonly string[] | null;

/** For each append or increment, the values that it may add. */
type Steps = readonly (readonly string[])[];

/** Returns null if there are too many. A history without blanks has one filling, which is empty. */
export function listFillings(history: History): Filling[] | null {
  const limit = Math.min(MAX_FILLINGS, MAX_CHECKED_CALLS / history.calls.length);
  let fillings: Filling[] = [[]];
  for (const blank of history.blanks.keys()) {
    const values = listCandidates(history, [blank]);
    if (values === null || fillings.length * values.length > limit) return null;
    fillings = fillings.flatMap((filling) => values.map((value) => [...filling, value]));
  }
  return fillings;
}

/**
 * @param path the blank, followed by the blanks that depend on it. Their values come later, so they
 *   cannot contribute to its value.
 */
function listCandidates(history: History, path: readonly number[]): string[] | null {
  const call = getItem(history.calls, getItem(history.blanks, getItem(path, 0)));
  if (returnsBoolean(call.operation)) return ['true', 'false'];
  const known = new Map<number, Values>(path.map((blank) => [blank, []]));
  const listBlank = (blank: number): Values => {
    if (!known.has(blank)) known.set(blank, listCandidates(history, [blank, ...path]));
    return known.get(blank) ?? null;
  };
  const initial = history.initial.get(call.key) ?? EMPTY;
  const bases = new Set(call.operation === 'increment' ? [] : [initial]);
  const steps: (readonly string[])[] = [];
  for (const other of history.calls) {
    if (other.key !== call.key || (other === call && call.operation === 'append')) continue;
    const values = listWritten(other, listBlank);
    if (values === null || bases.size > MAX_FILLINGS) return null;
    if (other === call && call.operation === 'increment') {
      for (const amount of values) bases.add(calculate(initial, '+', amount));
    } else if (other.operation === 'append' || other.operation === 'increment') steps.push(values);
    else for (const value of values) bases.add(value);
  }
  const values = (history.model === 'counter' ? listSums : listTexts)([...bases], steps);
  return values === null || values.length > MAX_FILLINGS ? null : values.sort(compareValues);
}

/** The values that a call may write, enqueue, append or add. */
function listWritten({ args, operation }: Call, listBlank: (blank: number) => Values): Values {
  const listValues = (term: Term): Values => {
    if (term.is !== 'formula') return term.is === 'value' ? [term.value] : listBlank(term.blank);
    const [lefts, rights] = term.operands.map(listValues);
    if (!lefts || !rights || lefts.length * rights.length > MAX_FILLINGS) return null;
    return lefts.flatMap((left) => rights.map((right) => calculate(left, term.operator, right)));
  };
  const written = args.at(-1);
  if (written) return listValues(written);
  return operation === 'increment' ? ['1'] : [];
}

/** Adds any subset of the amounts. It stops early if there are too many sums. */
function listSums(bases: readonly string[], steps: Steps): string[] {
  let sums = [...bases];
  for (const amounts of steps) {
    if (sums.length > MAX_FILLINGS) break;
    const larger = amounts.flatMap((amount) => sums.map((sum) => calculate(sum, '+', amount)));
    sums = [...new Set([...sums, ...larger])];
  }
  return sums;
}

/** Appends any of the pieces in any order. Returns null if there are too many orders. */
function listTexts(bases: readonly string[], steps: Steps): string[] | null {
  const texts = new Set<string>();
  let visits = 0;
  const extend = (text: string, unused: Steps): void => {
    if (visits > MAX_VISITS) return;
    visits += 1;
    texts.add(text);
    for (const [index, pieces] of unused.entries()) {
      // Equal appends are interchangeable, so only the first of them is tried.
      if (String(pieces) === String(unused[index - 1] ?? null)) continue;
      for (const piece of pieces) extend(text + piece, unused.toSpliced(index, 1));
    }
  };
  for (const base of bases) extend(base, steps.toSorted());
  return visits > MAX_VISITS ? null : [...texts];
}

/** Numbers come first, and then texts from short to long. */
function compareValues(a: string, b: string): number {
  if (isInteger(a) && isInteger(b)) return Number(a) - Number(b);
  return Number(isInteger(b)) - Number(isInteger(a)) || a.length - b.length || (a < b ? -1 : 1);
}

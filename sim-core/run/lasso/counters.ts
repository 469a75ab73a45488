/**
 * Comparison of states up to their counters. Ballots, terms and call ids only grow, so a livelock
 * may never repeat a state exactly. Nothing declares which numbers are counters. Instead, each
 * piece of a state is split into its *shape* (its text without the numbers) and its numbers.
 *
 * Equal shapes prove nothing, because code can compare a counter with a limit. `repeat-loop.ts`
 * therefore repeats every candidate in the kernel.
 */
import { compareNames } from '../../base/names.ts';

/** The digits of a name such as `P1` are not a number. */
const NUMBER = /(?<!\w)\d+/g;

export function getShape(text: string): string {
  return text.replace(NUMBER, '#');
}

/** Removes the numbers of a user's calls from a text, and their counter. */
export function withoutCallIds(text: string): string {
  return text.replace(/#\d+(?=\\*")|(?<=(?:^|"\$ghost":)\{"calls":)\d+/g, '');
}

/** Orders texts of one shape by their numbers, so that 9 comes before 10. */
export function compareNumbers(a: string, b: string): number {
  const first = listNumbers(a);
  const second = listNumbers(b);
  const index = first.findIndex((number, i) => number !== second[i]);
  return index < 0 ? 0 : (first[index] ?? 0) - (second[index] ?? 0);
}

/**
 * Compares two states, each given as the texts of its pieces in any order. `higher` means that the
 * shapes are equal and that no number has fallen.
 */
export function compareStates(
  before: readonly string[],
  after: readonly string[],
): 'equal' | 'higher' | 'different' {
  if (before.length !== after.length) return 'different';
  const earlier = sortPieces(before);
  const later = sortPieces(after);
  if (earlier.every(({ text }, i) => text === later[i]?.text)) return 'equal';
  const isHigher = earlier.every(({ text, shape }, i) => {
    if (shape !== later[i]?.shape) return false;
    // Sets are sorted as text, so their members change places between 9 and 10.
    const old = sortNumbers(text);
    const now = sortNumbers(later[i].text);
    return old.every((number, position) => number <= (now[position] ?? 0));
  });
  return isHigher ? 'higher' : 'different';
}

function sortPieces(texts: readonly string[]): { text: string; shape: string }[] {
  return texts
    .map((text) => ({ text, shape: getShape(text) }))
    .sort((a, b) => compareNames(a.shape, b.shape) || compareNumbers(a.text, b.text));
}

function sortNumbers(text: string): number[] {
  return listNumbers(text).sort((a, b) => a - b);
}

function listNumbers(text: string): number[] {
  return (text.match(NUMBER) ?? []).map(Number);
}

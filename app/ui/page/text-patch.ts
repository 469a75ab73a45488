/** The difference between two texts, as one replaced range. */

/** Keeps this many characters at the start and at the end, and replaces the rest. */
export type Patch = readonly [start: number, end: number, middle: string];

export function findPatch(from: string, to: string): Patch {
  const shorter = Math.min(from.length, to.length);
  let start = 0;
  while (start < shorter && from[start] === to[start]) start++;
  let end = 0;
  while (start + end < shorter && from[from.length - 1 - end] === to[to.length - 1 - end]) end++;
  return [start, end, to.slice(start, to.length - end)];
}

export function applyPatch(text: string, [start, end, middle]: Patch): string {
  return text.slice(0, start) + middle + text.slice(text.length - end);
}

/**
 * Spelling suggestions for unknown names. `fastest-levenshtein` would save a dozen lines, but it
 * allocates a table of 256 kB wherever the engine loads.
 */

/** Longer input is clipped, which bounds the cost of computing edit distances. */
const MAX_LENGTH = 80;

/** Returns the name with the smallest edit distance, or `null` if no name is close. */
export function nearest(written: string, names: readonly string[]): string | null {
  const clipped = written.slice(0, MAX_LENGTH);
  let best: string | null = null;
  let least = Math.max(2, Math.floor(clipped.length / 3)) + 1;
  for (const name of names) {
    const edits = distance(clipped, name);
    if (edits >= least) continue;
    least = edits;
    best = name;
  }
  return best;
}

/**
 * Returns the `count` nearest names, however distant they are. Case is ignored. A name that equals
 * the text apart from a family prefix comes first, then a name that contains the text. Within each
 * group, names are ordered by edit distance, and ties are broken by name.
 */
export function findNearest(written: string, names: readonly string[], count = 3): string[] {
  const text = written.slice(0, MAX_LENGTH).toLowerCase();
  return [...new Set(names)]
    .map((name) => ({ name, ...compareName(text, name.toLowerCase()) }))
    .sort((a, b) => a.group - b.group || a.edits - b.edits || (a.name < b.name ? -1 : 1))
    .slice(0, count)
    .map(({ name }) => name);
}

/** Returns "Did you mean a, b or c?", or an empty string if there are no names. */
export function suggest(written: string, names: readonly string[]): string {
  const matches = findNearest(written, names);
  const last = matches.pop();
  if (last === undefined) return '';
  return `Did you mean ${matches.length > 0 ? `${matches.join(', ')} or ` : ''}${last}?`;
}

function compareName(text: string, name: string): { group: number; edits: number } {
  if (dropPrefix(name) === dropPrefix(text)) return { group: 0, edits: distance(text, name) };
  const edits = distance(text, text.includes('/') ? name : dropPrefix(name));
  return { group: name.includes(text) ? 1 : 2, edits };
}

const dropPrefix = (name: string): string => name.slice(name.indexOf('/') + 1);

/** Levenshtein distance, computed one table row at a time. */
export function distance(a: string, b: string): number {
  let above = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let row = 1; row <= a.length; row++) {
    const line = [row];
    for (let column = 1; column <= b.length; column++) {
      const replaced = above[column - 1]! + (a[row - 1] === b[column - 1] ? 0 : 1);
      line.push(Math.min(replaced, above[column]! + 1, line[column - 1]! + 1));
    }
    above = line;
  }
  return above[b.length]!;
}

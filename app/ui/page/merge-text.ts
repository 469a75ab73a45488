/** Three-way merges of text. `merge.ts` explains the three sides. */
import { mergeValues } from './merge.ts';

/**
 * Applies both sides' edits. Where the edits overlap, the result has the words of `theirs`, then
 * those of `mine`. Words with which both start or end appear once.
 */
export function mergeText(base: string, mine: string, theirs: string): string {
  return mergeValues(base, mine, theirs, () => {
    const my = findEdit(base, mine);
    const their = findEdit(base, theirs);
    const [first, second] = my.from < their.from ? [my, their] : [their, my];
    if (first.from < second.from && first.to <= second.from) {
      const between = base.slice(first.to, second.from);
      return base.slice(0, first.from) + first.text + between + second.text + base.slice(second.to);
    }
    const { from, to, text } = findEdit(theirs, mine);
    const middle = [theirs.slice(from, to), text].filter((words) => words !== '').join(' ');
    return theirs.slice(0, from) + middle + theirs.slice(to);
  });
}

/** The range of `base` that was replaced, and its replacement. */
interface TextEdit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/**
 * Finds the range of `base` that was edited. The range covers whole words, so that a merge never
 * mixes the letters of two words.
 */
function findEdit(base: string, edited: string): TextEdit {
  const splitWords = (text: string) => text.match(/\s+|\S+/g) ?? [];
  const old = splitWords(base);
  const now = splitWords(edited);
  const shorter = Math.min(old.length, now.length);
  let head = 0;
  let tail = 0;
  while (head < shorter && old[head] === now[head]) head++;
  while (head + tail < shorter && old.at(-1 - tail) === now.at(-1 - tail)) tail++;
  return {
    from: old.slice(0, head).join('').length,
    to: old.slice(0, old.length - tail).join('').length,
    text: now.slice(head, now.length - tail).join(''),
  };
}

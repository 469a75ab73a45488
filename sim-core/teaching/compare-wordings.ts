/**
 * Comparison of a choice's wordings. It is strict, because the choices of one question often
 * differ in only a number, a sign, a node's name or a prefix.
 */
import { distance } from '../base/text/nearest.ts';

/** True if two texts differ only in spelling, capitals, spaces or punctuation. */
export function isRespelt(before: string, after: string): boolean {
  if (hasSameWords(before, after)) return true;
  const old = listTokens(before);
  const next = listTokens(after);
  if (old.length === 0) return false;
  return old.length === next.length && old.every((one, at) => isSameWord(one, next[at] ?? ''));
}

/** True if two texts differ only in capitals, spaces or punctuation. */
export function hasSameWords(before: string, after: string): boolean {
  const words = joinWords(listTokens(before));
  return words !== '' && words === joinWords(listTokens(after));
}

/** True if `rival` has more of `text` than `other` has, or as much and a better claim to it. */
export function isNearer(text: string, rival: string, other: string): boolean {
  const words = listWords(text);
  const rivals = listWords(rival);
  const others = listWords(other);
  const shared = measureOverlap(words, rivals);
  const lead = shared - measureOverlap(words, others);
  if (shared === 0 || lead !== 0) return lead > 0;
  // “It is safe” is nearer to “safe” than “It is not safe” is.
  const isPart = rivals.length < others.length && rivals.every((word) => others.includes(word));
  return isPart || words.some((word) => rivals.includes(word) && !others.includes(word));
}

/** Lists the wordings that a text may have grown from: its runs of words, in their usual forms. */
export function listPhrases(text: string): string[] {
  const words = text.split(/[\s()]+/).filter((word) => word !== '');
  return words
    .map((_, start) => words.slice(start, start + MAX_PHRASE_WORDS))
    .flatMap((longest) => longest.map((_, last) => longest.slice(0, last + 1)))
    .map((run) => run.join(' ').replace(/[.,;:]$/, ''))
    .flatMap((phrase) => [phrase, `the ${phrase}`])
    .flatMap((phrase) => {
      const first = phrase.charAt(0);
      const rest = phrase.slice(1);
      return [first.toLowerCase() + rest, first.toUpperCase() + rest];
    })
    .flatMap((phrase) => [phrase, `${phrase}.`]);
}

export function countSharedTokens(a: string, b: string): number {
  const others = listTokens(b);
  return new Set(listTokens(a).filter((token) => others.includes(token))).size;
}

const MAX_PHRASE_WORDS = 8;
const PUNCTUATION = /[.!?,;:]+(?=\s|$)|["'‘’“”]|(?<=\p{L}{2})-(?=\p{L}{2})/gu;
/** A capital starts a token, so `nodeA` and `ABC` have names of one letter. */
const TOKEN = /\p{Lu}?\p{Ll}+|\d+|\S/gu;

function listTokens(text: string): string[] {
  const tokens = text.normalize('NFC').replace(PUNCTUATION, ' ').match(TOKEN) ?? [];
  return tokens.map((token) => token.toLowerCase());
}

function listWords(text: string): string[] {
  return listTokens(text).filter((token) => !/^(?:the|an|[()])$/.test(token));
}

/** The weight of the longest common subsequence. An equal word weighs 2, and a similar one 1. */
function measureOverlap(a: readonly string[], b: readonly string[]): number {
  let above: number[] = [];
  for (const word of a) {
    const line = [0];
    for (const [at, other] of b.entries()) {
      const weight =
        word === other ? 2 : Number(isSameWord(word, other) || hasSameStem(word, other));
      line.push(Math.max(line[at] ?? 0, above[at + 1] ?? 0, (above[at] ?? 0) + weight));
    }
    above = line;
  }
  return above.at(-1) ?? 0;
}

function hasSameStem(a: string, b: string): boolean {
  const length = Math.min(a.length, b.length, 4);
  return length >= 3 && !/\d/.test(a) && a.slice(0, length) === b.slice(0, length);
}

function joinWords(tokens: readonly string[]): string {
  return tokens.map((token) => (/\d/.test(token) ? ` ${token} ` : token)).join('');
}

function isSameWord(a: string, b: string): boolean {
  if (a === b) return true;
  const length = Math.max(a.length, b.length);
  if (length < 3 || !/^\p{Ll}+$/u.test(a + b)) return false;
  const edits = distance(a, b);
  if (edits === 2 && [...a].sort().join() === [...b].sort().join()) return true;
  // Another start can negate a word (“sync”, “async”). A replaced letter often makes another
  // short word (“lost”, “last”).
  if (a[0] !== b[0] || (length < 8 && a.length === b.length)) return false;
  return edits <= (length < 8 ? 1 : 2);
}

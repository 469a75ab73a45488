/**
 * Comparison of a choice's wordings. It is strict, because the choices of one question often
 * differ in only a number, a sign, a node's name or a prefix.
 */
import { distance } from '../base/nearest.ts';

/** True if two texts differ only in spelling, capitals, spaces or punctuation. */
export function isRespelt(before: string, after: string): boolean {
  const old = listTokens(before);
  const next = listTokens(after);
  if (old.length === 0) return false;
  if (joinWords(old) === joinWords(next)) return true;
  return old.length === next.length && old.every((one, at) => isSameWord(one, next[at] ?? ''));
}

export function countSharedTokens(a: string, b: string): number {
  const others = listTokens(b);
  return new Set(listTokens(a).filter((token) => others.includes(token))).size;
}

const PUNCTUATION = /[.!?,;:]+(?=\s|$)|["'‘’“”]|(?<=\p{L}{2})-(?=\p{L}{2})/gu;
/** A capital starts a token, so `nodeA` and `ABC` have names of one letter. */
const TOKEN = /\p{Lu}?\p{Ll}+|\d+|\S/gu;

function listTokens(text: string): string[] {
  const tokens = text.normalize('NFC').replace(PUNCTUATION, ' ').match(TOKEN) ?? [];
  return tokens.map((token) => token.toLowerCase());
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
  // Another start can negate a word (“sync”, “async”), and so can one letter of three.
  if (a[0] !== b[0] || (length === 3 && a.length === b.length)) return false;
  return edits <= (length < 8 ? 1 : 2);
}

/**
 * The named functions that nothing in a compiled file refers to. Without the scripts of the other
 * roles, those include the helpers that only the other roles call.
 */
import { findClosing, type Tokens } from '../../program/tokens.ts';

/** The compiler ends the body of each function that calls another in this way. */
const BODY_END = '$guards . depth = $depth } }'.split(' ');

export function omitUnusedHelpers(tokens: Tokens): Tokens {
  const lastUses = new Map<string | undefined, number>();
  const firstUses = new Map<string | undefined, number>();
  for (const [index, token] of tokens.entries()) {
    if (!isUse(tokens, index)) continue;
    lastUses.set(token, index);
    if (!firstUses.has(token)) firstUses.set(token, index);
  }
  const kept: string[] = [];
  for (let index = 0; index < tokens.length; index++) {
    const name = tokens[index + 1];
    const end = firstUses.get(name) === index + 1 ? findHelperEnd(tokens, index) : 0;
    if ((lastUses.get(name) ?? end) < end) index = end;
    else kept.push(tokens[index] ?? '');
  }
  return kept.length < tokens.length ? omitUnusedHelpers(kept) : tokens;
}

/** False where the compiler registers a function: `define(f, 'f')` and `'f', true, () => f`. */
function isUse(tokens: Tokens, index: number): boolean {
  const quoted = `'${tokens[index]}'`;
  const isDefined = tokens[index - 2] === 'define' && tokens[index + 2] === quoted;
  return !isDefined && !(tokens[index - 1] === '=>' && tokens[index - 7] === quoted);
}

/** Returns the last token of `function f() {…}` or `const f = () => {…}`, or 0 for other code. */
function findHelperEnd(tokens: Tokens, start: number): number {
  const isArrow = tokens[start] === 'const' && tokens[start + 2] === '=';
  const isDeclared = tokens[start] === 'function' && /^[;{}]$/.test(tokens[start - 1] ?? '');
  const parameters = start + (isArrow ? 3 : 2);
  if (!(isArrow || isDeclared) || tokens[parameters] !== '(') return 0;
  const after = findClosing(tokens, parameters) + 1;
  const body = isArrow ? after + 1 : after;
  if ((isArrow && tokens[after] !== '=>') || tokens[body] !== '{') return 0;
  const end = findClosing(tokens, body);
  return BODY_END.every((token, at) => tokens[end + 1 - BODY_END.length + at] === token) ? end : 0;
}

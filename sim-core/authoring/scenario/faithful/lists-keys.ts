/** Key orders cost time and states, so they are kept only for code that can see them. */
import type { Tokens } from '../../program/tokens.ts';

const UNORDERED = new Set(['assign', 'freeze', 'fromEntries', 'hasOwn', 'is']);

/** These names list or hide keys, or can lead to a function that does. */
const ORDERED = new Set([
  'JSON',
  'Reflect',
  'URLSearchParams',
  'FormData',
  'Proxy',
  'Symbol',
  'Function',
  'eval',
  'globalThis',
]);

/** True for all code that can see the order of an object's keys or hide one, and for some other. */
export function listsKeys(tokens: Tokens | null): boolean {
  if (tokens === null) return true;
  return tokens.some((token, index) => {
    if (token === 'Object')
      return tokens[index + 1] !== '.' || !UNORDERED.has(tokens[index + 2] ?? '');
    if (token === 'constructor') return tokens[index - 1] === '.' && tokens[index + 2] !== 'name';
    if (token === 'for') return isForIn(tokens, index + 1);
    if (token === 'get' || token === 'set') return isAccessor(tokens, index);
    // XState lists the keys of the objects that it gets.
    return ORDERED.has(token) || token.includes('xstate');
  });
}

/** The head of a `for…in` loop has `in` before any semicolon. */
function isForIn(tokens: Tokens, start: number): boolean {
  let depth = 0;
  for (let index = start; index < tokens.length; index++) {
    const token = tokens[index] ?? '';
    if (token === 'in' || token === ';') return token === 'in';
    depth += Number(token === '(') - Number(token === ')');
    if (depth === 0) return false;
  }
  return false;
}

function isAccessor(tokens: Tokens, index: number): boolean {
  return (
    tokens[index - 1] !== '.' &&
    (tokens[index + 1] === '[' ||
      (tokens[index + 2] === '(' && /^[\w$'"]/.test(tokens[index + 1] ?? '')))
  );
}

/** What the text of a loop says about the script that waits in it (`runtime/wait-watcher.ts`). */
import type { Tokens } from './tokens.ts';

/**
 * A `counted` loop collects messages, and a `serving` one answers them until a flag changes. An
 * `open` one may do either.
 */
export type LoopKind = 'endless' | 'serving' | 'open' | 'counted';

export function classifyLoop(condition: Tokens, body: Tokens): LoopKind {
  const isCounting = !condition.includes('now') && condition.some(isComparison);
  if (maySend(body)) return isCounting ? 'open' : 'serving';
  return isCounting ? 'counted' : 'open';
}

/** Compiled code also compares the depth of its calls. */
function isComparison(token: string, index: number, tokens: Tokens): boolean {
  return (token === '<' || token === '>') && tokens[index - 1] !== '$depth';
}

const SENDS = /^(?:send|broadcast|reply|replyTo|call|callMany)$/;
const NOT_CALLED = /^(?:if|for|while|switch|catch|return|function)$|^[^\p{L}_$]/u;

/** Any function that the code calls by its name, or passes `me` to, may send. */
export function maySend(code: Tokens): boolean {
  return code.some((token, index) => {
    const [before, after] = [code[index - 1], code[index + 1]];
    if (before === '.') return SENDS.test(token);
    return after === '(' ? !NOT_CALLED.test(token) : token === 'me' && after !== '.';
  });
}

/** Returns a function's tokens after its parameters. */
export function omitParameters(code: Tokens): Tokens {
  return code.slice(code[1] === '=>' ? 1 : code.indexOf(')') + 1);
}

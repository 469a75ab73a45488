/** What the text of a loop says about the script that waits in it (`runtime/wait-watcher.ts`). */
import type { Tokens } from './tokens.ts';

/**
 * - `serving` answers messages, and `listening` takes them, until other code changes a flag.
 * - `ending` answers them until one is the last, and `unclear` until a helper or a formula says so.
 * - `taking` takes them without an answer, until one is the last or a formula says so.
 * - `counted` collects them, and `open` counts them, but may also answer.
 */
export type LoopKind =
  | 'endless'
  | 'serving'
  | 'listening'
  | 'ending'
  | 'unclear'
  | 'taking'
  | 'open'
  | 'counted';

export interface UnguardedLoop {
  readonly kind: LoopKind;
  /** True if an iteration may send before it reaches the wait. */
  readonly sendsFirst: boolean;
}

/** Called in a wait. Lists the loops that it may begin, or returns null if no text has it. */
export type LoopFinder = (script: object, types: readonly string[]) => UnguardedLoop[] | null;

/** @param exits the tests of the `break` and `return` statements that leave the loop */
export function classifyLoop(condition: Tokens, body: Tokens, exits: Tokens = []): LoopKind {
  const tests = [...condition, ...exits];
  const code = ` ${body.join(' ')} `.replaceAll('$guards . depth', '');
  const names = tests.filter((one) => /^\w+$/.test(one) && one !== 'me' && one !== 'state');
  const hasName = (pattern: string) => RegExp(pattern.replaceAll('#', `(${names.join('|')})`));
  const isCompared = !condition.includes('now') && condition.some(isComparison);
  const isCounting =
    isCompared || tests.some((one) => TOTALS.test(one)) || hasName(STEP).test(code);
  if (isCounting) return maySend(body) ? 'open' : 'counted';
  const isEnding = tests.includes('receive') || hasName(WRITE).test(code);
  const isComputed = tests.some(
    (one, at) => one === '[' || one === 'in' || isMethodCall(tests, at),
  );
  const isFlag =
    !isEnding &&
    !isComputed &&
    !callsHelper([...tests, ';', ...body]) &&
    !mayChangeHolder(tests, exits, body);
  if (!maySend(body)) return isFlag ? 'listening' : 'taking';
  if (isEnding) return 'ending';
  return isFlag ? 'serving' : 'unclear';
}

/**
 * True if the body may change an object of which the tests read a field, without naming the field.
 * Only `state.other` is safe. A write to a computed key of a variable may go through an alias.
 */
function mayChangeHolder(tests: Tokens, exits: Tokens, body: Tokens): boolean {
  const isHolder = (name: string, at: number) =>
    /^\??\.$/.test(tests[at + 1] ?? '') && /^\w+$/.test(name) && name !== 'me';
  const holders = tests.filter(isHolder);
  const isField = (code: Tokens, at: number) =>
    code[at] === 'state' && code[at + 1] === '.' && code[at + 3] !== '(';
  const countUses = (code: Tokens) =>
    code.filter((one, at) => holders.includes(one) && !isField(code, at)).length;
  return (
    countUses(body) > countUses(exits) || (holders.length > 0 && INDIRECT.test(body.join(' ')))
  );
}

const INDIRECT = /(?<!\. )\b\w+ \[ .*? \] (?:[^\w\s=!<>)] )*= [^=]|\b(?:Object \. assign|Reflect) /;

const TOTALS = /^(?:size|length|every)$/;

/** These match `n++`, `++state.n`, `n -= 1` and `n = n + 1`, and any write to the name `#`. */
const STEP = String.raw` # (?:[+-] [+=-]|= (?:\w+ \. )*\1 [+-])| (?:\+ \+|- -) (?:\w+ \. )*# [^.]`;
const ASSIGNMENT = String.raw`(?:[|&^*/%?+-]+ )*= [^=]|(?:, \w+ )*[}\]] = `;
const WRITE = String.raw` # (?:${ASSIGNMENT}|\. (?:add|set|push|delete) )`;

/** Compiled code also compares the depth of its calls. */
function isComparison(token: string, index: number, tokens: Tokens): boolean {
  return (token === '<' || token === '>') && tokens[index - 1] !== '$depth';
}

const SENDS = /^(?:send|broadcast|reply|replyTo|call|callMany)$/;
const NOT_CALLED =
  /^(?:if|for|while|switch|catch|return|function|Boolean|Number|String)$|^[^\p{L}_$]/u;

export function maySend(code: Tokens): boolean {
  return callsHelper(code) || code.some((one, at) => code[at - 1] === '.' && SENDS.test(one));
}

function isMethodCall(code: Tokens, index: number): boolean {
  return code[index - 1] === '.' && code[index + 1] === '(' && code[index - 2] !== '$guards';
}

/** Any function that the code calls by its name, or passes `me` to, may send or write. */
function callsHelper(code: Tokens): boolean {
  return code.some((token, index) => {
    const before = code[index - 1];
    const after = code[index + 1];
    if (before === '.') return false;
    return after === '(' ? !NOT_CALLED.test(token) : token === 'me' && after !== '.';
  });
}

/** True if the code sends to a role or a node that it names, and does not compute. */
export function sendsByName(code: Tokens): boolean {
  const isDeclared = (name = '') => /^(?:const|let|var)$/.test(code[code.indexOf(name) - 1] ?? '');
  return code.some(
    (one, at) => one === 'send' && code[at + 3] === ',' && !isDeclared(code[at + 2]),
  );
}

/** Returns a function's tokens after its parameters. */
export function omitParameters(code: Tokens): Tokens {
  return code.slice(code[1] === '=>' ? 1 : code.indexOf(')') + 1);
}

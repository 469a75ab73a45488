/** The tests for equality in a text, such as `step === 2 ** 12`. */
import { findClosing, findOpening, type Tokens } from './tokens.ts';

const ENDS_OPERAND = /^(?:[()[\]{};,?:=]|=>|&&|\|\||return|if|while|else)$/;

/** Returns the two operands of each `==`, `!=`, `===` and `!==`. */
export function listEqualityTests(tokens: Tokens): (readonly [Tokens, Tokens])[] {
  return tokens.flatMap((token, at) => {
    const isFirst = /^[=!]$/.test(token) && !/^[=!<>]$/.test(tokens[at - 1] ?? '');
    if (!isFirst || tokens[at + 1] !== '=') return [];
    const right = tokens[at + 2] === '=' ? at + 3 : at + 2;
    return [[readBefore(tokens, at), readFrom(tokens, right)] as const];
  });
}

function readBefore(tokens: Tokens, end: number): Tokens {
  let start = end;
  while (start > 0) {
    const token = tokens[start - 1] ?? '';
    if (token === ')' || token === ']') start = Math.max(0, findOpening(tokens, start - 1));
    else if (ENDS_OPERAND.test(token)) break;
    else start--;
  }
  return tokens.slice(start, end);
}

function readFrom(tokens: Tokens, start: number): Tokens {
  let end = start;
  while (end < tokens.length) {
    const token = tokens[end] ?? '';
    if (token === '(' || token === '[') end = findClosing(tokens, end);
    else if (ENDS_OPERAND.test(token)) break;
    end++;
  }
  return tokens.slice(start, end);
}

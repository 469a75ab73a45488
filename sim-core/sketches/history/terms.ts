/** The values and labels of a sketched history's calls, with or without values for the blanks. */
import type { Call, Filling, Operation, Operator, Term } from '../notation/history.ts';

/** The result of a dequeue that finds no value. */
export const EMPTY = 'empty';

const SHORT_NAMES: { readonly [Name in Operation]?: string } = {
  read: 'R',
  write: 'W',
  increment: 'inc',
  enqueue: 'enq',
  dequeue: 'deq',
  acquire: 'lock',
  release: 'unlock',
};

export function formatLabel(
  { operation, key, args, result }: Pick<Call, 'operation' | 'key' | 'args' | 'result'>,
  filling: Filling = [],
): string {
  const name = SHORT_NAMES[operation] ?? operation;
  const terms = result === null ? args : [...args, result];
  const texts = terms.map((term) => {
    return formatValue(term.is === 'value' ? term.text : (evaluate(term, filling) ?? term.text));
  });
  if (operation === 'read' || operation === 'write') {
    return key === '' ? `${name}(${texts.join('')})` : `${name}(${key})${texts.join('')}`;
  }
  const inBrackets = [...(key === '' ? [] : [key]), ...texts.slice(0, args.length)];
  return `${name}(${inBrackets.join(',')})${result === null ? '' : `=${texts.at(-1)}`}`;
}

/** Quotes a value that would be invisible, or would read as several. */
export function formatValue(value: string): string {
  return /^[^\s,()]+$/.test(value) ? value : `"${value}"`;
}

/** Returns null if the term needs a blank that has no value. */
export function evaluate(term: Term, filling: Filling): string | null {
  if (term.is === 'value') return term.value;
  if (term.is === 'blank') return filling[term.blank] ?? null;
  const [left = null, right = null] = term.operands.map((one) => evaluate(one, filling));
  return left === null || right === null ? null : calculate(left, term.operator, right);
}

/** Between texts, `+` joins them. */
export function calculate(left: string, operator: Operator, right: string): string {
  if (!isInteger(left) || !isInteger(right)) {
    return operator === '+' ? left + right : `${left}${operator}${right}`;
  }
  const a = BigInt(left);
  const b = BigInt(right);
  return String({ '+': a + b, '-': a - b, '*': a * b }[operator]);
}

/** True for the usual spelling of a safe integer, so not for `007`. */
export function isInteger(value: string): boolean {
  return /^(?:0|-?[1-9]\d{0,14})$/.test(value);
}

/** Short texts for the diagram: "w 3", "r→2", "cas 1→4". */
import { shorten } from '../../../conventions/packed.ts';
import { isObject } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { compareNames } from '../../../base/names.ts';
import { looksLikeOtherType } from '../../../checkers/models/format-value.ts';
import { isList } from '../../../checkers/models/model.ts';
import { isTransaction } from '../../../checkers/transactions/steps.ts';
import { toText } from '../edn/atoms.ts';
import type { Operation } from './history.ts';
import { isPair, STEP_LISTS } from './operations.ts';

const MAX_LABEL = 24;
/** A label with a list or a map may be this long. The diagram cuts it to the room in its bar. */
const MAX_LONG_LABEL = 160;
/** In a transaction that is too long, a read shows only this many elements, the latest. */
const READ_TAIL = 3;
const MAX_ERROR = 60;
const ABBREVIATIONS = new Map(Object.entries({ read: 'r', write: 'w' }));

/** @param hasResult true if `value` is a result, even if it is nil */
export function labelOperation(
  { name, input, value }: Pick<Operation, 'name' | 'input' | 'value'>,
  hasResult: boolean,
): string {
  // A transaction's completion repeats its steps, with the results filled in.
  const steps = hasResult ? value : input;
  const hasSteps =
    STEP_LISTS.has(name) || (input !== null && isTransaction(input) && input.length > 0);
  if (hasSteps && isList(steps) && steps.every(isList))
    return labelTransaction(steps.slice(0, MAX_LABEL));
  const argument = name === 'cas' && isPair(input) ? input.map(format).join('→') : format(input);
  const call = `${ABBREVIATIONS.get(name) ?? name}${input === null ? '' : ` ${argument}`}`;
  if (!hasResult) return shorten(call, getLimit(input));
  const start = `${shorten(call, MAX_LABEL / 2)}→`;
  const room = getLimit(value) - start.length;
  const result = format(value);
  // Appends extend a string at its end.
  const isTail = typeof value === 'string' && result.length > room;
  return start + (isTail ? `…${result.slice(1 - room)}` : shorten(result, room));
}

/** Returns an error's name: a keyword, a vector's first item, a map's type, or a short text. */
export function nameError(error: Json): string {
  const name = isList(error) ? error[0] : isObject(error) ? error['type'] : undefined;
  return error === null ? '' : shorten(toText(name ?? error), MAX_ERROR);
}

/** Formats the start of a value, much as Clojure prints it. */
export function format(value: Json): string {
  if (isList(value)) return `[${formatItems(value)}]`;
  if (isObject(value)) {
    const fields = Object.entries(value).map(([key, one]) => `${formatKey(key)} ${format(one)}`);
    return `{${fields.join(', ')}}`;
  }
  const isQuoted = typeof value === 'string' && (value === '' || looksLikeOtherType(value));
  return isQuoted ? `"${value}"` : String(value ?? 'nil');
}

/** Puts "n2" before "n10". */
export function compareNumbered(a: string, b: string): number {
  return a.length - b.length || compareNames(a, b);
}

/** JSON has only text as a map's key, so quotes around a key would say nothing. */
function formatKey(key: Json): string {
  return typeof key === 'string' && key !== '' ? key : format(key);
}

function getLimit(value: Json): number {
  return typeof value === 'object' && value !== null ? MAX_LONG_LABEL : MAX_LABEL;
}

function labelTransaction(steps: readonly Json[]): string {
  const join = (most: number): string => {
    const formatTail = (value: Json): string =>
      isList(value) && value.length > most
        ? `[… ${formatItems(value.slice(-READ_TAIL))}]`
        : format(value);
    const formatPart = (part: Json, index: number): string =>
      index === 1 && !isList(part) ? formatKey(part) : formatTail(part);
    const formatStep = (step: Json): string =>
      isList(step) ? step.slice(0, MAX_LABEL).map(formatPart).join(' ') : format(step);
    return steps.map(formatStep).join(', ');
  };
  const whole = join(MAX_LABEL / 2);
  return whole.length <= MAX_LONG_LABEL ? whole : shorten(join(READ_TAIL + 1), MAX_LONG_LABEL);
}

function formatItems(value: readonly Json[]): string {
  const more = value.length > MAX_LABEL ? ' …' : '';
  return value.slice(0, MAX_LABEL).map(format).join(' ') + more;
}

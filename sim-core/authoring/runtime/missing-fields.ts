/**
 * Fields that a machine reads, but that its input or an event from outside the node lacks. Types
 * are erased, so the function's text tells an optional field from one that the protocol forgot.
 */
import { CALL_ID } from '../program/call-id-reads.ts';
import { UsageError } from '../program/errors.ts';
import type { MachineRequest } from '../program/machine.ts';
import { writeIgnore } from '../program/substitutes.ts';
import { isReference } from './faithful/entries.ts';

type Report = (field: string) => void;

const PROBED = [CALL_ID, 'toJSON'];

/** Returns a proxy of the object that reports each missing field once. */
export function watchMissingFields(object: object, report: Report): object {
  const known = new Set(PROBED);
  return new Proxy(object, {
    get(target, field) {
      if (typeof field === 'string' && !(field in target) && !known.has(field)) {
        known.add(field);
        report(field);
      }
      return Reflect.get(target, field);
    },
  });
}

/** Reports the missing fields that the code reads. A context may keep the input itself. */
export function watchInputs<Value>(
  reports: ReadonlyMap<unknown, Report>,
  code: () => Value,
): Value {
  const watched: object[] = [];
  for (const [object, report] of reports) {
    if (!isPlainObject(object)) continue;
    watched.push(object);
    Reflect.setPrototypeOf(object, watchMissingFields({}, report));
  }
  try {
    return code();
  } finally {
    for (const object of watched) Reflect.setPrototypeOf(object, Object.prototype);
  }
}

/** Returns `{ order: { amount: … } }` for `order.amount`. */
export function writeFields(path: string): string {
  const wrap = (value: string, key: string): string =>
    key.endsWith('[]') ? wrap(`[${value}]`, key.slice(0, -2)) : `{ ${key}: ${value} }`;
  return path.split('.').reduceRight(wrap, '…');
}

/** @param path such as `amount` or `output.id` */
export function refuseMissing(
  path: string,
  { event, input }: MachineRequest,
  ignore: readonly unknown[],
): UsageError {
  const [part = '', ...inner] = path.split('.');
  const isOfActor = inner.length > 0 && event.type.startsWith('xstate.');
  const data = writeFields(isOfActor ? inner.join('.') : path);
  const isCommand = input.from === undefined && 'args' in input;
  const ofEvent = isCommand
    ? `Give sim.machine the option events: { '${event.type}': ${data} }.`
    : `Add ${data} to its body.`;
  const problem = isOfActor
    ? `the actor’s ${part} lacks. Add ${data} to it.`
    : `“${event.type}” lacks. ${ofEvent}`;
  const line = writeIgnore([...ignore, `event.${path}`]);
  return new UsageError(
    `The machine reads event.${path}, which ${problem} If the field is optional, add ${line}.`,
  );
}

export function isPlainObject(value: unknown): value is object {
  return isReference(value) && Object.getPrototypeOf(value) === Object.prototype;
}

export function isNothing(value: unknown): boolean {
  return value === undefined || Number.isNaN(value);
}

/**
 * True if the function needs the field: it names the field without a test or a default, or a
 * function that it calls has read the field and the result is stored as undefined or NaN.
 */
export function needsField(code: string, field: string, hasStoredNothing: boolean): boolean {
  const name = escapeName(field);
  const text = code.replaceAll(/\$guards\.checkValue|[()\s]+/g, ' ').replaceAll(/ +/g, ' ');
  const operand = String.raw`(?:[\w$]+(?:\??\.|\[['"]))*${name}(?:['"]\])?`;
  const uses = new RegExp(String.raw`(?<![\w$.'"])${operand}(?![\w$])`, 'g');
  const found = [...text.matchAll(uses)];
  const isTested = ({ index, 0: use }: RegExpExecArray): boolean =>
    isTest(text.slice(Math.max(0, index - 10), index), text.slice(index + use.length));
  return found.length === 0 ? hasStoredNothing : !found.some(isTested);
}

/** Returns a pattern that matches the name. */
export function escapeName(name: string): string {
  return name.replace(/[^\p{L}\p{N}_]/gu, '\\$&').replaceAll('\\-', '-');
}

function isTest(before: string, after: string): boolean {
  if (/^ ?(?:\?[?.]|=[^=>]|[=!]==? ?(?:undefined|null|void 0|true|false)\b)/.test(after))
    return true;
  if (/(?:!|\b(?:typeof|Boolean|isArray)) ?$/.test(before)) return true;
  const isOperand = /(?:[-+*/%<]|[^=]>|[=!<>]=) ?$/.test(before);
  if (isOperand || /^ ?[-+*/%<>=!.[]/.test(after)) return false;
  return /^ ?(?:\?|&&|\|\|)/.test(after) || /\bif $/.test(before);
}

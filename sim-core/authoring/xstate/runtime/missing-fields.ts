/** Watches an input, an event from outside the node or a context for reads of missing fields. */
import { CALL_ID } from '../../program/call-id-reads.ts';
import { UsageError } from '../../program/errors.ts';
import type { MachineRequest } from '../../program/machine.ts';
import { writeIgnore } from '../../program/substitutes.ts';
import { isReference } from '../../runtime/faithful/entries.ts';

type Report = (field: string) => void;

const PROBED = [CALL_ID, 'toJSON'];

/**
 * Returns a proxy of the object that reports each missing field once.
 * @param onList called if code lists the object's keys
 */
export function watchMissingFields(object: object, report: Report, onList?: () => void): object {
  const known = new Set(PROBED);
  return new Proxy(object, {
    ...(onList && { ownKeys: (target) => (onList(), Reflect.ownKeys(target)) }),
    get(target, field) {
      if (typeof field === 'string' && isMissing(target, field) && !known.has(field)) {
        known.add(field);
        report(field);
      }
      return Reflect.get(target, field);
    },
  });
}

/** An accessor of `Object.prototype` is no field (`outside-objects.ts`). */
function isMissing(object: object, field: string): boolean {
  if (!(field in object)) return true;
  if (Object.hasOwn(object, field) || field === '__proto__') return false;
  return Object.getOwnPropertyDescriptor(Object.prototype, field)?.get !== undefined;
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

/**
 * @param path such as `amount` or `output.id`
 * @param origin see `Courier`
 */
export function refuseMissing(
  path: string,
  { event, input }: MachineRequest,
  ignore: readonly unknown[],
  origin: string | null,
): UsageError {
  if (origin === '') return refuseStored(`event.${path}`, ignore);
  const type = origin ?? event.type;
  const [, part = ''] = /^(snapshot\.context|\w+)[.[]/.exec(path) ?? [];
  const isOfActor = part !== '' && (type.startsWith('xstate.') || part === 'snapshot.context');
  const data = isOfActor
    ? writeFields(`it${path.slice(part.length)}`).slice('{ it: '.length, -2)
    : writeFields(path);
  const isCommand = input.from === undefined && 'args' in input;
  const ofEvent = isCommand
    ? `Give sim.machine the option events: { '${type}': ${data} }.`
    : `Add ${data} to its body.`;
  const problem = isOfActor
    ? `the actor’s ${part.replace('.context', '')} lacks. Add ${data} to it.`
    : `“${type}” lacks. ${ofEvent}`;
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

export function refuseUnset(field: string, ignore: readonly unknown[]): UsageError {
  const line = writeIgnore([...ignore, `context.${field}`]);
  return new UsageError(
    `The machine reads context.${field}, which nothing has set. Add it to the initial context ` +
      `or to the input. If the field is optional, give sim.machine the option ${line}.`,
  );
}

/** @param path such as `context.order.amount` */
export function refuseStored(path: string, ignore: readonly unknown[]): UsageError {
  const data = writeFields(path.slice(path.lastIndexOf('.') + 1));
  return new UsageError(
    `The machine reads ${path}, which is missing from an object that the protocol gave it. ` +
      `Add ${data} to that object in the event, the input or the actor’s result. ` +
      `If the field is optional, give sim.machine the option ${writeIgnore([...ignore, path])}.`,
  );
}

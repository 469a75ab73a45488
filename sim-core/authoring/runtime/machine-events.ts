/** The events that a machine's functions get, from the kernel's inputs and from packed events. */
import { matchesState, type StateValue } from 'xstate';
import { getFields, type Fields } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';
import type { Input } from '../../kernel/stepper.ts';
import { CALL_ID, keepIds, watchCallId } from '../program/call-id-reads.ts';
import { pack, unpack } from '../program/data.ts';
import { EXACT_FIELD } from '../program/fidelity.ts';
import type { PackedEvent } from '../program/machine.ts';
import { toBody } from '../program/payload.ts';
import type { Activation } from './activation.ts';
import { current, unpackBody } from './faithful/keeper.ts';
import { createFieldGuard } from './field-guard.ts';
import { unpackContext } from './machine-context.ts';

/** A message's own field `from` wins over its sender, so a forwarded event stays the same. */
export function unpackEvent(input: Input): object {
  const { type, from, request, $event, snapshot } = input;
  if ($event !== undefined) return Object(unpackValue($event));
  if (from !== undefined) {
    // The body is a fresh copy, but it may be an instance of a class.
    const body: object = Object(unpackBody(toBody(input), input[EXACT_FIELD]));
    const isPlain = Object.getPrototypeOf(body) === Object.prototype;
    const event: Record<string, unknown> = isPlain ? Object(body) : { ...body };
    event['type'] = type;
    if (!('from' in event)) event['from'] = from;
    return request ? watchCallId(event, request) : event;
  }
  // XState's own events have packed data in these fields.
  const event: Record<string, unknown> = { type };
  for (const field of ['input', 'output', 'error', 'actorId']) {
    const value = input[field];
    if (value !== undefined) event[field] = unpackValue(value);
  }
  if (snapshot) event['snapshot'] = unpackSnapshot(getFields(snapshot));
  return event;
}

const guardSnapshot = createFieldGuard('A snapshot');

/** A bound actor's snapshot has no state value, and any data as its context. */
export function unpackSnapshot({ status = 'active', value, context = null }: Fields): object {
  const unset = { output: {}, error: {} };
  if (value === undefined)
    return guardSnapshot(Object.defineProperties({ status, context: unpackValue(context) }, unset));
  const snapshot = { status, value: unpack(value), context: unpackContext(context) };
  // The value comes from a machine.
  const matches = (state: StateValue): boolean => matchesState(state, value as StateValue);
  return guardSnapshot(
    Object.defineProperties(snapshot, { ...unset, matches: { value: matches } }),
  );
}

/** Packs what one actor passes to another. A faithful run keeps its order, as for a message. */
export function packValue(value: unknown, name: string, _: Activation): Json {
  const packed = keepIds(() => pack(value, name));
  const exact = current.keeper?.keepBody(value);
  return exact === undefined ? packed : { [EXACT_FIELD]: exact };
}

export function unpackValue(value: Json): unknown {
  const exact = getFields(value)[EXACT_FIELD];
  return exact === undefined ? unpack(value) : unpackBody({}, exact);
}

export function packEvent(type: string, event: object): PackedEvent {
  return { type, $event: keepIds(() => pack(event, 'event')) };
}

/** Types are erased, so only a read shows that an event or an input should have had a field. */
export function watchMissingFields(object: object, report: (path: string) => void): object {
  const known = new Set([CALL_ID, 'toJSON']);
  return new Proxy(object, {
    get(target, field) {
      const value: unknown = Reflect.get(target, field);
      if (typeof field !== 'string' || known.has(field)) return value;
      if (!(field in target)) {
        known.add(field);
        report(field);
      }
      const isOutput = field === 'output' && Object.getPrototypeOf(value ?? 0) === Object.prototype;
      return isOutput
        ? watchMissingFields(Object(value), (inner) => report(`output.${inner}`))
        : value;
    },
  });
}

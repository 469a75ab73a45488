/** The events that a machine's functions get, from the kernel's inputs and from packed events. */
import { matchesState, type StateValue } from 'xstate';
import { getFields } from '../../base/fields.ts';
import type { Input } from '../../kernel/stepper.ts';
import { CALL_ID, keepIds, watchCallId } from '../program/call-id-reads.ts';
import { pack, unpack } from '../program/data.ts';
import { EXACT_FIELD } from '../program/fidelity.ts';
import type { PackedEvent } from '../program/machine.ts';
import { toBody } from '../program/payload.ts';
import { unpackBody } from './faithful/keeper.ts';

/** A message's own field `from` wins over its sender, so a forwarded event stays the same. */
export function unpackEvent(input: Input): object {
  const { type, from, request, $event, ...fields } = input;
  if ($event !== undefined) return Object(unpack($event));
  if (from !== undefined) {
    const body: object = Object(unpackBody(toBody(input), input[EXACT_FIELD]));
    const event = { ...body, type, from: 'from' in body ? body.from : from };
    return request ? watchCallId(event, request) : event;
  }
  // XState's own events have packed data in these fields.
  const event: Record<string, unknown> = { type };
  for (const field of ['input', 'output', 'error', 'actorId', 'snapshot']) {
    const value = fields[field];
    if (value !== undefined) event[field] = unpack(value);
  }
  if (event['snapshot']) {
    // The value comes from a machine.
    const value = getFields(fields['snapshot'] ?? null)['value'] as StateValue;
    const matches = (state: StateValue): boolean => matchesState(state, value);
    Object.defineProperty(event['snapshot'], 'matches', { value: matches });
  }
  return event;
}

export function packEvent(type: string, event: object): PackedEvent {
  return { type, $event: keepIds(() => pack(event, 'event')) };
}

/** Types are erased, so only a read shows that an event or an input should have had a field. */
export function watchMissingFields(object: object, report: (field: string) => void): object {
  const known = new Set([CALL_ID, 'toJSON']);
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

/**
 * Event recording. An event is drafted with every field so that all events share one object shape.
 * It is then filled in and passed to the recorder, which feeds the fingerprint, the claim monitors
 * and, if requested, the trace. If no recorder needs an event, hot paths count it (`countEvent`)
 * instead of building it. The run is the same either way.
 */
import { EXACT_FIELD } from '../../conventions/exact.ts';
import { canonical, type Json } from '../../base/json.ts';
import { LEFT_OPEN, type EventKind, type TraceEvent } from '../events/event.ts';
import { needsEvents, type Recorder } from '../events/recorder.ts';
import type { OpenOperation, PartState, StepContext, World } from './world.ts';

export type DraftEvent = { -readonly [Field in keyof TraceEvent]: TraceEvent[Field] };

/** Says which of the frequent events a run has to build. */
export type NeededEvents = { readonly [Kind in FrequentKind]: boolean };

type FrequentKind = Extract<
  EventKind,
  'step' | 'call' | 'send' | 'deliver' | 'lose' | 'persist' | `timer${string}`
>;

export function findNeededEvents(recorder: Recorder | null): NeededEvents {
  return {
    step: needsEvents(recorder, 'step'),
    call: needsEvents(recorder, 'call'),
    send: needsEvents(recorder, 'send'),
    deliver: needsEvents(recorder, 'deliver'),
    lose: needsEvents(recorder, 'lose'),
    timerSet: needsEvents(recorder, 'timerSet'),
    timerFired: needsEvents(recorder, 'timerFired'),
    timerCancelled: needsEvents(recorder, 'timerCancelled'),
    persist: needsEvents(recorder, 'persist'),
  };
}

/**
 * Creates an event at the current time with empty fields. It is not counted until it is recorded.
 */
export function draft(world: World, kind: EventKind, type: string, cause: number): DraftEvent {
  return {
    index: world.events,
    at: world.now,
    kind,
    node: '',
    part: '',
    peer: '',
    peerPart: '',
    type,
    cause,
    n: 0,
    copy: 0,
    request: '',
    why: '',
    data: null,
    text: '',
  };
}

/** Creates a draft event for a part. */
export function draftForPart(
  part: PartState,
  world: World,
  kind: EventKind,
  type: string,
): DraftEvent {
  const event = draft(world, kind, type, -1);
  event.node = part.node.name;
  event.part = part.name;
  return event;
}

/** Creates a draft event caused by a step. */
export function draftForStep(
  world: World,
  stepContext: StepContext,
  kind: EventKind,
  type: string,
): DraftEvent {
  const event = draftForPart(stepContext.part, world, kind, type);
  event.cause = stepContext.step;
  event.request = stepContext.request;
  return event;
}

/** Sets a draft's data and its canonical text. */
export function setData(event: DraftEvent, data: Json): DraftEvent {
  event.data = data;
  event.text = canonical(data);
  return event;
}

/** Records a draft and returns its index. */
export function record(world: World, event: DraftEvent, entered?: readonly string[]): number {
  countEvent(world);
  world.recorder?.event(event, entered);
  return event.index;
}

/** Counts an event without recording it, and returns its index. */
export function countEvent(world: World): number {
  world.lastEventAt = world.now;
  return world.events++;
}

/**
 * Estimates the serialized size of a value. Sizes are counted even without a recorder, so that a
 * run always reaches its byte bound at the same event.
 */
export function estimateBytes(data: Json): number {
  if (typeof data === 'string') return data.length + 2;
  if (typeof data !== 'object' || data === null) return 4;
  let bytes = 2;
  if (isList(data)) {
    for (const item of data) bytes += 1 + estimateBytes(item);
    return bytes;
  }
  // An exact value only repeats the data beside it.
  for (const field in data)
    if (field !== EXACT_FIELD) bytes += field.length + 4 + estimateBytes(data[field] ?? null);
  return bytes;
}

function isList(data: object): data is readonly Json[] {
  return Array.isArray(data);
}

/** Returns the recording bound that the run has reached, or null. */
export function exceededBound({ spec, events, bytes, instances, repeats }: World) {
  const { bounds } = spec;
  if (events >= bounds.events) return 'events';
  if (bytes >= bounds.bytes) return 'bytes';
  if (instances > bounds.instances) return 'instances';
  return repeats.count >= bounds.repeats ? 'repeats' : null;
}

/** Ends all open operations as `info`, because their outcome is unknown. */
export function closeOperations(world: World): void {
  for (const node of world.nodes) {
    for (const part of node.parts) {
      if (part.operation) closeAsUnknown(world, part, LEFT_OPEN);
    }
  }
}

/** Ends a part's operation as `info`. As in Jepsen, the client continues as a new process. */
export function closeAsUnknown(world: World, part: PartState, error: string): void {
  const operation: OpenOperation | null = part.operation;
  if (operation === null) return;
  part.operation = null;
  part.node.process++;
  const event = draftForPart(part, world, 'end', operation.type);
  event.cause = operation.begun;
  event.n = operation.n;
  event.request = operation.request;
  event.why = 'info';
  record(world, setData(event, { error }));
}

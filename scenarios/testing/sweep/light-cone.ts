/** Comparison of a run with the same run in which one message is dropped. */
import { expect } from 'vitest';
import { lightCone, relation, type LightCone } from '../../../sim-core/trace/causality.ts';
import { isInTransit, type TraceEvent } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { listEvents } from '../deliveries.ts';

export function expectChangesOnlyInCone(before: Trace, after: Trace, delivery: TraceEvent): void {
  const cone = lightCone(before, delivery.index);
  const isReached = followsDivergence(before, after, delivery);
  const untouched = listEvents(before).filter(
    (event) =>
      ['past', 'concurrent'].includes(relation(before, cone, delivery.index, event.index)) &&
      !isReached(event),
  );
  const present = new Set(listEvents(after).map((event) => serializeEvent(after, event)));
  const missing = untouched.filter((event) => !present.has(serializeEvent(before, event)));
  expect(missing.map((event) => serializeEvent(before, event))).toEqual([]);
  expect(findUnexplained(before, after, cone, delivery)).toEqual([]);
}

/** Serializes an event and its cause without their indices. */
function serializeEvent(trace: Trace, event: TraceEvent): string {
  const { index: _index, cause, ...fields } = event;
  const { index: _other, cause: _its, ...why } = cause < 0 ? event : trace.event(cause);
  return JSON.stringify([fields, why]);
}

/** Returns the events of the second run that are not in the first. */
function findNewEvents(before: Trace, after: Trace): TraceEvent[] {
  const known = new Set(listEvents(before).map((event) => serializeEvent(before, event)));
  // Dropping a message breaks its connection, and both ends are notified.
  const isLink = ({ kind }: TraceEvent) => kind === 'linkDown' || kind === 'linkUp';
  return listEvents(after).filter(
    (event) => !known.has(serializeEvent(after, event)) && !isLink(event),
  );
}

/** Finds the receiver's first new event, such as a timeout that leads to a retry. */
function findDivergence(
  newEvents: readonly TraceEvent[],
  { node }: TraceEvent,
): TraceEvent | undefined {
  return newEvents.find((event) => event.node === node && !isInTransit(event.kind));
}

/**
 * Returns a predicate: true if an event of the first run follows the receiver's divergence in the
 * second.
 */
function followsDivergence(before: Trace, after: Trace, delivery: TraceEvent) {
  const divergence = findDivergence(findNewEvents(before, after), delivery);
  const reach = divergence ? lightCone(after, divergence.index).future : [];
  return ({ index, at }: TraceEvent): boolean => {
    const frontier = reach[before.lane(index)] ?? after.length;
    return frontier < after.length && at >= after.at(frontier);
  };
}

/**
 * Returns new events of the second run that the drop cannot have caused. They are neither past the
 * cone's frontier in the first run, nor in the future of the receiver's divergence in the second.
 */
function findUnexplained(
  before: Trace,
  after: Trace,
  cone: LightCone,
  delivery: TraceEvent,
): string[] {
  const newEvents = findNewEvents(before, after);
  const changed = findDivergence(newEvents, delivery);
  const later = changed ? lightCone(after, changed.index) : null;
  const isReached = ({ index }: TraceEvent): boolean =>
    later !== null &&
    ['self', 'future'].includes(relation(after, later, changed?.index ?? -1, index));
  const isAfterFrontier = ({ index, at }: TraceEvent): boolean => {
    const frontier = cone.future[after.lane(index)] ?? before.length;
    return frontier < before.length && at >= before.at(frontier);
  };
  const mayBeNew = (event: TraceEvent) => isAfterFrontier(event) || isReached(event);
  // An event of a message in flight is on the receiver's lane, and is new if the send is new.
  const isSentNew = ({ kind, cause }: TraceEvent) =>
    isInTransit(kind) && mayBeNew(after.event(cause));
  return newEvents
    .filter((event) => !mayBeNew(event) && !isSentNew(event))
    .map((event) => serializeEvent(after, event));
}

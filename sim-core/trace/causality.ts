/**
 * Happens-before (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System",
 * 1978). Events on one node are ordered, and a send precedes its delivery.
 *
 * A light cone is stored as a frontier per lane, because an event's past is a prefix of each lane
 * and its future is a suffix:
 *
 *     A  ──●──────●───────────   the past of B's last event ends here
 *           ╲      ╲
 *     B  ────●──────┊──●──────
 *                   ┊
 * The loss, duplication or delay of a message is drawn on the receiver's lane. Its past is that of
 * the send, and no node observes it. Both ends are notified when a connection breaks or reconnects,
 * so such an event carries information from the other end.
 *
 * In a distributed trace a lane is a service, which is not one thread. There, the past of a span is
 * its ancestors and the future is its descendants, by parents and links.
 */
import { getItem } from '../base/checked.ts';
import { getContent } from './annotations.ts';
import { isInTransit } from './event.ts';
import { findHeldInputs, type HeldInputs } from './held-inputs.ts';
import { findOwningSpan, listSpanSources, mapSpanTargets } from './relatives.ts';
import type { Trace } from './trace.ts';

export interface LightCone {
  /** Per lane: the last event that could have caused this one, or -1. */
  readonly past: readonly number[];
  /** Per lane: the first event that this one could affect, or the trace's length. */
  readonly future: readonly number[];
  /** For spans: the ancestors and descendants, by their `begin`. The frontiers are then empty. */
  readonly relatives?: ReadonlyMap<number, 'past' | 'future'>;
  readonly held?: HeldInputs;
}

/** False for a network-wide event, and in a history, which has no causality between lanes. */
export function hasLightCone(trace: Trace, event: number): boolean {
  return trace.lane(event) >= 0 && getContent(trace.data) !== 'history';
}

/**
 * Computes the causal past and future of an event. O(events).
 * @param held inputs that take effect when their node handles them, instead of when they arrive
 */
export function lightCone(trace: Trace, event: number, held?: HeldInputs): LightCone {
  if (getContent(trace.data) === 'spans') {
    return { past: [], future: [], relatives: findRelatives(trace, findOwningSpan(trace, event)) };
  }
  const past = computePast(trace, event, held);
  const future = computeFuture(trace, event, held);
  return { past, future, ...(held && { held }) };
}

/** The cone that a vector clock measures: a paused process learns nothing until it resumes. */
export function computeProcessCone(trace: Trace, event: number): LightCone {
  const held = findHeldInputs(trace, event);
  return lightCone(trace, event, held.size > 0 ? held : undefined);
}

/**
 * Computes the past of every send in one pass, in the format of `LightCone.past`. Uses vector
 * clocks (Fidge 1988, Mattern 1989). O(events × lanes).
 */
export function computeSendPasts(trace: Trace): ReadonlyMap<number, readonly number[]> {
  const clocks = trace.nodes.map(() => trace.nodes.map(() => -1));
  const sources = new Set<number>();
  for (let index = 0; index < trace.length; index++) {
    if (isReceipt(trace, index)) sources.add(getSource(trace, index));
  }
  const pasts = new Map<number, readonly number[]>();
  for (let index = 0; index < trace.length; index++) {
    const lane = trace.lane(index);
    const clock = clocks[lane];
    if (!clock) continue;
    clock[lane] = index;
    const received = isReceipt(trace, index) ? pasts.get(getSource(trace, index)) : undefined;
    received?.forEach((event, other) => (clock[other] = Math.max(getItem(clock, other), event)));
    if (sources.has(index) || trace.kind(index) === 'send') pasts.set(index, [...clock]);
  }
  return pasts;
}

export type Relation = 'self' | 'past' | 'future' | 'concurrent';

/** Returns the causal relation of `other` to the cone's event. */
export function relation(trace: Trace, cone: LightCone, event: number, other: number): Relation {
  if (other === event) return 'self';
  if (cone.relatives) {
    const span = findOwningSpan(trace, other);
    if (span === findOwningSpan(trace, event)) return other < event ? 'past' : 'future';
    return cone.relatives.get(span) ?? 'concurrent';
  }
  const lane = trace.lane(other);
  if (lane < 0) return 'concurrent';
  const handled = cone.held?.get(other);
  if (handled !== undefined && handled < trace.length) return relation(trace, cone, event, handled);
  if (handled !== undefined || isInTransit(trace.kind(other))) {
    const sent = trace.cause(other);
    return sent === event || (sent >= 0 && isAfter(trace, cone, sent)) ? 'future' : 'concurrent';
  }
  if (other <= (cone.past[lane] ?? -1)) return 'past';
  return isAfter(trace, cone, other) ? 'future' : 'concurrent';
}

function findRelatives(trace: Trace, span: number): ReadonlyMap<number, 'past' | 'future'> {
  const targets = mapSpanTargets(trace);
  const relatives = new Map<number, 'past' | 'future'>();
  for (const side of ['past', 'future'] as const) {
    // The iteration also visits the spans that it adds.
    const reached = new Set([span]);
    for (const from of reached) {
      const next = side === 'past' ? listSpanSources(trace, from) : (targets.get(from) ?? []);
      for (const other of next) reached.add(other);
      if (from !== span) relatives.set(from, side);
    }
  }
  return relatives;
}

function isAfter(trace: Trace, cone: LightCone, other: number): boolean {
  return other >= (cone.future[trace.lane(other)] ?? trace.length);
}

function computePast(trace: Trace, event: number, held?: HeldInputs): number[] {
  const frontier = trace.nodes.map(() => -1);
  const reach = (index: number): void => {
    const lane = trace.lane(index);
    if (lane >= 0 && index > getItem(frontier, lane)) frontier[lane] = index;
  };
  if (isInTransit(trace.kind(event))) reach(trace.cause(event));
  else reach(event);
  for (let index = event; index >= 0; index--) {
    const lane = trace.lane(index);
    const reached = lane >= 0 && (held?.get(index) ?? index) <= getItem(frontier, lane);
    if (reached && isReceipt(trace, index)) reach(getSource(trace, index));
  }
  return frontier;
}

function computeFuture(trace: Trace, event: number, held?: HeldInputs): number[] {
  const frontier = trace.nodes.map(() => trace.length);
  const lane = trace.lane(event);
  if (lane < 0 || isInTransit(trace.kind(event))) return frontier;
  frontier[lane] = event;
  for (let index = event + 1; index < trace.length; index++) {
    if (!isReceipt(trace, index)) continue;
    const sent = getSource(trace, index);
    const here = trace.lane(index);
    const affected = sent >= (frontier[trace.lane(sent)] ?? trace.length);
    const handled = held?.get(index) ?? index;
    if (affected && handled < (frontier[here] ?? trace.length)) frontier[here] = handled;
  }
  return frontier;
}

/** True if a node learns about another node at this event: a delivery or a connection change. */
function isReceipt(trace: Trace, index: number): boolean {
  const kind = trace.kind(index);
  return (
    kind === 'deliver' || ((kind === 'linkDown' || kind === 'linkUp') && trace.cause(index) >= 0)
  );
}

/** Returns the event that the node learns about. For a lost message, this is its send. */
function getSource(trace: Trace, index: number): number {
  const cause = trace.cause(index);
  return isInTransit(trace.kind(cause)) ? trace.cause(cause) : cause;
}

/**
 * The size of a light cone, in the events that the diagram draws. A trace has several entries for
 * one dot: an input, its step, its facts and its sends. A vector clock counts them as one event.
 */
import { getContent } from '../../../sim-core/trace/annotations.ts';
import { computeProcessCone, relation } from '../../../sim-core/trace/causality.ts';
import { isInTransit, type EventKind } from '../../../sim-core/trace/event.ts';
import { findHeldInputs } from '../../../sim-core/trace/held-inputs.ts';
import { findOwningSpan } from '../../../sim-core/trace/relatives.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';

export interface ConeCounts {
  readonly past: number;
  readonly future: number;
  readonly concurrent: number;
}

const UNCOUNTED: readonly EventKind[] = [
  'start',
  'crash',
  'restart',
  'pause',
  'resume',
  'clock',
  'slowSync',
];

/** Counts the other dots, log entries or spans by their relation to an event. O(events). */
export function countCone(index: TraceIndex, selected: number): ConeCounts {
  const { trace, spans } = index;
  const isSpan = getContent(trace.data) === 'spans';
  const drawn = isSpan ? spans.operations.map(({ begun }) => begun) : listDots(index, selected);
  const event = isSpan ? findOwningSpan(trace, selected) : findOwnDot(trace, drawn, selected);
  const cone = computeProcessCone(trace, event);
  const counts = { past: 0, future: 0, concurrent: 0, self: 0 };
  for (const other of drawn) counts[relation(trace, cone, event, other)]++;
  return { past: counts.past, future: counts.future, concurrent: counts.concurrent };
}

/**
 * Returns the first event of each dot, in order. A node's start and a fault are no events of a
 * process, and an input that waits for a paused process counts where it is handled.
 */
function listDots({ trace, tracks }: TraceIndex, selected: number): number[] {
  const held = findHeldInputs(trace, selected);
  const previous = new Map<number, number>();
  return tracks
    .flatMap(({ events }) => [...events].filter((event) => !UNCOUNTED.includes(trace.kind(event))))
    .map((event) => held.get(event) ?? event)
    .filter((event) => event < trace.length)
    .sort((a, b) => a - b)
    .filter((event) => {
      const isSameMoment = previous.get(trace.lane(event)) === trace.at(event);
      previous.set(trace.lane(event), trace.at(event));
      return trace.kind(event) !== 'send' || !isSameMoment;
    });
}

/** Returns the event itself if it is part of no dot, like the loss of a message. */
function findOwnDot(trace: Trace, dots: readonly number[], event: number): number {
  if (isInTransit(trace.kind(event))) return event;
  const here = dots.filter((dot) => {
    return trace.lane(dot) === trace.lane(event) && trace.at(dot) === trace.at(event);
  });
  return here.findLast((dot) => dot <= event) ?? here[0] ?? event;
}

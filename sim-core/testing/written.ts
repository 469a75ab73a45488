/**
 * Scripted traces, given event by event and state by state. They cover situations that a real run
 * produces too rarely, or only as part of something larger.
 */
import { canonical, type Json } from '../base/json.ts';
import type { Instant } from '../base/time.ts';
import type { TraceEvent } from '../kernel/event.ts';
import type { NodeReading } from '../kernel/recorder.ts';
import type { NodeInfo } from '../trace/columns.ts';
import { recordTrace } from '../trace/record.ts';
import { openTrace, type Trace } from '../trace/trace.ts';
import { stateText } from './tiny.ts';

/** The event's non-default fields, and the state of its node afterwards. */
export type Written = Partial<TraceEvent> &
  Pick<TraceEvent, 'kind'> & { readonly left?: StateWritten };

/** Parts by name. */
export interface StateWritten {
  readonly parts: { readonly [part: string]: PartWritten };
  readonly timers?: readonly string[];
}

interface PartWritten {
  readonly value?: Json;
  readonly context: { readonly [field: string]: Json };
  readonly durable?: Json;
}

const NOTHING = {
  node: '',
  part: '',
  peer: '',
  peerPart: '',
  type: '',
  cause: -1,
  n: 0,
  copy: 0,
  request: '',
  why: '',
  data: null,
};

/** Builds a trace whose events are 1,000 microseconds apart. */
export function written(nodes: readonly string[], events: readonly Written[]): Trace {
  const recorder = recordTrace(nodes.map(infoOf));
  events.forEach((event, index) => {
    recorder.event(eventOf(event, index));
    if (event.left) recorder.settled?.(index, readingOf(event.node ?? '', event.left));
  });
  return openTrace(recorder.finish((1000 * events.length) as Instant, []));
}

/** Fills in the defaults of a scripted event. */
export function eventOf({ left: _, ...event }: Written, index: number): TraceEvent {
  const text = event.data === undefined || event.data === null ? '' : canonical(event.data);
  return { ...NOTHING, text, at: (1000 * index) as Instant, ...event, index };
}

/** Returns the state as text, in the form that a trace should give back. */
export function textOfState(state: StateWritten): string {
  const { parts, timers } = readingOf('', state);
  return stateText(parts, timers());
}

function readingOf(name: string, { parts, timers = [] }: StateWritten): NodeReading {
  const told = Object.entries(parts).map(([part, { value = 'on', context, durable = null }]) => {
    return { name: part, value, context, durable };
  });
  return { name, parts: told, timers: () => timers };
}

function infoOf(name: string): NodeInfo {
  return { name, group: 'all', parts: [], threads: [] };
}

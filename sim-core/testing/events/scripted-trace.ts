/**
 * Scripted traces, given event by event and state by state. They cover situations that a real run
 * produces too rarely, or only as part of something larger.
 */
import { canonical, type Json } from '../../base/json.ts';
import type { Instant } from '../../base/time.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import type { NodeReading } from '../../kernel/events/recorder.ts';
import type { NodeInfo } from '../../trace/columns.ts';
import { recordTrace } from '../../trace/recorder/record.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import { stateText } from '../tiny.ts';

/** The event's non-default fields. `left` is the state of its node afterwards. */
export type ScriptedEvent = Partial<TraceEvent> &
  Pick<TraceEvent, 'kind'> & { readonly left?: ScriptedState };

/** Parts by name. */
export interface ScriptedState {
  readonly parts: { readonly [part: string]: ScriptedPart };
  readonly timers?: readonly string[];
}

interface ScriptedPart {
  readonly value?: Json;
  readonly context: { readonly [field: string]: Json };
  readonly durable?: Json;
}

const DEFAULTS = {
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
export function buildTrace(nodes: readonly string[], events: readonly ScriptedEvent[]): Trace {
  const recorder = recordTrace(nodes.map(createNodeInfo));
  events.forEach((event, index) => {
    recorder.event(toTraceEvent(event, index));
    if (event.left) recorder.settled?.(index, toReading(event.node ?? '', event.left));
  });
  return openTrace(recorder.finish((1000 * events.length) as Instant, []));
}

/** Fills in the defaults of a scripted event. */
export function toTraceEvent({ left: _, ...event }: ScriptedEvent, index: number): TraceEvent {
  const text = event.data === undefined || event.data === null ? '' : canonical(event.data);
  return { ...DEFAULTS, text, at: (1000 * index) as Instant, ...event, index };
}

/** Returns the state as text, in the form that a trace should give back. */
export function formatState(state: ScriptedState): string {
  const { parts, timers } = toReading('', state);
  return stateText(parts, timers());
}

function toReading(name: string, { parts, timers = [] }: ScriptedState): NodeReading {
  const readings = Object.entries(parts).map(
    ([part, { value = 'on', context, durable = null }]) => {
      return { name: part, value, context, durable };
    },
  );
  return { name, parts: readings, timers: () => timers };
}

function createNodeInfo(name: string): NodeInfo {
  return { name, group: 'all', parts: [], threads: [] };
}

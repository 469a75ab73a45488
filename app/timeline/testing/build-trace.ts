/** Builds a trace from a literal list of events, so that a test shows the run that it draws. */
import type { Instant } from '../../../sim-core/base/time.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { recordTrace } from '../../../sim-core/trace/recorder/record.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import { getTraceIndex, type TraceIndex } from '../../model/trace-index/trace-index.ts';

/**
 * An event's time in milliseconds and its non-default fields. `state` and `context` are those of
 * the part's state machine after the event.
 */
export type EventSpec = Partial<Omit<TraceEvent, 'at' | 'index'>> &
  Pick<TraceEvent, 'kind'> & {
    readonly ms: number;
    readonly state?: Json;
    readonly context?: { readonly [field: string]: Json };
  };

/**
 * Nodes with one-letter names are clients.
 * @param parts the parts of every node
 */
export function buildTrace(
  nodes: readonly string[],
  events: readonly EventSpec[],
  parts: readonly string[] = ['part'],
): Trace {
  const recorder = recordTrace(
    nodes.map((name) => {
      const group = name.length === 1 ? 'clients' : 'servers';
      return { name, group, parts, threads: parts.map(() => '') };
    }),
  );
  const readings = new Readings();
  events.forEach(({ ms, state, context, ...fields }, index) => {
    const event = { ...DEFAULT_EVENT, ...fields, index, at: Math.round(ms * 1000) as Instant };
    const text = fields.data === undefined ? '' : JSON.stringify(fields.data);
    recorder.event({ ...event, text });
    if (state !== undefined) recorder.settled?.(index, readings.next(event, state, context));
  });
  const ends = Math.round((events.at(-1)?.ms ?? 0) * 1000) as Instant;
  return openTrace(recorder.finish(ends, []));
}

export function buildIndex(trace: Trace): TraceIndex {
  return getTraceIndex(trace, computeSpans(trace));
}

const DEFAULT_EVENT = {
  node: '',
  part: 'part',
  peer: '',
  peerPart: 'part',
  type: '',
  cause: -1,
  n: 0,
  copy: 0,
  request: '',
  why: '',
  data: null,
};

type PartReading = ReturnType<typeof partReading>;

/** Keeps the state of the parts that a step does not change. */
class Readings {
  private readonly nodes = new Map<string, Map<string, PartReading>>();

  next({ node, part }: { node: string; part: string }, value: Json, context: Context = {}) {
    const parts = this.nodes.get(node) ?? new Map<string, PartReading>();
    this.nodes.set(node, parts);
    parts.set(part, partReading(part, value, context));
    return { name: node, parts: [...parts.values()], timers: () => [] };
  }
}

type Context = { readonly [field: string]: Json };

function partReading(name: string, value: Json, context: Context) {
  return { name, value, context, durable: null };
}

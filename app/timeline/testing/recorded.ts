/**
 * A trace written down by hand, event by event: for tests whose picture should be read beside it.
 */
import type { Instant } from '../../../sim-core/base/time.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { recordTrace } from '../../../sim-core/trace/record.ts';
import { spansOf } from '../../../sim-core/trace/spans.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import { surveyOf, type Survey } from '../../survey/survey.ts';

/**
 * When in milliseconds, and what differs from nothing. `state` is that of the part's chart after
 * it, `context` what the part then remembers.
 */
export type WrittenEvent = Partial<Omit<TraceEvent, 'at' | 'index'>> &
  Pick<TraceEvent, 'kind'> & {
    readonly ms: number;
    readonly state?: Json;
    readonly context?: { readonly [field: string]: Json };
  };

/**
 * Clients are those whose names are one letter.
 * @param parts of every node
 */
export function recorded(
  nodes: readonly string[],
  events: readonly WrittenEvent[],
  parts: readonly string[] = ['part'],
): Trace {
  const recorder = recordTrace(
    nodes.map((name) => {
      const group = name.length === 1 ? 'clients' : 'servers';
      return { name, group, parts, threads: parts.map(() => '') };
    }),
  );
  const readings = new Readings();
  events.forEach(({ ms, state, context, ...written }, index) => {
    const event = { ...NOTHING, ...written, index, at: Math.round(ms * 1000) as Instant };
    const text = written.data === undefined ? '' : JSON.stringify(written.data);
    recorder.event({ ...event, text });
    if (state !== undefined) recorder.settled?.(index, readings.next(event, state, context));
  });
  const ends = Math.round((events.at(-1)?.ms ?? 0) * 1000) as Instant;
  return openTrace(recorder.finish(ends, []));
}

export function surveyed(trace: Trace): Survey {
  return surveyOf(trace, spansOf(trace));
}

const NOTHING = {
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

/** What a step leaves as it was stays so. */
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

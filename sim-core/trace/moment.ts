/**
 * System snapshot at any event, read from the trace without a replay: node states, messages in
 * flight, running timers, active partitions and crashed nodes.
 */
import type { NodeId } from '../base/names.ts';
import type {
  MessageSpan,
  Operation,
  Spans,
  StatusInterval,
  TimerSpan,
  PartitionSpan,
} from './spans.ts';
import type { NodeSnapshot, Trace } from './trace.ts';

export interface Moment {
  readonly event: number;
  readonly nodes: readonly NodeMoment[];
  readonly inFlight: readonly MessageSpan[];
  readonly operations: readonly Operation[];
  readonly timers: readonly TimerSpan[];
  readonly partitions: readonly PartitionSpan[];
  /** Nodes that are down, paused, busy or blocked, clogged links and broken connections. */
  readonly intervals: readonly StatusInterval[];
}

export interface NodeMoment {
  readonly name: NodeId;
  readonly state: NodeSnapshot | null;
  /** Crashed, and not restarted yet. */
  readonly down: boolean;
  readonly paused: boolean;
}

/** Returns the snapshot just after an event. */
export type MomentAt = (event: number) => Moment;

/** Open spans are indexed in blocks of this many events. */
const BLOCK = 512;

/** Indexes a trace in one pass. Each lookup then scans only one block. */
export function openMoments(trace: Trace, spans: Spans): MomentAt {
  const end = trace.length;
  const messages = indexByBlock(
    spans.messages,
    end,
    ({ from }) => from,
    ({ until }) => until,
  );
  const operations = indexByBlock(
    spans.operations,
    end,
    ({ begun }) => begun,
    ({ ended }) => ended,
  );
  const timers = indexByBlock(
    spans.timers,
    end,
    ({ set }) => set,
    ({ ended }) => ended,
  );
  const partitions = indexByBlock(
    spans.partitions,
    end,
    ({ started }) => started,
    ({ healed }) => healed,
  );
  const intervals = indexByBlock(
    spans.intervals,
    end,
    ({ from }) => from,
    ({ until }) => until,
  );
  return (event) => {
    const open = intervals(event);
    const is = (kind: StatusInterval['kind'], lane: number) =>
      open.some((interval) => interval.kind === kind && interval.lane === lane);
    return {
      event,
      nodes: trace.nodes.map(({ name }, lane) => ({
        name,
        state: trace.stateAt(lane, event),
        down: is('down', lane),
        paused: is('paused', lane),
      })),
      inFlight: messages(event),
      operations: operations(event),
      timers: timers(event),
      partitions: partitions(event),
      intervals: open,
    };
  };
}

/** Indexes spans by the blocks of events that they overlap. */
function indexByBlock<T>(
  spans: readonly T[],
  end: number,
  fromOf: (span: T) => number,
  untilOf: (span: T) => number,
): (event: number) => T[] {
  const last = (span: T): number => (untilOf(span) < 0 ? end : untilOf(span));
  const blocks: T[][] = [];
  for (const span of spans) {
    for (let block = (fromOf(span) / BLOCK) | 0; block <= last(span) / BLOCK; block++) {
      (blocks[block] ??= []).push(span);
    }
  }
  return (event) =>
    (blocks[(event / BLOCK) | 0] ?? []).filter(
      (span) => fromOf(span) <= event && event < last(span),
    );
}

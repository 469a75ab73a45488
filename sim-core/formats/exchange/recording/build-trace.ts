/** Conversion of an ordered log to a trace, with the same recorder that a run uses. */
import type { Instant, Micros } from '../../../base/time.ts';
import { packAnnotations, type Schedule } from '../../../trace/annotation-columns.ts';
import type { Annotation, Annotations } from '../../../trace/annotations.ts';
import type { NodeInfo, TraceData } from '../../../trace/columns.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { recordTrace, type TraceRecorder } from '../../../trace/recorder/record.ts';
import type { Fields } from '../../../base/text/fields.ts';
import type { Log } from './log.ts';
import { NodeStates } from './node-states.ts';
import { completeEvent, type EventPosition } from './complete-event.ts';
import { Defaults } from './defaults.ts';

export interface OrderedLog {
  readonly nodes: readonly NodeInfo[];
  readonly log: Pick<Log, 'events' | 'causes' | 'times'>;
  /** Indices of the log's events, in order. */
  readonly order: ArrayLike<number>;
  readonly ends: Micros;
}

export interface BuiltTrace {
  readonly trace: TraceData;
  /** The index in the trace of each event of the log. */
  readonly positions: Int32Array;
}

/** An error in an event that only becomes apparent once the events are ordered. */
export interface TraceError {
  readonly event: number;
  readonly problem: string;
}

export function buildTrace({ nodes, log, order, ends }: OrderedLog): BuiltTrace | TraceError {
  const { events, causes, times } = log;
  const writer = new Writer(nodes);
  const positions = new Int32Array(events.length);
  /** `send` and `begin` events, from which later events inherit fields. */
  const sources = Array.from<TraceEvent | undefined>({ length: events.length });
  for (let index = 0; index < order.length; index++) {
    const number = order[index] ?? 0;
    const from = causes[number] ?? -1;
    const at = (times[number] ?? 0) as Instant;
    const cause = from < 0 ? -1 : (positions[from] ?? -1);
    const event = writer.add(events[number] ?? {}, {
      index,
      at,
      cause,
      source: from < 0 ? undefined : sources[from],
    });
    if (typeof event === 'string') return { event: number, problem: event };
    if (event.kind === 'send' || event.kind === 'begin') sources[number] = event;
    positions[number] = index;
  }
  const last = times[order[order.length - 1] ?? 0] ?? 0;
  return { trace: writer.finish(order.length, Math.max(ends, last) as Instant), positions };
}

/**
 * Returns the trace with annotations.
 * @param events the annotations of the log's events, which refer to each other by index in the log
 */
export function annotateTrace(
  { trace, positions }: BuiltTrace,
  header: Pick<Annotations, 'content' | 'isLogical'>,
  events: readonly Annotation[],
  schedule?: Schedule,
): TraceData {
  const ordered = Array.from<unknown, Annotation>({ length: trace.length }, () => NO_ANNOTATION);
  events.forEach((annotation, event) => (ordered[positions[event]!] = annotation));
  const annotations = packAnnotations(header, ordered, (event) => positions[event] ?? -1, schedule);
  return { ...trace, annotations };
}

const NO_ANNOTATION: Annotation = {};

class Writer {
  private readonly recorder: TraceRecorder;
  private readonly defaults = new Defaults();
  private readonly states = new NodeStates();

  constructor(nodes: readonly NodeInfo[]) {
    this.recorder = recordTrace(nodes);
  }

  /** Records an event and returns it, or returns an error message. */
  add(fields: Fields, position: EventPosition): TraceEvent | string {
    const event = completeEvent(fields, position, this.defaults);
    const { index, kind, type, node, part } = event;
    if (kind === 'end' && type === '')
      return `“type” is missing, and ${node} has no open operation to end.`;
    this.recorder.event(event);
    const state = this.states.after(fields, node, part);
    if (typeof state === 'string') return state;
    if (state) this.recorder.settled?.(index, state);
    return event;
  }

  /** Ends all open operations with an unknown outcome, as at the end of a run. */
  finish(length: number, ends: Instant): TraceData {
    this.defaults.unfinished.forEach((source, number) => {
      const { node, part, index: cause } = source;
      const fields = { kind: 'end', node, part, outcome: 'info', error: STILL_OPEN };
      this.add(fields, { index: length + number, at: ends, cause, source });
    });
    return this.recorder.finish(ends, []);
  }
}

const STILL_OPEN = 'still open at the end of the recording';

/**
 * Spans derived from a trace: messages, client operations, partitions, timers and downtime. These
 * are all the diagram elements that extend over time.
 */
import type { Json } from '../base/json.ts';
import type { NodeId } from '../base/names.ts';
import type { Micros } from '../base/time.ts';
import type { OperationOutcome, TraceEvent } from './event.ts';
import { IntervalReader, type StatusInterval } from './status-intervals.ts';
import type { Trace } from './trace.ts';

export type { StatusInterval } from './status-intervals.ts';

/** One copy of a message. */
export interface MessageSpan {
  /** Index of the send event. */
  readonly sent: number;
  /** The event at which this copy started: the send or the duplication. */
  readonly from: number;
  /** The delivery or loss event, or -1 if the copy is still in flight when the run ends. */
  readonly until: number;
  readonly fate: 'delivered' | 'lost' | 'underway';
  /** In a truncated run: the time at which a copy in flight arrives or is lost in the whole run. */
  readonly due?: Micros;
  /** Reason for the loss. */
  readonly why: string;
  readonly copy: number;
  /** Indices of its delay events. */
  readonly delays: readonly number[];
}

export interface Operation {
  readonly node: NodeId;
  readonly lane: number;
  readonly n: number;
  readonly process: number;
  /** Operation name: `put`. */
  readonly name: string;
  readonly key: string;
  readonly args: { readonly [field: string]: Json };
  readonly begun: number;
  /**
   * Index of the end event. Every operation has one, because the end of the run ends all open ones.
   */
  readonly ended: number;
  readonly outcome: OperationOutcome;
  /** The return value. */
  readonly value: Json;
  readonly error: string;
}

/** A partition, from its start event to its heal event. `healed` is -1 if it never heals. */
export interface PartitionSpan {
  readonly started: number;
  readonly healed: number;
  readonly wall: Json;
}

/**
 * A timer, from being set until it fires, is cancelled, or is lost with its process or instance.
 * `ended` is -1 if it is still running when the run ends.
 */
export interface TimerSpan {
  readonly set: number;
  readonly ended: number;
  readonly lane: number;
  /** `part/timer` */
  readonly name: string;
}

export interface Spans {
  readonly messages: readonly MessageSpan[];
  readonly operations: readonly Operation[];
  readonly partitions: readonly PartitionSpan[];
  readonly timers: readonly TimerSpan[];
  readonly intervals: readonly StatusInterval[];
}

/** Computes all spans in one pass over the trace. */
export function computeSpans(trace: Trace): Spans {
  return new SpanReader(trace).readOn(trace, 0);
}

type Open<T> = { -readonly [K in keyof T]: T[K] };

export class SpanReader {
  private readonly messages: Open<MessageSpan>[] = [];
  /** Copies in flight, keyed by send event and copy number. */
  private readonly inFlight = new Map<number | string, Open<MessageSpan>>();
  private readonly operations: Open<Operation>[] = [];
  /** Operations that have not ended, by node and sequence number. */
  private readonly open = new Map<NodeId, Map<number, Open<Operation>>>();
  private readonly partitions: Open<PartitionSpan>[] = [];
  private standing: Open<PartitionSpan>[] = [];
  private readonly timers: Open<TimerSpan>[] = [];
  private readonly armed = new Map<number, Open<TimerSpan>>();
  private readonly intervals: IntervalReader;

  constructor(private trace: Trace) {
    this.intervals = new IntervalReader(trace);
  }

  /** @param trace its events before `from` are those that have been read */
  readOn(trace: Trace, from: number): Spans {
    this.trace = trace;
    this.intervals.trace = trace;
    for (let index = from; index < trace.length; index++) this.see(index);
    const { messages, operations, partitions, timers } = this;
    return { messages, operations, partitions, timers, intervals: this.intervals.found };
  }

  private see(index: number): void {
    this.intervals.see(index);
    switch (this.trace.kind(index)) {
      case 'send':
        return this.openMessage(index, index, 0);
      case 'duplicate':
        return this.openMessage(this.trace.cause(index), index, this.trace.copy(index));
      case 'deliver':
      case 'lose':
      case 'delay':
        return this.recordTransit(index);
      case 'begin':
        return this.begin(this.trace.event(index));
      case 'end':
        return this.end(this.trace.event(index));
      case 'partition':
        return this.startPartition(index);
      case 'heal':
        return this.heal(index);
      case 'timerSet':
        return this.arm(index);
      case 'timerFired':
      case 'timerCancelled':
        return this.disarm(index);
      case 'crash':
        return this.endTimers(index, '');
      case 'close':
        return this.endTimers(index, `${this.trace.event(index).peerPart}/`);
      default:
        return;
    }
  }

  private openMessage(sent: number, from: number, copy: number): void {
    const span: Open<MessageSpan> = {
      sent,
      from,
      until: -1,
      fate: 'underway',
      why: '',
      copy,
      delays: [],
    };
    this.messages.push(span);
    this.inFlight.set(copyKey(sent, copy), span);
  }

  private recordTransit(index: number): void {
    const key = copyKey(this.trace.cause(index), this.trace.copy(index));
    const span = this.inFlight.get(key);
    if (!span) return;
    const kind = this.trace.kind(index);
    if (kind === 'delay') {
      span.delays = [...span.delays, index];
      return;
    }
    span.until = index;
    span.fate = kind === 'deliver' ? 'delivered' : 'lost';
    span.why = this.trace.why(index);
    this.inFlight.delete(key);
  }

  private begin(event: TraceEvent): void {
    const { key, args, process } = event.data as unknown as Pick<
      Operation,
      'key' | 'args' | 'process'
    >;
    const operation: Open<Operation> = {
      node: event.node,
      lane: this.trace.lane(event.index),
      n: event.n,
      process,
      name: event.type,
      key,
      args,
      begun: event.index,
      ended: -1,
      outcome: 'info',
      value: null,
      error: '',
    };
    this.operations.push(operation);
    const open = this.open.get(event.node) ?? new Map<number, Open<Operation>>();
    this.open.set(event.node, open.set(event.n, operation));
  }

  private end(event: TraceEvent): void {
    const operation = this.open.get(event.node)?.get(event.n);
    if (!operation) return;
    const { value, error } = event.data as { value?: Json; error?: string };
    operation.ended = event.index;
    operation.outcome = event.why as OperationOutcome;
    operation.value = value ?? null;
    operation.error = error ?? '';
    this.open.get(event.node)?.delete(event.n);
  }

  private startPartition(index: number): void {
    const partition: Open<PartitionSpan> = {
      started: index,
      healed: -1,
      wall: this.trace.event(index).data,
    };
    this.partitions.push(partition);
    this.standing.push(partition);
  }

  /** Heals the partition that the event names, or all partitions if it names none. */
  private heal(index: number): void {
    const { data, text } = this.trace.event(index);
    const isHealed = ({ started }: PartitionSpan) =>
      data === null || this.trace.event(started).text === text;
    for (const partition of this.standing) if (isHealed(partition)) partition.healed = index;
    this.standing = this.standing.filter(({ healed }) => healed < 0);
  }

  private arm(index: number): void {
    const { part, type } = this.trace.event(index);
    const lane = this.trace.lane(index);
    const timer: Open<TimerSpan> = { set: index, ended: -1, lane, name: `${part}/${type}` };
    this.timers.push(timer);
    this.armed.set(index, timer);
  }

  private disarm(index: number): void {
    const set = this.trace.cause(index);
    const timer = this.armed.get(set);
    if (timer) timer.ended = index;
    this.armed.delete(set);
  }

  /** Ends the lane's armed timers whose names start with the prefix. */
  private endTimers(index: number, of: string): void {
    const lane = this.trace.lane(index);
    for (const [set, timer] of this.armed) {
      if (timer.lane !== lane || !timer.name.startsWith(of)) continue;
      timer.ended = index;
      this.armed.delete(set);
    }
  }
}

/** Key of a copy in flight: its send event, plus the copy number for a duplicate. */
function copyKey(sent: number, copy: number): number | string {
  return copy === 0 ? sent : `${sent}~${copy}`;
}

/**
 * Claims and measures about a service's busy event loop (reactor): which requests wait, and for how
 * long.
 */
import { getFields } from '../../../../../sim-core/base/text/fields.ts';
import type { NodeId } from '../../../../../sim-core/base/names.ts';
import { count } from '../../../../../sim-core/base/text/format.ts';
import { formatRoundedTime, type Micros } from '../../../../../sim-core/base/time.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type Judgement,
} from '../../../../../sim-core/checkers/claims/claim.ts';
import { createHistoryRecorder } from '../../../../../sim-core/checkers/histories/history.ts';
import {
  describeUnfinished,
  longestWait,
  type Measure,
} from '../../../../../sim-core/checkers/claims/measure.ts';
import { NEEDS_TIME } from '../../../../../sim-core/checkers/claims/memory.ts';
import { readFact } from '../../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../../sim-core/trace/event.ts';
import {
  HEARTBEAT_HEARD_LATE,
  LONGEST_SILENCE,
  LONGEST_WAIT,
  SHORT_REQUESTS_WAIT,
} from './claim-words.ts';
import { isBroker } from '../nodes/rules.ts';

/** A completed operation and its duration. */
interface TimedOperation {
  readonly node: NodeId;
  readonly request: string;
  readonly begun: number;
  readonly ended: number;
  readonly duration: Micros;
}

/** @returns an observer that reports each successful operation with this name */
function observeDurations(operation: string) {
  const history = createHistoryRecorder();
  const begun = new Map<number, number>();
  return (event: TraceEvent): TimedOperation | null => {
    if (event.kind === 'begin') begun.set(event.index, event.at);
    const ended = history.see(event);
    if (ended?.name !== operation || ended.outcome !== 'ok') return null;
    const took = event.at - (begun.get(ended.begun) ?? event.at);
    return {
      node: ended.node,
      request: ended.request,
      begun: ended.begun,
      ended: event.index,
      duration: took,
    };
  };
}

/**
 * A service is not busy if a message waits less than this share of a claim's time limit. Time in
 * the network, or at a paused or crashed node, is not the service's fault.
 */
const BUSY_SHARE = 0.6;

/** Measures how long a message has waited for a service of a running broker. */
function trackQueueing(limit: Micros) {
  const arrivals = new Map<string, { readonly node: NodeId; readonly at: Micros }>();
  const pauses: { readonly node: NodeId; readonly from: Micros; to: Micros }[] = [];
  return {
    /** @param id identifies the message, if the event delivers one */
    see({ kind, node, part, at }: TraceEvent, id: string): void {
      // A broker that is joining its parent holds a request back, and hands it over later.
      const arrives = kind === 'deliver' || (kind === 'call' && part === 'broker');
      if (arrives && isBroker(node)) arrivals.set(id, { node, at });
      if (kind === 'pause') pauses.push({ node, from: at, to: at });
      const pause = kind === 'resume' && pauses.findLast((one) => one.node === node);
      if (pause) pause.to = at;
    },
    isPrompt(id: string, now: Micros): boolean {
      const arrival = arrivals.get(id);
      if (!arrival) return false;
      const { node, at } = arrival;
      const paused = pauses
        .filter((pause) => pause.node === node)
        .reduce((sum, { from, to }) => sum + Math.max(0, to - Math.max(from, at)), 0);
      return now - at - paused < BUSY_SHARE * limit;
    },
  };
}

/**
 * @param operation an operation that takes no work
 * @param within maximum round-trip time
 */
export function shortRequestsWait(operation: string, within: Micros): Claim {
  return {
    ...SHORT_REQUESTS_WAIT,
    memory: NEEDS_TIME,
    monitor(onBreach) {
      const observe = observeDurations(operation);
      const queueing = trackQueueing(within);
      const isPrompt = new Map<string, boolean>();
      let completed = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const { kind, request, at } = event;
          queueing.see(event, request);
          if (kind === 'send') isPrompt.set(request, queueing.isPrompt(request, at));
          const sample = observe(event);
          if (!sample) return;
          completed++;
          if (sample.duration <= within || isPrompt.get(sample.request)) return;
          const sentence =
            `${sample.node} waited ` + `${formatRoundedTime(sample.duration)} for a ${operation}.`;
          violation = keepFirst(
            violation,
            violated(sentence, [sample.begun, sample.ended]),
            onBreach,
          );
        },
        verdict: () =>
          violation ??
          holds(
            `${count(completed, operation)} completed, none held up by a busy service.`,
            completed,
          ),
      };
    },
  };
}

export function longestShortWait(operation: string): Measure {
  return longestWait(LONGEST_WAIT, ({ type }) => type === operation);
}

/** An interval without a heartbeat, with the events that bound it. */
interface HeartbeatGap {
  readonly node: NodeId;
  readonly length: Micros;
  readonly witness: readonly number[];
}

/** @returns an observer that reports the gap whenever a module handles a heartbeat */
function observeGaps(topic: string) {
  // The run starts with an implicit heartbeat.
  let last = { at: 0, witness: [] as readonly number[] };
  return (event: TraceEvent): HeartbeatGap | null => {
    if (readFact(event, 'observed')?.key !== topic) return null;
    const { node, at, index } = event;
    const gap = { node, length: at - last.at, witness: [...last.witness, index] };
    last = { at, witness: [index] };
    return gap;
  };
}

/**
 * @param topic topic of the heartbeat
 * @param period heartbeat period; a gap of more than 1.5 periods is late
 */
export function heartbeatHeardLate(topic: string, period: Micros): Claim {
  return {
    ...HEARTBEAT_HEARD_LATE,
    memory: NEEDS_TIME,
    monitor(onBreach) {
      const observe = observeGaps(topic);
      const queueing = trackQueueing(period / 2);
      let handled = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          queueing.see(event, event.type === topic ? String(getFields(event.data)['seq']) : '');
          const gap = observe(event);
          if (!gap) return;
          handled++;
          const { node, length, witness } = gap;
          const seq = String(readFact(event, 'observed')?.version);
          if (length <= period * 1.5 || queueing.isPrompt(seq, event.at)) return;
          violation = keepFirst(
            violation,
            violated(`${node} handled no heartbeat for ${formatRoundedTime(length)}.`, witness),
            onBreach,
          );
        },
        verdict: () =>
          violation ??
          holds(`${count(handled, 'heartbeat')} handled, none held up by a busy service.`, handled),
      };
    },
  };
}

/** The gaps include those before the first heartbeat and after the last. */
export function longestSilence(topic: string): Measure {
  return {
    ...LONGEST_SILENCE,
    gauge() {
      const observe = observeGaps(topic);
      let longest = 0;
      let last = 0;
      return {
        see(event) {
          const gap = observe(event);
          if (!gap) return;
          longest = Math.max(longest, gap.length);
          last = event.at;
        },
        value(end) {
          const soFar = end.at - last;
          return soFar > longest || end.isAtRest ? describeUnfinished(soFar, end) : longest;
        },
      };
    },
  };
}

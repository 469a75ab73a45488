/**
 * What a figure shows besides its steps, so that it does not mislead: the first attempt of a
 * repeated message, and the values and results in which the run ends.
 */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import { isLeftOpen } from '../../../sim-core/trace/event.ts';
import { getLaneValues } from '../trace-index/lane-values.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import { getFolding } from './fold/rule.ts';

/** The window is extended by at most this many messages on each side. */
const MAX_ADDED = 10;

/**
 * Returns the start of each request that the figure shows only from its second attempt.
 * @param earlier the lesson's messages before the figure
 */
export function findFirstAttempts(
  { trace }: TraceIndex,
  drawn: readonly MessageSpan[],
  earlier: readonly MessageSpan[],
): MessageSpan[] {
  const { type, place, peer } = trace.data;
  return drawn.flatMap(({ sent }) => {
    const id = trace.requestNumber(sent);
    const related = id === 0 ? [] : earlier.filter((one) => trace.requestNumber(one.sent) === id);
    const copies = related.filter((one) => {
      return [type, place, peer].every((column) => column[one.sent] === column[sent]);
    });
    return copies.length === 1 && related.length <= MAX_ADDED ? related : [];
  });
}

/**
 * Returns the steps that give the lanes their last values, if those come soon after `last`. A
 * figure that stopped before them would contradict a verdict about the whole run.
 */
export function findLastChanges(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  last: number,
): number[] {
  const { trace } = traceIndex;
  const later = getLaneValues(traceIndex, options).stays.filter(({ step, strand }) => {
    return step > last && strand === null;
  });
  if (later.length === 0 || new Set(later.map(({ lane }) => lane)).size < later.length) return [];
  const until = Math.max(...later.map(({ from }) => from));
  const isSoon =
    getFolding(traceIndex, options).intervals.count(trace.at(last), until) <= MAX_ADDED;
  return isSoon ? later.map(({ step }) => step) : [];
}

/** A figure goes on for at most this many calls, and messages that matter. */
const MAX_LATER = { calls: 6, messages: 24 } as const;

/**
 * Returns the first result of each node that has had none by `last`, if those come soon.
 * @param wantsAll true to return every later result, if the run has few
 */
export function findLaterResults(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  last: number,
  wantsAll = false,
): number[] {
  const { trace, spans } = traceIndex;
  const calls = spans.operations
    .filter(({ ended }) => ended >= 0 && !isLeftOpen(trace.event(ended)))
    .sort((a, b) => a.ended - b.ended);
  const later = calls.filter(({ ended }) => ended > last);
  const { intervals } = getFolding(traceIndex, options);
  const soon = later.slice(0, MAX_LATER.calls).filter(({ ended }) => {
    return intervals.count(trace.at(last), trace.at(ended)) <= MAX_LATER.messages;
  });
  const areFew = wantsAll && soon.length === later.length && calls.length <= 2 * MAX_LATER.calls;
  return soon
    .filter((one) => areFew || calls.find(({ lane }) => lane === one.lane) === one)
    .map(({ ended }) => ended);
}

/** Returns the success of the call in which a story's last step falls, if that comes soon. */
export function findOpenResult(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  last: number,
): number[] {
  const { trace, spans } = traceIndex;
  const call = spans.operations.find(({ lane, begun, ended, outcome }) => {
    return begun < last && last < ended && lane === trace.lane(last) && outcome === 'ok';
  });
  if (!call || trace.data.isStepwise) return [];
  const between = getFolding(traceIndex, options).intervals.count(
    trace.at(last),
    trace.at(call.ended),
  );
  return between <= MAX_LATER.messages ? [call.ended] : [];
}

/**
 * What a figure shows besides its steps, so that it does not mislead: the first attempt of a
 * repeated message, the replies to its requests, and the values in which the run ends.
 */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import { getLaneValues } from '../trace-index/lane-values.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';

/** Replies are added only if the figure then has at most this many arrows. */
const MAX_ARROWS = 28;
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
 * Returns the missing replies of the types that the figure already has. A request without one would
 * seem to have gone unanswered. Each reply brings its own request.
 * @param last the last event in the figure
 */
export function findMissingReplies(
  traceIndex: TraceIndex,
  drawn: readonly MessageSpan[],
  last: number,
): MessageSpan[] {
  const { trace, spans, spanByEvent, replies } = traceIndex;
  const isReply = ({ sent }: MessageSpan): boolean => replies[spanByEvent[sent] ?? -1] === 1;
  const types = new Set(drawn.filter(isReply).map(({ sent }) => trace.type(sent)));
  if (types.size === 0 || drawn.length >= MAX_ARROWS) return [];
  const answers = (reply: MessageSpan, request: MessageSpan): boolean =>
    request.sent < reply.sent &&
    trace.requestNumber(request.sent) === trace.requestNumber(reply.sent) &&
    trace.lane(request.sent) === trace.peerLane(reply.sent) &&
    trace.peerLane(request.sent) === trace.lane(reply.sent);
  const missing = spans.messages.filter((one) => {
    if (one.sent > last || !isReply(one) || !types.has(trace.type(one.sent))) return false;
    return !drawn.includes(one) && drawn.some((request) => answers(one, request));
  });
  if (drawn.length + missing.length > MAX_ARROWS) return [];
  const requests = missing
    .flatMap(
      (reply) => spans.messages.findLast((one) => !isReply(one) && answers(reply, one)) ?? [],
    )
    .filter((one) => !drawn.includes(one));
  return [...missing, ...requests];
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
  const { trace, significant } = traceIndex;
  const later = getLaneValues(traceIndex, options).stays.filter(({ step, strand }) => {
    return step > last && strand === null;
  });
  if (later.length === 0 || new Set(later.map(({ lane }) => lane)).size < later.length) return [];
  const until = Math.max(...later.map(({ from }) => from));
  const isSoon = significant.count(trace.at(last), until) <= MAX_ADDED;
  return isSoon ? later.map(({ step }) => step) : [];
}

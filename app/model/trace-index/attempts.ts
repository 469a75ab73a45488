/**
 * Request attempts. Counts how often a request was sent, executed and replied to.
 *
 * A retry counts as a send, but a network duplicate does not. A job that a server starts by itself
 * has only executions.
 */
import { formatTimes } from '../../../sim-core/base/text/format.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getExecutions } from './executions.ts';

export interface Attempts {
  /** Request id, such as `C#1`. */
  readonly request: string;
  /** Lane of the requester, or else of the first event. */
  readonly lane: number;
  /** Number of sends. 0 if a server started the work by itself. */
  readonly sent: number;
  /** Number of network duplicates of the request. */
  readonly duplicated: number;
  /** Number of executions, or null if the servers do not report them. */
  readonly executed: number | null;
  /** Number of servers that executed the request. Each replica executes a committed request. */
  readonly servers: number;
  readonly recalled: number;
  /** Number of replies that arrived. */
  readonly replies: number;
}

/** @param events all events of one request, in order. Returns null if none of them is a send. */
export function countAttempts(trace: Trace, events: readonly number[]): Attempts | null {
  const first = events.find((event) => trace.kind(event) === 'send');
  if (first === undefined) return null;
  const { request } = trace.event(first);
  const lane = trace.lane(first);
  const executions = getExecutions(trace).filter((one) => one.request === request);
  // If the first send comes after the execution, that message is a result and not a request.
  const isRequested = (executions[0]?.event ?? first) >= first;
  const requesterEvents = isRequested ? events.filter((event) => trace.lane(event) === lane) : [];
  // Replaying a log after a crash is not a second execution. `nth` accounts for that.
  const executionCounts = new Map<number, number>();
  for (const { event, nth, kind } of executions) {
    const server = trace.lane(event);
    if (kind !== 'recalled')
      executionCounts.set(server, Math.max(nth, executionCounts.get(server) ?? 0));
  }
  const reportsExecutions = trace.data.types.includes('executed');
  return {
    request,
    lane,
    duplicated: events.filter((event) => {
      return trace.kind(event) === 'duplicate' && trace.peerLane(event) === lane;
    }).length,
    sent: requesterEvents.filter((event) => trace.kind(event) === 'send').length,
    executed: reportsExecutions
      ? [...executionCounts.values()].reduce((sum, one) => sum + one, 0)
      : null,
    servers: executionCounts.size,
    recalled: executions.filter(({ kind }) => kind === 'recalled').length,
    replies: requesterEvents.filter((event) => trace.kind(event) === 'deliver').length,
  };
}

/** Returns the short form: "sent 3×, executed 2×, 1 reply arrived". */
export function summariseAttempts({ sent, executed, replies }: Attempts): string {
  const executionCounts = executed === null ? [] : [`executed ${executed}×`];
  if (sent === 0) return executionCounts.join();
  return [`sent ${sent}×`, ...executionCounts, `${describeReplies(replies)} arrived`].join(', ');
}

/** "C#1 was sent 3 times, executed twice, and 1 reply arrived" */
export function describeAttempts(attempts: Attempts): string {
  const { request, sent, duplicated, recalled, replies } = attempts;
  const parts = [
    sent === 0 ? '' : describeCount('sent', sent),
    duplicated === 0 ? '' : `duplicated ${formatTimes(duplicated)} in flight`,
    describeExecutions(attempts),
    recalled === 0 ? '' : `served from cache ${formatTimes(recalled)}`,
    sent === 0 ? '' : `and ${describeReplies(replies)} arrived`,
  ];
  return `${request} was ${parts.filter((words) => words !== '').join(', ')}`;
}

/** A server may have sent more replies than arrive. */
function describeReplies(replies: number): string {
  return replies > 1 ? `${replies} replies` : `${replies || 'no'} reply`;
}

function describeExecutions({ executed, servers }: Attempts): string {
  if (executed === null) return '';
  if (servers < 2) return describeCount('executed', executed);
  return `executed ${executed === servers ? '' : `${formatTimes(executed)} `}on ${servers} servers`;
}

function describeCount(verb: string, number: number): string {
  return number === 0 ? `never ${verb}` : `${verb} ${formatTimes(number)}`;
}

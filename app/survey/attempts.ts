/**
 * Request attempts. Counts how often a request was sent, executed and replied to.
 *
 * A retry counts as a send, but a network duplicate does not. A job that a server starts by itself
 * has only executions.
 */
import type { Trace } from '../../sim-core/trace/trace.ts';
import { executionsOf } from './executions.ts';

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
export function attemptsIn(trace: Trace, events: readonly number[]): Attempts | null {
  const first = events.find((event) => trace.kind(event) === 'send');
  if (first === undefined) return null;
  const { request } = trace.event(first);
  const lane = trace.lane(first);
  const told = executionsOf(trace).filter((one) => one.request === request);
  // A message that is first sent after the execution is a result and not a request.
  const isAsked = (told[0]?.event ?? first) >= first;
  const own = isAsked ? events.filter((event) => trace.lane(event) === lane) : [];
  // Replaying a log after a crash is not a second execution. `nth` accounts for that.
  const done = new Map<number, number>();
  for (const { event, nth, kind } of told) {
    const server = trace.lane(event);
    if (kind !== 'recalled') done.set(server, Math.max(nth, done.get(server) ?? 0));
  }
  const isTold = trace.data.types.includes('executed');
  return {
    request,
    lane,
    duplicated: events.filter((event) => {
      return trace.kind(event) === 'duplicate' && trace.peerLane(event) === lane;
    }).length,
    sent: own.filter((event) => trace.kind(event) === 'send').length,
    executed: isTold ? [...done.values()].reduce((sum, one) => sum + one, 0) : null,
    servers: done.size,
    recalled: told.filter(({ kind }) => kind === 'recalled').length,
    replies: own.filter((event) => trace.kind(event) === 'deliver').length,
  };
}

/** Returns the short form: "sent 3×, executed 2×, replied 1×". */
export function attemptsInShort({ sent, executed, replies }: Attempts): string {
  const done = executed === null ? [] : [`executed ${executed}×`];
  if (sent === 0) return done.join();
  return [`sent ${sent}×`, ...done, `replied ${replies}×`].join(', ');
}

/** "C#1: sent 3 times, executed twice, replied to once" */
export function attemptWords(attempts: Attempts): string {
  const { request, sent, duplicated, recalled, replies } = attempts;
  const said = [
    sent === 0 ? '' : timesWords('sent', sent),
    duplicated === 0 ? '' : `duplicated ${times(duplicated)} in flight`,
    doneWords(attempts),
    recalled === 0 ? '' : `served from cache ${times(recalled)}`,
    sent === 0 ? '' : timesWords('replied to', replies),
  ];
  return `${request}: ${said.filter((words) => words !== '').join(', ')}`;
}

function doneWords({ executed, servers }: Attempts): string {
  if (executed === null) return '';
  if (servers < 2) return timesWords('executed', executed);
  return `executed ${executed === servers ? '' : `${times(executed)} `}on ${servers} servers`;
}

function timesWords(what: string, number: number): string {
  return number === 0 ? `never ${what}` : `${what} ${times(number)}`;
}

function times(number: number): string {
  return ['', 'once', 'twice'][number] ?? `${number} times`;
}

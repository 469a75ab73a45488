/**
 * What became of one request, counted: how often it was asked, carried out and answered. A retry
 * asks again; a copy that the network made does not. A job that a server takes by itself is
 * only carried out.
 */
import type { Trace } from '../../sim-core/trace/trace.ts';
import { executionsOf } from './executions.ts';

export interface Attempts {
  /** `C#1` */
  readonly request: string;
  /** The lane that asks, or else that of the first event. */
  readonly lane: number;
  /** 0: it was done unasked. */
  readonly asked: number;
  /** Copies that the network made of what was asked. */
  readonly doubled: number;
  /** Null where servers do not say so. */
  readonly executed: number | null;
  /** By so many: replicas carry out what they have agreed on, each by itself. */
  readonly servers: number;
  readonly recalled: number;
  /** Answers that arrived. */
  readonly answered: number;
}

/** @param events all of one request, in order; null where nothing of it was sent */
export function attemptsIn(trace: Trace, events: readonly number[]): Attempts | null {
  const first = events.find((event) => trace.kind(event) === 'send');
  if (first === undefined) return null;
  const { request } = trace.event(first);
  const lane = trace.lane(first);
  const told = executionsOf(trace).filter((one) => one.request === request);
  // What is said of it after it was done, and not before, is a result.
  const isAsked = (told[0]?.event ?? first) >= first;
  const own = isAsked ? events.filter((event) => trace.lane(event) === lane) : [];
  // What a log carries out again after a crash is no second time, and its number says so.
  const done = new Map<number, number>();
  for (const { event, nth, kind } of told) {
    const server = trace.lane(event);
    if (kind !== 'recalled') done.set(server, Math.max(nth, done.get(server) ?? 0));
  }
  const isTold = trace.data.types.includes('executed');
  return {
    request,
    lane,
    doubled: events.filter((event) => {
      return trace.kind(event) === 'duplicate' && trace.peerLane(event) === lane;
    }).length,
    asked: own.filter((event) => trace.kind(event) === 'send').length,
    executed: isTold ? [...done.values()].reduce((sum, one) => sum + one, 0) : null,
    servers: done.size,
    recalled: told.filter(({ kind }) => kind === 'recalled').length,
    answered: own.filter((event) => trace.kind(event) === 'deliver').length,
  };
}

/** "asked 3×, done 2×, answered 1×": where there is little room. */
export function attemptsInShort({ asked, executed, answered }: Attempts): string {
  const done = executed === null ? [] : [`done ${executed}×`];
  if (asked === 0) return done.join();
  return [`asked ${asked}×`, ...done, `answered ${answered}×`].join(', ');
}

/** "C#1: asked 3 times, carried out twice, answered once" */
export function attemptWords(attempts: Attempts): string {
  const { request, asked, doubled, recalled, answered } = attempts;
  const said = [
    asked === 0 ? '' : timesWords('asked', asked),
    doubled === 0 ? '' : `doubled ${times(doubled)} on the way`,
    doneWords(attempts),
    recalled === 0 ? '' : `remembered ${times(recalled)}`,
    asked === 0 ? '' : timesWords('answered', answered),
  ];
  return `${request}: ${said.filter((words) => words !== '').join(', ')}`;
}

function doneWords({ executed, servers }: Attempts): string {
  if (executed === null) return '';
  if (servers < 2) return timesWords('carried out', executed);
  return `carried out ${executed === servers ? '' : `${times(executed)} `}on ${servers} servers`;
}

function timesWords(what: string, number: number): string {
  return number === 0 ? `never ${what}` : `${what} ${times(number)}`;
}

function times(number: number): string {
  return ['', 'once', 'twice'][number] ?? `${number} times`;
}

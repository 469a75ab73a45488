/** Request handling rules shared by all servers, whatever their threading model. */
import { isDrawHit, type Range, type Ratio } from '../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import { RANDOM, type PartInput } from '../../../sim-core/kernel/parts/part.ts';
import type { Received } from '../../shared/zeromq/index.ts';
import { applyCall, type Account } from './account.ts';
import { requestId, getRequest, type Reply, type Request } from './messages.ts';

export interface Work {
  /**
   * Durations of successive requests, in microseconds. The last entry applies to all later
   * requests.
   */
  readonly takes: readonly Range[];
  /** The probability and duration of a slow request. */
  readonly slow?: { readonly chance: Ratio; readonly takes: Range };
  /** Durations for specific clients. */
  readonly for?: { readonly [client: string]: Range };
  /** Durations of specific procedures. */
  readonly of?: { readonly [procedure: string]: Range };
}

/**
 * Deduplication policy: what a server remembers about executed requests, and when it persists that.
 * The policy decides the effect of a retry after a crash (the ZeroMQ guide, chapter 4, "Idempotent
 * Services").
 * - *nothing*: every copy is executed.
 * - *in memory*: remembered until the server crashes.
 * - *with the effect*: persisted in one atomic write with the work's effect.
 * - *before the work*: persisted before the work starts.
 */
export type DedupPolicy = 'nothing' | 'in memory' | 'with the effect' | 'before the work';

/** Results by request id. Null means that the request was started and its result is unknown. */
export type Results = { readonly [request: string]: Json };

export type ServerState = {
  readonly self: string;
  readonly results: Results;
  /** Number of requests that had an effect. Durable, as the effect itself would be. */
  readonly effects: number;
  /** Present if the server keeps an account. */
  readonly account?: Account;
};

/**
 * A received request, plus a random number (state machines have no RNG) and the current time (for
 * deadlines).
 */
export type ReceivedRequest = Received & { readonly [RANDOM]: number; readonly clock: number };

/** @param index the number of requests that the server has started since its last restart */
export function getWorkDuration(work: Work, index: number, random: number, client: string): Range {
  const { takes, slow, for: perClient } = work;
  if (slow !== undefined && isDrawHit(slow.chance, random)) return slow.takes;
  return perClient?.[client] ?? takes[Math.min(index, takes.length - 1)] ?? { low: 0, high: 0 };
}

export function isDuplicate(
  { results }: Pick<ServerState, 'results'>,
  received: Received,
): boolean {
  return Object.hasOwn(results, requestId(getRequest(received)));
}

export function getCachedReply(
  { results }: Pick<ServerState, 'results'>,
  received: Received,
): Reply {
  const { client, number } = getRequest(received);
  return { client, number, result: results[requestId({ client, number })] ?? null };
}

export function cachedReplyFact(_serving: Pick<ServerState, 'results'>, received: Received): Fact {
  return { fact: 'recalled', request: requestId(getRequest(received)) };
}

/**
 * True if the client will have given up by the time the work is done. The clocks must agree,
 * because a server cannot see how long a request has waited.
 */
export function isTooLate({ takes }: Work, { clock, ...received }: ReceivedRequest): boolean {
  const { until } = getRequest(received);
  const longest = Math.max(0, ...takes.map(({ high }) => high));
  return until !== undefined && until <= clock + longest;
}

export function tooLateFact(_serving: ServerState, received: Received): Fact {
  return { fact: 'noticed', about: requestId(getRequest(received)), value: 'too late' };
}

export function executed(request: Request): Fact {
  return { fact: 'executed', request: requestId(request) };
}

export function initialServerState(
  { self, restored, opened }: PartInput,
  remembers: DedupPolicy,
): ServerState {
  const { effects = 0, results = {}, account } = { ...opened, ...restored } as Partial<ServerState>;
  const isSaved = remembers === 'with the effect' || remembers === 'before the work';
  return { self: self.node, effects, results: isSaved ? results : {}, ...(account && { account }) };
}

export function recordStarted({ results }: ServerState, job: Request): Partial<ServerState> {
  return { results: { ...results, [requestId(job)]: null } };
}

/** Applies the work's effect, and stores its result if the policy says so. */
export function finish(
  serving: ServerState,
  job: Request,
  remembers: DedupPolicy,
): Partial<ServerState> {
  const effects = serving.effects + 1;
  const account = serving.account && applyCall(serving.account, job, effects);
  const done = { effects, ...(account && { account }) };
  if (remembers === 'nothing') return done;
  return { ...done, results: { ...serving.results, [requestId(job)]: getResult(done) } };
}

/** Returns the result of the latest request. */
export function getResult({ effects, account }: Pick<ServerState, 'effects' | 'account'>): number {
  return account?.balance ?? effects;
}

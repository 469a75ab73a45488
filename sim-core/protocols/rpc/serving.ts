/** Request handling rules shared by all servers, whatever their threading model. */
import { happens, type Range, type Ratio } from '../../base/integers.ts';
import type { Json } from '../../base/json.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { PartInput } from '../../kernel/part.ts';
import type { Received } from '../zeromq/index.ts';
import { requestId, requestIn, type Reply, type Request } from './messages.ts';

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
export type Remembers = 'nothing' | 'in memory' | 'with the effect' | 'before the work';

/** Results by request id. Null means that the request was started and its result is unknown. */
export type Results = { readonly [request: string]: Json };

export type Serving = {
  readonly self: string;
  readonly results: Results;
  /** Number of requests that had an effect. Durable, as the effect itself would be. */
  readonly effects: number;
};

/**
 * A received request with a random number, because state machines have no RNG, and the time, for
 * deadlines.
 */
export type Arrived = Received & { readonly random: number; readonly clock: number };

/** @param index the number of requests that the server has started since its last restart */
export function timeFor(work: Work, place: number, random: number, client: string): Range {
  const { takes, slow, for: own } = work;
  if (slow !== undefined && happens(slow.chance, random)) return slow.takes;
  return own?.[client] ?? takes[Math.min(place, takes.length - 1)] ?? { low: 0, high: 0 };
}

export function knows({ results }: Pick<Serving, 'results'>, received: Received): boolean {
  return Object.hasOwn(results, requestId(requestIn(received)));
}

export function remembered({ results }: Pick<Serving, 'results'>, received: Received): Reply {
  const { client, number } = requestIn(received);
  return { client, number, result: results[requestId({ client, number })] ?? null };
}

export function recalled(_serving: Pick<Serving, 'results'>, received: Received): Fact {
  return { fact: 'recalled', request: requestId(requestIn(received)) };
}

/**
 * True if the client will have given up by the time the work is done. The clocks must agree,
 * because a server cannot see how long a request has waited.
 */
export function isTooLate({ takes }: Work, { clock, ...received }: Arrived): boolean {
  const { until } = requestIn(received);
  const longest = Math.max(0, ...takes.map(({ high }) => high));
  return until !== undefined && until <= clock + longest;
}

export function tooLate(_serving: Serving, received: Received): Fact {
  return { fact: 'noticed', about: requestId(requestIn(received)), value: 'too late' };
}

export function executed(request: Request): Fact {
  return { fact: 'executed', request: requestId(request) };
}

export function initialServing({ self, restored }: PartInput, remembers: Remembers): Serving {
  const { effects = 0, results = {} } = (restored ?? {}) as Partial<Serving>;
  const isSaved = remembers === 'with the effect' || remembers === 'before the work';
  return { self: self.node, effects, results: isSaved ? results : {} };
}

export function noteTaken({ results }: Serving, job: Request): Partial<Serving> {
  return { results: { ...results, [requestId(job)]: null } };
}

/** Applies the work's effect, and stores its result if the policy says so. */
export function finish(serving: Serving, job: Request, remembers: Remembers): Partial<Serving> {
  const effects = serving.effects + 1;
  if (remembers === 'nothing') return { effects };
  return { effects, results: { ...serving.results, [requestId(job)]: effects } };
}

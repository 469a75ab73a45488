/** Pirate queue state: the ready workers and the jobs that it holds. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import { HEARTBEAT_INTERVAL } from './defaults.ts';
import type { Job, Pattern } from './messages.ts';

export type QueueSettings = {
  readonly pattern: Pattern;
  /**
   * If true, a heartbeat adds its worker to the ready list, as in the guide. If false, it only
   * renews an existing entry.
   */
  readonly heartbeatsList: boolean;
  /** `ROUTER_MANDATORY`: a job for an unreachable worker goes to the next worker. */
  readonly mandatory: boolean;
  /** If true, the queue recognises a retried request and does not give it to a second worker. */
  readonly keys: boolean;
};

export type Queue = {
  readonly settings: QueueSettings;
  /** Workers believed to be ready, longest idle first. */
  readonly listed: readonly ListedWorker[];
  /** Time of the next heartbeats, on the local clock. */
  readonly heartbeatAt: Micros;
  /** True while a receive on the frontend socket is pending. */
  readonly reads: boolean;
  /**
   * Jobs that were read but not assigned, because the last listed worker expired or was
   * unreachable.
   */
  readonly held: readonly Job[];
  /** `ROUTER_MANDATORY`: the latest assignments, whose workers may turn out to be unreachable. */
  readonly given: readonly Assignment[];
  /** Known requests by key, if deduplication is on. */
  readonly known: { readonly [request: string]: KnownRequest };
};

export type ListedWorker = {
  readonly worker: string;
  /** Time at which the entry expires, on the queue's clock. Simple Pirate workers never expire. */
  readonly expiry?: Micros;
};

export type Assignment = { readonly worker: string; readonly job: Job };

export type KnownRequest = {
  /** Return address: the socket of the client's latest attempt. */
  readonly envelope: readonly string[];
  /** The reply, or null while a worker has the job. */
  readonly answer: Json;
};

export function newQueue({ opened, clock = 0 }: PartInput): Queue {
  return {
    settings: opened as QueueSettings,
    listed: [],
    heartbeatAt: clock + HEARTBEAT_INTERVAL,
    reads: false,
    held: [],
    given: [],
    known: {},
  };
}

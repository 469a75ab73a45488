/** Worker rules, in the order of `spworker.py` and `ppworker.py`. */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { RANDOM, type PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import { requestId, getWorkDuration, type Request, type Work } from '../index.ts';
import { callSocket, recvFrom, sendTo, type Received } from '../../../shared/zeromq/index.ts';
import { HEARTBEAT_INTERVAL, HEARTBEAT_LIVENESS, INTERVAL_INIT, INTERVAL_MAX } from './defaults.ts';
import { HEARTBEAT, toJob, READY, type TimedInput, type Job, type Pattern } from './messages.ts';

export type WorkerSettings = {
  readonly pattern: Pattern;
  /**
   * If true, replies before it works, as `ppworker.py` does. The worker is then listed as ready
   * while it is still busy.
   */
  readonly answersFirst: boolean;
  readonly afterSilence: AfterSilence;
};

/**
 * Reconnect strategy after the queue has been silent for too long and the worker has slept.
 * - *new identity*: replace the socket and use a new identity, as in the guide.
 * - *same identity*: replace the socket and keep the identity.
 * - *same socket*: keep the socket, because ZeroMQ reconnects automatically.
 */
export type AfterSilence = 'new identity' | 'same identity' | 'same socket';

export type Worker = {
  readonly self: string;
  readonly settings: WorkerSettings;
  /** Number of silent intervals left before the worker gives up on the queue. */
  readonly liveness: number;
  /** Length of the next sleep. */
  readonly interval: Micros;
  /** Time of the next heartbeat, on the local clock. */
  readonly heartbeatAt: Micros;
  /** Number of sockets opened so far. */
  readonly sockets: number;
  /** The current job. */
  readonly job: Job | null;
  /**
   * The job's random draw, and the number of earlier jobs. Together they determine its duration.
   */
  readonly random: number;
  readonly earlier: number;
};

/** Upper bound on the sockets that a worker opens between two restarts. */
const MAX_SOCKETS_PER_RESTART = 1000;

export function newWorker({ self, opened, clock = 0, lives = 0 }: PartInput): Worker {
  return {
    self: self.node,
    settings: opened as WorkerSettings,
    liveness: HEARTBEAT_LIVENESS,
    interval: INTERVAL_INIT,
    heartbeatAt: clock + HEARTBEAT_INTERVAL,
    sockets: 1 + lives * MAX_SOCKETS_PER_RESTART,
    job: null,
    random: 0,
    earlier: 0,
  };
}

/** `worker_socket()`: opens a socket with its own identity, and sends READY. */
export function openSocket({ self, sockets, settings }: Worker): readonly PartCall[] {
  const hasNewIdentity = sockets > 1 && settings.afterSilence === 'new identity';
  const identity = hasNewIdentity ? `${self}-${sockets}` : self;
  return [callSocket('socket', 'open', { identity }), ready()];
}

function ready(): PartCall {
  return sendTo('socket', { as: 'READY', body: READY });
}

/** A Simple Pirate waits forever. A Paranoid Pirate waits for one heartbeat interval. */
export function listen({ settings }: Worker): PartCall {
  return recvFrom('socket', settings.pattern === 'simple' ? {} : { timeout: HEARTBEAT_INTERVAL });
}

// Jobs.

/** A job has the client's identity in its envelope. The queue's own messages have no envelope. */
export function isJob(_worker: Worker, { envelope }: Received): boolean {
  return envelope.length > 0;
}

export function startJob(_worker: Worker, received: Received & RandomReading): Partial<Worker> {
  return { ...resetLiveness(), job: toJob(received), random: received[RANDOM] };
}

type RandomReading = { readonly [RANDOM]: number };

/** Returns the duration of the current job. */
export function getJobDuration({ job, earlier, random }: Worker, work: Work): Range {
  return getWorkDuration(work, earlier, random, job === null ? '' : getRequest(job).client);
}

function getRequest({ body }: Pick<Job, 'body'>): Request {
  return body as Request;
}

export function executed({ job }: Worker): readonly Fact[] {
  return job === null ? [] : [{ fact: 'executed', request: requestId(getRequest(job)) }];
}

/** Replies before the work if `answersFirst` is set. */
export function replyBeforeWork(worker: Worker): readonly PartCall[] {
  return worker.settings.answersFirst ? reply(worker) : [];
}

export function replyAfterWork(worker: Worker): readonly PartCall[] {
  return worker.settings.answersFirst ? [] : reply(worker);
}

function reply({ job, self }: Worker): readonly PartCall[] {
  if (job === null) return [];
  const { client, number } = getRequest(job);
  return [sendTo('socket', { ...job, as: 'reply', body: { client, number, result: self } })];
}

export function finishJob({ earlier }: Worker): Partial<Worker> {
  return { job: null, earlier: earlier + 1 };
}

// Heartbeats.

/**
 * Sends a heartbeat at or after its due time. `ppworker.py` requires strictly *after*. That makes
 * no difference with real clocks, but with exact clocks the worker would skip every second
 * heartbeat.
 */
export function heartbeat({ heartbeatAt }: Worker, { clock }: TimedInput): readonly PartCall[] {
  return clock < heartbeatAt ? [] : [sendTo('socket', { as: 'HEARTBEAT', body: HEARTBEAT })];
}

export function scheduleHeartbeat({ heartbeatAt }: Worker, { clock }: TimedInput): Partial<Worker> {
  return clock < heartbeatAt ? {} : { heartbeatAt: clock + HEARTBEAT_INTERVAL };
}

/** Any message shows that the queue is alive. */
export function resetLiveness(): Partial<Worker> {
  return { liveness: HEARTBEAT_LIVENESS, interval: INTERVAL_INIT };
}

export function isSilence(_worker: Worker, { error }: Received): boolean {
  return error === 'EAGAIN';
}

export function isLastSilence({ liveness }: Worker, { error }: Received): boolean {
  return error === 'EAGAIN' && liveness === 1;
}

export function countSilence({ liveness }: Worker): Partial<Worker> {
  return { liveness: liveness - 1 };
}

/** Resets the liveness and doubles the next sleep, after the worker has slept. */
export function prepareReconnect({ interval, sockets, settings }: Worker): Partial<Worker> {
  return {
    liveness: HEARTBEAT_LIVENESS,
    interval: interval < INTERVAL_MAX ? interval * 2 : interval,
    sockets: settings.afterSilence === 'same socket' ? sockets : sockets + 1,
  };
}

export function register(worker: Worker): readonly PartCall[] {
  if (worker.settings.afterSilence === 'same socket') return [ready()];
  return [callSocket('socket', 'close'), ...openSocket(worker)];
}

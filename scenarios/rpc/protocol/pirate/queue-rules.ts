/**
 * Queue rules, in the order of `spqueue.py` and `ppqueue.py`: listing ready workers, dispatching
 * jobs and expiring silent workers.
 */
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { recvFrom, sendTo, type Received, type SentInput } from '../../../shared/zeromq/index.ts';
import { HEARTBEAT_INTERVAL, HEARTBEAT_LIVENESS } from './defaults.ts';
import { getReturnAddress } from './keys.ts';
import { HEARTBEAT, toJob, type TimedInput, type Job } from './messages.ts';
import type { Assignment, ListedWorker, Queue } from './queue.ts';

/** The queue waits on both sockets at once, as a poll does. */
export function listenToWorkers(): PartCall {
  return recvFrom('backend');
}

// Messages from workers.

export function isFromWorker(_queue: Queue, { socket }: Received): boolean {
  return socket === 'backend';
}

/** Any message marks its worker as alive and ready, and moves it to the end of the list. */
export function listWorker(queue: Queue, received: Received & Partial<TimedInput>): Partial<Queue> {
  const { listed, settings } = queue;
  const [worker = ''] = received.envelope;
  const entry = entryFor(worker, received);
  if (received.body === HEARTBEAT && !settings.heartbeatsList) {
    return { given: [], listed: listed.map((one) => (one.worker === worker ? entry : one)) };
  }
  return { given: [], listed: [...without(listed, worker), entry] };
}

function entryFor(worker: string, { clock }: Partial<TimedInput>): ListedWorker {
  if (clock === undefined) return { worker };
  return { worker, expiry: clock + HEARTBEAT_INTERVAL * HEARTBEAT_LIVENESS };
}

function without(listed: readonly ListedWorker[], worker: string): readonly ListedWorker[] {
  return listed.filter((one) => one.worker !== worker);
}

/**
 * Forwards a reply. Its envelope has the client's identity after the worker's. READY and HEARTBEAT
 * have no client identity.
 */
export function forwardReply({ settings, known }: Queue, received: Received): readonly PartCall[] {
  const envelope = received.envelope.slice(settings.pattern === 'simple' ? 2 : 1);
  if (envelope.length === 0) return [];
  const reply = { ...toJob(received), envelope };
  return [sendTo('frontend', { ...reply, envelope: getReturnAddress(known, reply) })];
}

/**
 * Sends heartbeats only after a message from a worker. As in `ppqueue.py`, a queue that receives
 * nothing sends nothing.
 */
export function sendHeartbeats({ listed, heartbeatAt }: Queue, { clock }: TimedInput): PartCall[] {
  if (clock < heartbeatAt) return [];
  return listed.map(({ worker }) => {
    return sendTo('backend', { as: 'HEARTBEAT', body: HEARTBEAT, envelope: [worker] });
  });
}

export function scheduleHeartbeats({ heartbeatAt }: Queue, { clock }: TimedInput): Partial<Queue> {
  return clock < heartbeatAt ? {} : { heartbeatAt: clock + HEARTBEAT_INTERVAL };
}

// Messages from clients.

export function stopReading(): Partial<Queue> {
  return { reads: false };
}

export function acceptJob({ held }: Queue, received: Received): Partial<Queue> {
  return { reads: false, given: [], held: [...held, toJob(received)] };
}

// Sends jobs to the workers that have been idle longest.

export function dispatchJobs({ held, listed, settings }: Queue): readonly PartCall[] {
  const delimiter = settings.pattern === 'simple' ? [''] : [];
  return assignments(held, listed).map(({ worker, job }) =>
    sendTo('backend', { ...job, envelope: [worker, ...delimiter, ...job.envelope] }),
  );
}

/** Removes the workers that got a job from the list. */
export function unlistWorkers({ held, listed, given, settings }: Queue): Partial<Queue> {
  const assigned = assignments(held, listed);
  if (assigned.length === 0) return {};
  return {
    held: held.slice(assigned.length),
    listed: listed.slice(assigned.length),
    given: settings.mandatory ? [...given, ...assigned] : [],
  };
}

function assignments(held: readonly Job[], listed: readonly ListedWorker[]): readonly Assignment[] {
  return held.flatMap((job, index) => {
    const worker = listed[index]?.worker;
    return worker === undefined ? [] : [{ worker, job }];
  });
}

/**
 * `poll_both`, or `poll_workers` if no worker is ready. Requests then wait in the frontend socket.
 */
export function listenToClients(queue: Queue): readonly PartCall[] {
  return canRead(queue) ? [recvFrom('frontend')] : [];
}

export function markReading(queue: Queue): Partial<Queue> {
  return canRead(queue) ? { reads: true } : {};
}

function canRead({ reads, listed }: Queue): boolean {
  return !reads && listed.length > 0;
}

// Dead workers.

/** Removes a worker strictly after its expiry, as `ppqueue.py` does. */
export function purge({ listed }: Queue, { clock }: TimedInput): Partial<Queue> {
  const isAlive = ({ expiry = clock }: ListedWorker) => clock <= expiry;
  return listed.every(isAlive) ? {} : { listed: listed.filter(isAlive) };
}

/**
 * True if a send failed because the worker is unreachable. Without `ROUTER_MANDATORY`, the ROUTER
 * drops the message silently.
 */
export function isUnreachable(_queue: Queue, { error }: SentInput): boolean {
  return error === 'EHOSTUNREACH';
}

export function requeueJobs(
  { listed, given, held }: Queue,
  { to = '' }: SentInput,
): Partial<Queue> {
  const returned = given.filter(({ worker }) => worker === to).map(({ job }) => job);
  return {
    listed: without(listed, to),
    given: given.filter(({ worker }) => worker !== to),
    held: [...returned, ...held],
  };
}

/**
 * Request deduplication. The queue recognises a retry by its key, which is the client's name and
 * the request number. To ZeroMQ, a client that retries through a new socket is a different client.
 * The retry gets the reply of the first execution, whether that is still running or has finished.
 *
 * The guide does not say who keeps the keys when there are several workers ("Idempotent Services").
 * We chose the queue, because the workers share it. The queue loses the keys when it crashes, and
 * does not reassign the job of a crashed worker.
 */
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { requestId, type Request } from '../index.ts';
import { sendTo, type Received } from '../../../shared/zeromq/index.ts';
import type { Job } from './messages.ts';
import type { KnownRequest, Queue } from './queue.ts';

/**
 * Returns a message's deduplication key, which a request shares with its reply. READY and HEARTBEAT
 * get a key that no request has.
 */
function getKey({ body }: Pick<Job, 'body'>): string {
  const { client = '', number = 0 } = (body ?? {}) as Partial<Request>;
  return requestId({ client, number });
}

function findKnownRequest({ known }: Queue, about: Pick<Job, 'body'>): KnownRequest | undefined {
  const key = getKey(about);
  return Object.hasOwn(known, key) ? known[key] : undefined;
}

export function hasReply(queue: Queue, received: Received): boolean {
  return (findKnownRequest(queue, received)?.answer ?? null) !== null;
}

export function isInProgress(queue: Queue, received: Received): boolean {
  return findKnownRequest(queue, received) !== undefined;
}

export function resendReply(queue: Queue, received: Received): PartCall {
  const { envelope, about } = received;
  return sendTo('frontend', {
    as: 'reply',
    envelope,
    about,
    body: findKnownRequest(queue, received)?.answer ?? null,
  });
}

export function cachedReplyFact(_queue: Queue, received: Received): Fact {
  return { fact: 'recalled', request: getKey(received) };
}

/** Records a new request, or the new return address of a retried one. */
export function recordRequest({ settings, known }: Queue, received: Received): Partial<Queue> {
  if (!settings.keys) return {};
  const { envelope } = received;
  return { known: { ...known, [getKey(received)]: { envelope, answer: null } } };
}

export function recordReply(queue: Queue, { body }: Received): Partial<Queue> {
  const request = findKnownRequest(queue, { body });
  return request
    ? { known: { ...queue.known, [getKey({ body })]: { ...request, answer: body } } }
    : {};
}

/** Returns the envelope of the socket on which the client is now waiting. */
export function getReturnAddress(
  known: Queue['known'],
  { body, envelope }: Job,
): readonly string[] {
  return known[getKey({ body })]?.envelope ?? envelope;
}

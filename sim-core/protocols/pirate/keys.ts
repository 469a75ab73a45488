/**
 * Request deduplication. The queue recognises a retry by its key, which is the client's name and
 * the request number. To ZeroMQ, a client that retries through a new socket is a different client.
 * The retry gets the reply of the first execution, whether that is still running or has finished.
 *
 * The guide does not say who keeps the keys when there are several workers ("Idempotent Services").
 * We chose the queue, because the workers share it. The queue loses the keys when it crashes, and
 * does not reassign the job of a crashed worker.
 */
import type { PartCall } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { requestId, type Request } from '../rpc/index.ts';
import { sendTo, type Received } from '../zeromq/index.ts';
import type { Job } from './messages.ts';
import type { Known, Queue } from './queue.ts';

/** A request and its reply have the same key. A signal has a key that no request has. */
function keyOf({ body }: Pick<Job, 'body'>): string {
  const { client = '', number = 0 } = (body ?? {}) as Partial<Request>;
  return requestId({ client, number });
}

function knownOf({ known }: Queue, about: Pick<Job, 'body'>): Known | undefined {
  const key = keyOf(about);
  return Object.hasOwn(known, key) ? known[key] : undefined;
}

export function isAnswered(queue: Queue, received: Received): boolean {
  return (knownOf(queue, received)?.answer ?? null) !== null;
}

export function isUnderway(queue: Queue, received: Received): boolean {
  return knownOf(queue, received) !== undefined;
}

export function answerAgain(queue: Queue, received: Received): PartCall {
  const { envelope, about } = received;
  return sendTo('frontend', {
    as: 'reply',
    envelope,
    about,
    body: knownOf(queue, received)?.answer ?? null,
  });
}

export function recalled(_queue: Queue, received: Received): Fact {
  return { fact: 'recalled', request: keyOf(received) };
}

/** Records a new request, or the new return address of a retried one. */
export function noteRequest({ settings, known }: Queue, received: Received): Partial<Queue> {
  if (!settings.keys) return {};
  const { envelope } = received;
  return { known: { ...known, [keyOf(received)]: { envelope, answer: null } } };
}

export function noteAnswer(queue: Queue, { body }: Received): Partial<Queue> {
  const request = knownOf(queue, { body });
  return request
    ? { known: { ...queue.known, [keyOf({ body })]: { ...request, answer: body } } }
    : {};
}

/** Returns the envelope of the socket on which the client is now waiting. */
export function addressee(known: Queue['known'], { body, envelope }: Job): readonly string[] {
  return known[keyOf({ body })]?.envelope ?? envelope;
}

/**
 * A key for each request, its client and number: the queue knows it when it is asked again. To
 * ZeroMQ a client that gives up and asks through a new socket is another one. It gets the answer of
 * the first run, which goes on or is over.
 *
 * The guide leaves open who keeps the keys of several workers ("Idempotent Services"). That it is
 * the queue, which they share, is our reading. It forgets them when it dies, and it gives the job
 * of a worker that has died to no other.
 */
import type { PartCall } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { requestId, type Request } from '../rpc/index.ts';
import { sendTo, type Received } from '../zeromq/index.ts';
import type { Job } from './messages.ts';
import type { Known, Queue } from './queue.ts';

/** Requests and answers have the same key; a signal has one that no request has. */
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

/** It is new, or its client now wants the answer at another socket. */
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

/** The socket at which its client waits by now. */
export function addressee(known: Queue['known'], { body, envelope }: Job): readonly string[] {
  return known[keyOf({ body })]?.envelope ?? envelope;
}

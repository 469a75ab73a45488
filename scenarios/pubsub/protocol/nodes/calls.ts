/** Calls from a program to its node's Publisher or Subscriber, and their results. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Result } from './messages.ts';

export function openPublisher(): PartCall {
  return { part: 'publisher', type: 'open' };
}

/** @param value may be omitted if the topic is the whole message */
export function publish(topic: string, value: Json = ''): PartCall {
  return { part: 'publisher', type: 'publish', payload: { topic, value } };
}

export function nextSubscription(): PartCall {
  return { part: 'publisher', type: 'subscription' };
}

export function openSubscriber(): PartCall {
  return { part: 'subscriber', type: 'open' };
}

export function closeSubscriber(): PartCall {
  return { part: 'subscriber', type: 'close' };
}

/** Blocks the calling thread, including its other work. */
export function receive(timeout?: Micros): PartCall {
  return {
    part: 'subscriber',
    type: 'receive',
    payload: timeout === undefined ? {} : { timeout },
  };
}

/** Creates the result that completes a program's call. */
export function resultFor(
  part: string,
  { topic = '', value = '', error = '' }: Partial<Omit<Result, 'type'>> = {},
): PartCall {
  return { part, type: 'result', payload: { topic, value, error } };
}

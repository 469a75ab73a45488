/**
 * Client side of requests and responses through the KVS. A client writes its request and waits for
 * the clerk's response (`clerk.ts`).
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { connectedProgram, invoke, type HandleResult } from '../flux/index.ts';
import { asks, waits } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { Op } from '../nodes/transaction.ts';

export type RequestTrigger =
  /** Each client has its own request key, and the clerk watches all of them. */
  | 'scattered'
  /** All requests and responses are appended to one key, which the clerk watches. */
  | 'touch-point'
  /** Uses the `touch-point` key, but the clerk reads it when an event arrives. */
  | 'event'
  /**
   * Uses the `touch-point` key, but the clerk reads it on an RPC, and responds once all requests
   * are served.
   */
  | 'rpc';

/**
 * Key of the shared log (the touch-point). It has lines such as `A request` and, later, `A
 * response`.
 */
export const LOG = 'requests';

export const LOOK = 'clerk.look';

/** Retries at the initial rate. The delay then doubles each time, for about half an hour. */
const QUICK_RETRIES = 100;
const MAX_RETRIES = QUICK_RETRIES + 16;

/** Returns the key of a client's response. */
export function responseKey(client: string): string {
  return `${client}.response`;
}

export function requestKey(client: string): string {
  return `${client}.request`;
}

export function appendToLog(client: string, kind: 'request' | 'response'): Op {
  return kvs.append(LOG, `${client} ${kind}\n`);
}

// The client.

export interface Requester {
  readonly name: string;
  readonly by: RequestTrigger;
  /** Maximum delay before the request. With 0 it is sent immediately. */
  readonly think: Micros;
}

type Calls = { readonly calls: number };

const AFTER_WRITING: Readonly<Record<RequestTrigger, string>> = {
  scattered: 'awaiting',
  'touch-point': 'awaiting',
  event: 'publishing',
  rpc: 'calling',
};

export function requester({ name, by, think }: Requester): Part {
  const request =
    by === 'scattered' ? kvs.put(requestKey(name), 'yes') : appendToLog(name, 'request');
  return connectedProgram<Calls, HandleResult>({
    memory: { calls: 0 },
    begins: think === 0 ? 'writing' : 'thinking',
    timers: { think: { low: 0, high: think }, again: (memory) => computeBackoff(memory as Calls) },
    states: {
      thinking: waits('think', 'writing'),
      writing: asks(() => kvs.commit([request]), AFTER_WRITING[by]),
      publishing: asks(publishTrigger, 'awaiting'),
      awaiting: asks(() => kvs.lookupWaitcreate(responseKey(name)), 'served'),
      calling: asks<Calls, HandleResult>(
        callClerk,
        { if: isOk, go: 'served' },
        { if: ({ calls }) => calls === MAX_RETRIES, go: 'unserved' },
        { learns: ({ calls }) => ({ calls: calls + 1 }), go: 'pausing' },
      ),
      // Retries if the clerk is not registered or the outcome is unknown.
      pausing: waits('again', 'calling'),
      served: {},
      unserved: {},
    },
  });
}

function computeBackoff({ calls }: Calls): Range {
  const factor = 1 << Math.max(0, calls - QUICK_RETRIES);
  return { low: ms(10) * factor, high: ms(20) * factor };
}

function publishTrigger(): PartCall {
  const payload = { topic: LOOK, payload: {} };
  return invoke({ topic: 'event.publish', nodeid: 0, payload, operation: 'publish', key: LOOK });
}

function callClerk(): PartCall {
  return invoke({ topic: LOOK, operation: 'call', key: 'clerk' });
}

function isOk(_memory: unknown, { outcome }: HandleResult): boolean {
  return outcome === 'ok';
}

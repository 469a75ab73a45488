/**
 * `zmq_proxy`: forwards each message from one socket to the other, with all its frames. With a
 * ROUTER and a DEALER, it distributes requests *round-robin* to its workers, whether or not they
 * are busy.
 *
 *     client REQ --> frontend ROUTER --> backend DEALER --> worker REP, and back the same way
 */
import { call, defineMachine } from '../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import { defineNode, definePart, type NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import { recvFrom, sendTo, simplifiedSocket, type Received, type SentInput } from './index.ts';

const { createMachine } = defineMachine<object, SentInput | Received>()();

const proxyMachine = createMachine({
  id: 'proxy',
  context: {},
  initial: 'polling',
  states: {
    polling: {
      entry: call(() => [recvFrom('frontend'), recvFrom('backend')]),
      on: { received: { actions: call(forward) }, sent: { actions: call(listenAgain) } },
    },
  },
});

/** Parts: `proxy`, its `frontend` for clients, and its `backend` for workers. */
export function proxy(name: string): NodeSpec {
  return defineNode(name, 'queues', [
    definePart({ name: 'proxy', machine: proxyMachine, timers: {}, durable: [] }),
    simplifiedSocket('frontend', 'ROUTER'),
    simplifiedSocket('backend', 'DEALER'),
  ]);
}

function forward(_proxy: object, { socket: from, ...message }: Received): PartCall {
  const { as, envelope, body, about } = message;
  return sendTo(otherSocket(from), { as, envelope, body, about });
}

/**
 * Receives again only after the send completes, so the next request stays queued while there is no
 * worker.
 */
function listenAgain(_proxy: object, { socket: to }: SentInput): PartCall {
  return recvFrom(otherSocket(to));
}

function otherSocket(name: string): string {
  return name === 'frontend' ? 'backend' : 'frontend';
}

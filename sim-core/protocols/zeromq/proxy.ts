/**
 * `zmq_proxy`: what comes in at one socket goes out at the other, frames and all. With a ROUTER
 * and a DEALER it shares requests out among its workers *in turn*, busy or not.
 *
 *     client REQ --> frontend ROUTER --> backend DEALER --> worker REP, and back the same way
 */
import { call, chartOf } from '../../kernel/chart.ts';
import type { PartCall } from '../../kernel/effects.ts';
import { defineNode, definePart, type NodeSpec } from '../../kernel/part.ts';
import { recvFrom, sendTo, simplifiedSocket, type Received, type Sent } from './index.ts';

const { createMachine } = chartOf<object, Sent | Received>()();

const proxyChart = createMachine({
  id: 'proxy',
  context: {},
  initial: 'polling',
  states: {
    polling: {
      entry: call(() => [recvFrom('frontend'), recvFrom('backend')]),
      on: { received: { actions: call(passOn) }, sent: { actions: call(listenOn) } },
    },
  },
});

/** Parts: `proxy`, its `frontend` for clients, and its `backend` for workers. */
export function proxy(name: string): NodeSpec {
  return defineNode(name, 'queues', [
    definePart({ name: 'proxy', machine: proxyChart, timers: {}, durable: [] }),
    simplifiedSocket('frontend', 'ROUTER'),
    simplifiedSocket('backend', 'DEALER'),
  ]);
}

function passOn(_proxy: object, { socket: from, ...message }: Received): PartCall {
  const { as, envelope, body, about } = message;
  return sendTo(otherThan(from), { as, envelope, body, about });
}

/** Only now: as long as there is no worker, the next request stays where it is. */
function listenOn(_proxy: object, { socket: to }: Sent): PartCall {
  return recvFrom(otherThan(to));
}

function otherThan(name: string): string {
  return name === 'frontend' ? 'backend' : 'frontend';
}

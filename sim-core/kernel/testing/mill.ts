/**
 * Test nodes for service times and forwarding: a server (the mill) that takes 5 ms per request, and
 * a broker in front of it.
 */
import { defineMachine, forward, reply, update } from '../parts/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../parts/part.ts';

type Mill = { readonly ground: number };

interface MillInput {
  readonly type: 'grind' | 'look';
  readonly request: string;
}

const machine = defineMachine<Mill, MillInput>()().createMachine({
  context: { ground: 0 },
  on: {
    grind: {
      actions: [
        update(({ ground }) => ({ ground: ground + 1 })),
        reply(({ ground }) => ({ type: 'flour', payload: { ground } })),
      ],
    },
    look: { actions: reply(({ ground }) => ({ type: 'seen', payload: { ground } })) },
  },
});

export function mill(name: string): NodeSpec {
  const service = { grind: { low: 5000, high: 5000 } };
  return defineNode(name, 'mills', [
    definePart({ name: 'stone', machine, timers: {}, durable: [], service }),
  ]);
}

interface BrokerInput extends MillInput {
  readonly replyTo: string;
}

/** Forwards `grind` to M, which replies directly to the client. */
export function broker(name: string): NodeSpec {
  const brokerMachine = defineMachine<Record<never, never>, BrokerInput>()().createMachine({
    context: {},
    on: {
      grind: {
        actions: forward((_, { replyTo, request }: BrokerInput) => ({
          to: 'M/stone',
          type: 'grind',
          request,
          replyTo,
        })),
      },
    },
  });
  return defineNode(name, 'brokers', [
    definePart({ name: 'desk', machine: brokerMachine, timers: {}, durable: [] }),
  ]);
}

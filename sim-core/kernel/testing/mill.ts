/**
 * Test nodes for service times and forwarding: a mill that takes 5 ms per request, and a broker in
 * front of it.
 */
import { chartOf, forward, reply, update } from '../chart.ts';
import { defineNode, definePart, type NodeSpec } from '../part.ts';

type Mill = { readonly ground: number };

interface Grain {
  readonly type: 'grind' | 'look';
  readonly request: string;
}

const machine = chartOf<Mill, Grain>()().createMachine({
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

interface Wanted extends Grain {
  readonly replyTo: string;
}

/** Forwards `grind` to M, which replies directly to the client. */
export function broker(name: string): NodeSpec {
  const chart = chartOf<Record<never, never>, Wanted>()().createMachine({
    context: {},
    on: {
      grind: {
        actions: forward((_, { replyTo, request }: Wanted) => ({
          to: 'M/stone',
          type: 'grind',
          request,
          replyTo,
        })),
      },
    },
  });
  return defineNode(name, 'brokers', [
    definePart({ name: 'desk', machine: chart, timers: {}, durable: [] }),
  ]);
}

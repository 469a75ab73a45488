/**
 * The report's Publisher class. It hides the setup of a PUB socket, and has one method.
 *
 *            publish / begin, send                  sent / end, result
 *   ready ------------------------------> sending ---------------------> ready
 *
 * A send on a PUB socket completes immediately. An XPUB may stay in `sending` until all subscribers
 * have room (`XPUB_NODROP`). An XPUB can also read subscriptions, with the `subscription` call.
 */
import { begin, call, chartOf, end, update } from '../../kernel/chart.ts';
import type { Begin, End, PartCall } from '../../kernel/effects.ts';
import type { PartInput } from '../../kernel/part.ts';
import { callSocket, recvFrom, sendTo, type Received, type Sent } from '../zeromq/index.ts';
import { resultFor } from './calls.ts';
import type { OpenCall, PublishCall, SubscriptionCall } from './messages.ts';

type Publisher = {
  /** The sockets to open, with the publishing socket first. */
  readonly sockets: readonly string[];
  /** The part that waits for a result. */
  readonly caller: string;
};

type Input = OpenCall | PublishCall | SubscriptionCall | Sent | Received;

export const publisherChart = chartOf<Publisher, Input>()().createMachine({
  id: 'publisher',
  context: ({ input: { opened } }: { readonly input: PartInput }) => ({
    sockets: opened['sockets'] as readonly string[],
    caller: '',
  }),
  initial: 'ready',
  states: {
    ready: {
      on: {
        open: { actions: [call(openAll), call(opensFor)] },
        publish: {
          target: 'sending',
          actions: [update(keepCaller), begin(operation), call(send)],
        },
        subscription: { target: 'listening', actions: [update(keepCaller), call(listen)] },
      },
    },
    sending: {
      on: { sent: { target: 'ready', actions: [end(isSent), call(tellSent)] } },
    },
    listening: {
      on: { received: { target: 'ready', actions: call(tellSubscribed) } },
    },
  },
});

function openAll({ sockets }: Publisher): readonly PartCall[] {
  return sockets.map((socket) => callSocket(socket, 'open'));
}

function opensFor(_publisher: Publisher, { from }: OpenCall): PartCall {
  return resultFor(from);
}

function keepCaller(_publisher: Publisher, { from }: PublishCall | SubscriptionCall) {
  return { caller: from };
}

export function operation(_publisher: unknown, { topic, value }: PublishCall): Begin {
  return { operation: 'publish', key: topic, args: value === '' ? {} : { value } };
}

/**
 * The topic is a separate frame, so subscriptions are matched against it and not against the value.
 */
function send({ sockets: [own = ''] }: Publisher, { topic, value }: PublishCall): PartCall {
  return sendTo(own, { as: topic, envelope: [topic], body: value });
}

function isSent(): End {
  return { outcome: 'ok' };
}

function tellSent({ caller }: Publisher): PartCall {
  return resultFor(caller);
}

function listen({ sockets: [own = ''] }: Publisher): PartCall {
  return recvFrom(own);
}

function tellSubscribed({ caller }: Publisher, { body }: Received): PartCall {
  const { subscribes = '' } = body as { readonly subscribes?: string };
  return resultFor(caller, { topic: subscribes });
}

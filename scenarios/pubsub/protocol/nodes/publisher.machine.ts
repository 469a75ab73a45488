/**
 * The report's Publisher class. It hides the setup of a PUB socket, and has one method.
 *
 *            publish / begin, send                  sent / end, result
 *   ready ------------------------------> sending ---------------------> ready
 *
 * A send on a PUB socket completes immediately. An XPUB may stay in `sending` until all subscribers
 * have room (`XPUB_NODROP`). An XPUB can also read subscriptions, with the `subscription` call.
 */
import {
  begin,
  call,
  defineMachine,
  end,
  update,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Begin, End, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import {
  callSocket,
  recvFrom,
  sendTo,
  type Received,
  type SentInput,
} from '../../../shared/zeromq/index.ts';
import { resultFor } from './calls.ts';
import type { OpenCall, PublishCall, SubscriptionCall } from './messages.ts';

type Publisher = {
  /** The sockets to open, with the publishing socket first. */
  readonly sockets: readonly string[];
  /** The part that waits for a result. */
  readonly caller: string;
};

type Input = OpenCall | PublishCall | SubscriptionCall | SentInput | Received;

export const publisherMachine = defineMachine<Publisher, Input>()().createMachine({
  id: 'publisher',
  context: ({ input: { opened } }: { readonly input: PartInput }) => ({
    sockets: opened['sockets'] as readonly string[],
    caller: '',
  }),
  initial: 'ready',
  states: {
    ready: {
      on: {
        open: { actions: [call(openAll), call(returnFromOpen)] },
        publish: {
          target: 'sending',
          actions: [update(saveCaller), begin(operation), call(send)],
        },
        subscription: { target: 'listening', actions: [update(saveCaller), call(listen)] },
      },
    },
    sending: {
      on: { sent: { target: 'ready', actions: [end(succeed), call(returnFromPublish)] } },
    },
    listening: {
      on: { received: { target: 'ready', actions: call(returnSubscription) } },
    },
  },
});

function openAll({ sockets }: Publisher): readonly PartCall[] {
  return sockets.map((socket) => callSocket(socket, 'open'));
}

function returnFromOpen(_publisher: Publisher, { from }: OpenCall): PartCall {
  return resultFor(from);
}

function saveCaller(_publisher: Publisher, { from }: PublishCall | SubscriptionCall) {
  return { caller: from };
}

export function operation(_publisher: unknown, { topic, value }: PublishCall): Begin {
  return { operation: 'publish', key: topic, args: value === '' ? {} : { value } };
}

/**
 * The topic is a separate frame, so subscriptions are matched against it and not against the value.
 */
function send({ sockets: [socket = ''] }: Publisher, { topic, value }: PublishCall): PartCall {
  return sendTo(socket, { as: topic, envelope: [topic], body: value });
}

function succeed(): End {
  return { outcome: 'ok' };
}

function returnFromPublish({ caller }: Publisher): PartCall {
  return resultFor(caller);
}

function listen({ sockets: [socket = ''] }: Publisher): PartCall {
  return recvFrom(socket);
}

function returnSubscription({ caller }: Publisher, { body }: Received): PartCall {
  const { subscribes = '' } = body as { readonly subscribes?: string };
  return resultFor(caller, { topic: subscribes });
}

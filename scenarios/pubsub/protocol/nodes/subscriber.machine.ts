/**
 * The report's Subscriber class: "The Subscriber is blocking, so it can be run in a thread, and
 * will block until it receives data."
 *
 *            receive / begin, recv                  received / end, result
 *   ready ---------------------------> receiving ------------------------> ready
 *
 * In `receiving`, its thread handles no other input. That makes no difference if nothing else runs
 * on the thread, and the socket can then share the thread.
 */
import type { AnyStateMachine } from 'xstate';
import {
  begin,
  call,
  defineMachine,
  end,
  update,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Begin, End, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import { callSocket, recvFrom, sendTo, type Received } from '../../../shared/zeromq/index.ts';
import { resultFor } from './calls.ts';
import type { OpenCall, ReceiveCall } from './messages.ts';

type Subscriber = {
  /** The sockets to open, with the subscribing socket first. */
  readonly sockets: readonly string[];
  readonly topic: string;
  /** Number of messages to request in advance. With 0, the publisher sends without being asked. */
  readonly credit: number;
  /** The part that waits for a result. */
  readonly caller: string;
};

type Input = OpenCall | ReceiveCall | Received;

const { createMachine } = defineMachine<Subscriber, Input>()();

/** @param receiving extra state config that says whether a receive blocks the thread */
function createSubscriberMachine(receiving: object): AnyStateMachine {
  // XState infers a machine's type from its literal, but part of this literal is a parameter.
  return (createMachine as unknown as (config: object) => AnyStateMachine)({
    id: 'subscriber',
    context: ({ input: { opened } }: { readonly input: PartInput }) => ({
      ...opened,
      caller: '',
    }),
    initial: 'ready',
    states: {
      ready: {
        on: {
          open: { actions: [call(openAll), call(grantInitialCredit), call(returnResult)] },
          close: { actions: [call(closeAll), call(returnResult)] },
          receive: {
            target: 'receiving',
            actions: [update(saveCaller), begin(operation), call(listen)],
          },
        },
      },
      receiving: {
        ...receiving,
        on: {
          received: {
            target: 'ready',
            actions: [end(outcome), call(grantCredit), call(returnMessage)],
          },
        },
      },
    },
  });
}

/** Subscriber for a thread that runs nothing else, so blocking need not be modelled. */
export const subscriberMachine = createSubscriberMachine({});

export const blockingSubscriberMachine = createSubscriberMachine({
  tags: 'blocking',
  meta: { awaits: isReceived },
});

function isReceived(_subscriber: unknown, { type }: { readonly type: string }): boolean {
  return type === 'received';
}

function openAll({ sockets }: Subscriber): readonly PartCall[] {
  return sockets.map((socket) => callSocket(socket, 'open'));
}

function grantInitialCredit({ sockets: [socket = ''], credit }: Subscriber): readonly PartCall[] {
  return credit === 0 ? [] : [sendTo(socket, { as: 'more', body: credit })];
}

/** Requests one more message for each one that was read. */
function grantCredit({ sockets: [socket = ''], credit }: Subscriber, { error }: Received) {
  return credit === 0 || error !== '' ? [] : [sendTo(socket, { as: 'more', body: 1 })];
}

function closeAll({ sockets }: Subscriber): readonly PartCall[] {
  return sockets.map((socket) => callSocket(socket, 'close'));
}

function returnResult(_subscriber: Subscriber, { from }: OpenCall): PartCall {
  return resultFor(from);
}

function saveCaller(_subscriber: Subscriber, { from }: ReceiveCall): Partial<Subscriber> {
  return { caller: from };
}

function operation({ topic }: Subscriber): Begin {
  return { operation: 'receive', key: topic, args: {} };
}

function listen({ sockets: [socket = ''] }: Subscriber, { timeout }: ReceiveCall): PartCall {
  return recvFrom(socket, timeout === undefined ? {} : { timeout });
}

/** Returns the operation's outcome. For a message without a value, the result is its topic. */
function outcome(_subscriber: Subscriber, { error, as, body }: Received): End {
  if (error !== '') return { outcome: 'fail', error };
  return { outcome: 'ok', value: body === '' ? as : body };
}

function returnMessage({ caller }: Subscriber, { error, as, body }: Received): PartCall {
  return resultFor(caller, { topic: as, value: body, error });
}

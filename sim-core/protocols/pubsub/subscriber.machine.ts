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
import { begin, call, chartOf, end, update } from '../../kernel/chart.ts';
import type { Begin, End, PartCall } from '../../kernel/effects.ts';
import type { PartInput } from '../../kernel/part.ts';
import { callSocket, recvFrom, sendTo, type Received } from '../zeromq/index.ts';
import { resultFor } from './calls.ts';
import type { OpenCall, ReceiveCall } from './messages.ts';

type Subscriber = {
  /** The sockets to open, with the publishing socket first. */
  readonly sockets: readonly string[];
  readonly topic: string;
  /** Number of messages to request in advance. With 0, the publisher sends without being asked. */
  readonly credit: number;
  /** The part that waits for a result. */
  readonly caller: string;
};

type Input = OpenCall | ReceiveCall | Received;

const { createMachine } = chartOf<Subscriber, Input>()();

/** @param receiving extra state config that says whether a receive blocks the thread */
function chart(receiving: object): AnyStateMachine {
  // XState infers a machine's type from its literal, but part of this literal is a parameter.
  return (createMachine as unknown as (chart: object) => AnyStateMachine)({
    id: 'subscriber',
    context: ({ input: { opened } }: { readonly input: PartInput }) => ({
      ...opened,
      caller: '',
    }),
    initial: 'ready',
    states: {
      ready: {
        on: {
          open: { actions: [call(openAll), call(askForFirst), call(tellDone)] },
          close: { actions: [call(closeAll), call(tellDone)] },
          receive: {
            target: 'receiving',
            actions: [update(keepCaller), begin(operation), call(listen)],
          },
        },
      },
      receiving: {
        ...receiving,
        on: {
          received: { target: 'ready', actions: [end(outcome), call(askForMore), call(tell)] },
        },
      },
    },
  });
}

/** For a thread that runs nothing else. */
export const subscriberChart = chart({});

export const blockingSubscriberChart = chart({ tags: 'blocking', meta: { awaits: isReceived } });

function isReceived(_subscriber: unknown, { type }: { readonly type: string }): boolean {
  return type === 'received';
}

function openAll({ sockets }: Subscriber): readonly PartCall[] {
  return sockets.map((socket) => callSocket(socket, 'open'));
}

function askForFirst({ sockets: [own = ''], credit }: Subscriber): readonly PartCall[] {
  return credit === 0 ? [] : [sendTo(own, { as: 'more', body: credit })];
}

/** Requests one more message for each one that was read. */
function askForMore({ sockets: [own = ''], credit }: Subscriber, { error }: Received) {
  return credit === 0 || error !== '' ? [] : [sendTo(own, { as: 'more', body: 1 })];
}

function closeAll({ sockets }: Subscriber): readonly PartCall[] {
  return sockets.map((socket) => callSocket(socket, 'close'));
}

function tellDone(_subscriber: Subscriber, { from }: OpenCall): PartCall {
  return resultFor(from);
}

function keepCaller(_subscriber: Subscriber, { from }: ReceiveCall): Partial<Subscriber> {
  return { caller: from };
}

function operation({ topic }: Subscriber): Begin {
  return { operation: 'receive', key: topic, args: {} };
}

function listen({ sockets: [own = ''] }: Subscriber, { timeout }: ReceiveCall): PartCall {
  return recvFrom(own, timeout === undefined ? {} : { timeout });
}

/** The result of a message without a value is its topic. */
function outcome(_subscriber: Subscriber, { error, as, body }: Received): End {
  if (error !== '') return { outcome: 'fail', error };
  return { outcome: 'ok', value: body === '' ? as : body };
}

function tell({ caller }: Subscriber, { error, as, body }: Received): PartCall {
  return resultFor(caller, { topic: as, value: body, error });
}

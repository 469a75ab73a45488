/**
 * Publisher with credit-based flow control, after "Transferring Files" in chapter 7 of the ZeroMQ
 * guide. A subscriber says how many more messages it will accept, and the publisher stores the
 * rest. The publisher uses a ROUTER, because a PUB socket cannot learn a subscriber's progress.
 *
 *   open --publish / keep it, send to those with credit, result--> open
 *        --received `more` / add to the credit, send what is due, recv--> open
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import {
  begin,
  call,
  defineMachine,
  end,
  update,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { End, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import { callSocket, recvFrom, sendTo, type Received } from '../../../shared/zeromq/index.ts';
import { resultFor } from './calls.ts';
import type { OpenCall, PublishCall } from './messages.ts';
import { operation } from './publisher.machine.ts';

type CreditPublisher = {
  readonly socket: string;
  /** Every message published so far. */
  readonly log: readonly LoggedMessage[];
  readonly readers: readonly Reader[];
};

type LoggedMessage = { readonly topic: string; readonly value: Json };

type Reader = {
  /** The subscriber's identity at the ROUTER. */
  readonly name: string;
  /** Number of messages requested so far, and number sent. */
  readonly asked: number;
  readonly sent: number;
};

type Input = OpenCall | PublishCall | Received;

const sendDue = [call(sendDueMessages), update(markSent)];

export const creditMachine = defineMachine<CreditPublisher, Input>()().createMachine({
  id: 'publisher',
  context: ({ input: { opened } }: { readonly input: PartInput }) => ({
    socket: (opened['sockets'] as readonly [string])[0],
    log: [],
    readers: [],
  }),
  initial: 'ready',
  states: {
    ready: {
      on: {
        open: { actions: [call(open), call(listen), call(returnResult)] },
        publish: {
          actions: [
            begin(operation),
            update(appendToLog),
            ...sendDue,
            end(succeed),
            call(returnResult),
          ],
        },
        received: { actions: [update(addCredit), ...sendDue, call(listen)] },
      },
    },
  },
});

function open({ socket }: CreditPublisher): PartCall {
  return callSocket(socket, 'open');
}

function listen({ socket }: CreditPublisher): PartCall {
  return recvFrom(socket);
}

function returnResult(_publisher: CreditPublisher, { from }: OpenCall | PublishCall): PartCall {
  return resultFor(from);
}

function appendToLog(
  { log }: CreditPublisher,
  { topic, value }: PublishCall,
): Partial<CreditPublisher> {
  return { log: [...log, { topic, value }] };
}

function succeed(): End {
  return { outcome: 'ok' };
}

/** Adds credit for a new or known subscriber. */
function addCredit(
  { readers }: CreditPublisher,
  { envelope: [name = ''], body }: Received,
): Partial<CreditPublisher> {
  const more = Number(body);
  if (!readers.some((one) => one.name === name)) {
    return { readers: [...readers, { name, asked: more, sent: 0 }] };
  }
  return {
    readers: readers.map((one) => (one.name === name ? { ...one, asked: one.asked + more } : one)),
  };
}

function sendDueMessages({ socket, log, readers }: CreditPublisher): readonly PartCall[] {
  return readers.flatMap(({ name, asked, sent }) =>
    log.slice(sent, asked).map(({ topic, value }) => {
      return sendTo(socket, { as: topic, envelope: [name, topic], body: value });
    }),
  );
}

function markSent({ log, readers }: CreditPublisher): Partial<CreditPublisher> {
  return {
    readers: readers.map((one) => ({ ...one, sent: Math.min(one.asked, log.length) })),
  };
}

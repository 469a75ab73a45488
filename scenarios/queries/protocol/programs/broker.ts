/**
 * A broker between FlowAPI and FlowMachine, the design that FlowKit rejected. It delivers one
 * message at a time and redelivers it until it is acknowledged. A reply counts as the
 * acknowledgement. Messages are stored in memory, so a crash loses them.
 *
 *   reading --a request--> handingOut --sent--> waiting --its reply / forward it----> reading
 *                              ^                   | timeout: use a new socket
 *                              +--------------------+
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { programPart } from '../../../shared/program/index.ts';
import {
  callSocket,
  recvFrom,
  sendTo,
  type Received,
  type SentInput,
} from '../../../shared/zeromq/index.ts';

type Memory = { readonly message: Pick<Received, 'as' | 'body' | 'envelope' | 'about'> };

export function broker(timeout: Range): Part {
  const part = programPart<Memory, Received | SentInput>({
    memory: { message: { as: '', body: null, envelope: [], about: '' } },
    begins: 'reading',
    timers: { patience: timeout },
    states: {
      reading: {
        asks: () => recvFrom('router'),
        on: { received: { learns: storeMessage, go: 'handingOut' } },
      },
      handingOut: { asks: deliver, on: { sent: 'waiting' } },
      waiting: {
        asks: () => recvFrom('req'),
        on: { received: { asks: forwardReply, go: 'reading' } },
        waits: { patience: 'renewing' },
      },
      // A late reply on the old socket is dropped.
      renewing: {
        asks: [() => callSocket('req', 'close'), () => callSocket('req', 'open'), deliver],
        on: { sent: 'waiting' },
      },
    },
  });
  return { ...part, name: 'broker' };
}

function storeMessage(_memory: Memory, { as, body, envelope, about }: Received): Memory {
  return { message: { as, body, envelope, about } };
}

function deliver({ message: { as, body, about } }: Memory): PartCall {
  return sendTo('req', { as, body, about });
}

function forwardReply({ message: { envelope, about } }: Memory, { as, body }: Received): PartCall {
  return sendTo('router', { as, body, envelope, about });
}

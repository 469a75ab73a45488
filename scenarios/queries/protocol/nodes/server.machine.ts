/**
 * FlowMachine's server (`server.py`): one ROUTER socket and one loop that reads it. Each message is
 * an action. `run_query` runs on a thread of the server pool, or waits for one, and does not block
 * the loop. Every other action blocks all later messages.
 *
 *   reading --run_query / open it--> reading
 *   reading --another / open it--> acting --acted--> reading
 */
import {
  call,
  defineMachine,
  close,
  open,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Close, Open, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { recvFrom, sendTo, type Received, type SentInput } from '../../../shared/zeromq/index.ts';

type Server = {
  readonly actions: number;
  /** Size of the server pool, and the number of its threads that are submitting a query. */
  readonly threads: number;
  readonly busy: number;
  readonly waiting: readonly Open[];
};

/** Call from a finished action, with the reply and its recipient. */
interface ActionFinished {
  readonly type: 'acted';
  readonly key: string;
  readonly envelope: readonly string[];
  readonly about: string;
  readonly state: string;
}

const { createMachine } = defineMachine<Server, Received | SentInput | ActionFinished>()();

const onRunFinished = [
  {
    guard: when(hasNext),
    actions: [call(sendReply), close(closeAction), open(next), update(takeNext)],
  },
  {
    guard: when(isRunFinished),
    actions: [call(sendReply), close(closeAction), update(freeThread)],
  },
];

export const serverMachine = createMachine({
  id: 'server',
  context: ({ input: { opened } }) => {
    const { threads } = opened as Pick<Server, 'threads'>;
    return { actions: 0, threads, busy: 0, waiting: [] };
  },
  initial: 'reading',
  on: { acted: onRunFinished },
  states: {
    reading: {
      entry: call(() => recvFrom('router')),
      on: {
        received: [
          { guard: when(isMalformed), target: 'reading', reenter: true },
          {
            guard: when(mustWait),
            target: 'reading',
            reenter: true,
            actions: [update(queue), update(count)],
          },
          {
            guard: when(isRun),
            target: 'reading',
            reenter: true,
            actions: [update(count), open(openAction), update(takeThread)],
          },
          { target: 'acting', actions: [update(count), open(openAction)] },
        ],
      },
    },
    acting: {
      on: {
        acted: [
          ...onRunFinished,
          { target: 'reading', actions: [call(sendReply), close(closeAction)] },
        ],
      },
    },
  },
});

/**
 * A valid message has three frames, of which the second is empty. Anything else is logged and gets
 * no reply.
 */
function isMalformed(_server: Server, { envelope }: Received): boolean {
  return envelope.length !== 2 || envelope[1] !== '';
}

function isRun(_server: Server, { as }: Received): boolean {
  return as === 'run_query';
}

function mustWait({ busy, threads }: Server, { as }: Received): boolean {
  return as === 'run_query' && busy >= threads;
}

function takeThread({ busy }: Server): Partial<Server> {
  return { busy: busy + 1 };
}

function freeThread({ busy }: Server): Partial<Server> {
  return { busy: busy - 1 };
}

function queue(server: Server, received: Received): Partial<Server> {
  const counted = { ...server, ...count(server) };
  return { waiting: [...server.waiting, openAction(counted, received)] };
}

function hasNext(server: Server, finished: ActionFinished): boolean {
  return isRunFinished(server, finished) && server.waiting.length > 0;
}

/** Returns the first waiting action. Called only if an action is waiting. */
function next({ waiting: [first] }: Server): Open {
  return first ?? { part: 'action', key: '' };
}

function takeNext({ waiting }: Server): Partial<Server> {
  return { waiting: waiting.slice(1) };
}

/**
 * True if the finished action is a `run_query`. It ran in the background, so the loop may be
 * waiting for a different action.
 */
function isRunFinished(_server: Server, { key }: ActionFinished): boolean {
  return key.startsWith('run_query');
}

function count({ actions }: Server): Partial<Server> {
  return { actions: actions + 1 };
}

function openAction({ actions }: Server, { as, body, envelope, about }: Received): Open {
  const { query = '' } = body as { readonly query?: string };
  const key = `${as} ${actions}`;
  return { part: 'action', key, payload: { key, action: as, query, envelope, about } };
}

function sendReply(_server: Server, { envelope, about, state }: ActionFinished): PartCall {
  return sendTo('router', { as: 'reply', envelope, about, body: { state } });
}

function closeAction(_server: Server, { key }: ActionFinished): Close {
  return { part: 'action', key };
}

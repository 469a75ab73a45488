/**
 * FlowMachine's server (`server.py`): one ROUTER socket and one loop that reads it. Each message is
 * an action. `run_query` runs on a thread of the server pool, or waits for one, and does not block
 * the loop. Every other action blocks all later messages.
 *
 *   reading --run_query / open it--> reading
 *   reading --another / open it--> acting --acted--> reading
 */
import { call, chartOf, close, open, update, when } from '../../kernel/chart.ts';
import type { Close, Open, PartCall } from '../../kernel/effects.ts';
import { recvFrom, sendTo, type Received, type Sent } from '../zeromq/index.ts';

type Server = {
  readonly actions: number;
  /** Size of the server pool, and the number of its threads that are submitting a query. */
  readonly threads: number;
  readonly busy: number;
  readonly waiting: readonly Open[];
};

/** Call from a finished action, with the reply and its recipient. */
interface Acted {
  readonly type: 'acted';
  readonly key: string;
  readonly envelope: readonly string[];
  readonly about: string;
  readonly state: string;
}

const { createMachine } = chartOf<Server, Received | Sent | Acted>()();

const runs = [
  {
    guard: when(hasNext),
    actions: [call(answer), close(action), open(next), update(takeNext)],
  },
  { guard: when(isForRun), actions: [call(answer), close(action), update(free)] },
];

export const serverChart = createMachine({
  id: 'server',
  context: ({ input: { opened } }) => {
    const { threads } = opened as Pick<Server, 'threads'>;
    return { actions: 0, threads, busy: 0, waiting: [] };
  },
  initial: 'reading',
  on: { acted: runs },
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
            actions: [update(count), open(act), update(take)],
          },
          { target: 'acting', actions: [update(count), open(act)] },
        ],
      },
    },
    acting: {
      on: {
        acted: [...runs, { target: 'reading', actions: [call(answer), close(action)] }],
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

function take({ busy }: Server): Partial<Server> {
  return { busy: busy + 1 };
}

function free({ busy }: Server): Partial<Server> {
  return { busy: busy - 1 };
}

function queue(server: Server, received: Received): Partial<Server> {
  const counted = { ...server, ...count(server) };
  return { waiting: [...server.waiting, act(counted, received)] };
}

function hasNext(server: Server, acted: Acted): boolean {
  return isForRun(server, acted) && server.waiting.length > 0;
}

/** Called only if an action is waiting. */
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
function isForRun(_server: Server, { key }: Acted): boolean {
  return key.startsWith('run_query');
}

function count({ actions }: Server): Partial<Server> {
  return { actions: actions + 1 };
}

function act({ actions }: Server, { as, body, envelope, about }: Received): Open {
  const { query = '' } = body as { readonly query?: string };
  const key = `${as} ${actions}`;
  return { part: 'action', key, payload: { key, action: as, query, envelope, about } };
}

function answer(_server: Server, { envelope, about, state }: Acted): PartCall {
  return sendTo('router', { as: 'reply', envelope, about, body: { state } });
}

function action(_server: Server, { key }: Acted): Close {
  return { part: 'action', key };
}

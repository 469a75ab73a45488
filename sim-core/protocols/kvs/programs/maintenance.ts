/**
 * An operator announces maintenance, and all workers are to be told: by an event, or by a key that
 * they watch. On every rank a module `agent` waits for it, or clients do, which may come late.
 */
import type { Micros } from '../../../base/time.ts';
import { call, chartOf, fact, when } from '../../../kernel/chart.ts';
import type { PartCall } from '../../../kernel/effects.ts';
import type { Fact } from '../../../kernel/facts.ts';
import { definePart, type Part } from '../../../kernel/part.ts';
import {
  connectedProgram,
  invoke,
  listen,
  rpc,
  subscribe,
  type HandleResult,
  type Published,
  type Response,
} from '../../flux/index.ts';
import { asks, waits } from '../../program/index.ts';
import * as kvs from '../calls.ts';
import type { WatchFlag } from '../watch-messages.ts';

/** The event's topic, and the key. */
const MAINTENANCE = 'maintenance';

export type Announcement = 'event' | 'key';

/** @param think the most that passes before it is announced */
export function operator(by: Announcement, think: Micros): Part {
  return connectedProgram<Record<never, never>, HandleResult>({
    memory: {},
    begins: 'thinking',
    timers: { think: { low: 0, high: think } },
    states: {
      thinking: waits('think', 'announcing'),
      announcing: asks(() => (by === 'event' ? publishing() : writing()), 'done'),
      done: {},
    },
  });
}

function publishing(): PartCall {
  return invoke({
    topic: 'event.publish',
    nodeid: 0,
    payload: { topic: MAINTENANCE, payload: { value: 'tonight' } },
    operation: 'publish',
    key: MAINTENANCE,
    args: { value: 'tonight' },
    returns: 'seq',
  });
}

function writing(): PartCall {
  return kvs.commit([kvs.put(MAINTENANCE, 'tonight')]);
}

type News = Published<typeof MAINTENANCE> | Response;

/** A key may say that there is none. */
function isNews(_state: unknown, told: Response): boolean {
  return kvs.textIn(told) === 'tonight';
}

function knows(): Fact {
  return { fact: 'believes', about: MAINTENANCE, value: 'tonight' };
}

const agent = chartOf<Record<never, never>, News>()();

const listening = agent.createMachine({
  id: 'agent',
  context: {},
  entry: call(() => subscribe(MAINTENANCE)),
  initial: 'waiting',
  states: { waiting: { on: { [MAINTENANCE]: { actions: fact(knows) } } } },
});

const watching = agent.createMachine({
  id: 'agent',
  context: {},
  entry: call(() =>
    rpc({
      matchtag: 1,
      topic: 'kvs-watch.lookup',
      flags: ['streaming'],
      payload: { key: MAINTENANCE, flags: ['WATCH'], namespace: 'primary' },
    }),
  ),
  initial: 'waiting',
  states: { waiting: { on: { response: { guard: when(isNews), actions: fact(knows) } } } },
});

const common = { name: 'agent', timers: {}, durable: [] };

const AGENTS: Readonly<Record<Announcement, Part>> = {
  event: definePart({ ...common, machine: listening }),
  key: definePart({ ...common, machine: watching }),
};

/** The module of a rank that is to know. */
export function agentModule(by: Announcement): Part {
  return AGENTS[by];
}

/**
 * A client that is to know.
 *
 * @param flags of its watch, if it watches the key
 * @param late when it begins to listen, at the latest
 */
export function worker(by: Announcement, flags: readonly WatchFlag[], late: Micros): Part {
  return connectedProgram<Record<never, never>, News>({
    memory: {},
    begins: 'away',
    opens: 'listening',
    timers: { late: { low: 0, high: late } },
    states: {
      away: waits('late', 'listening'),
      listening: {
        asks: () =>
          by === 'event' ? listen(MAINTENANCE) : kvs.watch(MAINTENANCE, MAINTENANCE, flags),
        on: {
          [MAINTENANCE]: { states: knows, go: 'knowing' },
          response: [
            { if: isNews, states: knows, go: 'knowing' },
            { if: (_memory, { errnum }) => errnum !== 0, go: 'deaf' },
          ],
        },
      },
      knowing: {},
      deaf: {},
    },
  });
}

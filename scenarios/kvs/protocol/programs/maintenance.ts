/**
 * An operator announces maintenance to all workers, by an event or by a watched key. The workers
 * are either an `agent` module on every rank, or clients that may join late.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import { call, defineMachine, fact, when } from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { definePart, type Part } from '../../../../sim-core/kernel/parts/part.ts';
import {
  connectedProgram,
  invoke,
  listen,
  rpc,
  subscribe,
  type HandleResult,
  type PublishedEvent,
  type Response,
} from '../flux/index.ts';
import { asks, waits } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { WatchFlag } from '../nodes/watch-messages.ts';

/** Used as both the event topic and the key. */
const MAINTENANCE = 'maintenance';

export type Announcement = 'event' | 'key';

/** @param think maximum delay before the announcement */
export function operator(by: Announcement, think: Micros): Part {
  return connectedProgram<Record<never, never>, HandleResult>({
    memory: {},
    begins: 'thinking',
    timers: { think: { low: 0, high: think } },
    states: {
      thinking: waits('think', 'announcing'),
      announcing: asks(
        () => (by === 'event' ? publishAnnouncement() : writeAnnouncement()),
        'done',
      ),
      done: {},
    },
  });
}

function publishAnnouncement(): PartCall {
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

function writeAnnouncement(): PartCall {
  return kvs.commit([kvs.put(MAINTENANCE, 'tonight')]);
}

type Notification = PublishedEvent<typeof MAINTENANCE> | Response;

/** The key may also hold a value that means no maintenance. */
function isAnnouncement(_state: unknown, response: Response): boolean {
  return kvs.getText(response) === 'tonight';
}

function reportKnown(): Fact {
  return { fact: 'believes', about: MAINTENANCE, value: 'tonight' };
}

const agent = defineMachine<Record<never, never>, Notification>()();

const listening = agent.createMachine({
  id: 'agent',
  context: {},
  entry: call(() => subscribe(MAINTENANCE)),
  initial: 'waiting',
  states: { waiting: { on: { [MAINTENANCE]: { actions: fact(reportKnown) } } } },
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
  states: {
    waiting: { on: { response: { guard: when(isAnnouncement), actions: fact(reportKnown) } } },
  },
});

const common = { name: 'agent', timers: {}, durable: [] };

const AGENTS: Readonly<Record<Announcement, Part>> = {
  event: definePart({ ...common, machine: listening }),
  key: definePart({ ...common, machine: watching }),
};

/** Returns the module that waits for the announcement on a rank. */
export function agentModule(by: Announcement): Part {
  return AGENTS[by];
}

/**
 * Client that waits for the announcement.
 *
 * @param flags flags of its watch, if it watches the key
 * @param late latest time at which it starts listening
 */
export function worker(by: Announcement, flags: readonly WatchFlag[], late: Micros): Part {
  return connectedProgram<Record<never, never>, Notification>({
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
          [MAINTENANCE]: { states: reportKnown, go: 'knowing' },
          response: [
            { if: isAnnouncement, states: reportKnown, go: 'knowing' },
            { if: (_memory, { errnum }) => errnum !== 0, go: 'deaf' },
          ],
        },
      },
      knowing: {},
      deaf: {},
    },
  });
}

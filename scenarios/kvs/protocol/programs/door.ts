/**
 * A keeper that opens and closes a door, and a remote watchman that looks up its state after each
 * event. Two lookups can be in flight at once. The variants differ in how the responses are used.
 */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import {
  connectedProgram,
  invoke,
  listen,
  type HandleResult,
  type Response,
} from '../flux/index.ts';
import { asks, waits, type ProgramState } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';

export const DOOR = 'door';
export const INITIAL_DOOR = { [DOOR]: 'closed' };
export const DOOR_STATES = ['open', 'closed'];

const MOVED = 'door.moved';

type Moves = { readonly moves: number };

/** @param open maximum time that the door stays open */
export function keeper(open: Micros): Part {
  const next = ({ moves }: Moves) => DOOR_STATES[moves] ?? '';
  return connectedProgram<Moves, HandleResult>({
    memory: { moves: 0 },
    begins: open === 0 ? 'moving' : 'waiting',
    timers: { wait: { low: ms(10), high: ms(20) }, open: { low: 0, high: open } },
    states: {
      // Gives the watchman time to subscribe.
      waiting: waits('wait', 'moving'),
      moving: asks((door) => kvs.commit([kvs.put(DOOR, next(door))]), {
        states: (door) => believes(next(door)),
        learns: ({ moves }) => ({ moves: moves + 1 }),
        go: 'telling',
      }),
      telling: asks(
        publishMoved,
        { if: ({ moves }) => moves === DOOR_STATES.length, go: 'done' },
        'staying',
      ),
      staying: waits('open', 'moving'),
      done: {},
    },
  });
}

function publishMoved() {
  const payload = { topic: MOVED, payload: {} };
  return invoke({ topic: 'event.publish', nodeid: 0, payload, operation: 'publish', key: MOVED });
}

function believes(value: string): Fact {
  return { fact: 'believes', about: DOOR, value };
}

export type ResponseOrder =
  /** The last response to arrive wins. */
  | 'as they come'
  /** Sends the next lookup only after the previous response. */
  | 'one by one'
  /** Numbers the lookups, and ignores a response that is older than the last one accepted. */
  | 'by number';

type Watchman = {
  /** Number of lookups so far. `answered` is the number of the last accepted response. */
  readonly asked: number;
  readonly answered: number;
  /** Number of events received while waiting for a response. */
  readonly missed: number;
};

type FutureResponse = Response & { readonly future: string };
type Input = FutureResponse | HandleResult | { readonly type: typeof MOVED };

/** @param name the client's name, which is part of its requests' ids */
export function watchman(order: ResponseOrder, name = 'watchman'): Part {
  return connectedProgram<Watchman, Input>({
    memory: { asked: 0, answered: 0, missed: 0 },
    begins: 'listening',
    // The door may have moved while the watchman was disconnected.
    opens: 'returning',
    learns: ({ asked }) => ({ asked: asked + 1, missed: 0 }),
    timers: {},
    states: order === 'one by one' ? ONE_BY_ONE : createConcurrentStates(order, name),
  });
}

type States = Readonly<Record<string, ProgramState<Watchman, Input>>>;

function createConcurrentStates(order: 'as they come' | 'by number', name: string): States {
  const accept = {
    states: (_memory: Watchman, response: FutureResponse) => ({
      ...believes(kvs.getText(response)),
      for: `${name}#${response.matchtag}`,
    }),
    learns: (_memory: Watchman, { future }: FutureResponse) => ({ answered: Number(future) }),
  };
  const isNew = ({ answered }: Watchman, { future }: FutureResponse) => Number(future) > answered;
  const look = ({ asked }: Watchman) => kvs.startLookup(String(asked), DOOR);
  const on: States[string]['on'] = {
    [MOVED]: { learns: ({ asked }) => ({ asked: asked + 1 }), asks: look },
    response: order === 'by number' ? { ...accept, if: isNew } : accept,
  };
  return {
    listening: { asks: () => listen(MOVED), on },
    returning: { asks: [() => listen(MOVED), look], on },
  };
}

const whileLooking: States[string]['on'] = {
  [MOVED]: { learns: ({ missed }) => ({ missed: missed + 1 }) },
  result: [
    {
      if: ({ missed }) => missed > 0,
      states: reportValue,
      learns: () => ({ missed: 0 }),
      go: 'looking',
    },
    { states: reportValue, go: 'idle' },
  ],
};

const ONE_BY_ONE: States = {
  listening: { asks: () => listen(MOVED), on: { [MOVED]: 'looking' } },
  idle: { on: { [MOVED]: 'looking' } },
  looking: { asks: () => kvs.lookup(DOOR), on: whileLooking },
  returning: { asks: [() => listen(MOVED), () => kvs.lookup(DOOR)], on: whileLooking },
};

function reportValue(_memory: Watchman, { value }: HandleResult): Fact {
  return believes(String(value));
}

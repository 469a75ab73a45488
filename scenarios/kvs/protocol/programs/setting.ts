/**
 * An admin that changes the setting `queue.limit`, and clients that watch it. The variants differ
 * in how it is changed and in the watch flags.
 */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { connectedProgram, errorName, type HandleResult, type Response } from '../flux/index.ts';
import { asks, waits } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { Op } from '../nodes/transaction.ts';
import { val } from '../nodes/treeobj.ts';
import type { WatchFlag } from '../nodes/watch-messages.ts';

const DIRECTORY = 'queue';

export const SETTING = 'queue.limit';
export const INITIAL_SETTING = { [SETTING]: '10' };

/** The setting's final value. */
export const NEW_VALUE = '20';

export type Change =
  /** Writes the existing value, then the new one. */
  | 'written'
  /** Replaces the whole directory with one prepared elsewhere. */
  | 'directory replaced'
  /** Unlinks the key, then recreates it. */
  | 'made again';

/** Operations for each kind of change, committed one at a time. */
const CHANGES: Readonly<Record<Change, readonly Op[]>> = {
  written: [kvs.put(SETTING, '10'), kvs.put(SETTING, NEW_VALUE)],
  'directory replaced': [
    { key: DIRECTORY, flags: [], dirent: { type: 'dir', data: { limit: val(NEW_VALUE) } } },
  ],
  'made again': [kvs.unlink(SETTING), kvs.put(SETTING, NEW_VALUE)],
};

type Changes = { readonly done: number };

/** @param think maximum delay before the first commit */
export function admin(change: Change, think: Micros): Part {
  const ops = CHANGES[change];
  const isLast = ({ done }: Changes) => done === ops.length - 1;
  return connectedProgram<Changes, HandleResult>({
    memory: { done: 0 },
    begins: think === 0 ? 'changing' : 'thinking',
    timers: { think: { low: 0, high: think }, pause: { low: ms(1), high: ms(10) } },
    states: {
      thinking: waits('think', 'changing'),
      changing: asks(
        ({ done }) => kvs.commit(ops.slice(done, done + 1)),
        { if: isLast, states: () => believes(NEW_VALUE), go: 'done' },
        { learns: ({ done }) => ({ done: done + 1 }), go: 'pausing' },
      ),
      pausing: waits('pause', 'changing'),
      done: {},
    },
  });
}

function believes(value: string): Fact {
  return { fact: 'believes', about: SETTING, value };
}

/** @param late maximum delay before the watch starts */
export function settingWatcher(flags: readonly WatchFlag[], late: Micros): Part {
  return connectedProgram<Record<never, never>, Response>({
    memory: {},
    begins: late === 0 ? 'watching' : 'away',
    opens: 'watching',
    timers: { late: { low: 0, high: late } },
    states: {
      away: waits('late', 'watching'),
      watching: {
        asks: () => kvs.watch(SETTING, SETTING, flags),
        on: {
          response: [
            { if: (_memory, { errnum }) => errnum !== 0, states: reportWatchEnd, go: 'over' },
            { states: (_memory, response) => believes(kvs.getText(response)) },
          ],
        },
      },
      over: {},
    },
  });
}

type Input = HandleResult | Response;

/**
 * Client that changes the setting and then watches it.
 *
 * @param pause maximum delay between the write and the watch
 */
export function selfWatcher(pause: Micros): Part {
  return connectedProgram<Record<never, never>, Input>({
    memory: {},
    begins: 'waiting',
    opens: 'changing',
    timers: { wait: { low: ms(10), high: ms(20) }, pause: { low: 0, high: pause } },
    states: {
      // Gives another client time to start watching.
      waiting: waits('wait', 'changing'),
      changing: {
        asks: () => kvs.commit([kvs.put(SETTING, NEW_VALUE)]),
        on: { result: { states: () => believes(NEW_VALUE), go: 'pausing' } },
      },
      pausing: waits('pause', 'watching'),
      watching: {
        asks: () => kvs.watch(SETTING, SETTING, []),
        on: { response: { states: (_memory, response) => believes(kvs.getText(response)) } },
      },
    },
  });
}

function reportWatchEnd(_memory: unknown, { errnum }: Response): Fact {
  return { fact: 'noticed', about: `watch of ${SETTING}`, value: errorName(errnum) };
}

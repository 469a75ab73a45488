/**
 * A program that uses an entry as a lock. The client whose `put` succeeds holds the lock, and
 * removes the entry to release it. The program itself records the facts *wants*, *holds* and
 * *releases*, because the store knows nothing about locks.
 *
 *   resting --> taking --ok--> working --> releasing --> resting or done
 *                ^  |                        ^  |
 *        again --+  +-- rejected             +--+ no reply: retry
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits, type Path } from '../../../shared/program/index.ts';
import type { StoreRequest, StoreResult } from '../nodes/messages.ts';
import { invoke, isOk, isUnknown } from './calls.ts';

export interface LockOptions {
  /** Key of the lock entry. */
  readonly alias: string;
  /** Prefix of the stored value. The turn number is appended, so every value is unique. */
  readonly token: string;
  /** `remove_if` only removes the client's own token. */
  readonly release: 'remove' | 'remove_if';
  /** Reaction to a `put` timeout: retry it, or read the entry to see whose token it holds. */
  readonly onSilence: 'put again' | 'look';
  /** The entry's lifetime. If omitted, it lasts until it is removed. */
  readonly expires?: Micros;
  /** Number of times to take the lock. `tries` is the number of rejections before giving up. */
  readonly turns: number;
  readonly tries: number;
}

/** Durations before requesting the lock, while holding it, and before a retry. */
export type LockTiming = Readonly<Record<'rest' | 'work' | 'again', Range>>;

type Memory = {
  /** The current turn, from 1. `refused` counts the rejections in this turn. */
  readonly turn: number;
  readonly refused: number;
};

export function lock(locking: LockOptions, timing: LockTiming): Part {
  const { alias, turns, tries, expires } = locking;
  const getToken = ({ turn }: Memory) => `${locking.token}${turn}`;
  const lockFact = (fact: 'wants' | 'holds' | 'releases') => (): Fact => {
    return { fact, resource: alias, mode: 'exclusive' };
  };

  function put(memory: Memory) {
    const content = getToken(memory);
    return invoke({ type: 'put', alias, content, ...(expires ? { expires } : {}) });
  }

  function remove(memory: Memory) {
    const removeRequest: StoreRequest = { type: 'remove', alias };
    if (locking.release === 'remove') return invoke(removeRequest);
    return invoke({ type: 'remove_if', alias, comparand: getToken(memory) });
  }

  const get = () => invoke({ type: 'get', alias });
  const acquired: Path<Memory, StoreResult> = { states: lockFact('holds'), go: 'working' };
  const isMine = (memory: Memory, { content }: StoreResult) => content === getToken(memory);
  const canRetry = ({ refused }: Memory) => refused + 1 < tries;
  const refused = [{ if: canRetry, learns: countRejection, go: 'waiting' }, 'gaveUp'];
  const onTimeout = { if: isUnknown, go: locking.onSilence === 'look' ? 'looking' : 'taking' };

  return programPart<Memory, StoreResult>({
    memory: { turn: 1, refused: 0 },
    begins: 'resting',
    timers: timing,
    states: {
      resting: { waits: { rest: { states: lockFact('wants'), go: 'taking' } } },
      taking: asks(put, { ...acquired, if: isOk }, onTimeout, ...refused),
      looking: asks(
        get,
        { ...acquired, if: isMine },
        onTimeout,
        { if: isOk, go: 'waiting' },
        'taking',
      ),
      waiting: waits('again', 'taking'),
      working: { waits: { work: { states: lockFact('releases'), go: 'releasing' } } },
      releasing: asks(
        remove,
        { if: isUnknown, go: 'releasing' },
        { if: ({ turn }) => turn < turns, learns: nextTurn, go: 'resting' },
        'done',
      ),
      done: {},
      gaveUp: {},
    },
  });
}

function countRejection({ refused }: Memory): Partial<Memory> {
  return { refused: refused + 1 };
}

function nextTurn({ turn }: Memory): Partial<Memory> {
  return { turn: turn + 1, refused: 0 };
}

/**
 * FlowMachine before it had a query state machine. A user checks for the result's table and runs
 * the query if there is none. One of these locks can stop two users from doing so at the same time:
 *
 *   an RLock      in the process. The holder must check for the table again
 *   a row         in the transaction that creates the table. A second insert blocks
 *   a key         in Redis. It is visible at once, and is removed when the table exists
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { End } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { acquire, release } from '../../../locks/protocol/index.ts';
import { connect, CONNECTION_LOST, disconnect, execute } from '../postgres/index.ts';
import {
  asks,
  programPart,
  waits,
  type Path,
  type ProgramState,
} from '../../../shared/program/index.ts';
import { redis } from '../../../shared/redis/index.ts';
import { COMPUTED } from '../claims/claim-words.ts';
import type { Query } from '../nodes/queries.ts';
import { catching, hasFailed, type Result } from './calls.ts';

export interface ClaimantOptions {
  readonly query: string;
  readonly takes: Query['takes'];
  /** The kind of lock, or null for none. */
  readonly by: 'an RLock' | 'a row' | 'a key' | null;
  /** True if the user checks for the table again after acquiring the lock. */
  readonly looksAgain: boolean;
}

/** `rest` is the delay before starting. `poll` is the polling interval while the key is taken. */
export type ClaimantTiming = Readonly<Record<'rest' | 'poll', Range>>;

type Memory = { readonly found: boolean };

type States = Readonly<Record<string, ProgramState<Memory, Result>>>;

/** Name of the part that implements a query's in-process lock. */
export const QUERY_LOCK = 'RLock';

export function claimant(name: string, options: ClaimantOptions, timers: ClaimantTiming): Part {
  const { query, by, looksAgain } = options;
  const begins = () => ({ operation: 'get', key: query, args: { key: query } });
  const part = programPart<Memory, Result>({
    memory: { found: false },
    begins: 'resting',
    timers,
    states: {
      resting: { waits: { rest: { begins, go: 'connecting' } } },
      connecting: asks<Memory, Result>(() => connect(name), 'looking'),
      ...catching<Memory>([{ if: isDisconnected, ends: fail, go: 'failing' }], {
        looking: asks(
          () => execute(name, { type: 'SELECT EXISTS', table: query }),
          { if: tableExists, learns: () => ({ found: true }), go: 'committing' },
          by === null ? 'working' : 'claiming',
        ),
        ...lockStates(name, options, looksAgain ? 'lookingAgain' : 'working'),
        lookingAgain: asks(
          () => execute(name, { type: 'SELECT EXISTS', table: query }),
          { if: tableExists, learns: () => ({ found: true }), go: 'committing' },
          'working',
        ),
        ...createTableStates(name, options),
      }),
      failing: { asks: listCleanUp(name, options) },
      done: {},
    },
  });
  return { ...part, name };
}

/** States that wait until the lock is acquired or the table exists. */
function lockStates(name: string, { query, by }: ClaimantOptions, next: string): States {
  switch (by) {
    case 'an RLock':
      return { claiming: asks(() => acquire(QUERY_LOCK), next) };
    case 'a row':
      return {
        claiming: asks(
          () => execute(name, { type: 'INSERT', row: `running ${query}` }),
          // The other user has committed, so the table exists.
          { if: hasFailed, learns: () => ({ found: true }), go: 'committing' },
          next,
        ),
      };
    case 'a key':
      return {
        claiming: asks(
          () => redis({ type: 'SETNX', key: `running ${query}`, value: name }),
          { if: (_memory, { value }) => value === 1, go: next },
          { states: () => resultFact(name, query, 'wants'), go: 'waiting' },
        ),
        waiting: waits('poll', 'lookingForTable'),
        lookingForTable: asks(
          () => execute(name, { type: 'SELECT EXISTS', table: query }),
          {
            if: tableExists,
            states: () => resultFact(name, query, 'releases'),
            learns: () => ({ found: true }),
            go: 'committing',
          },
          'waiting',
        ),
      };
    case null:
      return {};
  }
}

/** A rejected `INSERT` or `release` is expected. Only a broken connection ends the attempt. */
function isDisconnected(_memory: Memory, { error }: Result): boolean {
  return error === CONNECTION_LOST || error.startsWith('ConnectionError');
}

function fail(_memory: Memory, { error }: Result): End {
  return { outcome: 'fail', error };
}

/** Releases whatever the user holds. The database removes an uncommitted row itself. */
function listCleanUp(name: string, { query, by }: ClaimantOptions) {
  const removeKey = () =>
    redis({ type: 'EVAL', script: 'delete if mine', keys: [`running ${query}`], args: [name] });
  return [
    () => disconnect(name),
    ...(by === 'an RLock' ? [() => release(QUERY_LOCK)] : []),
    ...(by === 'a key' ? [removeKey] : []),
  ];
}

function resultFact(by: string, query: string, fact: 'wants' | 'releases') {
  return { fact, resource: `the result of ${query}`, mode: 'shared', by } as const;
}

/** States that create the table in a transaction. Others see it after the commit. */
function createTableStates(name: string, { query, takes, by }: ClaimantOptions): States {
  const isLocked = by === 'an RLock';
  const ends = ({ found }: Memory): End => {
    return { outcome: 'ok', value: found ? 'from its table' : COMPUTED };
  };
  const finish: Path<Memory, Result> = { ends, asks: () => disconnect(name), go: 'done' };
  const instant = { low: 0, high: 1000 };
  return {
    working: asks<Memory, Result>(() => execute(name, { type: 'SELECT', query, takes }), 'storing'),
    storing: asks<Memory, Result>(
      () =>
        execute(name, {
          type: 'CREATE TABLE',
          query,
          takes: instant,
          ifNotExists: true,
          isWorkedOut: true,
        }),
      'committing',
    ),
    committing: asks<Memory, Result>(
      () => execute(name, { type: 'COMMIT' }),
      ...(by === 'a key' ? [{ if: createdTable, go: 'removingKey' }] : []),
      ...(isLocked ? ['releasing'] : [finish]),
    ),
    removingKey: asks(() => redis({ type: 'DEL', key: `running ${query}` }), finish),
    releasing: asks(() => release(QUERY_LOCK), finish),
  };
}

function createdTable({ found }: Memory): boolean {
  return !found;
}

function tableExists(_memory: Memory, { value }: Result): boolean {
  return value === true;
}

/**
 * Cache maintenance: clearing a result, resetting orphaned queries and resyncing an emptied Redis.
 */
import { execute } from '../../postgres/index.ts';
import { asks, type Path } from '../../program/index.ts';
import { redis } from '../../redis/index.ts';
import { hasFailed, hasMoved, move, type Result } from './calls.ts';
import type { Memory, States } from './user.ts';

/**
 * Clears a result. The caller whose `reset` is accepted owns the query until it has dropped the
 * table.
 */
export function clearing(
  name: string,
  queryOf: (memory: Memory) => string,
  done: readonly Path<Memory, Result>[],
): States {
  const share = (memory: Memory) => {
    return {
      resource: `query ${queryOf(memory)}`,
      mode: 'exclusive',
      by: name,
      in: 'Redis',
    } as const;
  };
  return {
    claimingReset: asks(
      (memory) => move('reset', queryOf(memory)),
      {
        if: hasMoved,
        states: (memory: Memory) => ({ fact: 'holds', ...share(memory) }) as const,
        go: 'dropping',
      },
      ...done,
    ),
    dropping: asks<Memory, Result>(
      (memory) => execute(name, { type: 'DROP TABLE', table: queryOf(memory) }),
      { if: hasFailed, go: 'done' },
      'forgetting',
    ),
    // Deletes the cache record too. Otherwise the query could not be stored again.
    forgetting: asks<Memory, Result>(
      (memory) => execute(name, { type: 'DELETE', row: `cached ${queryOf(memory)}` }),
      'letting',
    ),
    letting: asks<Memory, Result>(
      (memory) => move('finish_resetting', queryOf(memory)),
      ...done.map((way) => ({
        ...way,
        states: (memory: Memory) => ({ fact: 'releases', ...share(memory) }) as const,
      })),
    ),
  };
}

/** `redis_resync`: for each existing table, replays the events that lead to `completed`. */
export function resyncing(
  name: string,
  all: readonly string[],
  done: readonly Path<Memory, Result>[],
): States {
  const first = ({ left }: Memory) => left[0] ?? '';
  const onwards = ({ left }: Memory) => ({ left: left.slice(1) });
  const isLast = ({ left }: Memory) => left.length < 2;
  const isMissing = (_memory: Memory, { value }: Result) => value !== true;
  const isLastMissing = (memory: Memory, result: Result) =>
    isLast(memory) && isMissing(memory, result);
  const next = { learns: onwards, go: 'isItThere' };
  const ends = done.map((way) => ({
    ...way,
    if: (memory: Memory, result: Result) => isLast(memory) && (way.if?.(memory, result) ?? true),
  }));
  const endsMissing = done.map((way) => ({
    ...way,
    if: (memory: Memory, result: Result) =>
      isLastMissing(memory, result) && (way.if?.(memory, result) ?? true),
  }));
  return {
    tidying: asks(() => redis({ type: 'EVAL', script: 'tidy', keys: all, args: [] }), ...done),
    emptying: asks<Memory, Result>(() => redis({ type: 'FLUSHDB' }), {
      learns: () => ({ left: all }),
      go: 'isItThere',
    }),
    isItThere: asks<Memory, Result>(
      (memory) => execute(name, { type: 'SELECT EXISTS', table: first(memory) }),
      ...endsMissing,
      { ...next, if: isMissing },
      'enteringQueue',
    ),
    enteringQueue: asks<Memory, Result>(
      (memory) => move('queue', first(memory)),
      'enteringExecute',
    ),
    enteringExecute: asks<Memory, Result>(
      (memory) => move('execute', first(memory)),
      'enteringFinish',
    ),
    enteringFinish: asks<Memory, Result>((memory) => move('finish', first(memory)), ...ends, next),
  };
}

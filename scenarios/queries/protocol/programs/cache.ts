/**
 * Cache maintenance: clearing a result, resetting orphaned queries and resyncing an emptied Redis.
 */
import { execute } from '../postgres/index.ts';
import { asks, type Path } from '../../../shared/program/index.ts';
import { redis } from '../../../shared/redis/index.ts';
import { wasAccepted, sendEvent, type Result } from './calls.ts';
import type { Memory, States } from './user.ts';

/**
 * States that clear a result. The caller whose `reset` is accepted owns the query until it has
 * dropped the table.
 */
export function clearStates(
  name: string,
  getQueryName: (memory: Memory) => string,
  done: readonly Path<Memory, Result>[],
): States {
  const resource = (memory: Memory) => {
    return {
      resource: `query ${getQueryName(memory)}`,
      mode: 'exclusive',
      by: name,
      in: 'Redis',
    } as const;
  };
  return {
    claimingReset: asks(
      (memory) => sendEvent('reset', getQueryName(memory)),
      {
        if: wasAccepted,
        states: (memory: Memory) => ({ fact: 'holds', ...resource(memory) }) as const,
        go: 'dropping',
      },
      ...done,
    ),
    dropping: asks<Memory, Result>(
      (memory) => execute(name, { type: 'DROP TABLE', table: getQueryName(memory) }),
      'forgetting',
    ),
    // Deletes the cache record too. Otherwise the query could not be stored again.
    forgetting: asks<Memory, Result>(
      (memory) => execute(name, { type: 'DELETE', row: `cached ${getQueryName(memory)}` }),
      'letting',
    ),
    letting: asks<Memory, Result>(
      (memory) => sendEvent('finish_resetting', getQueryName(memory)),
      ...done.map((path) => ({
        ...path,
        states: (memory: Memory) => ({ fact: 'releases', ...resource(memory) }) as const,
      })),
    ),
  };
}

/**
 * States for `tidy` and for FlowKit's `redis_resync`. The resync empties Redis and then, for each
 * existing table, replays the events that lead to `completed`.
 */
export function resyncStates(
  name: string,
  queryNames: readonly string[],
  done: readonly Path<Memory, Result>[],
): States {
  const nextQuery = ({ left }: Memory) => left[0] ?? '';
  const advance = ({ left }: Memory) => ({ left: left.slice(1) });
  const isLast = ({ left }: Memory) => left.length < 2;
  const isMissing = (_memory: Memory, { value }: Result) => value !== true;
  const isLastMissing = (memory: Memory, result: Result) =>
    isLast(memory) && isMissing(memory, result);
  const next = { learns: advance, go: 'isItThere' };
  const ends = done.map((path) => ({
    ...path,
    if: (memory: Memory, result: Result) => isLast(memory) && (path.if?.(memory, result) ?? true),
  }));
  const endsMissing = done.map((path) => ({
    ...path,
    if: (memory: Memory, result: Result) =>
      isLastMissing(memory, result) && (path.if?.(memory, result) ?? true),
  }));
  return {
    tidying: asks(
      () => redis({ type: 'EVAL', script: 'tidy', keys: queryNames, args: [] }),
      ...done,
    ),
    emptying: asks<Memory, Result>(() => redis({ type: 'FLUSHDB' }), {
      learns: () => ({ left: queryNames }),
      go: 'isItThere',
    }),
    isItThere: asks<Memory, Result>(
      (memory) => execute(name, { type: 'SELECT EXISTS', table: nextQuery(memory) }),
      ...endsMissing,
      { ...next, if: isMissing },
      'enteringQueue',
    ),
    enteringQueue: asks<Memory, Result>(
      (memory) => sendEvent('queue', nextQuery(memory)),
      'enteringExecute',
    ),
    enteringExecute: asks<Memory, Result>(
      (memory) => sendEvent('execute', nextQuery(memory)),
      'enteringFinish',
    ),
    enteringFinish: asks<Memory, Result>(
      (memory) => sendEvent('finish', nextQuery(memory)),
      ...ends,
      next,
    ),
  };
}

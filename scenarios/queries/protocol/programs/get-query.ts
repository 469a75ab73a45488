/**
 * `get_query()`: decides whether a query's result can be read from its table. While the query is in
 * progress, the caller polls every second. If there is still no result afterwards, the query's full
 * SQL replaces the table, so the query is computed again.
 *
 * FlowKit reads the state separately for each check, and the state can change between two checks:
 *
 *     executing? no (it is queued)    queued? no (it is executing)    so it is not in progress
 */
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { asks, waits, type Path, type ProgramState } from '../../../shared/program/index.ts';
import { isInProgress, type QueryState } from '../nodes/query-state.ts';
import { catching, readState, parseState, submit, type Result } from './calls.ts';

export type ReadMode = 'once' | 'separately';

export interface GetQueryOptions<Memory> {
  /** The query whose result is needed, and the caller. */
  readonly of: (memory: Memory) => string;
  readonly by: (memory: Memory) => string;
  readonly reads: ReadMode;
  /**
   * True if the caller submits a job for a query that stays queued. A lease starts only with
   * `execute`, so it does not cover a process that crashes before that.
   */
  readonly adopts?: boolean;
  /** Transitions for when Redis is unreachable. */
  readonly failed?: readonly Path<Memory, Result>[];
  /** Transitions for when the table exists, and for when it does not. */
  readonly found: readonly Path<Memory, Result>[];
  readonly missing: readonly Path<Memory, Result>[];
}

type States<Memory> = Readonly<Record<string, ProgramState<Memory, Result>>>;

/** Returns states that start at `getting`. The timer `poll` is the polling interval. */
export function getQuery<Memory>(options: GetQueryOptions<Memory>): States<Memory> {
  const { of, by, reads, adopts, failed = [], found, missing } = options;
  const read = (memory: Memory) => readState(of(memory));
  const emitWait = (fact: 'awaits' | 'resumes') => (memory: Memory) => {
    return waitFact(fact, by(memory), of(memory));
  };
  const is =
    (...states: readonly QueryState[]) =>
    (_memory: Memory, result: Result) =>
      states.includes(parseState(result));
  const isBusy = (_memory: Memory, result: Result) => isInProgress(parseState(result));
  const finished = [...found.map((path) => both(is('completed'), path)), ...missing];
  const waiting = { states: emitWait('awaits'), go: 'waiting' };
  const resuming = (path: Path<Memory, Result>) => {
    return { ...path, states: withFact(emitWait('resumes'), path) };
  };
  const initialStates: States<Memory> =
    reads === 'once'
      ? { getting: asks(read, { if: isBusy, ...waiting }, ...finished) }
      : {
          getting: asks(read, { if: is('executing'), ...waiting }, 'isItQueued'),
          isItQueued: asks(read, { if: is('queued'), ...waiting }, 'isItResetting'),
          isItResetting: asks(read, { if: is('resetting'), ...waiting }, 'isItCompleted'),
          isItCompleted: asks(read, ...finished),
        };
  return {
    ...catching(failed, initialStates),
    ...(adopts && { adopting: asks<Memory, Result>((memory) => submit(of(memory)), 'waiting') }),
    waiting: waits('poll', 'lookingAgain'),
    lookingAgain: asks(
      read,
      ...failed.map(resuming),
      ...(adopts ? [{ if: is('queued'), go: 'adopting' }] : []),
      { if: isBusy, go: 'waiting' },
      ...finished.map(resuming),
    ),
  };
}

function waitFact(fact: 'awaits' | 'resumes', by: string, of: string): Fact {
  const request = `${by}’s get_query() of ${of}`;
  return fact === 'awaits' ? { fact, request, of, by } : { fact, request, by };
}

function both<Memory>(is: Path<Memory, Result>['if'], path: Path<Memory, Result>) {
  const { if: guard } = path;
  return {
    ...path,
    if: (memory: Memory, result: Result) =>
      is?.(memory, result) === true && (guard?.(memory, result) ?? true),
  };
}

function withFact<Memory>(
  emitWait: (memory: Memory) => Fact,
  { states }: Path<Memory, Result>,
): (memory: Memory, result: Result) => readonly Fact[] {
  return (memory, result) => [emitWait(memory), ...(states ? [states(memory, result)].flat() : [])];
}

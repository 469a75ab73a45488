/**
 * `get_query()`: decides whether a query's result can be read from its table. While the query is in
 * progress, the caller polls every second. If there is still no result afterwards, the query's full
 * SQL replaces the table, so the query is computed again.
 *
 * FlowKit reads the state separately for each check, and the state can change between two checks:
 *
 *     executing? no (it is queued)    queued? no (it is executing)    so it is not in progress
 */
import type { Fact } from '../../../kernel/facts.ts';
import { asks, waits, type Path, type ProgramState } from '../../program/index.ts';
import { isUnderway, type QueryState } from '../query-state.ts';
import { look, stateIn, type Result } from './calls.ts';

export type Reads = 'once' | 'separately';

export interface Getting<Memory> {
  /** The query whose result is needed, and the caller. */
  readonly of: (memory: Memory) => string;
  readonly by: (memory: Memory) => string;
  readonly reads: Reads;
  /** Transitions for when Redis is unreachable. */
  readonly failed?: readonly Path<Memory, Result>[];
  /** Transitions for when the table exists, and for when it does not. */
  readonly found: readonly Path<Memory, Result>[];
  readonly missing: readonly Path<Memory, Result>[];
}

type States<Memory> = Readonly<Record<string, ProgramState<Memory, Result>>>;

/** Returns states that start at `getting`. The timer `poll` is the polling interval. */
export function getQuery<Memory>(getting: Getting<Memory>): States<Memory> {
  const { of, by, reads, failed = [], found, missing } = getting;
  const asked = (memory: Memory) => look(of(memory));
  const says = (fact: 'awaits' | 'resumes') => (memory: Memory) => {
    return waitFact(fact, by(memory), of(memory));
  };
  const is =
    (...states: readonly QueryState[]) =>
    (_memory: Memory, result: Result) =>
      states.includes(stateIn(result));
  const isBusy = (_memory: Memory, result: Result) => isUnderway(stateIn(result));
  const judged = [...found.map((way) => both(is('completed'), way)), ...missing];
  const waiting = { states: says('awaits'), go: 'waiting' };
  const first: States<Memory> =
    reads === 'once'
      ? { getting: asks(asked, ...failed, { if: isBusy, ...waiting }, ...judged) }
      : {
          getting: asks(asked, { if: is('executing'), ...waiting }, 'isItQueued'),
          isItQueued: asks(asked, { if: is('queued'), ...waiting }, 'isItResetting'),
          isItResetting: asks(asked, { if: is('resetting'), ...waiting }, 'isItCompleted'),
          isItCompleted: asks(asked, ...judged),
        };
  return {
    ...first,
    waiting: waits('poll', 'lookingAgain'),
    lookingAgain: asks(
      asked,
      ...failed,
      { if: isBusy, go: 'waiting' },
      ...judged.map((way) => ({ ...way, states: alsoSays(says('resumes'), way) })),
    ),
  };
}

function waitFact(fact: 'awaits' | 'resumes', by: string, of: string): Fact {
  const request = `${by}’s get_query() of ${of}`;
  return fact === 'awaits' ? { fact, request, of, by } : { fact, request, by };
}

function both<Memory>(is: Path<Memory, Result>['if'], way: Path<Memory, Result>) {
  const { if: may } = way;
  return {
    ...way,
    if: (memory: Memory, result: Result) =>
      is?.(memory, result) === true && (may?.(memory, result) ?? true),
  };
}

function alsoSays<Memory>(
  says: (memory: Memory) => Fact,
  { states }: Path<Memory, Result>,
): (memory: Memory, result: Result) => readonly Fact[] {
  return (memory, result) => [says(memory), ...(states ? [states(memory, result)].flat() : [])];
}

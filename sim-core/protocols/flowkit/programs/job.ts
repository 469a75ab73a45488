/**
 * A job in the query pool (`write_query_to_cache`). The job whose `execute` is accepted creates the
 * table. All other jobs for that query wait until the table exists.
 *
 *   claiming --accepted--> getting what it needs --> connecting --> running --> recording
 *      |                        (may wait)                                          |
 *      +--rejected--> awaiting the owner --> over <-- finishing <-- committing <----+
 */
import type { Part } from '../../../kernel/part.ts';
import type { PartCall } from '../../../kernel/effects.ts';
import { connect, disconnect, execute } from '../../postgres/index.ts';
import { asks, programPart, waits, type Path, type ProgramState } from '../../program/index.ts';
import type { Range } from '../../../base/integers.ts';
import { takesOf, together, type Queries, type Query } from '../queries.ts';
import { isUnderway } from '../query-state.ts';
import { hasFailed, hasMoved, look, move, numberIn, stateIn, type Result } from './calls.ts';
import { getQuery, type Reads } from './get-query.ts';

export interface Working {
  readonly queries: Queries;
  /** The sender of `queue`: the caller, or the job when it starts. */
  readonly queues: 'caller' | 'job';
  readonly reads: Reads;
  /** The connection for the cache record: a second one, as in FlowKit, or the job's own. */
  readonly records: 'over a second connection' | 'over its own';
  /** True if the job rebuilds its SQL for the record, which checks its dependencies again. */
  readonly buildsAgain: boolean;
  /** Use `IF NOT EXISTS`, so a table that another job has created in the meantime is accepted. */
  readonly ifNotExists: boolean;
  /** Lease that `execute` takes, in milliseconds, or null for no expiry. */
  readonly lease: number | null;
}

type Memory = {
  readonly query: string;
  /** The job's name in facts. It includes the process if several processes create tables. */
  readonly by: string;
  /** The execution number, or '' if executions are not numbered. */
  readonly number: string;
  /** Dependencies that remain to be checked, and those that can be read from tables. */
  readonly needs: readonly string[];
  readonly reads: readonly string[];
  /** Dependencies without a table, which the job computes itself. */
  readonly includes: readonly string[];
  /** Running time, including the dependencies that the job computes itself. */
  readonly takes: Query['takes'];
};

type States = Readonly<Record<string, ProgramState<Memory, Result>>>;

const NOTHING: Memory = {
  query: '',
  by: '',
  number: '',
  needs: [],
  reads: [],
  includes: [],
  takes: { low: 0, high: 0 },
};

/** The polling interval and the time to build the SQL text. */
export type WorkingPace = Readonly<Record<'poll' | 'builds', Range>>;

export function job(working: Working, { poll, builds }: WorkingPace): Part {
  const part = programPart<Memory, Result>({
    memory: NOTHING,
    begins: working.queues === 'caller' ? 'claiming' : 'queueing',
    timers: { poll, poll2: poll, builds },
    states: {
      ...claiming(working),
      ...getting(working),
      ...storing(working),
      over: { asks: working.lease === null ? isOver : [drop, isOver] },
    },
  });
  return { ...part, name: 'job', instances: true };
}

function isOver(): PartCall {
  return { part: 'pool', type: 'over' };
}

/** Asks the keeper to renew the job's lease until the job ends. */
function keep({ query, number }: Memory): PartCall {
  return { part: 'keeper', type: 'keep', payload: { query, number } };
}

function drop({ query }: Memory): PartCall {
  return { part: 'keeper', type: 'drop', payload: { query } };
}

function claiming({ queries, lease }: Working): States {
  const owns = ({ query }: Memory, result: Result): Partial<Memory> => {
    const { needs = [] } = queries[query] ?? {};
    return { number: numberIn(result), needs, takes: takesOf(queries, query) };
  };
  const keeps = lease === null ? {} : { asks: keep };
  const hasNeeds = (memory: Memory, result: Result) =>
    hasMoved(memory, result) && (queries[memory.query]?.needs.length ?? 0) > 0;
  const isBusy = (_memory: Memory, result: Result) => isUnderway(stateIn(result));
  return {
    queueing: asks<Memory, Result>(({ query }) => move('queue', query), 'claiming'),
    // The job builds its SQL text before it checks its dependencies.
    building: waits('builds', 'getting'),
    claiming: asks(
      ({ query }) => move('execute', query, '', lease),
      { if: hasFailed, go: 'over' },
      { if: hasNeeds, learns: owns, ...keeps, go: 'building' },
      { if: hasMoved, learns: owns, ...keeps, go: 'connecting' },
      { if: isBusy, go: 'awaiting' },
      'over',
    ),
    awaiting: waits('poll2', 'lookingForOwner'),
    lookingForOwner: asks<Memory, Result>(
      ({ query }) => look(query),
      { if: isBusy, go: 'awaiting' },
      'over',
    ),
  };
}

/** States that call `get_query()` for each dependency in turn. */
function getting({ queries, reads }: Working): States {
  const isLast = ({ needs }: Memory) => needs.length < 2;
  const has = ({ needs: [first = '', ...rest], reads: read }: Memory): Partial<Memory> => {
    return { needs: rest, reads: [...read, first] };
  };
  const includes = ({ needs: [first = '', ...rest], takes, ...memory }: Memory) => {
    return {
      needs: rest,
      includes: [...memory.includes, first],
      takes: together(takes, takesOf(queries, first)),
    };
  };
  const onwards = (learns: Path<Memory, Result>['learns'] & object) => [
    { if: isLast, learns, go: 'connecting' },
    { learns, go: 'getting' },
  ];
  return getQuery<Memory>({
    of: ({ needs }) => needs[0] ?? '',
    by: ({ by }) => by,
    reads,
    found: onwards(has),
    missing: onwards(includes),
  });
}

/**
 * States that write the table and its cache record in one transaction. Others see both after the
 * commit.
 */
function storing({ records, buildsAgain, ifNotExists }: Working): States {
  const isSecond = records === 'over a second connection';
  const record = isSecond ? 'connectingAgain' : 'recording';
  const failed = { if: hasFailed, go: 'failing' };
  const hasRead = ({ reads }: Memory) => reads.length > 0;
  const insert = ({ query, by }: Memory) =>
    execute(by, { type: 'INSERT', row: `cached ${query}` }, isSecond);
  return {
    connecting: asks<Memory, Result>(({ by }) => connect(by), 'isItThere'),
    // If the table exists, there is no SQL to run.
    isItThere: asks(
      ({ by, query }) => execute(by, { type: 'SELECT EXISTS', table: query }),
      failed,
      { if: isThere, go: 'committing' },
      'running',
    ),
    running: asks(
      ({ query, by, takes, reads, includes }) =>
        execute(by, {
          type: 'CREATE TABLE',
          query,
          takes,
          reads,
          includes,
          ...(ifNotExists ? { ifNotExists } : {}),
        }),
      failed,
      { if: isThere, go: 'committing' },
      ...(buildsAgain ? [{ if: hasRead, go: 'buildingAgain' }] : []),
      record,
    ),
    ...(buildsAgain ? buildingAgain(record) : {}),
    connectingAgain: asks<Memory, Result>(({ by }) => connect(by), 'recording'),
    recording: asks(insert, failed, isSecond ? 'givingSecondBack' : 'committing'),
    givingSecondBack: asks<Memory, Result>(({ by }) => execute(by, { type: 'COMMIT' }, true), {
      asks: ({ by }) => disconnect(by),
      go: 'committing',
    }),
    // An exception during the commit is not reported to Redis, so the query stays `executing`.
    committing: asks<Memory, Result>(
      ({ by }) => execute(by, { type: 'COMMIT' }),
      { if: hasFailed, asks: ({ by }) => disconnect(by), go: 'over' },
      'finishing',
    ),
    finishing: asks(({ query, number }) => move('finish', query, number), {
      asks: ({ by }) => disconnect(by),
      go: 'over',
    }),
    failing: asks(({ query, number }) => move('error', query, number), 'rollingBack'),
    rollingBack: asks<Memory, Result>(({ by }) => execute(by, { type: 'ROLLBACK' }), {
      asks: ({ by }) => disconnect(by),
      go: 'over',
    }),
  };
}

function isThere(_memory: Memory, { value }: Result): boolean {
  return value === true;
}

/**
 * States that rebuild the SQL text. The text names the tables that it reads, so the job checks the
 * first of them again.
 */
function buildingAgain(next: string): States {
  const isResetting = (_memory: Memory, result: Result) => isUnderway(stateIn(result));
  const first = ({ reads }: Memory) => reads[0] ?? '';
  const share = (memory: Memory) => {
    return {
      resource: `query ${first(memory)}`,
      mode: 'shared',
      in: 'Redis',
      by: memory.by,
    } as const;
  };
  return {
    buildingAgain: asks(
      (memory) => look(first(memory)),
      {
        if: isResetting,
        states: (memory) => ({ fact: 'wants', ...share(memory) }),
        go: 'waitingAgain',
      },
      next,
    ),
    waitingAgain: waits('poll', 'lookingOnceMore'),
    lookingOnceMore: asks(
      (memory) => look(first(memory)),
      { if: isResetting, go: 'waitingAgain' },
      { states: (memory) => ({ fact: 'releases', ...share(memory) }), go: next },
    ),
  };
}

/**
 * A job in the query pool (`write_query_to_cache`). The job whose `execute` is accepted creates the
 * table. All other jobs for that query wait until the table exists.
 *
 *   claiming --accepted--> getting what it needs --> connecting --> running --> recording
 *      |                        (may wait)                                          |
 *      +--rejected--> awaiting the owner --> over <-- finishing <-- committing <----+
 */
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { connect, disconnect, execute } from '../postgres/index.ts';
import {
  asks,
  programPart,
  waits,
  type Path,
  type ProgramState,
} from '../../../shared/program/index.ts';
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { getDuration, addDurations, type Queries, type Query } from '../nodes/queries.ts';
import { isInProgress } from '../nodes/query-state.ts';
import {
  hasFailed,
  wasAccepted,
  readState,
  sendEvent,
  parseNumber,
  parseState,
  type Result,
} from './calls.ts';
import { getQuery, type ReadMode } from './get-query.ts';

export interface JobOptions {
  readonly queries: Queries;
  /** The sender of `queue`: the caller, or the job when it starts. */
  readonly queues: 'caller' | 'job';
  readonly reads: ReadMode;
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

const INITIAL_MEMORY: Memory = {
  query: '',
  by: '',
  number: '',
  needs: [],
  reads: [],
  includes: [],
  takes: { low: 0, high: 0 },
};

/** The polling interval and the time to build the SQL text. */
export type JobTiming = Readonly<Record<'poll' | 'builds', Range>>;

export function job(options: JobOptions, { poll, builds }: JobTiming): Part {
  const part = programPart<Memory, Result>({
    memory: INITIAL_MEMORY,
    begins: options.queues === 'caller' ? 'claiming' : 'queueing',
    timers: { poll, poll2: poll, builds },
    states: {
      ...claimStates(options),
      ...dependencyStates(options),
      ...storeStates(options),
      over: { asks: options.lease === null ? reportJobEnded : [drop, reportJobEnded] },
    },
  });
  return { ...part, name: 'job', instances: true };
}

function reportJobEnded(): PartCall {
  return { part: 'pool', type: 'over' };
}

/** Asks the keeper to renew the job's lease until the job ends. */
function keep({ query, number }: Memory): PartCall {
  return { part: 'keeper', type: 'keep', payload: { query, number } };
}

function drop({ query }: Memory): PartCall {
  return { part: 'keeper', type: 'drop', payload: { query } };
}

function claimStates({ queries, lease }: JobOptions): States {
  const takeOwnership = ({ query }: Memory, result: Result): Partial<Memory> => {
    const { needs = [] } = queries[query] ?? {};
    return { number: parseNumber(result), needs, takes: getDuration(queries, query) };
  };
  const keeps = lease === null ? {} : { asks: keep };
  const hasNeeds = (memory: Memory, result: Result) =>
    wasAccepted(memory, result) && (queries[memory.query]?.needs.length ?? 0) > 0;
  const isBusy = (_memory: Memory, result: Result) => isInProgress(parseState(result));
  return {
    queueing: asks<Memory, Result>(({ query }) => sendEvent('queue', query), 'claiming'),
    // The job builds its SQL text before it checks its dependencies.
    building: waits('builds', 'getting'),
    claiming: asks(
      ({ query }) => sendEvent('execute', query, '', lease),
      { if: hasFailed, go: 'over' },
      { if: hasNeeds, learns: takeOwnership, ...keeps, go: 'building' },
      { if: wasAccepted, learns: takeOwnership, ...keeps, go: 'connecting' },
      { if: isBusy, go: 'awaiting' },
      'over',
    ),
    reporting: asks<Memory, Result>(
      ({ query, number }) => sendEvent('error', query, number),
      'over',
    ),
    awaiting: waits('poll2', 'lookingForOwner'),
    lookingForOwner: asks<Memory, Result>(
      ({ query }) => readState(query),
      { if: isBusy, go: 'awaiting' },
      'over',
    ),
  };
}

/** States that call `get_query()` for each dependency in turn. */
function dependencyStates({ queries, reads }: JobOptions): States {
  const isLast = ({ needs }: Memory) => needs.length < 2;
  const readFromTable = ({
    needs: [first = '', ...rest],
    reads: read,
  }: Memory): Partial<Memory> => {
    return { needs: rest, reads: [...read, first] };
  };
  const includes = ({ needs: [first = '', ...rest], takes, ...memory }: Memory) => {
    return {
      needs: rest,
      includes: [...memory.includes, first],
      takes: addDurations(takes, getDuration(queries, first)),
    };
  };
  const advance = (learns: Path<Memory, Result>['learns'] & object) => [
    { if: isLast, learns, go: 'connecting' },
    { learns, go: 'getting' },
  ];
  return getQuery<Memory>({
    of: ({ needs }) => needs[0] ?? '',
    by: ({ by }) => by,
    reads,
    failed: [{ if: hasFailed, go: 'reporting' }],
    found: advance(readFromTable),
    missing: advance(includes),
  });
}

/**
 * States that write the table and its cache record in one transaction. Others see both after the
 * commit.
 */
function storeStates({ records, buildsAgain, ifNotExists }: JobOptions): States {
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
      { if: tableExists, go: 'committing' },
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
      { if: tableExists, go: 'committing' },
      ...(buildsAgain ? [{ if: hasRead, go: 'buildingAgain' }] : []),
      record,
    ),
    ...(buildsAgain ? rebuildStates(record) : {}),
    connectingAgain: asks<Memory, Result>(({ by }) => connect(by), 'recording'),
    recording: asks<Memory, Result>(
      insert,
      isSecond ? { ...failed, asks: ({ by }) => disconnect(by) } : failed,
      isSecond ? 'givingSecondBack' : 'committing',
    ),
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
    finishing: asks(({ query, number }) => sendEvent('finish', query, number), {
      asks: ({ by }) => disconnect(by),
      go: 'over',
    }),
    failing: asks(({ query, number }) => sendEvent('error', query, number), 'rollingBack'),
    rollingBack: asks<Memory, Result>(({ by }) => execute(by, { type: 'ROLLBACK' }), {
      asks: ({ by }) => disconnect(by),
      go: 'over',
    }),
  };
}

function tableExists(_memory: Memory, { value }: Result): boolean {
  return value === true;
}

/**
 * States that rebuild the SQL text. The text names the tables that the query reads, so the job
 * checks the state of the first such dependency again.
 */
function rebuildStates(next: string): States {
  const isResetting = (_memory: Memory, result: Result) => isInProgress(parseState(result));
  const first = ({ reads }: Memory) => reads[0] ?? '';
  const resource = (memory: Memory) => {
    return {
      resource: `query ${first(memory)}`,
      mode: 'shared',
      in: 'Redis',
      by: memory.by,
    } as const;
  };
  const releases = (memory: Memory) => ({ fact: 'releases', ...resource(memory) }) as const;
  return {
    buildingAgain: asks(
      (memory) => readState(first(memory)),
      { if: hasFailed, go: 'failing' },
      {
        if: isResetting,
        states: (memory) => ({ fact: 'wants', ...resource(memory) }),
        go: 'waitingAgain',
      },
      next,
    ),
    waitingAgain: waits('poll', 'lookingOnceMore'),
    lookingOnceMore: asks(
      (memory) => readState(first(memory)),
      { if: isResetting, go: 'waitingAgain' },
      { if: hasFailed, states: releases, go: 'failing' },
      { states: releases, go: next },
    ),
  };
}

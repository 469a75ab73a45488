/**
 * A user of FlowMachine's library in the same process. The user runs a list of steps in order, each
 * after a delay.
 *
 *   store    submits a query and its dependencies: `queue`, then a job for the pool
 *   get      reads the result from its table, or computes it
 *   report   is like get, but opens its own transaction first
 *   cancel   changes the state in Redis, while the SQL keeps running
 *   rerun    resets a cancelled query and stores it again
 *   clear    shrinks the cache: sends `reset`, then drops the table
 *   tidy     resets all unfinished queries as orphaned, as a process might at startup
 *   resync   empties Redis and registers the existing tables
 */
import type { Range } from '../../../base/integers.ts';
import type { End } from '../../../kernel/effects.ts';
import type { Part } from '../../../kernel/part.ts';
import { connect, disconnect, execute } from '../../postgres/index.ts';
import { asks, programPart, type Path, type ProgramState } from '../../program/index.ts';
import { takesOf, withDependencies, type Queries } from '../queries.ts';
import { clearing, resyncing } from './cache.ts';
import { hasFailed, look, move, stateIn, submit, type Result } from './calls.ts';
import { getQuery, type Reads } from './get-query.ts';

type Doing = 'store' | 'get' | 'report' | 'cancel' | 'rerun' | 'clear' | 'tidy' | 'resync';

export interface Step {
  readonly does: Doing;
  readonly query: string;
  /** Delay after the end of the previous step. */
  readonly after: Range;
}

export interface Using {
  readonly steps: readonly Step[];
  readonly queries: Queries;
  readonly reads: Reads;
  /** Controls whether a query's dependencies are stored before it. */
  readonly stores: 'dependencies first' | 'the query alone';
  /** The sender of `queue`: the user or the job. */
  readonly queues: 'caller' | 'job';
}

export type Memory = {
  readonly place: number;
  /** Queries that remain to be stored in this step. */
  readonly left: readonly string[];
  /** True if the user opened a connection before asking for the result. */
  readonly isOpen: boolean;
};

export type States = Readonly<Record<string, ProgramState<Memory, Result>>>;

/** @param poll the polling interval for a result that is in progress */
export function user(name: string, using: Using, poll: Range): Part {
  const { steps } = using;
  const stepOf = ({ place }: Memory): Step | undefined => steps[place];
  const after = (context: object): Range => stepOf(context as Memory)?.after ?? { low: 0, high: 0 };
  const on = doing(name, using);
  const begins = (memory: Memory) => {
    const { does = 'get', query = '' } = stepOf(memory) ?? {};
    return { operation: does, key: query, args: { key: query } };
  };
  const ways = (Object.keys(FIRST) as Doing[]).map((does) => ({
    if: (memory: Memory) => stepOf(memory)?.does === does,
    learns: (memory: Memory) => ({ left: on.toStore(memory) }),
    begins,
    go: does === 'store' && using.queues === 'job' ? 'submitting' : FIRST[does],
  }));
  const part = programPart<Memory, Result>({
    memory: { place: 0, left: [], isOpen: false },
    begins: steps.length === 0 ? 'done' : 'resting',
    timers: { after, poll },
    states: { resting: { waits: { after: ways } }, ...on.states, done: {} },
  });
  return name === 'program' ? part : { ...part, name };
}

const FIRST = {
  store: 'queueing',
  get: 'getting',
  report: 'opening',
  cancel: 'cancelling',
  rerun: 'isItCancelled',
  clear: 'claimingReset',
  tidy: 'tidying',
  resync: 'emptying',
} as const satisfies Record<Doing, string>;

function doing(name: string, using: Using) {
  const { steps, queries, stores, queues } = using;
  const queryOf = ({ place }: Memory) => steps[place]?.query ?? '';
  const first = ({ left }: Memory) => left[0] ?? '';
  const toStore = (memory: Memory) =>
    stores === 'dependencies first'
      ? withDependencies(queries, queryOf(memory))
      : [queryOf(memory)];
  const isLastStep = ({ place }: Memory) => place + 1 >= steps.length;
  const over: Over = (ends) => [
    { if: isLastStep, ends, go: 'done' },
    { ends, learns: ({ place }) => ({ place: place + 1 }), go: 'resting' },
  ];
  const done = over(() => ({ outcome: 'ok' }));
  const hasMore = ({ left }: Memory) => left.length > 1;
  const storing = queues === 'caller' ? 'queueing' : 'submitting';
  const moreToStore = ({ left }: Memory) => ({ left: left.slice(1) });
  const states: States = {
    queueing: asks((memory) => move('queue', first(memory)), ...failing(over), 'submitting'),
    // The job is submitted whatever `queue` returned.
    submitting: asks(
      (memory) => submit(first(memory)),
      { if: hasMore, learns: moreToStore, go: storing },
      ...done,
    ),
    ...getting(name, using, { queryOf, over }),
    cancelling: asks((memory) => move('cancel', queryOf(memory)), ...over(stateTold)),
    // As in `run_query`, only a cancelled query is restarted.
    isItCancelled: asks(
      (memory) => look(queryOf(memory)),
      { if: (_memory, result) => stateIn(result) === 'cancelled', go: 'resetting' },
      ...done,
    ),
    resetting: asks((memory) => move('reset', queryOf(memory)), 'finishingReset'),
    finishingReset: asks((memory) => move('finish_resetting', queryOf(memory)), storing),
    ...clearing(name, queryOf, done),
    ...resyncing(name, Object.keys(queries), done),
  };
  return { states, toStore };
}

/** Builds the transitions that end a step with the given outcome. */
type Over = (ends: (memory: Memory, result: Result) => End) => readonly Path<Memory, Result>[];

interface Around {
  readonly queryOf: (memory: Memory) => string;
  readonly over: Over;
}

/** States that read a result from its table, or compute it again if there is no table. */
function getting(name: string, { queries, reads }: Using, { queryOf, over }: Around): States {
  const isOpen = ({ isOpen }: Memory) => isOpen;
  const letsGo = () => disconnect(name);
  const found = over(() => ({ outcome: 'ok', value: 'from its table' }));
  const whileOpen = found.map((way) => ({ ...way, if: and(isOpen, way.if), asks: letsGo }));
  const workedOut = over(() => ({ outcome: 'ok', value: 'worked out' }));
  return {
    opening: asks<Memory, Result>(() => connect(name), {
      learns: () => ({ isOpen: true }),
      go: 'getting',
    }),
    ...getQuery<Memory>({
      of: queryOf,
      by: () => name,
      reads,
      failed: failing(over),
      found: [...whileOpen, ...found],
      missing: [{ if: isOpen, go: 'working' }, { go: 'connecting' }],
    }),
    connecting: asks<Memory, Result>(() => connect(name), 'working'),
    working: asks<Memory, Result>((memory) => {
      const query = queryOf(memory);
      return execute(name, { type: 'SELECT', query, takes: takesOf(queries, query) });
    }, 'givingBack'),
    givingBack: asks(
      () => execute(name, { type: 'COMMIT' }),
      ...workedOut.map((way) => ({ ...way, asks: letsGo })),
    ),
  };
}

/** Transitions that pass an exception on to the user. */
function failing(over: Over): readonly Path<Memory, Result>[] {
  const ends = (_memory: Memory, { error }: Result): End => ({ outcome: 'fail', error });
  return over(ends).map((way) => ({ ...way, if: and(hasFailed, way.if) }));
}

type If = Path<Memory, Result>['if'];

function and(one: If, other: If) {
  return (memory: Memory, result: Result): boolean =>
    (one?.(memory, result) ?? true) && (other?.(memory, result) ?? true);
}

function stateTold(_memory: Memory, result: Result): End {
  return { outcome: 'ok', value: stateIn(result) };
}

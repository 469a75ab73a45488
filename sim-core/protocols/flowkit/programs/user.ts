/**
 * Somebody who uses FlowMachine’s library in a process of their own: one step after the other, each
 * after a while.
 *
 *   store    puts a query to work, with what it needs: `queue`, then a job for the pool
 *   get      wants the result: from its table, or else worked out
 *   report   wants it as well, and has opened a transaction of its own before
 *   cancel   says so in Redis; the SQL runs on
 *   rerun    a cancelled query is reset, and stored again
 *   clear    shrinks the cache: `reset`, then the table is dropped
 *   tidy     takes all that is underway for left behind, as a process might when it starts
 *   resync   empties Redis, and enters the tables that are there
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
  /** Since the step before was over. */
  readonly after: Range;
}

export interface Using {
  readonly steps: readonly Step[];
  readonly queries: Queries;
  readonly reads: Reads;
  /** Whether what a query needs is stored before it. */
  readonly stores: 'dependencies first' | 'the query alone';
  /** Whether it says `queue` itself, or leaves that to the job. */
  readonly queues: 'caller' | 'job';
}

export type Memory = {
  readonly place: number;
  /** What is still to be stored in this step. */
  readonly left: readonly string[];
  /** Whether it has had a connection since before it asked. */
  readonly isOpen: boolean;
};

export type States = Readonly<Record<string, ProgramState<Memory, Result>>>;

/** @param poll how long until it looks again for a result that is underway */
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
    // Whatever `queue` was answered, a job is submitted.
    submitting: asks(
      (memory) => submit(first(memory)),
      { if: hasMore, learns: moreToStore, go: storing },
      ...done,
    ),
    ...getting(name, using, { queryOf, over }),
    cancelling: asks((memory) => move('cancel', queryOf(memory)), ...over(stateTold)),
    // As `run_query` does: only a cancelled query is begun again.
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

/** Where a step ends, and with what. */
type Over = (ends: (memory: Memory, result: Result) => End) => readonly Path<Memory, Result>[];

interface Around {
  readonly queryOf: (memory: Memory) => string;
  readonly over: Over;
}

/** A result from its table, or worked out once more where there is none. */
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

/** An exception reaches the user. */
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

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
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { End } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { connect, disconnect, execute } from '../postgres/index.ts';
import { asks, programPart, type Path, type ProgramState } from '../../../shared/program/index.ts';
import { COMPUTED } from '../claims/claim-words.ts';
import { getDuration, withDependencies, type Queries } from '../nodes/queries.ts';
import { clearStates, resyncStates } from './cache.ts';
import {
  catching,
  hasFailed,
  readState,
  sendEvent,
  parseState,
  submit,
  type Result,
} from './calls.ts';
import { getQuery, type ReadMode } from './get-query.ts';

type StepKind = 'store' | 'get' | 'report' | 'cancel' | 'rerun' | 'clear' | 'tidy' | 'resync';

export interface Step {
  readonly does: StepKind;
  readonly query: string;
  /** Delay after the end of the previous step. */
  readonly after: Range;
}

export interface UserOptions {
  readonly steps: readonly Step[];
  readonly queries: Queries;
  readonly reads: ReadMode;
  /** Controls whether a query's dependencies are stored before it. */
  readonly stores: 'dependencies first' | 'the query alone';
  /** The sender of `queue`: the user or the job. */
  readonly queues: 'caller' | 'job';
  /** The lease of the process's jobs in milliseconds, if they take one. */
  readonly lease?: number | null;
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
export function user(name: string, options: UserOptions, poll: Range): Part {
  const { steps } = options;
  const currentStep = ({ place }: Memory): Step | undefined => steps[place];
  const after = (context: object): Range =>
    currentStep(context as Memory)?.after ?? { low: 0, high: 0 };
  const program = stepStates(name, options);
  const begins = (memory: Memory) => {
    const { does = 'get', query = '' } = currentStep(memory) ?? {};
    return { operation: does, key: query, args: { key: query } };
  };
  const paths = (Object.keys(FIRST_STATE) as StepKind[]).map((does) => ({
    if: (memory: Memory) => currentStep(memory)?.does === does,
    learns: (memory: Memory) => ({ left: program.toStore(memory) }),
    begins,
    go: does === 'store' && options.queues === 'job' ? 'submitting' : FIRST_STATE[does],
  }));
  const part = programPart<Memory, Result>({
    memory: { place: 0, left: [], isOpen: false },
    begins: steps.length === 0 ? 'done' : 'resting',
    timers: { after, poll },
    states: { resting: { waits: { after: paths } }, ...program.states, done: {} },
  });
  return name === 'program' ? part : { ...part, name };
}

const FIRST_STATE = {
  store: 'queueing',
  get: 'getting',
  report: 'opening',
  cancel: 'cancelling',
  rerun: 'isItCancelled',
  clear: 'claimingReset',
  tidy: 'tidying',
  resync: 'emptying',
} as const satisfies Record<StepKind, string>;

function stepStates(name: string, options: UserOptions) {
  const { steps, queries, stores, queues } = options;
  const currentQuery = ({ place }: Memory) => steps[place]?.query ?? '';
  const nextQuery = ({ left }: Memory) => left[0] ?? '';
  const toStore = (memory: Memory) =>
    stores === 'dependencies first'
      ? withDependencies(queries, currentQuery(memory))
      : [currentQuery(memory)];
  const isLastStep = ({ place }: Memory) => place + 1 >= steps.length;
  const endStep: EndStep = (ends) => [
    { if: isLastStep, ends, go: 'done' },
    { ends, learns: ({ place }) => ({ place: place + 1 }), go: 'resting' },
  ];
  const done = endStep(() => ({ outcome: 'ok' }));
  const hasMore = ({ left }: Memory) => left.length > 1;
  const storing = queues === 'caller' ? 'queueing' : 'submitting';
  const moreToStore = ({ left }: Memory) => ({ left: left.slice(1) });
  const states: States = {
    queueing: asks(
      (memory) => sendEvent('queue', nextQuery(memory)),
      ...failurePaths(endStep),
      'submitting',
    ),
    // The job is submitted whatever `queue` returned.
    submitting: asks(
      (memory) => submit(nextQuery(memory)),
      { if: hasMore, learns: moreToStore, go: storing },
      ...done,
    ),
    ...getStates(name, options, { queryOf: currentQuery, over: endStep }),
    ...catching<Memory>(failurePaths(endStep), {
      cancelling: asks(
        (memory) => sendEvent('cancel', currentQuery(memory)),
        ...endStep(endWithState),
      ),
      // As in `run_query`, only a cancelled query is restarted.
      isItCancelled: asks(
        (memory) => readState(currentQuery(memory)),
        { if: (_memory, result) => parseState(result) === 'cancelled', go: 'resetting' },
        ...done,
      ),
      resetting: asks((memory) => sendEvent('reset', currentQuery(memory)), 'finishingReset'),
      finishingReset: asks(
        (memory) => sendEvent('finish_resetting', currentQuery(memory)),
        storing,
      ),
      ...clearStates(name, currentQuery, done),
      ...resyncStates(name, Object.keys(queries), done),
    }),
  };
  return { states, toStore };
}

/** Builds the transitions that end a step with the given outcome. */
type EndStep = (ends: (memory: Memory, result: Result) => End) => readonly Path<Memory, Result>[];

interface StepHelpers {
  readonly queryOf: (memory: Memory) => string;
  readonly over: EndStep;
}

/** States that read a result from its table, or compute it again if there is no table. */
function getStates(
  name: string,
  { queries, reads, lease = null }: UserOptions,
  { queryOf, over }: StepHelpers,
): States {
  const isOpen = ({ isOpen }: Memory) => isOpen;
  const releaseConnection = () => disconnect(name);
  const found = over(() => ({ outcome: 'ok', value: 'from its table' }));
  const whileOpen = found.map((path) => ({
    ...path,
    if: and(isOpen, path.if),
    asks: releaseConnection,
  }));
  const failed = failurePaths(over).map((path) => ({ ...path, asks: releaseConnection }));
  const computed = over(() => ({ outcome: 'ok', value: COMPUTED }));
  return {
    opening: asks<Memory, Result>(() => connect(name), {
      learns: () => ({ isOpen: true }),
      go: 'getting',
    }),
    ...getQuery<Memory>({
      of: queryOf,
      by: () => name,
      reads,
      adopts: lease !== null,
      failed: [
        ...failed.map((path) => ({ ...path, if: and(isOpen, path.if) })),
        ...failurePaths(over),
      ],
      found: [...whileOpen, ...found],
      missing: [{ if: isOpen, go: 'working' }, { go: 'connecting' }],
    }),
    connecting: asks<Memory, Result>(() => connect(name), 'working'),
    working: asks<Memory, Result>(
      (memory) => {
        const query = queryOf(memory);
        return execute(name, { type: 'SELECT', query, takes: getDuration(queries, query) });
      },
      ...failed,
      'givingBack',
    ),
    givingBack: asks(
      () => execute(name, { type: 'COMMIT' }),
      ...failed,
      ...computed.map((path) => ({ ...path, asks: releaseConnection })),
    ),
  };
}

/** Transitions that pass an exception on to the user. */
function failurePaths(endStep: EndStep): readonly Path<Memory, Result>[] {
  const ends = (_memory: Memory, { error }: Result): End => ({ outcome: 'fail', error });
  return endStep(ends).map((path) => ({ ...path, if: and(hasFailed, path.if) }));
}

type Guard = Path<Memory, Result>['if'];

function and(one: Guard, other: Guard) {
  return (memory: Memory, result: Result): boolean =>
    (one?.(memory, result) ?? true) && (other?.(memory, result) ?? true);
}

function endWithState(_memory: Memory, result: Result): End {
  return { outcome: 'ok', value: parseState(result) };
}

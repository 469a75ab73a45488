/**
 * An action handler of FlowMachine's server (`action_handlers.py`). It looks up the query and
 * replies with its state, or with `awol` if the query is not in the lookup table.
 *
 * `run_query` starts a query that is new or cancelled. For any other query, including a failed one,
 * it only returns the id.
 */
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart } from '../../../shared/program/index.ts';
import { redis } from '../../../shared/redis/index.ts';
import { startsWork } from '../nodes/http.ts';
import { withDependencies, type Queries } from '../nodes/queries.ts';
import type { Action } from './api-request.ts';
import {
  catching,
  hasFailed,
  readState,
  sendEvent,
  parseState,
  submit,
  type Result,
} from './calls.ts';

export interface ActionOptions {
  /** True if a failed query is rerun like a cancelled one. False in FlowKit. */
  readonly retriesFailed: boolean;
  readonly queries: Queries;
}

type Memory = {
  readonly key: string;
  readonly action: Action;
  readonly query: string;
  readonly envelope: readonly string[];
  readonly about: string;
  /** Queries that remain to be stored. The requested query is last. */
  readonly left: readonly string[];
};

const INITIAL_MEMORY: Memory = {
  key: '',
  action: 'poll_query',
  query: '',
  envelope: [],
  about: '',
  left: [],
};

/** The server catches any exception, and replies with an error. */
const FAILED = {
  if: hasFailed,
  asks: (memory: Memory) => reportState(memory, 'error'),
  go: 'over',
};

/** Returns the Redis key under which a query's id is looked up. */
function lookUpKey({ query }: Memory): string {
  return `lookup ${query}`;
}

export function action({ retriesFailed, queries }: ActionOptions): Part {
  const toStore = ({ query }: Memory) => ({ left: withDependencies(queries, query) });
  const nextQuery = ({ left }: Memory): string => left[0] ?? '';
  const hasMore = ({ left }: Memory): boolean => left.length > 1;
  const advance = ({ left }: Memory) => ({ left: left.slice(1) });
  const isRun = ({ action }: Memory) => action === 'run_query';
  const isMissing = (_memory: Memory, { value }: Result) => value === null;
  const shouldReset = (memory: Memory, result: Result) =>
    isRun(memory) &&
    (parseState(result) === 'cancelled' || (retriesFailed && parseState(result) === 'errored'));
  const shouldStart = (memory: Memory, result: Result) =>
    isRun(memory) && startsWork(parseState(result));
  const part = programPart<Memory, Result>({
    memory: INITIAL_MEMORY,
    begins: 'lookingUp',
    timers: {},
    states: catching<Memory>([FAILED], {
      lookingUp: asks(
        (memory) => redis({ type: 'GET', key: lookUpKey(memory) }),
        {
          if: (memory, result) => isMissing(memory, result) && isRun(memory),
          learns: toStore,
          go: 'queueing',
        },
        { if: isMissing, asks: (memory) => reportState(memory, 'awol'), go: 'over' },
        'reading',
      ),
      reading: asks(
        ({ query }) => readState(query),
        { if: shouldReset, go: 'resetting' },
        { if: shouldStart, learns: toStore, go: 'queueing' },
        { asks: (memory, result) => reportState(memory, parseState(result)), go: 'over' },
      ),
      resetting: asks<Memory, Result>(({ query }) => sendEvent('reset', query), 'finishingReset'),
      finishingReset: asks<Memory, Result>(({ query }) => sendEvent('finish_resetting', query), {
        learns: toStore,
        go: 'queueing',
      }),
      // Dependencies are queued first.
      queueing: asks<Memory, Result>(
        (memory) => sendEvent('queue', nextQuery(memory)),
        'submitting',
      ),
      submitting: asks<Memory, Result>(
        (memory) => submit(nextQuery(memory)),
        { if: hasMore, learns: advance, go: 'queueing' },
        'entering',
      ),
      // The lookup entry is written last, so an identical request that arrives before this write
      // gets its own job.
      entering: asks<Memory, Result>(
        (memory) => redis({ type: 'SET', key: lookUpKey(memory), value: memory.query }),
        { asks: (memory) => reportState(memory, 'queued'), go: 'over' },
      ),
      over: {},
    }),
  });
  return { ...part, name: 'action', instances: true };
}

function reportState({ key, envelope, about }: Memory, state: string): PartCall {
  return { part: 'server', type: 'acted', payload: { key, envelope, about, state } };
}

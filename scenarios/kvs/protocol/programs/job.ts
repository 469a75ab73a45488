/**
 * The two programs of flux-core issue 206. `wreck` starts jobs and writes their states to the KVS.
 * JSC ("job status and control") has to act on each state.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import {
  connectedProgram,
  errorName,
  invoke,
  listen,
  type HandleResult,
  type PublishedEvent,
  type Response,
} from '../flux/index.ts';
import { asks, waits, type Path, type ProgramState } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { Version } from '../nodes/messages.ts';
import type { Op } from '../nodes/transaction.ts';
import type { WatchFlag } from '../nodes/watch-messages.ts';

export const JOB = 'job 7';

const NEXT_ID = 'lwj.next-id';
const STATE = 'lwj.7.state';
const WATCHED = 'lwj.7.watched';
const EVENTLOG = 'lwj.eventlog';

/** Initial contents, after six earlier jobs. */
export const INITIAL_JOBS = { [NEXT_ID]: '6', [EVENTLOG]: '6 complete\n' };

export type FollowStrategy =
  /** Watches the next job number, and starts a watch on that job's state in the callback. */
  | { readonly by: 'chained watches'; readonly flags: readonly WatchFlag[] }
  /** Chained watches, but the job waits until it is watched. */
  | { readonly by: 'handshake' }
  /** All states of all jobs are appended to one key that exists from the start. */
  | { readonly by: 'touch-point' }
  /**
   * An event announces each state and its version. A late subscriber misses events, so the job may
   * wait for a subscriber.
   */
  | { readonly by: 'events'; readonly awaitsListener: boolean };

// wreck

type Progress = {
  /** Number of states that the job has passed. */
  readonly done: number;
  /** Version that contains the latest state. */
  readonly version: Version | null;
};

export interface JobPlan {
  readonly states: readonly string[];
  /** Maximum time between two states. With 0 there is no pause. */
  readonly gap: Micros;
}

export function wreck(strategy: FollowStrategy, { states, gap }: JobPlan): Part {
  const { by } = strategy;
  const awaitsListener = by === 'events' && strategy.awaitsListener;
  const change = by === 'touch-point' ? log : replace;
  const next = ({ done }: Progress) => states[done] ?? '';
  const then = gap === 0 ? 'changing' : 'pausing';
  const changed: Path<Progress, HandleResult> = {
    states: (progress) => ({ fact: 'believes', about: JOB, value: next(progress) }),
    learns: ({ done }) => ({ done: done + 1 }),
  };
  const isLast = ({ done }: Progress) => done === states.length - 1;
  const isDone = ({ done }: Progress) => done === states.length;
  return connectedProgram<Progress, HandleResult>({
    memory: { done: 0, version: null },
    begins: awaitsListener ? 'unheard' : gap === 0 ? 'announcing' : 'idle',
    timers: { gap: { low: 0, high: gap } },
    states: {
      unheard: asks(() => kvs.lookupWaitcreate(WATCHED), then),
      idle: waits('gap', 'announcing'),
      announcing: asks(
        () => kvs.commit([kvs.put(NEXT_ID, '7')]),
        by === 'handshake' ? 'awaiting' : then,
      ),
      awaiting: asks(() => kvs.lookupWaitcreate(WATCHED), then),
      pausing: waits('gap', 'changing'),
      changing: asks(
        (progress) => kvs.commit([change(next(progress))]),
        ...(by === 'events'
          ? [{ ...changed, go: 'locating' }]
          : [
              { ...changed, if: isLast, go: 'over' },
              { ...changed, go: then },
            ]),
      ),
      locating: asks(kvs.getroot, { learns: saveVersion, go: 'publishing' }),
      publishing: asks(publishState, { if: isDone, go: 'over' }, then),
      over: {},
    },
  });
}

function replace(state: string): Op {
  return kvs.put(STATE, state);
}

function log(state: string): Op {
  return kvs.append(EVENTLOG, `7 ${state}\n`);
}

function saveVersion(_progress: Progress, { value }: HandleResult): Partial<Progress> {
  return { version: value as Version };
}

function publishState({ version }: Progress): PartCall {
  const { rootseq, rootref } = version ?? { rootseq: 0, rootref: '' };
  return invoke({
    topic: 'event.publish',
    nodeid: 0,
    payload: { topic: 'wreck.state', payload: { jobid: 7, rootseq, rootref } },
    operation: 'publish',
    key: 'wreck.state',
    args: { rootseq },
  });
}

// JSC

type FutureResponse = Response & { readonly future: string };
type StateEvent = PublishedEvent<'wreck.state', Version & { readonly jobid: number }>;
type NoMemory = Record<never, never>;

/** @param busy maximum duration of a callback, during which the others wait */
export function jsc(strategy: FollowStrategy, busy: Micros): Part {
  const program = connectedProgram<NoMemory, FutureResponse | StateEvent>({
    memory: {},
    begins: 'waiting',
    opens: strategy.by === 'events' ? 'returning' : 'waiting',
    timers: {},
    states: createStates(strategy),
  });
  if (busy === 0) return program;
  const duration = { low: 0, high: busy };
  return {
    ...program,
    thread: 'callbacks',
    service: { response: duration, 'wreck.state': duration },
  };
}

type States = Readonly<Record<string, ProgramState<NoMemory, FutureResponse | StateEvent>>>;

function createStates(strategy: FollowStrategy): States {
  switch (strategy.by) {
    case 'chained watches':
      return createChainedStates([() => kvs.watch('state', STATE, strategy.flags)]);
    case 'handshake':
      return createChainedStates([
        () => kvs.watch('state', STATE, ['WAITCREATE']),
        confirmWatching,
      ]);
    case 'touch-point':
      return {
        waiting: {
          asks: () => kvs.watch('events', EVENTLOG, ['WATCH_APPEND']),
          on: { response: { if: isAboutJob, states: reportState } },
        },
      };
    case 'events':
      return createEventStates([
        () => listen('wreck.state'),
        ...(strategy.awaitsListener ? [confirmWatching] : []),
      ]);
  }
}

function createEventStates(asks: readonly (() => PartCall)[]): States {
  const on: States[string]['on'] = {
    'wreck.state': { asks: (_memory, event) => kvs.startLookup(`${event.seq}`, STATE, event) },
    // The lookup after a reconnect may find no state yet.
    response: { if: (_memory, { errnum }) => errnum === 0, states: reportState },
  };
  return {
    waiting: { asks, on },
    // Events published while JSC was disconnected are lost, so it looks up the latest state.
    returning: { asks: [...asks, () => kvs.startLookup('missed', STATE)], on },
  };
}

function confirmWatching(): PartCall {
  return kvs.commit([kvs.put(WATCHED, 'yes')]);
}

/** @param follow calls to make in the callback for a new job number */
function createChainedStates(
  follow: ProgramState<NoMemory, FutureResponse>['asks'] & object,
): States {
  return {
    waiting: {
      asks: () => kvs.watch('next job', NEXT_ID, []),
      on: {
        response: { if: (_memory, response) => kvs.getText(response) === '7', go: 'following' },
      },
    },
    following: {
      asks: follow,
      on: {
        response: [
          { if: isWatchError, states: reportWatchEnd, go: 'deaf' },
          { states: reportWatchedState },
        ],
      },
    },
    deaf: {},
  };
}

/**
 * True if a log line is about job 7, such as "7 running". A response from the state key is just
 * "running".
 */
function isAboutJob(_memory: NoMemory, response: FutureResponse): boolean {
  return kvs.getText(response).startsWith('7 ');
}

function reportState(_memory: NoMemory, response: FutureResponse): Fact {
  return { fact: 'believes', about: JOB, value: kvs.getText(response).split(' ').at(-1) ?? '' };
}

/** The watch of the job number responds again if `wreck` repeats its commit. */
function reportWatchedState(memory: NoMemory, response: FutureResponse): readonly Fact[] {
  return response.future === 'state' ? [reportState(memory, response)] : [];
}

function isWatchError(_memory: NoMemory, { errnum }: FutureResponse): boolean {
  return errnum !== 0;
}

function reportWatchEnd(_memory: NoMemory, { errnum }: FutureResponse): Fact {
  return { fact: 'noticed', about: `watch of ${STATE}`, value: errorName(errnum) };
}

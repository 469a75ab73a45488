/**
 * Clients that submit jobs by writing one key, and a scheduler that watches it and starts a job for
 * each value. The key is used as an event stream.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { connectedProgram, type HandleResult, type Response } from '../flux/index.ts';
import { asks, waits } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { CommitFlag } from '../nodes/transaction.ts';
import type { WatchFlag } from '../nodes/watch-messages.ts';

export const SUBMITTED = 'sched.submitted';

/** Contents before the first submission. */
export const NOTHING_SUBMITTED = { [SUBMITTED]: '0\n' };

export interface Submission {
  readonly value: string;
  /** True if the value is appended instead of replacing the previous one. */
  readonly appends: boolean;
  readonly flags: readonly CommitFlag[];
}

/** @param think maximum delay before the submission */
export function submitter({ value, appends, flags }: Submission, think: Micros): Part {
  const op = appends ? kvs.append(SUBMITTED, `${value}\n`) : kvs.put(SUBMITTED, value);
  return connectedProgram<NoMemory, HandleResult>({
    memory: {},
    begins: think === 0 ? 'submitting' : 'thinking',
    timers: { think: { low: 0, high: think } },
    states: {
      thinking: waits('think', 'submitting'),
      submitting: asks(() => kvs.commit([op], flags), {
        states: () => believes(value),
        go: 'over',
      }),
      over: {},
    },
  });
}

type NoMemory = Record<never, never>;

/**
 * Client that repeatedly writes its running total of jobs. It does not wait for responses, because
 * otherwise its commits could not be merged with each other.
 *
 * @param step maximum time between two writes
 */
export function counter(sums: readonly number[], step: Micros): Part {
  const isLast = ({ done }: Progress) => done === sums.length;
  return connectedProgram<Progress, Response & { readonly future: string }>({
    memory: { done: 0 },
    begins: 'thinking',
    timers: { step: { low: 0, high: step } },
    states: {
      thinking: { waits: { step: { learns: advance, go: 'writing' } } },
      writing: {
        asks: ({ done }) =>
          kvs.startCommit(`${sums[done - 1]}`, kvs.put(SUBMITTED, `${sums[done - 1]}`)),
        waits: {
          step: [
            { if: isLast, go: 'over' },
            { learns: advance, go: 'writing' },
          ],
        },
      },
      over: {},
    },
    always: { response: { states: (_memory, { future }) => believes(future) } },
  });
}

type Progress = { readonly done: number };

function advance({ done }: Progress): Progress {
  return { done: done + 1 };
}

/** Watches the key. After a crash it watches again, and remembers no earlier values. */
export function scheduler(flags: readonly WatchFlag[]): Part {
  return connectedProgram<NoMemory, Response>({
    memory: {},
    begins: 'starting',
    opens: 'watching',
    timers: { start: { low: 0, high: 0 } },
    states: {
      starting: waits('start', 'watching'),
      watching: {
        asks: () => kvs.watch('submitted', SUBMITTED, flags),
        on: { response: { states: reportValues } },
      },
    },
  });
}

/** Reports one belief per line of the response. */
function reportValues(_memory: NoMemory, response: Response): readonly Fact[] {
  return kvs.getText(response).split('\n').map(believes);
}

function believes(value: string): Fact {
  return { fact: 'believes', about: SUBMITTED, value };
}

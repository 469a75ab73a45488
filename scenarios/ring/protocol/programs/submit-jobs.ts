/**
 * Client program. The document only names the client ("Barely started"), so this is our
 * interpretation. It submits jobs one at a time and polls for each result.
 *
 *     thinking --> submitting --> asking <--> waiting
 *                                   |  result
 *        ^--------------------------+
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { programPart, waits } from '../../../shared/program/index.ts';
import type { RecordResponse } from '../nodes/messages.ts';
import type { RecordCommand, JobStatus } from '../nodes/record.ts';

type Memory = {
  /** Number of the last submitted job. */
  readonly job: number;
  /** Number of jobs with a result. */
  readonly done: number;
};

type Input =
  | RecordResponse<RecordCommand, Partial<JobStatus> & { readonly job?: number }>
  | { readonly type: 'unanswered' };

export interface SubmitOptions {
  readonly jobs: number;
  /** Delay before each job. */
  readonly think: Range;
  /** Delay between polls for a result. */
  readonly pause: Range;
}

export function submitJobs({ jobs, think, pause }: SubmitOptions): Part {
  const isLast = ({ done }: Memory, { response }: Input & { readonly type: 'answered' }) =>
    response.status === 'done' && done + 1 === jobs;
  return programPart<Memory, Input>({
    memory: { job: 0, done: 0 },
    begins: 'thinking',
    timers: { think, pause },
    states: {
      thinking: waits('think', 'handingIn'),
      handingIn: {
        asks: () => sendCommand({ op: 'submit' }),
        on: {
          answered: {
            learns: (_memory, { response }) => ({ job: response.job ?? 0 }),
            go: 'asking',
          },
          unanswered: 'givenUp',
        },
      },
      asking: {
        asks: ({ job }) => sendCommand({ op: 'result', job }),
        on: {
          answered: [
            { if: isLast, states: resultFact, learns: countResult, go: 'done' },
            { if: isDone, states: resultFact, learns: countResult, go: 'thinking' },
            'waiting',
          ],
          unanswered: 'givenUp',
        },
      },
      waiting: waits('pause', 'asking'),
      givenUp: {},
      done: {},
    },
  });
}

function sendCommand(command: RecordCommand): PartCall {
  return { part: 'client', type: 'command', payload: { command } };
}

type RecordReply = Input & { readonly type: 'answered' };

function isDone(_memory: Memory, { response }: RecordReply): boolean {
  return response.status === 'done';
}

function resultFact({ job }: Memory, { response }: RecordReply): Fact {
  return { fact: 'believes', about: `job ${job}`, value: `run by ${response.by}` };
}

function countResult({ done }: Memory): Partial<Memory> {
  return { done: done + 1 };
}

/**
 * Client program. The document only names the client ("Barely started"), so this is our
 * interpretation. It submits jobs one at a time and polls for each result.
 *
 *     thinking --> submitting --> asking <--> waiting
 *                                   |  result
 *        ^--------------------------+
 */
import type { Range } from '../../../base/integers.ts';
import type { PartCall } from '../../../kernel/effects.ts';
import type { Fact } from '../../../kernel/facts.ts';
import type { Part } from '../../../kernel/part.ts';
import { programPart, waits } from '../../program/index.ts';
import type { Answered } from '../messages.ts';
import type { RecordCommand, Stored } from '../record.ts';

type Memory = {
  /** Number of the last submitted job. */
  readonly job: number;
  /** Number of jobs with a result. */
  readonly done: number;
};

type Input =
  | Answered<RecordCommand, Partial<Stored> & { readonly job?: number }>
  | { readonly type: 'unanswered' };

export interface HandIn {
  readonly jobs: number;
  /** Delay before each job. */
  readonly think: Range;
  /** Delay between polls for a result. */
  readonly pause: Range;
}

export function handIn({ jobs, think, pause }: HandIn): Part {
  const isLast = ({ done }: Memory, { response }: Input & { readonly type: 'answered' }) =>
    response.status === 'done' && done + 1 === jobs;
  return programPart<Memory, Input>({
    memory: { job: 0, done: 0 },
    begins: 'thinking',
    timers: { think, pause },
    states: {
      thinking: waits('think', 'handingIn'),
      handingIn: {
        asks: () => ask({ op: 'submit' }),
        on: {
          answered: {
            learns: (_memory, { response }) => ({ job: response.job ?? 0 }),
            go: 'asking',
          },
          unanswered: 'givenUp',
        },
      },
      asking: {
        asks: ({ job }) => ask({ op: 'result', job }),
        on: {
          answered: [
            { if: isLast, states: hasResult, learns: oneMore, go: 'done' },
            { if: isThere, states: hasResult, learns: oneMore, go: 'thinking' },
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

function ask(command: RecordCommand): PartCall {
  return { part: 'client', type: 'command', payload: { command } };
}

type Answer = Input & { readonly type: 'answered' };

function isThere(_memory: Memory, { response }: Answer): boolean {
  return response.status === 'done';
}

function hasResult({ job }: Memory, { response }: Answer): Fact {
  return { fact: 'believes', about: `job ${job}`, value: `run by ${response.by}` };
}

function oneMore({ done }: Memory): Partial<Memory> {
  return { done: done + 1 };
}

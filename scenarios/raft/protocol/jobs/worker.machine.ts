/**
 * A worker claims a job from the log and executes it step by step. It sends its reports through its
 * node's client library.
 *
 *            work             a job                 last step            answered
 *     idle -------> claiming ------> working --------------> finishing ---------> claiming
 *      ^               | no job         | progress rejected: another worker owns the job
 *      +---------------+                +--------------> claiming
 *
 * In every state it sends periodic `alive` heartbeats, so that the Master does not suspect it.
 */
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import {
  call,
  defineMachine,
  fact,
  send,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Outgoing, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type { AcceptResponse, ClaimResponse, JobCommand } from './index.ts';

export interface WorkerProgram {
  /** The node that receives the worker's heartbeats. */
  readonly master: NodeId;
  /** Number of steps in each job. */
  readonly steps: number;
  /** Number of steps between progress reports, or 0 for none. */
  readonly reportsEvery: number;
}

export type Worker = {
  readonly self: NodeId;
  /** True after a restart, when the worker may have had a job before. */
  readonly isBack: boolean;
  /** Empty until the worker gets its first job. */
  readonly job: string;
  readonly assignment: number;
  /** The last completed step. */
  readonly step: number;
};

interface ReplyEvent {
  readonly type: 'answered';
  readonly command: JobCommand;
  readonly response: ClaimResponse | AcceptResponse;
}

type Input = ReplyEvent | { readonly type: 'work' | 'alive' };

const worker = defineMachine<Worker, Input>()('step');

const awaitAlive = setTimer(() => ({ name: 'alive', key: '' }));

export function workerMachine({ master, steps, reportsEvery }: WorkerProgram) {
  const sendHeartbeat = send((): Outgoing => ({ to: address(master, 'master'), type: 'alive' }));
  const isLast = ({ step }: Worker) => step + 1 === steps;
  const progress = ({ job, assignment, step }: Worker) =>
    reportsEvery > 0 && step % reportsEvery === 0
      ? [submit({ op: 'progress', job, assignment, step })]
      : [];
  return worker.createMachine({
    id: 'worker',
    context: ({ input }) => initialWorker(input),
    initial: 'starting',
    entry: awaitAlive,
    on: { alive: { actions: [awaitAlive, sendHeartbeat] } },
    states: {
      starting: { always: [{ guard: when(isBack), target: 'claiming' }, { target: 'idle' }] },
      idle: { on: { work: 'claiming' } },
      claiming: {
        entry: call(claim),
        on: {
          answered: [
            { guard: when(isAssigned), target: 'working', actions: update(startJob) },
            { guard: when(isReplyTo('claim')), target: 'idle' },
          ],
        },
      },
      working: {
        after: {
          step: [
            {
              guard: when(isLast),
              target: 'finishing',
              actions: [update(advanceStep), fact(executedStep)],
            },
            {
              target: 'working',
              reenter: true,
              actions: [update(advanceStep), fact(executedStep), call(progress)],
            },
          ],
        },
        on: { answered: { guard: when(isRejected), target: 'claiming', actions: fact(lostJob) } },
      },
      finishing: {
        entry: call(finish),
        on: {
          answered: [
            { guard: when(isFinishRejected), target: 'claiming', actions: fact(lostJob) },
            { guard: when(isReplyTo('finish')), target: 'claiming' },
          ],
        },
      },
    },
  });
}

/** Returns the name of a step in facts, such as `step 4 of J1`. */
function stepName(job: string, step: number): string {
  return `step ${step} of ${job}`;
}

function submit(command: JobCommand): PartCall {
  return { part: 'client', type: 'command', payload: { command } };
}

function claim({ self }: Worker): PartCall {
  return submit({ op: 'claim', worker: self });
}

function finish({ self, job, assignment }: Worker): PartCall {
  return submit({ op: 'finish', job, assignment, result: `by ${self}` });
}

function isBack({ isBack }: Worker): boolean {
  return isBack;
}

/** Replies arrive in command order, so the reply to an earlier report may still be pending. */
function isReplyTo(op: JobCommand['op']) {
  return (_worker: Worker, { command }: ReplyEvent) => command.op === op;
}

function isAssigned(_worker: Worker, { command, response }: ReplyEvent): boolean {
  return command.op === 'claim' && 'job' in response && response.job !== null;
}

function isRejected(_worker: Worker, { response }: ReplyEvent): boolean {
  return 'accepted' in response && !response.accepted;
}

function isFinishRejected(worker: Worker, reply: ReplyEvent): boolean {
  return reply.command.op === 'finish' && isRejected(worker, reply);
}

function startJob(_worker: Worker, { response }: ReplyEvent): Partial<Worker> {
  // This is the response to `claim`.
  const { job, assignment = 0, step = 0 } = response as ClaimResponse;
  return { job: job ?? '', assignment, step };
}

function advanceStep({ step }: Worker): Partial<Worker> {
  return { step: step + 1 };
}

function executedStep({ job, step }: Worker): Fact {
  return { fact: 'executed', request: stepName(job, step) };
}

function lostJob({ job }: Worker): Fact {
  return { fact: 'noticed', about: job, value: 'given to another worker' };
}

function initialWorker({ self, restored }: PartInput): Worker {
  return { self: self.node, isBack: restored !== null, job: '', assignment: 0, step: 0 };
}

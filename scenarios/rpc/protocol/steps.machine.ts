/**
 * Scripted server. Its work is a list of steps, which shows what survives a crash between any two
 * of them. Like RPCServer, it has one thread and a REP socket.
 *
 *               request             each step, one after the other        none is left
 *   listening -----------> stepping --------------------------> stepping -------------> listening
 *                           |    ^                                       -------------> mute
 *                           +----+ the reply is sent                      no reply: REP is stuck
 */
import {
  call,
  defineMachine,
  fact,
  persist,
  update,
  when,
} from '../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import { recvFrom, sendTo, type Received } from '../../shared/zeromq/index.ts';
import { requestId, getRequest, type SocketResult, type Request } from './messages.ts';
import * as serving from './server-rules.ts';

/**
 * A step in handling a request. Two need explaining:
 * - *look*: if the request's key is on disk, sends the stored result and skips the other steps.
 * - *both*: persists the work and its key in one write.
 */
export type ServerStep = 'look' | 'work' | 'key' | 'both' | 'answer';

export type StepServer = serving.ServerState & {
  readonly job: Request | null;
  /** Number of steps executed for the current request. */
  readonly taken: number;
  readonly isAnswered: boolean;
};

const server = defineMachine<StepServer, SocketResult>()('step');

/** Creates the server's state machine. Its socket is the part `rep`. */
export function createStepServerMachine(steps: readonly ServerStep[]) {
  const isNext = (step: ServerStep) => when(({ taken }: StepServer) => steps[taken] === step);
  const isDuplicate = when(
    (context: StepServer) => steps[context.taken] === 'look' && isKnown(context),
  );
  const nextStep = { target: 'stepping', reenter: true } as const;
  return server.createMachine({
    id: 'server',
    context: ({ input }) => ({
      ...serving.initialServerState(input, 'with the effect'),
      job: null,
      taken: 0,
      isAnswered: false,
    }),
    initial: 'listening',
    states: {
      listening: {
        entry: call(listen),
        on: { received: { target: 'stepping', actions: update(startRequest) } },
      },
      stepping: {
        after: {
          step: [
            {
              guard: isDuplicate,
              target: 'answering',
              actions: [fact(cachedReplyFact), update(skipTo(steps.length)), call(sendReply)],
            },
            { guard: isNext('look'), ...nextStep, actions: update(advance) },
            {
              guard: isNext('work'),
              ...nextStep,
              actions: [update(work), persist(), fact(executed), update(advance)],
            },
            {
              guard: isNext('key'),
              ...nextStep,
              actions: [update(recordKey), persist(), update(advance)],
            },
            {
              guard: isNext('both'),
              ...nextStep,
              actions: [
                update(work),
                update(recordKey),
                persist(),
                fact(executed),
                update(advance),
              ],
            },
            {
              guard: isNext('answer'),
              target: 'answering',
              actions: [update(advance), call(sendReply)],
            },
            { guard: when(isAnswered), target: 'listening' },
            { target: 'mute' },
          ],
        },
      },
      answering: { on: { sent: { target: 'stepping', actions: update(markReplied) } } },
      mute: {},
    },
  });
}

function listen(): PartCall {
  return recvFrom('rep');
}

function startRequest(_server: StepServer, received: Received): Partial<StepServer> {
  return { job: getRequest(received), taken: 0, isAnswered: false };
}

function isKnown({ job, results, isAnswered }: StepServer): boolean {
  return job !== null && !isAnswered && Object.hasOwn(results, requestId(job));
}

function cachedReplyFact({ job }: StepServer): readonly Fact[] {
  return job === null ? [] : [{ fact: 'recalled', request: requestId(job) }];
}

function skipTo(taken: number) {
  return (): Partial<StepServer> => ({ taken });
}

function advance({ taken }: StepServer): Partial<StepServer> {
  return { taken: taken + 1 };
}

function work({ effects }: StepServer): Partial<StepServer> {
  return { effects: effects + 1 };
}

function executed({ job }: StepServer): readonly Fact[] {
  return job === null ? [] : [serving.executed(job)];
}

function recordKey({ job, results, effects }: StepServer): Partial<StepServer> {
  return job === null ? {} : { results: { ...results, [requestId(job)]: effects } };
}

function sendReply({ job, results, effects }: StepServer): readonly PartCall[] {
  if (job === null) return [];
  const { client, number } = job;
  const result = results[requestId(job)] ?? effects;
  return [sendTo('rep', { as: 'reply', body: { client, number, result } })];
}

function markReplied(): Partial<StepServer> {
  return { isAnswered: true };
}

function isAnswered({ isAnswered }: StepServer): boolean {
  return isAnswered;
}

/**
 * Scripted server. Its work is a list of steps, which shows what survives a crash between any two
 * of them. Like RPCServer, it has one thread and a REP socket.
 *
 *               request             each step, one after the other        none is left
 *   listening -----------> stepping --------------------------> stepping -------------> listening
 *                           |    ^                                       -------------> mute
 *                           +----+ the reply is sent                      no reply: REP is stuck
 */
import { call, chartOf, fact, persist, update, when } from '../../kernel/chart.ts';
import type { PartCall } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { recvFrom, sendTo, type Received } from '../zeromq/index.ts';
import { requestId, requestIn, type FromSocket, type Request } from './messages.ts';
import * as serving from './serving.ts';

/**
 * *look*: if the request's key is on disk, sends the stored result and skips the other steps.
 * *both*: persists the work and its key in one write.
 */
export type ServerStep = 'look' | 'work' | 'key' | 'both' | 'answer';

export type StepServer = serving.Serving & {
  readonly job: Request | null;
  /** Number of steps executed for the current request. */
  readonly taken: number;
  readonly isAnswered: boolean;
};

const server = chartOf<StepServer, FromSocket>()('step');

/** Creates the server's state machine. Its socket is the part `rep`. */
export function stepServerChart(steps: readonly ServerStep[]) {
  const isNext = (step: ServerStep) => when(({ taken }: StepServer) => steps[taken] === step);
  const knows = when((context: StepServer) => steps[context.taken] === 'look' && isKnown(context));
  const on = { target: 'stepping', reenter: true } as const;
  return server.createMachine({
    id: 'server',
    context: ({ input }) => ({
      ...serving.initialServing(input, 'with the effect'),
      job: null,
      taken: 0,
      isAnswered: false,
    }),
    initial: 'listening',
    states: {
      listening: {
        entry: call(listen),
        on: { received: { target: 'stepping', actions: update(take) } },
      },
      stepping: {
        after: {
          step: [
            {
              guard: knows,
              target: 'answering',
              actions: [fact(recalled), update(skipTo(steps.length)), call(answer)],
            },
            { guard: isNext('look'), ...on, actions: update(goOn) },
            {
              guard: isNext('work'),
              ...on,
              actions: [update(work), persist(), fact(executed), update(goOn)],
            },
            { guard: isNext('key'), ...on, actions: [update(noteKey), persist(), update(goOn)] },
            {
              guard: isNext('both'),
              ...on,
              actions: [update(work), update(noteKey), persist(), fact(executed), update(goOn)],
            },
            { guard: isNext('answer'), target: 'answering', actions: [update(goOn), call(answer)] },
            { guard: when(isAnswered), target: 'listening' },
            { target: 'mute' },
          ],
        },
      },
      answering: { on: { sent: { target: 'stepping', actions: update(noteAnswer) } } },
      mute: {},
    },
  });
}

function listen(): PartCall {
  return recvFrom('rep');
}

function take(_server: StepServer, received: Received): Partial<StepServer> {
  return { job: requestIn(received), taken: 0, isAnswered: false };
}

function isKnown({ job, results, isAnswered }: StepServer): boolean {
  return job !== null && !isAnswered && Object.hasOwn(results, requestId(job));
}

function recalled({ job }: StepServer): readonly Fact[] {
  return job === null ? [] : [{ fact: 'recalled', request: requestId(job) }];
}

function skipTo(taken: number) {
  return (): Partial<StepServer> => ({ taken });
}

function goOn({ taken }: StepServer): Partial<StepServer> {
  return { taken: taken + 1 };
}

function work({ effects }: StepServer): Partial<StepServer> {
  return { effects: effects + 1 };
}

function executed({ job }: StepServer): readonly Fact[] {
  return job === null ? [] : [serving.executed(job)];
}

function noteKey({ job, results, effects }: StepServer): Partial<StepServer> {
  return job === null ? {} : { results: { ...results, [requestId(job)]: effects } };
}

function answer({ job, results, effects }: StepServer): readonly PartCall[] {
  if (job === null) return [];
  const { client, number } = job;
  const result = results[requestId(job)] ?? effects;
  return [sendTo('rep', { as: 'reply', body: { client, number, result } })];
}

function noteAnswer(): Partial<StepServer> {
  return { isAnswered: true };
}

function isAnswered({ isAnswered }: StepServer): boolean {
  return isAnswered;
}

/**
 * RPCServer. It has one thread and a REP socket. It receives a request, does the work, replies, and
 * only then receives the next request. Other requests wait in their connections' queues.
 *
 *               request                       work is done
 *   listening -----------> busy ------------------------------------> answering
 *       ^  |                                                           |    ^
 *       |  +-- duplicate or too late: reply without work --------------|----+
 *       +--------------------------------------------------------------+
 */
import { call, chartOf, fact, persist, update, when } from '../../kernel/chart.ts';
import type { PartCall } from '../../kernel/effects.ts';
import type { Range } from '../../base/integers.ts';
import { recvFrom, sendTo, type Received } from '../zeromq/index.ts';
import { requestIn, type FromSocket, type Reply, type Request } from './messages.ts';
import * as serving from './serving.ts';

export type Server = serving.Serving & {
  /** The current request. */
  readonly job: Request | null;
  /** Duration of the current request. */
  readonly takes: Range;
  /** Number of requests started since the last restart. */
  readonly taken: number;
};

const server = chartOf<Server, FromSocket>()('work');

/** Creates the server's state machine. Its socket is the part `rep`. */
export function serverChart(work: serving.Work, remembers: serving.Remembers) {
  const take = ({ taken }: Server, received: Received): Partial<Server> => {
    const job = requestIn(received);
    const { random } = received as serving.Arrived;
    return { job, takes: serving.timeFor(work, taken, random, job.client), taken: taken + 1 };
  };
  const finish = (context: Server): Partial<Server> =>
    context.job === null ? {} : serving.finish(context, context.job, remembers);
  const isTooLate = (_server: Server, received: Received) =>
    serving.isTooLate(work, received as serving.Arrived);
  return server.createMachine({
    id: 'server',
    context: ({ input }) => ({
      ...serving.initialServing(input, remembers),
      job: null,
      takes: { low: 0, high: 0 },
      taken: 0,
    }),
    initial: 'listening',
    states: {
      listening: {
        entry: call(listen),
        on: {
          received: [
            {
              guard: when(serving.knows),
              target: 'answering',
              actions: [fact(serving.recalled), call(answerKnown)],
            },
            {
              guard: when(isTooLate),
              target: 'answering',
              actions: [fact(serving.tooLate), call(answerNothing)],
            },
            {
              target: 'busy',
              actions: [
                update(take),
                ...(remembers === 'before the work' ? [update(noteTaken), persist()] : []),
              ],
            },
          ],
        },
      },
      busy: {
        after: {
          work: {
            target: 'answering',
            actions: [update(finish), persist(), fact(executed), call(answer)],
          },
        },
      },
      answering: { on: { sent: 'listening' } },
    },
  });
}

function listen(): PartCall {
  return recvFrom('rep');
}

function noteTaken(context: Server): Partial<Server> {
  return context.job === null ? {} : serving.noteTaken(context, context.job);
}

function executed({ job }: Server) {
  return job === null ? [] : serving.executed(job);
}

function answer({ job, effects }: Server): readonly PartCall[] {
  return job === null ? [] : [reply({ client: job.client, number: job.number, result: effects })];
}

function answerKnown(context: Server, received: Received): PartCall {
  return reply(serving.remembered(context, received));
}

/** A REP socket must reply before it can receive again. */
function answerNothing(_server: Server, received: Received): PartCall {
  const { client, number } = requestIn(received);
  return reply({ client, number, result: null, tooLate: true });
}

function reply(body: Reply): PartCall {
  return sendTo('rep', { as: 'reply', body });
}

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
import {
  call,
  defineMachine,
  fact,
  persist,
  update,
  when,
} from '../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { Range } from '../../../sim-core/base/random/integers.ts';
import { RANDOM } from '../../../sim-core/kernel/parts/part.ts';
import { recvFrom, sendTo, type Received } from '../../shared/zeromq/index.ts';
import { getRequest, type SocketResult, type Reply, type Request } from './messages.ts';
import * as serving from './server-rules.ts';

export type Server = serving.ServerState & {
  /** The current request. */
  readonly job: Request | null;
  /** Duration of the current request. */
  readonly takes: Range;
  /** Number of requests started since the last restart. */
  readonly taken: number;
};

const server = defineMachine<Server, SocketResult>()('work');

/** Creates the server's state machine. Its socket is the part `rep`. */
export function createServerMachine(work: serving.Work, remembers: serving.DedupPolicy) {
  const startRequest = ({ taken }: Server, received: Received): Partial<Server> => {
    const job = getRequest(received);
    const random = (received as serving.ReceivedRequest)[RANDOM];
    return {
      job,
      takes:
        work.of?.[job.procedure ?? ''] ?? serving.getWorkDuration(work, taken, random, job.client),
      taken: taken + 1,
    };
  };
  const finish = (context: Server): Partial<Server> =>
    context.job === null ? {} : serving.finish(context, context.job, remembers);
  const isTooLate = (_server: Server, received: Received) =>
    serving.isTooLate(work, received as serving.ReceivedRequest);
  return server.createMachine({
    id: 'server',
    context: ({ input }) => ({
      ...serving.initialServerState(input, remembers),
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
              guard: when(serving.isDuplicate),
              target: 'answering',
              actions: [fact(serving.cachedReplyFact), call(sendCachedReply)],
            },
            {
              guard: when(isTooLate),
              target: 'answering',
              actions: [fact(serving.tooLateFact), call(sendTooLate)],
            },
            {
              target: 'busy',
              actions: [
                update(startRequest),
                ...(remembers === 'before the work' ? [update(recordStarted), persist()] : []),
              ],
            },
          ],
        },
      },
      busy: {
        after: {
          work: {
            target: 'answering',
            actions: [update(finish), persist(), fact(executed), call(sendReply)],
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

function recordStarted(context: Server): Partial<Server> {
  return context.job === null ? {} : serving.recordStarted(context, context.job);
}

function executed({ job }: Server) {
  return job === null ? [] : serving.executed(job);
}

function sendReply(context: Server): readonly PartCall[] {
  const { job } = context;
  const result = serving.getResult(context);
  return job === null ? [] : [reply({ client: job.client, number: job.number, result })];
}

function sendCachedReply(context: Server, received: Received): PartCall {
  return reply(serving.getCachedReply(context, received));
}

/** A REP socket must reply before it can receive again. */
function sendTooLate(_server: Server, received: Received): PartCall {
  const { client, number } = getRequest(received);
  return reply({ client, number, result: null, tooLate: true });
}

function reply(body: Reply): PartCall {
  return sendTo('rep', { as: 'reply', body });
}

/** Question: six tasks for a worker that is temporarily unreachable. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const begins = { kind: 'begin', node: 'worker_1', type: 'work' } as const;

export const question: Question = {
  stop: { kind: 'deliver', node: 'worker_1', type: 'task' },

  ask: ({ parameters }) => ({
    text: prose`The master sends tasks 1 to 6, one every 3 ms from 30 ms to 45 ms. At 41 ms, an
      outage cuts worker_1 off for about ${String(parameters['away'])} ms.`,
    choices: [
      {
        text: 'worker_1 gets all six tasks, in order',
        because: 'Undelivered messages are queued.',
        whyNot: 'Tasks 5 and 6 are sent during the outage, and nothing resends a datagram.',
      },
      {
        text: 'worker_1 gets only some tasks, in order',
        because: 'Undelivered messages are lost.',
        violates: 'task-lost',
      },
      {
        text: 'worker_1 gets some tasks out of order',
        because: 'Each message takes its own route.',
        violates: 'out-of-order',
      },
      {
        text: 'worker_1 gets none of the tasks',
        because: 'A gap spoils the whole series.',
        whyNot: prose`Task 1 arrives by 40 ms, before the outage, and each datagram is delivered on
          its own.`,
      },
    ],
  }),
  sampled,

  tell(run) {
    const workStarts = run.all(begins);
    const tasks = workStarts.map(
      ({ data }) => (data as { readonly key?: string } | null)?.key ?? '',
    );
    const numbers = tasks.map((task) => task.replace('task ', ''));
    const late =
      workStarts.find((_, index) => (tasks[index] ?? '') < (tasks[index - 1] ?? '')) ?? null;
    const lost = run.first({ kind: 'lose', node: 'worker_1', type: 'task' });
    const right = late ? 2 : tasks.length === 6 ? 0 : tasks.length === 0 ? 3 : 1;
    const waited = run.first({ kind: 'heal' });
    return {
      right,
      happened: right === 3 ? 'worker_1 got no task.' : `worker_1 got ${formatTasks(numbers)}.`,
      because: explainOutcome(run.variant, { isLate: late !== null, isLost: lost !== null }),
      decides: late ?? lost ?? waited,
      label: late ? 'sent earlier, read later' : lost ? 'lost' : 'Reachable again',
      shows: workStarts.at(-1) ?? null,
    };
  },

  often: (variant) =>
    variant === 'datagrams'
      ? {
          ask: 'In how many of 100 runs do tasks also arrive out of order?',
          counts: [2],
          yes: 'arrived out of order',
          no: 'arrived in order',
        }
      : null,
};

interface DeliveryOutcome {
  readonly isLate: boolean;
  readonly isLost: boolean;
}

function explainOutcome(variant: string, { isLate, isLost }: DeliveryOutcome): string {
  if (variant === 'zeromq') {
    return 'ZeroMQ queues messages that it cannot deliver yet and sends them later, in order.';
  }
  if (isLate) return 'Each datagram has its own delay, so a later one may arrive first.';
  return isLost
    ? prose`Tasks sent while worker_1 was unreachable are lost. The master does not know this and
      does not resend them.`
    : 'This time no task was lost or reordered.';
}

function formatTasks(numbers: readonly string[]): string {
  return `${numbers.length === 1 ? 'task' : 'tasks'} ${formatList(numbers)}${
    numbers.length > 1 ? ', in this order' : ''
  }`;
}

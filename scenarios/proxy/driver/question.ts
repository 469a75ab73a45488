/** Six tasks for a worker that cannot be reached for a while. */
import { prose, type Question } from '../../vocabulary.ts';
import { listed } from '../moments.ts';

const begins = { kind: 'begin', node: 'worker_1', type: 'work' } as const;

export const question: Question = {
  stop: { kind: 'send', node: 'master', type: 'task' },

  ask: ({ variant, parameters }) => ({
    text: prose`The master sends worker_1 tasks 1 to 6
      ${variant === 'zeromq' ? 'over ZeroMQ' : 'as datagrams'}, but soon worker_1 cannot be reached
      for ${String(parameters['away'])} ms. What will it get?`,
    choices: [
      { text: 'all six, in order', because: 'What cannot be delivered waits.' },
      { text: 'only some, but in order', because: 'What cannot be delivered is lost.' },
      { text: 'not in order', because: 'Each finds its own way.' },
      { text: 'nothing', because: 'A gap spoils the whole series.' },
    ],
  }),

  tell(run) {
    const all = run.all(begins);
    const tasks = all.map(({ data }) => (data as { readonly key?: string } | null)?.key ?? '');
    const numbers = tasks.map((task) => task.replace('task ', ''));
    const late = all.find((_, place) => (tasks[place] ?? '') < (tasks[place - 1] ?? '')) ?? null;
    const lost = run.first({ kind: 'lose', node: 'worker_1', type: 'task' });
    const right = late ? 2 : tasks.length === 6 ? 0 : tasks.length === 0 ? 3 : 1;
    const waited = run.first({ kind: 'heal' });
    return {
      right,
      happened: right === 3 ? 'It got nothing.' : `It got ${taskWords(numbers)}.`,
      because: becauseOf(run.variant, { isLate: late !== null, isLost: lost !== null }),
      decides: late ?? lost ?? waited,
      label: late ? 'sent earlier, read later' : lost ? 'lost' : 'It can be reached again',
      shows: all.at(-1) ?? null,
    };
  },

  often: (variant) =>
    variant === 'datagrams'
      ? {
          ask: 'In how many of 100 runs do tasks also come in the wrong order?',
          counts: [2],
          yes: 'came in the wrong order',
          no: 'came in order',
        }
      : null,
};

interface Fate {
  readonly isLate: boolean;
  readonly isLost: boolean;
}

function becauseOf(variant: string, { isLate, isLost }: Fate): string {
  if (variant === 'zeromq') {
    return 'ZeroMQ keeps what cannot be delivered now, and sends it later, in order.';
  }
  if (isLate) return 'Each datagram takes its own time, so a later one may arrive first.';
  return isLost
    ? prose`What was sent while worker_1 could not be reached is lost. The master does not know
        that, and does not send it again.`
    : 'This time none was lost, and none overtook another.';
}

function taskWords(numbers: readonly string[]): string {
  return `${numbers.length === 1 ? 'task' : 'tasks'} ${listed(numbers)}${
    numbers.length > 1 ? ', in this order' : ''
  }`;
}

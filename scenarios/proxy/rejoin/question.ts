/** A worker is away for a while: what becomes of its tasks? */
import type { Played } from '../../../sim-core/run/played.ts';
import { prose, type Answer, type Asked, type Question } from '../../vocabulary.ts';

const leaves = { kind: 'crash', node: 'worker_1' } as const;
const works = { kind: 'end', node: 'worker_1', type: 'work', why: 'ok' } as const;
const AGAIN = 'asks-again';

export const question: Question = {
  stop: (run) =>
    run.first(
      // Later it can be seen how far worker_1 had come.
      run.variant === AGAIN ? { kind: 'deliver', node: 'worker_1', type: 'task' } : leaves,
    ),
  ask: ({ variant }) => (variant === AGAIN ? HOW_OFTEN : HOW_MANY),
  tell: (run) => (run.variant === AGAIN ? howOften(run) : howMany(run)),
  often: (variant) =>
    variant === AGAIN
      ? {
          ask: 'In how many of 100 runs is the task done twice?',
          counts: [1],
          yes: 'did it twice',
          no: 'did it once',
        }
      : null,
};

const HOW_MANY: Asked = {
  text: prose`worker_1 goes down now, and is back after 11 s. The master has two tasks for it
    meanwhile, and one later: how many of the three will be done?`,
  choices: [
    { text: 'all three', because: 'The first two wait until it is back.' },
    { text: 'only the last', because: 'By then worker_1 is back.' },
    { text: 'none', because: 'The master does not know where it is now.' },
  ],
};

function howMany(run: Played): Answer {
  const left = run.first(leaves);
  const done = run.all(works).filter(({ index }) => index > (left?.index ?? 0));
  const right = done.length === 0 ? 2 : done.length === 1 ? 1 : 0;
  const task = run.all({ kind: 'begin', node: 'master', type: 'send' })[1] ?? null;
  return {
    right,
    decides: task,
    shows: done.at(-1) ?? null,
    label: right === 2 ? 'to the old address' : 'worker_1 is not on the list',
    happened: ['All three were done.', 'Only the last one was done.', 'None of them is ever done.'][
      right
    ]!,
    because: MANY[run.variant] ?? '',
  };
}

const MANY: Readonly<Record<string, string>> = {
  'no-rejoin': prose`The master sent the first one to worker_1’s old address, and waits for the
    answer for ever. worker_1 came back with a new address.`,
  rejoin: prose`The master saw that worker_1 was not on the list, and dropped two tasks without an
    error. When the last one came, worker_1 was on the list again.`,
  cache: prose`The master saw that worker_1 was not on the list, and kept the tasks. When the last
    one came, it sent all three.`,
  killed: prose`worker_1 was killed, so it is still on the list. The master sent the first task to a
    dead process, and waits for ever.`,
};

const HOW_OFTEN: Asked = {
  text: prose`The master has given worker_1 a task. worker_1 will be killed before its answer is
    there, and the master will ask again: how often will the task be done?`,
  choices: [
    { text: 'once', because: 'What worker_1 had begun is lost.' },
    { text: 'twice', because: 'Perhaps only the answer is lost.' },
    { text: 'never', because: 'The master does not find worker_1 again.' },
  ],
};

function howOften(run: Played): Answer {
  const times = run.all(works).length;
  const dies = run.first(leaves);
  return {
    right: times === 0 ? 2 : times === 1 ? 0 : 1,
    decides: dies,
    shows: run.last(works),
    label: times > 1 ? 'The work is done, the answer is not' : 'worker_1 is killed',
    happened: times > 1 ? 'It was done twice.' : 'It was done once.',
    because:
      times > 1
        ? prose`worker_1 had done the task, and was killed before it had sent the answer. The master
            cannot tell that from a task that was never begun.`
        : 'worker_1 was killed before the work was done, or after the answer had been sent.',
  };
}

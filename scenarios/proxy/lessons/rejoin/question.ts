/** Question: the outcome of tasks for a worker that is temporarily down. */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import {
  prose,
  type Answer,
  type QuestionPrompt,
  type Question,
} from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const leaves = { kind: 'crash', node: 'worker_1' } as const;
const works = { kind: 'end', node: 'worker_1', type: 'work', why: 'ok' } as const;
const RETRY = 'asks-again';

export const question: Question = {
  stop: (run) =>
    run.first(
      // Pausing the run any later would reveal how far worker_1 got.
      run.variant === RETRY ? { kind: 'deliver', node: 'worker_1', type: 'task' } : leaves,
    ),
  ask: ({ variant }) => (variant === RETRY ? RETRY_PROMPT : TASKS_PROMPT),
  sampled,
  tell: (run) => (run.variant === RETRY ? explainRetry(run) : explainTasksDone(run)),
  often: (variant) =>
    variant === RETRY
      ? {
          ask: 'In how many of 100 runs is the task done twice?',
          counts: [1],
          yes: 'did it twice',
          no: 'did it once',
        }
      : null,
};

const TASKS_PROMPT: QuestionPrompt = {
  text: prose`worker_1 goes down now and restarts after 11 s. The master has two tasks for it during
    the outage, and one afterwards.`,
  choices: [
    { text: 'All three tasks are done', because: 'The first two wait until it is back.' },
    { text: 'Only the last task is done', because: 'By then worker_1 is back.' },
    { text: 'None of the tasks is done', because: 'The master does not know its new address.' },
  ],
};

function explainTasksDone(run: RunHistory): Answer {
  const departure = run.first(leaves);
  const done = run.all(works).filter(({ index }) => index > (departure?.index ?? 0));
  const right = done.length === 0 ? 2 : done.length === 1 ? 1 : 0;
  const task = run.all({ kind: 'begin', node: 'master', type: 'send' })[1] ?? null;
  return {
    right,
    decides: task,
    shows: done.at(-1) ?? null,
    label: right === 2 ? 'to the old address' : 'worker_1 is not on the list',
    happened: [
      'All three tasks were done.',
      'Only the last task was done.',
      'No further task was done.',
    ][right]!,
    because: EXPLANATIONS[run.variant] ?? '',
  };
}

const EXPLANATIONS: Readonly<Record<string, string>> = {
  'no-rejoin': prose`The master sent its next task to worker_1’s old address and waits forever for
    the reply. worker_1 restarted with a new address.`,
  rejoin: prose`The master saw that worker_1 was not on the list and silently dropped two tasks. By
    the last task, worker_1 was on the list again.`,
  cache: prose`The master saw that worker_1 was not on the list and buffered the tasks. It sent them
    together with the last one.`,
  killed: prose`worker_1 was killed, so it is still on the list. The master sent its next task to a
    dead process and waits forever.`,
};

const RETRY_PROMPT: QuestionPrompt = {
  text: prose`The master has sent worker_1 a task. worker_1 will be killed once, during the work or
    shortly after it, and restarts 1 s later.`,
  choices: [
    { text: 'The task is completed once', because: 'worker_1’s unfinished work is lost.' },
    {
      text: 'The task is completed twice',
      violates: 'executed-twice',
      because: 'Perhaps only the reply is lost.',
    },
    {
      text: 'The task is never completed',
      because: 'The master does not find worker_1 again.',
      whyNot: 'worker_1 is back long before the timeout, and the retry goes to its new address.',
    },
  ],
};

function explainRetry(run: RunHistory): Answer {
  const times = run.all(works).length;
  const crash = run.first(leaves);
  return {
    right: times === 0 ? 2 : times === 1 ? 0 : 1,
    decides: crash,
    shows: run.last(works),
    label: times > 1 ? 'Work done, reply not sent' : 'worker_1 is killed',
    happened: times > 1 ? 'The task was completed twice.' : 'The task was completed once.',
    because:
      times > 1
        ? prose`worker_1 finished the task but was killed before sending the reply. To the master,
          that looks the same as a task that never started.`
        : 'worker_1 was killed before finishing the work or after sending the reply.',
  };
}

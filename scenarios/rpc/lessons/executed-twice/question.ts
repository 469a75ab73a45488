/** Question: how many times does the server execute a job? */
import {
  getField,
  findViolation,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { EXECUTED } from '../events.ts';
import sampled from './outcomes.json' with { type: 'json' };

const REQUESTS = ['C#1', 'C#2', 'C#3'];

export const question: Question = {
  stop: { kind: 'deliver', node: 'S', type: 'request' },

  ask: () => ({
    text: 'C sends S three jobs, one after the other.',
    choices: [
      { text: 'Each job is executed exactly once', because: 'C retries only if it got no reply.' },
      {
        text: 'A job is executed more than once',
        because: 'A retry looks like a new request.',
        whyNot: 'S saves the key before it starts, and never starts a job whose key is saved.',
        violates: 'executed-twice',
      },
      {
        text: 'A job is never executed',
        because: 'A crash loses the job in progress.',
        whyNot: 'C retries an interrupted job, and S never skips a job that it has not executed.',
      },
    ],
  }),
  order: [2, 0, 1],
  sampled,

  tell(run) {
    const duplicate = findViolation(run, 'executed-twice');
    const missing = REQUESTS.find((request) => !run.first({ ...EXECUTED, data: { request } }));
    const name = getField(duplicate, 'request').replace('C#', 'Job ');
    if (duplicate) {
      return {
        right: 1,
        happened: `${name} was executed again.`,
        because: explainDuplicate(run, duplicate),
        decides: findFirstExecution(run, duplicate),
        label: `${name} is executed`,
        shows: duplicate,
      };
    }
    if (missing) {
      return {
        right: 2,
        happened: `${missing.replace('C#', 'Job ')} was never executed.`,
        because: prose`The server recorded the job’s key, and crashed before it did the work. When C
          retried, the job looked executed.`,
        decides: run.last({ kind: 'crash' }),
        label: 'recorded but not executed',
        shows: null,
      };
    }
    return {
      right: 0,
      happened: 'Each job was executed once.',
      because: ONCE[run.variant] ?? '',
      decides: run.last(EXECUTED),
      shows: run.last({ kind: 'end', node: 'C' }),
    };
  },

  often: (variant) =>
    variant === 'key-with-the-effect' ? null : variant === 'at-most-once' ? NEVER : AGAIN,
};

const AGAIN: RateQuestion = {
  ask: 'In how many of 100 runs is a job executed again?',
  counts: [1],
  yes: 'repeated a job',
  no: 'executed each once',
};

const NEVER: RateQuestion = {
  ask: 'In how many of 100 runs is a job never executed?',
  counts: [2],
  yes: 'skipped a job',
  no: 'executed each once',
};

const ONCE: Readonly<Record<string, string>> = {
  'at-least-once': 'By chance, whenever C had to retry, the job had not been executed yet.',
  'key-in-memory': 'By chance, the server did not crash between a job and its reply.',
  'key-with-the-effect':
    'The server records each job together with its result, so it knows what it has executed.',
  'at-most-once': 'By chance, the server did not crash in the middle of a job.',
  'two-at-a-time': 'By chance, no retry arrived while a thread was still working on that job.',
};

function explainDuplicate(run: RunHistory, duplicate: TraceEvent): string {
  const before = findFirstExecution(run, duplicate)?.index ?? 0;
  const hasCrashed = run
    .all({ kind: 'crash' })
    .some((one) => one.index > before && one.index < duplicate.index);
  if (run.variant === 'two-at-a-time') {
    return prose`One thread was still working on the job when C retried. There was no result yet, so
      a second thread started the job too.`;
  }
  if (!hasCrashed) return 'The server was just slow. C retried before the reply arrived.';
  return run.variant === 'key-in-memory'
    ? 'The server crashed before C got a reply, and forgot the job because the key was only in ' +
        'memory.'
    : 'The server executed the job, and crashed before C got a reply. To C, that looks like ' +
        '“not executed”.';
}

function findFirstExecution(run: RunHistory, duplicate: TraceEvent): TraceEvent | null {
  return run.first({ ...EXECUTED, data: { request: getField(duplicate, 'request') } });
}

/** Question: what happens to a job that a queue gives to its workers? */
import { findViolation, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import {
  prose,
  type Answer,
  type QuestionPrompt,
  type RateQuestion,
  type Question,
} from '../../../shared/vocabulary.ts';
import { EXECUTED } from '../events.ts';
import sampled from './outcomes.json' with { type: 'json' };

/** The variants in which the queue restarts. In the others it stays up, and there are more jobs. */
const RESTARTED = ['simple', 'ghost', 'next-worker', 'same-socket'];

export const question: Question = {
  stop: { kind: 'begin' },
  ask: (run) => (isRestarted(run) ? askNextJob(run) : MANY_JOBS),
  sampled,
  tell: (run) => (isRestarted(run) ? explainNextJob(run) : explainManyJobs(run)),
  often: (variant) => OFTEN[variant] ?? null,
};

function isRestarted({ variant }: RunHistory): boolean {
  return RESTARTED.includes(variant);
}

const NOT_AT_ONCE: RateQuestion = {
  ask: 'In how many of 100 runs is B’s job not executed at once?',
  counts: [1, 2],
  yes: 'made B retry',
  no: 'executed it at once',
};

const OFTEN: Readonly<Record<string, RateQuestion>> = {
  ghost: NOT_AT_ONCE,
  'next-worker': NOT_AT_ONCE,
  'heartbeats-list': {
    ask: 'In how many of 100 runs does a busy worker get a job?',
    counts: [1],
    yes: 'gave one to a busy worker',
    no: 'did not',
  },
  slow: {
    ask: 'In how many of 100 runs is a job executed twice?',
    counts: [2],
    yes: 'executed a job twice',
    no: 'executed each once',
  },
};

function askNextJob({ parameters }: RunHistory): QuestionPrompt {
  return {
    text: prose`After A’s job is done, Q crashes and restarts
      ${String((parameters['away'] ?? 0) / 1000)} s later. Some seconds after the crash, B submits a
      job, and makes up to three attempts.`,
    choices: [
      {
        text: 'B’s job is executed on the first attempt',
        because: 'Both workers are idle and connected.',
      },
      {
        text: 'B’s job is executed after B retries',
        because: 'Q needs some time to find its workers again.',
      },
      {
        text: 'B’s job is never executed',
        because: 'Q has forgotten its workers.',
        whyNot: 'The workers register again by themselves, and B retries.',
      },
    ],
  };
}

function explainNextJob(run: RunHistory): Answer {
  const done = run.first({ ...EXECUTED, data: { request: 'B#1' } });
  const requests = run.all({ kind: 'deliver', node: 'Q', peer: 'B', type: 'request' });
  const times = requests.filter(({ index }) => index < (done?.index ?? Infinity)).length;
  const right = !done ? 2 : times > 1 ? 1 : 0;
  return {
    right,
    happened:
      ['B’s job was executed at once.', 'B’s job was executed after B retried.'][right] ??
      'No worker ever got B’s job.',
    because: explainOutcome(run, right),
    decides: requests[0] ?? null,
    label:
      ['B’s request arrives', 'no worker receives it', 'no worker is on the list'][right] ?? '',
    shows: done ?? run.last({ kind: 'end', node: 'B' }),
  };
}

function explainOutcome(run: RunHistory, right: number): string {
  if (right === 2) {
    return prose`The queue restarted with an empty list. Both workers had already reported ready,
      so they kept waiting for a job.`;
  }
  if (right === 0) {
    return run.variant === 'same-socket'
      ? 'The restarted queue listed the workers again, on sockets that they still read.'
      : 'By chance, the worker that the queue chose was still reading its socket.';
  }
  return findViolation(run, 'job-given-to-a-ghost')
    ? prose`The queue first gave it to a socket that no worker reads any more. The worker had
      declared the queue dead and opened a new socket.`
    : 'At B’s first attempt, no worker had registered with the queue yet.';
}

const MANY_JOBS: QuestionPrompt = {
  text: 'Clients A, B and C each submit four jobs, one after the other.',
  choices: [
    {
      text: 'Each job is executed once, by an idle worker',
      because: 'Q knows which workers are idle.',
    },
    {
      text: 'A job is given to a busy worker',
      because: 'Q’s list lags behind the workers.',
      whyNot: 'A worker with a job stays off the list until it replies.',
      violates: 'job-given-to-a-busy-worker',
    },
    {
      text: 'A job is executed twice',
      because: 'A client retries when it times out.',
      whyNot: 'All jobs are short and nothing crashes, so no client times out.',
      violates: 'executed-twice',
    },
  ],
};

function explainManyJobs(run: RunHistory): Answer {
  const busy = findViolation(run, 'job-given-to-a-busy-worker');
  const duplicate = findViolation(run, 'executed-twice');
  const right = duplicate ? 2 : busy ? 1 : 0;
  return {
    right,
    happened:
      ['Each job was executed once, by an idle worker.', 'A busy worker got a job.'][right] ??
      'A job was executed twice.',
    because: EXPLANATIONS[run.variant]?.[right === 0 ? 0 : 1] ?? '',
    decides: duplicate ?? busy ?? run.last(EXECUTED),
    shows: duplicate ?? busy,
  };
}

/** Explanations by variant: first for a run without a violation, then for a run with one. */
const EXPLANATIONS: Readonly<Record<string, readonly [string, string]>> = {
  'heartbeats-list': [
    'By chance, no worker got a job while its heartbeat was in flight.',
    prose`The worker sent a heartbeat before it got its first job. The queue read the heartbeat
      later, and took it to mean “ready”.`,
  ],
  'heartbeats-renew': ['A worker is added to the list only when it registers or replies.', ''],
  slow: [
    'No worker was slow this time. One job in thirty takes three seconds.',
    prose`Its worker was slow, not dead. The client retried, and the queue gave the job to the other
      worker.`,
  ],
  keys: ['The queue recognises each job by its key, and never gives it to a second worker.', ''],
};

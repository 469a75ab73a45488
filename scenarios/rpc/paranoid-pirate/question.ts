/** What becomes of a job that a queue gives to its workers? */
import { violationIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Answer, type Asked, type HowOften, type Question } from '../../vocabulary.ts';
import { DONE } from '../moments.ts';

/** In the others the queue stays up, and there are more jobs. */
const RESTARTED = ['simple', 'ghost', 'next-worker', 'same-socket'];

export const question: Question = {
  stop: { kind: 'begin' },
  ask: (run) => (isRestarted(run) ? nextJob(run) : MANY_JOBS),
  tell: (run) => (isRestarted(run) ? nextJobDone(run) : manyJobsDone(run)),
  often: (variant) => OFTEN[variant] ?? null,
};

function isRestarted({ variant }: Played): boolean {
  return RESTARTED.includes(variant);
}

const NOT_AT_ONCE: HowOften = {
  ask: 'In how many of 100 runs is B’s job not done at once?',
  counts: [1, 2],
  yes: 'made B ask again',
  no: 'did it at once',
};

const OFTEN: Readonly<Record<string, HowOften>> = {
  ghost: NOT_AT_ONCE,
  'next-worker': NOT_AT_ONCE,
  'heartbeats-list': {
    ask: 'In how many of 100 runs does a busy worker get a job?',
    counts: [1],
    yes: 'gave one to a busy worker',
    no: 'did not',
  },
  slow: {
    ask: 'In how many of 100 runs is a job done twice?',
    counts: [2],
    yes: 'did a job twice',
    no: 'did each once',
  },
};

function nextJob({ parameters }: Played): Asked {
  return {
    text: prose`Two workers wait for jobs. When A’s is done, the queue will die, and be back after
      ${String((parameters['away'] ?? 0) / 1000)} s. B has the next job, and asks three times at
      most. What becomes of it?`,
    choices: [
      { text: 'it is done at once', because: 'Both workers are free.' },
      {
        text: 'it is done when B asks again',
        because: 'At first the queue may not know its workers.',
      },
      { text: 'it is never done', because: 'The queue has forgotten its workers.' },
    ],
  };
}

function nextJobDone(run: Played): Answer {
  const done = run.first({ ...DONE, data: { request: 'B#1' } });
  const asked = run.all({ kind: 'deliver', node: 'Q', peer: 'B', type: 'request' });
  const times = asked.filter(({ index }) => index < (done?.index ?? Infinity)).length;
  const right = !done ? 2 : times > 1 ? 1 : 0;
  return {
    right,
    happened:
      ['It was done at once.', 'It was done when B asked again.'][right] ?? 'It was never done.',
    because: whyDone(run, right),
    decides: asked[0] ?? null,
    label: ['B asks', 'no worker hears of it', 'no worker is on the list'][right] ?? '',
    shows: done ?? run.last({ kind: 'end', node: 'B' }),
  };
}

function whyDone(run: Played, right: number): string {
  if (right === 2) {
    return prose`The queue came back with an empty list. A worker reports only once, and both were
      waiting for jobs.`;
  }
  if (right === 0) {
    return run.variant === 'same-socket'
      ? 'Each worker kept its socket, and found the job there.'
      : 'The worker that the queue chose was listening. That was luck.';
  }
  return violationIn(run, 'job-given-to-a-ghost')
    ? prose`At first, the queue gave it to a socket that no worker reads any more: the worker had
        taken the queue for dead, and opened a new one.`
    : 'When B first asked, no worker had reported to the queue yet.';
}

const MANY_JOBS: Asked = {
  text: prose`A, B and C have four jobs each. A queue gives them to two workers, one job at a time
    to each. What will happen to the jobs?`,
  choices: [
    {
      text: 'each is done once, by a free worker',
      because: 'The queue knows which of them are free.',
    },
    { text: 'one is given to a busy worker', because: 'What the queue knows may be out of date.' },
    { text: 'one is done twice', because: 'A client may lose patience, and ask again.' },
  ],
};

function manyJobsDone(run: Played): Answer {
  const busy = violationIn(run, 'job-given-to-a-busy-worker');
  const again = violationIn(run, 'executed-twice');
  const right = again ? 2 : busy ? 1 : 0;
  return {
    right,
    happened:
      ['Each job was done once, by a free worker.', 'A busy worker got a job.'][right] ??
      'A job was done twice.',
    because: HOW[run.variant]?.[right === 0 ? 0 : 1] ?? '',
    decides: again ?? busy ?? run.last(DONE),
    shows: again ?? busy,
  };
}

/** Where all went well, and where it did not. */
const HOW: Readonly<Record<string, readonly [string, string]>> = {
  'heartbeats-list': [
    'No worker got a job while its heartbeat was on its way. That was luck.',
    prose`It had sent a heartbeat before it got its first job. The queue read that later, and took
      it to mean “free”.`,
  ],
  'heartbeats-renew': ['A worker is on the list only when it has reported, or has answered.', ''],
  slow: [
    'No worker was slow this time. One job in thirty takes three seconds.',
    prose`Its worker was slow, not dead. The client asked again, and the queue gave the job to the
      other one.`,
  ],
  keys: ['The queue knows each job by its key, and gives it to no second worker.', ''],
};

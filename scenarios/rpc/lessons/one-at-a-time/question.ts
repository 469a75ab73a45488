/** Question: does a short request have to wait for a long one? */
import {
  formatGap,
  findViolation,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

/**
 * Longest round trip that counts as not having waited, in microseconds. It exceeds a short
 * request's work plus all its message delays.
 */
const UNDISTURBED = 62_000;

export const question: Question = {
  stop: { kind: 'begin' },

  ask: ({ parameters, variant }) => ({
    text: prose`A makes one request, which takes ${String(parameters['work'] ?? 0)} ms. B makes
      four, one after the other, which take 20 ms each.`,
    choices: [
      { text: 'B gets all its replies without waiting for A', because: 'B’s requests are short.' },
      {
        text: 'One of B’s requests waits behind A’s',
        because: 'First come, first served.',
        whyNot: 'Each request has its own thread, so none waits in a queue.',
      },
      {
        text: 'A client gets the other client’s reply',
        because: 'Both clients use the same server socket.',
        whyNot: `${variant === 'rep' ? 'S' : 'A worker'} replies before it reads the next request.`,
        violates: 'answer-for-another',
      },
      {
        text: 'A’s request is suspended so that B’s can run',
        because: 'Short requests get priority.',
        whyNot: 'A thread that has started a request runs it to the end.',
      },
    ],
  }),
  order: [1, 0, 3, 2],
  sampled,

  tell(run) {
    const wrong = findViolation(run, 'answer-for-another');
    const { asks, end, wait } = findLongestWait(run);
    const work = run.first({ kind: 'deliver', peer: 'A', type: 'request' });
    const isLate = wait > UNDISTURBED;
    return {
      right: wrong ? 2 : isLate ? 1 : 0,
      happened: wrong
        ? `${wrong.node} got the reply to another request.`
        : isLate
          ? `B had to wait for ${formatGap(asks, end)}.`
          : 'B got all its replies without waiting for A.',
      because: wrong
        ? prose`Two threads wrote to the same socket at the same time, and the frames of their
          replies were interleaved.`
        : isLate
          ? run.variant !== 'rep' && run.parameters['workers'] === 1
            ? 'The only worker was busy with A’s request.'
            : (LATE[run.variant] ?? '')
          : (QUICK[run.variant] ?? ''),
      decides: wrong ?? (isLate ? asks : work),
      ...(wrong || !isLate ? {} : { label: 'A’s request is running' }),
      shows: wrong ?? (isLate ? end : run.last({ kind: 'end' })),
    };
  },

  often: (variant) => OFTEN[variant] ?? null,
};

const LATE_OFTEN: RateQuestion = {
  ask: 'In how many of 100 runs does one of B’s requests have to wait?',
  counts: [1],
  yes: 'made B wait',
  no: 'did not',
};

const OFTEN: Readonly<Record<string, RateQuestion>> = {
  rep: LATE_OFTEN,
  'round-robin': LATE_OFTEN,
  'shared-socket': {
    ask: 'In how many of 100 runs does a client get the wrong reply?',
    counts: [2],
    yes: 'gave a wrong reply',
    no: 'did not',
  },
};

const LATE: Readonly<Record<string, string>> = {
  rep: 'The server was working on A’s request, and it does one thing at a time.',
  'round-robin': prose`Another worker was idle. But requests are assigned round-robin, and this one
    went to the worker that had A’s.`,
};

const QUICK: Readonly<Record<string, string>> = {
  rep: 'By chance, none of B’s requests arrived while the server was working on A’s.',
  'round-robin': 'By chance, none of B’s requests went to the worker that had A’s.',
  'ready-list': 'Each request goes to a worker that has reported that it is idle.',
  threads: 'Each request has its own thread, and none waits for another.',
  'shared-socket': 'By chance, no two threads wrote their replies at the same time.',
};

/** Finds B's request with the longest wait. */
function findLongestWait(run: RunHistory) {
  const ends = run.all({ kind: 'end', node: 'B' });
  const calls = run.all({ kind: 'begin', node: 'B' }).map((begin, index) => {
    const end = ends[index] ?? begin;
    return { asks: begin, end, wait: end.at - begin.at };
  });
  return calls.reduce((one, other) => (other.wait > one.wait ? other : one));
}

/** Does a short request have to wait for a long one? */
import { apart, violationIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';

/** In microseconds: longer than its own work and all its messages take. */
const UNDISTURBED = 62_000;

export const question: Question = {
  stop: { kind: 'begin' },

  ask: ({ parameters }) => ({
    text: prose`A has one request, which takes the server ${String(parameters['work'] ?? 0)} ms. B
      has four, one after the other, and each takes 20 ms. What will happen to them?`,
    choices: [
      {
        text: 'each is answered as soon as it is done',
        because: 'A server does many things at once.',
      },
      { text: 'one of B’s has to wait for A’s', because: 'First come, first served.' },
      { text: 'one gets the answer to another', because: 'Answers may be mixed up on their way.' },
    ],
  }),

  tell(run) {
    const wrong = violationIn(run, 'answer-for-another');
    const { asks, end, wait } = longestIn(run);
    const work = run.first({ kind: 'deliver', peer: 'A', type: 'request' });
    const isLate = wait > UNDISTURBED;
    return {
      right: wrong ? 2 : isLate ? 1 : 0,
      happened: wrong
        ? `${wrong.node} got the answer to another request.`
        : isLate
          ? `B had to wait for ${apart(asks, end)}.`
          : 'No request had to wait for another.',
      because: wrong
        ? prose`Two threads wrote to the same socket at the same time, and the parts of their
          answers got mixed up.`
        : isLate
          ? run.variant !== 'rep' && run.parameters['workers'] === 1
            ? 'The only worker was at A’s request.'
            : (LATE[run.variant] ?? '')
          : (QUICK[run.variant] ?? ''),
      decides: wrong ?? (isLate ? asks : work),
      ...(wrong || !isLate ? {} : { label: 'A’s is being worked on' }),
      shows: wrong ?? (isLate ? end : run.last({ kind: 'end' })),
    };
  },

  often: (variant) => OFTEN[variant] ?? null,
};

const LATE_OFTEN: HowOften = {
  ask: 'In how many of 100 runs does a request of B’s have to wait?',
  counts: [1],
  yes: 'made B wait',
  no: 'did not',
};

const OFTEN: Readonly<Record<string, HowOften>> = {
  rep: LATE_OFTEN,
  'round-robin': LATE_OFTEN,
  'shared-socket': {
    ask: 'In how many of 100 runs does a wrong answer come?',
    counts: [2],
    yes: 'gave a wrong answer',
    no: 'did not',
  },
};

const LATE: Readonly<Record<string, string>> = {
  rep: 'The server was working on A’s request, and it does one thing at a time.',
  'round-robin': prose`There is another worker, which had nothing to do. But each worker gets a
    request in turn, and this one was for the worker that had A’s.`,
};

const QUICK: Readonly<Record<string, string>> = {
  rep: 'None of B’s requests came while the server was working on A’s. That was luck.',
  'round-robin': 'None of B’s requests went to the worker that had A’s. That was luck.',
  'ready-list': 'Each request goes to a worker that has said that it is free.',
  threads: 'Each request has a thread of its own, and none waits for another.',
  'shared-socket': 'No two threads wrote their answers at the same time. That was luck.',
};

/** B's request that waited longest. */
function longestIn(run: Played) {
  const ends = run.all({ kind: 'end', node: 'B' });
  const calls = run.all({ kind: 'begin', node: 'B' }).map((asks, place) => {
    const end = ends[place] ?? asks;
    return { asks, end, wait: end.at - asks.at };
  });
  return calls.reduce((one, other) => (other.wait > one.wait ? other : one));
}

/** The store has said ok, and then it fails. What was the ok worth? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { arrival } from '../arrivals.ts';

const CLIENTS = ['A', 'B'];

/** Why every entry is there that was answered with ok, whenever the power fails. */
const SAFE: Readonly<Record<string, string>> = {
  sync: 'An answer waits for the disk. What it says ok to is there.',
  'process-dies': 'The operating system was not hit, and wrote what it had been handed.',
  'no-memory': 'An answer waits for the disk, and a `car` that is too large is refused at once.',
  evicted: 'An answer waits for the disk, and what is not in memory is read from there.',
};

export const question: Question = {
  // Without a disk nothing has to fail.
  variants: ['write-cache', 'sync', 'process-dies', 'no-memory', 'evicted'],
  // In some runs the power fails before an entry has come.
  stop: (run) => run.events.find(({ kind }) => kind === 'deliver' || kind === 'crash') ?? null,

  ask: ({ variant }) => ({
    text: prose`A and B each store an entry. Soon ${
      variant === 'process-dies' ? 'the server’s process dies' : 'the power fails'
    }, and is back in a moment. Will each client that is told ok find its entry afterwards?`,
    choices: [
      { text: 'yes', because: 'Ok means that it is stored.' },
      { text: 'A will not', because: 'Its entry may be too new.' },
      { text: 'B will not', because: 'Its entry may be too new.' },
      { text: 'neither will', because: 'The memory is empty afterwards.' },
    ],
  }),

  tell(run) {
    const losers = CLIENTS.filter((client) => hasLost(run, client));
    const fails = run.first({ kind: 'crash' });
    const last = lastAnswered(run, fails);
    const before = apart(last, fails);
    const isCached = run.variant === 'write-cache';
    const disk = `the disk needs ${run.parameters['sync'] ?? 0} ms`;
    return {
      right: losers.length === 2 ? 3 : 1 + CLIENTS.indexOf(losers[0] ?? ''),
      happened:
        losers.length === 0
          ? 'Yes, each of them did.'
          : `No: ${losers.length === 2 ? 'neither of them did' : `${losers[0] ?? ''} did not`}.`,
      because: !isCached
        ? (SAFE[run.variant] ?? '')
        : losers.length > 0
          ? prose`The last entry had come only ${before} before the failure, and ${disk}. The answer
            had not waited for it.`
          : last
            ? `The last entry had come ${before} before the failure, and ${disk}.`
            : 'This time no client had been told ok when the power failed.',
      decides: last ?? fails,
      label: last ? `${before} before the failure` : 'no answer yet',
      shows: run.last({ kind: 'end', type: 'get', ...(losers[0] ? { node: losers[0] } : {}) }),
      measure: timeFrom(last, fails),
    };
  },

  often: (variant) =>
    variant === 'write-cache'
      ? {
          ask: 'In how many of 100 runs is an entry gone that was answered with ok?',
          counts: [1, 2, 3],
          yes: 'lost an entry',
          no: 'lost no entry',
          by: { title: 'How long before the failure the last such entry came', unit: 'ms' },
        }
      : null,
  next: {
    ask: 'Whose claim is broken this time?',
    answer: 'The store’s own: it said that the entry is stored, and it is not.',
  },
};

function hasLost(run: Played, client: string): boolean {
  const told = run.first({ kind: 'end', node: client, type: 'put', why: 'ok' });
  const found = run.last({ kind: 'end', node: client, type: 'get' });
  return told !== null && found?.why === 'fail';
}

/** The last entry that came before the failure, of those that were answered with ok. */
function lastAnswered(run: Played, fails: TraceEvent | null): TraceEvent | null {
  const told = CLIENTS.filter((client) => {
    return run.first({ kind: 'end', node: client, type: 'put', why: 'ok' }) !== null;
  });
  const puts = told.map((client) => arrival(run, client, 'put')).filter((put) => put !== null);
  return (
    puts
      .filter(({ index }) => index < (fails?.index ?? 0))
      .toSorted((one, other) => other.index - one.index)[0] ?? null
  );
}

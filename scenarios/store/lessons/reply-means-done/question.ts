/** Question: the store acknowledges a write and then fails. Does the write survive? */
import { formatGap, timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const CLIENTS = ['A', 'B'];

/** Explanations for the variants in which every acknowledged entry survives. */
const SAFE: Readonly<Record<string, string>> = {
  sync: 'The reply waits for the disk, so every acknowledged write is durable.',
  'process-dies': 'The operating system kept running and wrote the buffered data.',
  'no-memory':
    'The reply waits for the disk, and a `car` that is too large is rejected immediately.',
  evicted: 'The reply waits for the disk, and evicted entries are reloaded from disk.',
};

export const question: Question = {
  // Omits the variant without a disk, which loses data without any failure.
  variants: ['write-cache', 'sync', 'process-dies', 'no-memory', 'evicted'],
  // In some runs the power fails before any entry arrives.
  stop: (run) => run.events.find(({ kind }) => kind === 'deliver' || kind === 'crash') ?? null,

  ask: ({ variant }) => ({
    text: prose`At about the time when A and B write,
      ${variant === 'process-dies' ? 'the server’s process crashes' : 'the power fails'}. The server
      then restarts from its disk. An entry is acknowledged if its client got *ok*.`,
    choices: [
      { text: 'No acknowledged entry is lost', because: 'An acknowledged entry is safely stored.' },
      {
        text: 'Only A’s acknowledged entry is lost',
        because: 'A writes just before the failure.',
        violates: 'acknowledged-write-lost',
      },
      {
        text: 'Only B’s acknowledged entry is lost',
        because: 'B writes just before the failure.',
        violates: 'acknowledged-write-lost',
      },
      {
        text: 'Both entries are acknowledged and lost',
        because: 'The memory is empty after a restart.',
        violates: 'acknowledged-write-lost',
      },
    ],
  }),
  sampled,

  tell(run) {
    const losers = CLIENTS.filter((client) => hasLost(run, client));
    const failure = run.first({ kind: 'crash', node: 'server' });
    const last = findLastAcknowledged(run, failure);
    const before = formatGap(last, failure);
    const isCached = run.variant === 'write-cache';
    const disk = `the disk needs ${run.parameters['sync'] ?? 0} ms`;
    return {
      right: losers.length === 2 ? 3 : 1 + CLIENTS.indexOf(losers[0] ?? ''),
      happened:
        losers.length === 0
          ? 'No acknowledged entry was lost.'
          : `${losers.length === 2 ? 'Both entries were' : `${losers[0] ?? ''}’s entry was`} ` +
            'acknowledged and then lost.',
      because: !isCached
        ? (SAFE[run.variant] ?? '')
        : losers.length > 0
          ? prose`The last entry arrived only ${before} before the failure, and ${disk}. The reply
            did not wait for the disk.`
          : last
            ? `The last entry arrived ${before} before the failure, and ${disk}.`
            : 'No write had been acknowledged when the power failed.',
      decides: last ?? failure,
      label: last ? `${before} before the failure` : 'no reply yet',
      shows: run.last({ kind: 'end', type: 'get', ...(losers[0] ? { node: losers[0] } : {}) }),
      measure: timeFrom(last, failure),
    };
  },

  often: (variant) =>
    variant === 'write-cache'
      ? {
          ask: 'In how many of 100 runs is an acknowledged entry lost?',
          counts: [1, 2, 3],
          yes: 'lost an entry',
          no: 'lost no entry',
          by: { title: 'Time from the last acknowledged entry to the failure', unit: 'ms' },
        }
      : null,
  next: {
    ask: 'Who turns out to be wrong?',
    answer: 'The store. It said that the entry was stored, but the entry was lost.',
  },
};

function hasLost(run: RunHistory, client: string): boolean {
  const acknowledged = run.first({ kind: 'end', node: client, type: 'put', why: 'ok' });
  const found = run.last({ kind: 'end', node: client, type: 'get' });
  return acknowledged !== null && found?.why === 'fail';
}

/** Returns the last acknowledged put that arrived before the failure. */
function findLastAcknowledged(run: RunHistory, failure: TraceEvent | null): TraceEvent | null {
  const replies = run.all({ kind: 'end', type: 'put', why: 'ok' });
  const puts = failure
    ? run.before(failure).all({ kind: 'deliver', node: 'server', type: 'put' })
    : [];
  return puts.findLast((put) => replies.some(({ request }) => request === put.request)) ?? null;
}

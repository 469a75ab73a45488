/** Question: A retries its command after a long silence. How often is it executed? */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import {
  pickEarlier,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const EXECUTED = { kind: 'fact', type: 'executed', data: { request: 'A#1' } } as const;
const RETRY = {
  ...({ kind: 'deliver', peer: 'A', type: 'ClientRequest' } as const),
  after: { kind: 'heal' },
} as const;

export const question: Question = {
  stop: RETRY,

  ask(run) {
    const { away, timeout } = run.parameters;
    const replay = run.first({ kind: 'restart' })
      ? 'S3 restarted 450 ms after the add, and applied its whole log again.'
      : '';
    return {
      text: prose`A’s *add 1* took *x* from 0 to 1, but A got no reply. It retries after being cut
        off for ${String(away)} ms, and sessions last ${String(timeout)} ms. ${replay}`,
      choices: [
        { text: '*x* ends at *1* on all servers', because: 'The same command counts only once.' },
        {
          text: '*x* ends at *2* on all servers',
          because: 'They have all forgotten A.',
          whyNot: prose`S3 applied A’s command again when it replayed its log, so by its clock A’s
            session is still fresh.`,
          violates: 'applied-twice',
        },
        {
          text: '*x* ends at *1* on some servers and *2* on others',
          because: 'Only some of them remember A.',
          whyNot: prose`All servers read the same timestamps from the log, so they forget A at the
            same entry.`,
          violates: 'same-log-other-state',
        },
      ],
    };
  },
  sampled,

  tell(run) {
    const values = ['S1', 'S2', 'S3'].map((node) => {
      return getField(run.last({ kind: 'fact', type: 'became', node }), 'state');
    });
    const [first = '', ...others] = values;
    const isSame = others.every((value) => value === first);
    const right = isSame ? (first === '1' ? 0 : 1) : 2;
    const isRejected = run.first({ kind: 'end', node: 'A', why: 'info' }) !== null;
    const isForgotten = right > 0 || isRejected;
    return {
      right,
      happened: isSame
        ? `All three servers hold *${first}*.`
        : `The servers diverge: they hold ${formatList(values.map((value) => `*${value}*`))}.`,
      because: isForgotten
        ? explainExpiry(right)
        : prose`A’s session was still alive: while A was isolated, no other command arrived late
          enough to expire the session.`,
      decides: findRetryOutcome(run),
      label: isForgotten ? 'A has been forgotten' : 'A is remembered',
      shows: run.last({ kind: 'fact', type: 'became' }),
      measure: timeFrom(run.first(EXECUTED), findLastExecuted(run)),
    };
  },

  often: (variant) =>
    variant === 'by-the-log'
      ? null
      : {
          ask: 'In how many of 100 runs is A’s command executed twice?',
          counts: [1, 2],
          yes: 'executed it twice',
          no: 'executed it once',
          by: { title: 'Time from A’s command to B’s last command before A retries', unit: 'ms' },
        },
  next: {
    ask: 'Which guarantee is violated?',
    answer: 'Raft’s guarantee that servers that apply the same log reach the same state.',
  },
};

function explainExpiry(right: number): string {
  if (right === 2) {
    return prose`Each server used its own clock. Some had forgotten A and executed its command
      again. S3 had restarted, so by its clock A was active a moment ago.`;
  }
  return right === 1
    ? 'All servers had forgotten A at the same entry, and all treated A as a new client.'
    : 'All servers had forgotten A and rejected its command. A learns that its session has ' +
        'expired.';
}

/** Returns the first outcome of the retry: executed again, served from the cache, or rejected. */
function findRetryOutcome(run: RunHistory): TraceEvent | null {
  const retryFact = { kind: 'fact', data: { request: 'A#1' }, after: RETRY } as const;
  const [executed, recalled] = ['executed', 'recalled'].map((type) =>
    run.first({ ...retryFact, type }),
  );
  const rejected = run.first({ kind: 'end', node: 'A', why: 'info', after: RETRY });
  return pickEarlier(pickEarlier(executed ?? null, recalled ?? null), rejected);
}

/**
 * Returns the last command that the leader executed before A's retry. Its timestamp is the
 * cluster's current time.
 */
function findLastExecuted(run: RunHistory): TraceEvent | null {
  const again = run.first(RETRY);
  const others = { kind: 'fact', type: 'executed', node: 'S1', after: EXECUTED } as const;
  return again && run.before(again).last(others);
}

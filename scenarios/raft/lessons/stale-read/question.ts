/** Question: a partitioned leader is asked for a value that the other side is changing. */
import {
  timeFrom,
  findViolation,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const secondRead = { kind: 'begin', node: 'A', nth: 2 } as const;

export const question: Question = {
  // The restart variant is omitted, because S1 may still be leader there.
  variants: ['local', 'read-index', 'check-quorum', 'lease-clock-stops', 'lease-handed-over'],

  stop: secondRead,

  ask: () => ({
    text: prose`A partition cuts leader S1 and A off from the rest, where B asks a new leader to
      change *x* from 1 to 2. During the partition, A reads *x* at S1.`,
    choices: [
      {
        text: 'S1 replies with *2*',
        because: 'That is what B writes.',
        whyNot: 'B’s write cannot reach S1 during the partition.',
      },
      { text: 'S1 replies with *1*', because: 'S1 has not seen the write.' },
      { text: 'S1 redirects A to another server', because: 'S1 doubts that it is still leader.' },
      {
        text: 'S1 does not reply during the partition',
        because: 'S1 must check with the others first.',
        whyNot: prose`S1 asks no one before it replies: as leader it answers at once, and as
          follower it redirects.`,
      },
    ],
  }),
  sampled,

  tell(run) {
    const reply = findReply(run);
    const end = run.first({ kind: 'end', node: 'A', nth: 2 });
    if (reply && getStatus(reply) === 'OK') {
      return {
        right: 1,
        happened: findViolation(run, 'read-older-than-acknowledged')
          ? 'A reads *1*, although the write of *2* was already acknowledged.'
          : 'A reads *1*, which is still correct.',
        because: REPLY_REASONS[run.variant] ?? '',
        decides: reply,
        label: 'from its own state',
        shows: end,
        measure: measureSilence(run),
      };
    }
    if (reply) {
      return {
        right: 2,
        happened: 'A is asked to try another server.',
        because: prose`S1 had not heard from a majority for too long and had stepped down just in
          time.`,
        decides: reply,
        shows: reply,
        measure: measureSilence(run),
      };
    }
    return {
      right: 3,
      happened: 'A gets no reply until the partition heals.',
      because:
        run.variant === 'lease-handed-over'
          ? 'S1 had given up its lease before the transfer, so it had to check with the others.'
          : 'S1 had to confirm with the others that it was still leader, and the partition ' +
            'prevented that.',
      decides: run.first({ kind: 'deliver', node: 'S1', type: 'ClientQuery', after: secondRead }),
      label: 'S1 cannot serve this alone',
      shows: run.first({ kind: 'heal' }),
    };
  },

  often: (variant) => {
    if (variant !== 'check-quorum') return null;
    return {
      ask: 'In how many of 100 runs does S1 still serve the read?',
      counts: [1],
      yes: 'served the read',
      no: 'redirected A',
      by: { title: 'Time since S1 last heard from the others', unit: 'ms' },
    };
  },

  next: {
    ask: 'What would it cost if S1 checked with the others before each read?',
    answer: prose`One round trip and no disk write. Concurrent reads can share the round trip.`,
  },
};

const REPLY_REASONS: Readonly<Record<string, string>> = {
  local: 'S1 still believed that it was leader and replied from its own state.',
  'check-quorum': 'S1 had not noticed the partition yet. It would soon have stepped down.',
  'lease-clock-stops': 'By its own clock S1 still held a lease, but that clock had stopped.',
  'read-index': 'The others had replied to S1 before the partition started.',
  'lease-handed-over': 'S1 still held its lease.',
};

/** Returns S1's reply to A's second read, if it was sent during the partition. */
function findReply(run: RunHistory): TraceEvent | null {
  const reply = run.first({
    kind: 'send',
    node: 'S1',
    peer: 'A',
    type: 'ClientReply',
    after: secondRead,
  });
  const healed = run.first({ kind: 'heal' });
  return reply && reply.index < (healed?.index ?? Infinity) ? reply : null;
}

function getStatus({ data }: TraceEvent): unknown {
  return (data as { readonly status?: unknown } | null)?.status;
}

/** Returns the time from S1's last reply from another server until A's read. */
function measureSilence(run: RunHistory): number | null {
  const begun = run.first(secondRead);
  const heard = { kind: 'deliver', node: 'S1', type: 'AppendEntriesReply' } as const;
  return timeFrom(begun && run.before(begun).last(heard), begun);
}

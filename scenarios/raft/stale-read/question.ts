/** A leader behind a wall is asked for a value that is being changed on the other side. */
import { timeFrom, violationIn, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

const asks = { kind: 'begin', node: 'A', nth: 2 } as const;
const written = { kind: 'end', node: 'B', nth: 2 } as const;

export const question: Question = {
  // In the one with a restart S1 may still lead by then.
  variants: ['local', 'read-index', 'check-quorum', 'lease-clock-stops', 'lease-handed-over'],

  stop: asks,

  ask: (run) => ({
    text: prose`S1 was the leader when a wall cut it off, together with A. On the other side B
      ${run.first(written) ? 'has changed' : 'is changing'} *x* from 1 to 2. A asks S1 for *x*. What
      does S1 answer?`,
    choices: [
      { text: '2', because: 'That is what B writes.' },
      { text: '1', because: 'S1 knows no better.' },
      { text: 'that A should ask another server', because: 'S1 has its doubts.' },
      { text: 'nothing, as long as the wall stands', because: 'S1 has to ask the others first.' },
    ],
  }),

  tell(run) {
    const answer = answerIn(run);
    const told = run.first({ kind: 'end', node: 'A', nth: 2 });
    if (answer && statusOf(answer) === 'OK') {
      return {
        right: 1,
        happened: violationIn(run, 'read-older-than-acknowledged')
          ? 'That it is 1. That was no longer true.'
          : 'That it is 1. That was still a good answer.',
        because: WHY_IT_ANSWERS[run.variant] ?? '',
        decides: answer,
        label: 'from its own state',
        shows: told,
        measure: silenceIn(run),
      };
    }
    if (answer) {
      return {
        right: 2,
        happened: 'That A should ask another server.',
        because: prose`S1 had not heard from a majority for too long, and had stepped down just in
          time.`,
        decides: answer,
        shows: answer,
        measure: silenceIn(run),
      };
    }
    return {
      right: 3,
      happened: 'Nothing, as long as the wall stood.',
      because:
        run.variant === 'lease-handed-over'
          ? 'S1 had given up its lease before it handed over. So it had to ask the others.'
          : 'S1 had to ask the others whether it still led, and the wall was in the way.',
      decides: run.first({ kind: 'deliver', node: 'S1', type: 'ClientQuery', after: asks }),
      label: 'S1 cannot answer this alone',
      shows: run.first({ kind: 'heal' }),
    };
  },

  often: (variant) => {
    if (variant !== 'check-quorum') return null;
    return {
      ask: 'In how many of 100 runs does S1 still answer?',
      counts: [1],
      yes: 'answered',
      no: 'sent A to another server',
      by: { title: 'How long S1 had not heard from the others', unit: 'ms' },
    };
  },

  next: {
    ask: 'S1 asks the others before each read. What does that cost?',
    answer: prose`One round trip, and no write to a disk. Reads that come at the same time can share
      it.`,
  },
};

const WHY_IT_ANSWERS: Readonly<Record<string, string>> = {
  local: 'S1 still took itself for the leader, and looked at its own state.',
  'check-quorum': 'S1 would soon have stepped down. It had not noticed yet.',
  'lease-clock-stops': 'By its own clock S1 had a lease. But its clock had stood still.',
  'read-index': 'The others had answered S1 before the wall rose.',
  'lease-handed-over': 'S1 still had its lease.',
};

/** What S1 says to A's second question while the wall stands. */
function answerIn(run: Played): TraceEvent | null {
  const answer = run.first({
    kind: 'send',
    node: 'S1',
    peer: 'A',
    type: 'ClientReply',
    after: asks,
  });
  const falls = run.first({ kind: 'heal' });
  return answer && answer.index < (falls?.index ?? Infinity) ? answer : null;
}

function statusOf({ data }: TraceEvent): unknown {
  return (data as { readonly status?: unknown } | null)?.status;
}

/** From the last answer of another server until A asks. */
function silenceIn(run: Played): number | null {
  const begun = run.first(asks);
  const heard = { kind: 'deliver', node: 'S1', type: 'AppendEntriesReply' } as const;
  return timeFrom(begun && run.before(begun).last(heard), begun);
}

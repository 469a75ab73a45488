/** Question: two clients may both see the seat as free. How many of them get it? */
import { ms } from '../../../../sim-core/base/time.ts';
import { beforeOrAfter, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { drop, prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { firstArrival, arrivals, laterEvent, otherClient } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const BOOKINGS = ['update', 'put', 'compare_and_swap'];

const soldTwice: RateQuestion = {
  ask: 'In how many of 100 runs do both clients get a confirmation?',
  counts: [1],
  yes: 'sold the seat twice',
  no: 'did not sell the seat twice',
  by: {
    title: 'Arrival of the other client’s `get`, relative to the first booking',
    unit: 'ms',
  },
};

const staysEmpty: RateQuestion = {
  ask: 'In how many of 100 runs does the seat stay empty?',
  counts: [2],
  yes: 'left the seat empty',
  no: 'sold the seat once',
};

export const question: Question = {
  stop: { kind: 'deliver', node: 'server' },

  ask: () => ({
    text: prose`One seat is left, and A and B both want it. A client has a confirmation once the
      server replies *ok* to its booking.`,
    choices: [
      { text: 'Exactly one client gets a confirmation', because: 'There is only one seat.' },
      {
        text: 'Both clients get a confirmation',
        because: 'Both see the seat as free.',
        whyNot: 'The server checks and books in one atomic step, so it rejects the second booking.',
        violates: 'booked-twice',
      },
      {
        text: 'Neither client gets a confirmation',
        because: 'The two bookings get in each other’s way.',
        whyNot: 'The first booking to arrive always succeeds, and its reply is never lost.',
      },
    ],
  }),
  sampled,

  tell(run) {
    const booked = run.first({ kind: 'fact', type: 'committed' });
    const first = firstArrival(run, 'A', ...BOOKINGS)?.at === booked?.at ? 'A' : 'B';
    const other = otherClient(first);
    // The client may have read the seat more than once if replies are lost.
    const read = arrivals(run, other, 'get').at(-1) ?? null;
    const readTiming = beforeOrAfter(read, booked);
    const confirmations = run.all({ kind: 'fact', type: 'holds' });
    const measure = timeFrom(booked, read);
    const shows = confirmations.at(-1) ?? null;
    if (confirmations.length === 0) {
      return {
        right: 2,
        happened: 'Neither client got a confirmation, so the seat stays empty.',
        because: prose`${first} booked the seat, but the reply was lost. ${first}’s retry was
          rejected because of its own booking.`,
        decides: run.first({ kind: 'lose', node: first, type: 'reply' }),
        label: 'the reply is lost',
        shows,
        measure,
      };
    }
    const rejected = run.all({ kind: 'end', node: other, why: 'fail' }).find(isBooking);
    const because = rejected
      ? `${other} also saw a free seat, but its booking was rejected.`
      : `${other} read the seat ${readTiming} ${first} booked it, and saw that it was taken.`;
    return {
      right: confirmations.length === 2 ? 1 : 0,
      happened:
        confirmations.length === 2
          ? 'Both clients got a confirmation.'
          : 'Only one client got a confirmation.',
      because:
        confirmations.length === 2
          ? `${other} read the seat ${readTiming} ${first} booked it, and relied on what it saw.`
          : because,
      decides: rejected ?? read,
      label: rejected ? `${other} is rejected` : `${other} reads ${readTiming} ${first} books`,
      shows: laterEvent(shows, rejected ?? read),
      measure,
    };
  },

  often: (variant) => (variant === 'put-answer-lost' ? staysEmpty : soldTwice),
  next: {
    ask: 'Which single message could you delay so that only one client gets the seat?',
    answer: 'B’s `get`, by 80 ms. B then sees that A has the seat.',
    change: { ...drop('B', 'server', 'get'), do: 'delay', by: ms(80) },
  },
};

function isBooking({ type }: TraceEvent): boolean {
  return BOOKINGS.includes(type ?? '');
}

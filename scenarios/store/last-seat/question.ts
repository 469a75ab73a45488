/** One seat, and two that may have seen it free. How many of them have it in the end? */
import { ms } from '../../../sim-core/base/time.ts';
import { beforeOrAfter, timeFrom } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { drop, prose, type HowOften, type Question } from '../../vocabulary.ts';
import { arrival, arrivals, laterOf, otherOf } from '../arrivals.ts';

const BOOKINGS = ['update', 'put', 'compare_and_swap'];

const soldTwice: HowOften = {
  ask: 'In how many of 100 runs are both told that the seat is theirs?',
  counts: [1],
  yes: 'sold the seat twice',
  no: 'did not sell the seat twice',
  by: {
    title: 'When the other one’s `get` reached the server, from the first booking',
    unit: 'ms',
  },
};

const staysEmpty: HowOften = {
  ask: 'In how many of 100 runs does the seat stay empty?',
  counts: [2],
  yes: 'left the seat empty',
  no: 'sold the seat once',
};

export const question: Question = {
  stop: { kind: 'deliver', node: 'server' },

  ask: () => ({
    text: prose`One seat is left, and A and B both want it. How many of them will be told that it is
      theirs?`,
    choices: [
      { text: 'one', because: 'There is only one seat.' },
      { text: 'both', because: 'Both may look before one of them books.' },
      { text: 'neither', because: 'They may get in each other’s way.' },
    ],
  }),

  tell(run) {
    const booked = run.first({ kind: 'fact', type: 'committed' });
    const first = arrival(run, 'A', ...BOOKINGS)?.at === booked?.at ? 'A' : 'B';
    const other = otherOf(first);
    // It may have looked more than once, where answers are lost.
    const look = arrivals(run, other, 'get').at(-1) ?? null;
    const looked = beforeOrAfter(look, booked);
    const told = run.all({ kind: 'fact', type: 'holds' });
    const measure = timeFrom(booked, look);
    const shows = told.at(-1) ?? null;
    if (told.length === 0) {
      return {
        right: 2,
        happened: 'Neither was told so: the seat stays empty.',
        because: prose`${first} had booked it, and the answer was lost. When it booked again, it was
          refused because of its own booking.`,
        decides: run.first({ kind: 'lose', node: first, type: 'reply' }),
        label: 'the answer is lost',
        shows,
        measure,
      };
    }
    const refused = run.all({ kind: 'end', node: other, why: 'fail' }).find(isBooking);
    const because = refused
      ? `${other} had also seen a free seat, but its booking was refused.`
      : `${other} looked ${looked} ${first} had booked, and saw that the seat was taken.`;
    return {
      right: told.length === 2 ? 1 : 0,
      happened: told.length === 2 ? 'Both were told so.' : 'One of them was told so.',
      because:
        told.length === 2
          ? `${other} had looked ${looked} ${first} booked, and relied on what it saw.`
          : because,
      decides: refused ?? look,
      label: refused ? `${other} is refused` : `${other} looks ${looked} ${first} books`,
      shows: laterOf(shows, refused ?? look),
      measure,
    };
  },

  often: (variant) => (variant === 'put-answer-lost' ? staysEmpty : soldTwice),
  next: {
    ask: 'Which one message, moved, would leave the seat with one of them?',
    answer: 'B’s `get`, 80 ms later. Then it finds that A has the seat.',
    change: { ...drop('B', 'server', 'get'), do: 'delay', by: ms(80) },
  },
};

function isBooking({ type }: TraceEvent): boolean {
  return BOOKINGS.includes(type ?? '');
}

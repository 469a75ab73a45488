/** Prediction challenge. Slow users make one race rarer and another race more common. */
import type { Prediction } from '../../../sim-core/teaching/prediction.ts';
import { prose } from '../../shared/vocabulary.ts';

const rate = { of: 'number', least: 0, most: 100, unit: 'of 100 runs', near: 10 } as const;

export const slowPeople: Prediction = {
  card: {
    id: 'predict/slow-people',
    kind: 'predict',
    level: 1,
    minutes: 3,
    title: 'Slow people',
    ask: prose`Two programs each have a race. In the first, clients A and B each read a counter, add
      one and write the result. In the second, they each look at the last seat, think, and book the
      seat if it was free. In your tests, everything happens within *10 ms*. The counter is wrong in
      *90* of 100 runs, and the seat is sold twice in *19*. Real users are slower: their arrivals
      and think times are spread over *a full second*. How often does each program fail with real
      users?`,
    par: 1,
    play: {
      by: 'guess',
      guesses: [
        {
          ...rate,
          id: 'counter',
          ask: 'A and B each arrive within a second, then increment immediately',
        },
        { ...rate, id: 'seat', ask: 'A and B each think for up to a second, then book' },
      ],
    },
  },
  truths: {
    counter: {
      of: 'a hundred runs',
      link: '#/store/counter?variant=get-and-update&think=1000',
      violated: 'update-lost',
      name: 'The counter',
      says: (rate) => `The counter is wrong in *${rate}* of 100 runs.`,
    },
    seat: {
      of: 'a hundred runs',
      link: '#/store/last-seat?variant=look-think-update&think=1000',
      violated: 'booked-twice',
      name: 'The seat',
      says: (rate) => `The seat is sold twice in *${rate}* of 100 runs.`,
    },
  },
  known: [
    {
      like: ({ counter, seat }) => Number(counter) < 50 && Number(seat) < 50,
      hint: 'Do A and B spend that second before they read, or after?',
    },
    {
      like: ({ counter, seat }) => Number(counter) >= 50 && Number(seat) >= 50,
      hint:
        'How long is the gap between the read and the write in each program? Does a slow user ' +
        'change that gap?',
    },
  ],
  hint: 'In which program does the time between the read and the write grow?',
  idea: prose`With the counter, users merely arrive at different times. With the seat, they think
    between reading and booking. Only the thinking widens the window in which the other client can
    interfere.`,
};

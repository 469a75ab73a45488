/** "Make it happen" challenge. A lost request is resent later. */
import type { EditChallenge } from '../../../sim-core/teaching/edit-challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

export const lostBooking: EditChallenge = {
  card: {
    id: 'make/lost-booking',
    kind: 'make',
    level: 1,
    minutes: 2,
    title: 'The lost booking',
    ask: prose`One seat is left, and client B gets it. Drop one message so that clients A and B
      both get a ticket for that seat.`,
    par: 1,
    play: {
      by: 'hand',
      start: '#/store/last-seat?variant=look-think-update&seed=1',
      tools: ['drop'],
    },
  },
  goal: { violated: 'booked-twice' },
  otherwise: 'The seat was not booked twice.',
  known: [
    {
      like: ({ node, type }) => node === 'A' && type === 'get',
      hint: 'A retried and read B’s name. What must A read in order to book the seat too?',
    },
    {
      like: ({ node }) => node === 'server',
      hint:
        'By then the server knew that the seat was taken. ' +
        'Which earlier message could you drop?',
    },
  ],
  hint: 'When does the server learn that B takes the seat? What if the server learned that later?',
  idea: prose`A lost request can still take effect. The client resends the request later, without
    checking the seat again.`,
};

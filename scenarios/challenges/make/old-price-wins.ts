/** "Make it happen" challenge. Ordered delivery does not prevent duplicates. */
import type { EditChallenge } from '../../../sim-core/teaching/edit-challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

export const oldPriceWins: EditChallenge = {
  card: {
    id: 'make/old-price-wins',
    kind: 'make',
    level: 2,
    minutes: 4,
    title: 'The old price wins',
    ask: prose`Client A writes the prices *501*, *502* and *503* over one connection, which delivers
      messages in order. Change what happens to one message so that A reads *502* at the end.`,
    par: 1,
    play: {
      by: 'hand',
      start: '#/store/client-order?variant=one-connection&seed=2',
      tools: ['drop', 'delay', 'duplicate'],
    },
  },
  goal: { violated: 'overtaken' },
  otherwise: 'A reads the newest price, 503.',
  known: [
    {
      like: ({ tool, type }) => tool === 'duplicate' && type === 'update',
      hint: 'That is the right tool. Which price would be wrong if it arrived a second time?',
    },
    {
      like: ({ tool }) => tool === 'delay',
      hint: 'Later messages are delayed too. What else can happen to a message?',
    },
    {
      like: ({ tool }) => tool === 'drop',
      hint: 'Lost messages are resent in their original order. What else can happen to a message?',
    },
  ],
  hint: 'Which message would have to reach the server after the one with 503?',
  idea: prose`A connection keeps messages in order. That does not help if an old message arrives a
    second time.`,
};

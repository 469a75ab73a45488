/**
 * "Make it happen" challenge. An expiring lock tolerates a crashed owner, but not a paused owner
 * that resumes.
 */
import { ms } from '../../../sim-core/base/time.ts';
import type { EditChallenge } from '../../../sim-core/teaching/edit-challenge.ts';
import { prose } from '../../shared/vocabulary.ts';

export const sleeper: EditChallenge = {
  card: {
    id: 'make/sleeper',
    kind: 'make',
    level: 3,
    minutes: 5,
    title: 'Two owners of an expiring lock',
    ask: prose`A lock expires after *500 ms* if its owner crashes. In 200 runs, the lock never had
      two owners. Crash or pause one client so that both clients hold the lock. You choose when the
      client restarts or resumes.`,
    par: 1,
    play: {
      by: 'hand',
      start: '#/store/put-as-lock?variant=expiry-and-remove-if&seed=1&expiry=500',
      tools: ['crash', 'crash for', 'pause for'],
    },
  },
  goal: { violated: 'two-holders' },
  otherwise: 'The lock never had two owners.',
  known: [
    {
      like: ({ tool }) => tool === 'crash' || tool === 'crash for',
      hint:
        'A crashed client no longer believes that it holds the lock. What is worse than a ' +
        'crash?',
    },
    {
      like: ({ tool, lasts }) => tool === 'pause for' && lasts < ms(500),
      hint: 'The client resumed while it still held the lock. How long does the lock last?',
    },
  ],
  hint: 'Which client holds the lock, and during which interval?',
  idea: prose`A crashed owner does no harm. A paused owner does, because it resumes and still
    believes that it holds the lock. Only the protected resource can reject that owner, by checking
    a fencing token that increases with each owner.`,
};

/** Question: Vector clocks. */
import { prose } from '../../vocabulary.ts';
import { defineQuestion } from '../define-question.ts';
import { findPair, marks } from '../events.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question = defineQuestion({
  variants: ['merge-only-the-sender', 'entrywise-max'],
  stop: { ...marks('send'), nth: 2 },
  text: 'Each process sends two messages, and increments its own entry at each event.',
  order: [3, 0, 2, 1],
  sampled,
  outcomes: [
    {
      text: 'V(a) < V(b) although a and b are concurrent',
      because: 'This happens with Lamport clocks.',
      whyNot: 'An entry reaches another process only through a chain of messages.',
      violates: 'v-a-v-b-implies-a-b',
    },
    {
      text: 'Two events have equal vectors',
      because: 'Two processes can count alike.',
      whyNot: prose`Each event increments its own entry to a value that no earlier or concurrent
        event knows.`,
      find: (run) => findPair(run, (a, b) => String(a) === String(b)),
    },
    {
      text: 'a happens before b, but V(a) < V(b) is false',
      because: 'News can travel through a third process.',
      whyNot: 'A receiver takes the maximum of every entry, so vectors only grow along a chain.',
      violates: 'a-b-implies-v-a-v-b',
      often: 'In how many of 100 runs does a vector omit a cause?',
    },
    {
      text: 'Two concurrent events have incomparable vectors',
      because: 'Each knows something that the other does not.',
      find: (run) => findPair(run, (a, b) => exceeds(a, b) && exceeds(b, a)),
    },
  ],
});

/** True if some entry of `a` is larger than that of `b`. */
function exceeds(a: unknown, b: unknown): boolean {
  return Array.isArray(a) && Array.isArray(b) && a.some((entry, i) => entry > b[i]);
}

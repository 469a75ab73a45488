/** What “thread safe” promises: that calls do not disturb each other, and nothing about two calls. */
import {
  CONFLICT_REFUSED,
  EXACTLY_ONCE,
  STORE_IS_LINEARIZABLE,
} from '../../../sim-core/protocols/store/claim-words.ts';
import {
  EVERY_THREAD_ADDS_ONE,
  INCREMENT_LOST,
} from '../../../sim-core/protocols/store/thread-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const sound = {
  'increment-lost': holds,
  'every-thread-adds-one': holds,
  'store-is-linearizable': holds,
  'exactly-once': holds,
} as const;

const reads10 = { kind: 'end', node: 'A', type: 'get', data: { value: '10' } } as const;

const locked: Beat = {
  when: { kind: 'fact', node: 'A', type: 'holds' },
  text: 'A thread of A has the mutex. The other thread has to wait until both calls are over.',
};

export const lesson: Lesson = {
  id: 'store/thread-safe',
  title: 'Thread safe',
  alsoCalled: ['race condition', 'critical section', 'atomicity'],
  theme: 'conflicts',
  question:
    'The API is thread safe. Two threads share a handle and add one each. Is the sum right?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Client, L20' },
  text: [
    prose`A web server counts its visitors in an entry that holds 10. Its two threads share one
      handle, as the manual advises: it is opened once and kept. Each thread reads the counter, adds
      one, and writes it back.`,
    prose`“All API are thread safe” is true here. The threads may call at the same time, each gets the
      answer to its own call, and each call is atomic. But *thread safe* is said of one call. Between
      a thread’s \`get\` and its \`update\` the other thread can make calls of its own.`,
    prose`A *mutex* around the two calls keeps the other thread out, and the sum is right, until the
      program is started on a second machine. **A mutex ends where its process ends; the entry does
      not.** With \`compare_and_swap\` the store itself checks that the entry has not changed, for every
      process.`,
  ],
  footnote: prose`The manual does not say how a shared handle keeps calls apart. Here it opens a
    handle of its own for each call, so that no call waits for another.`,
  advice: 'All API are thread safe. All calls are synchronous unless otherwise noted.',
  challenge: prose`Take the mutex with two processes, and find a run in which the sum is right. Would
    a test on your own machine have found the mistake?`,
  goal: {
    variant: 'second-process',
    by: 'seed',
    keeps: ['increment-lost'],
    why: prose`No two threads happened to read the same number. Nothing in the program makes sure of
      it.`,
  },
  seed: 8,
  parameters: [
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 1000, usual: 60 },
  ],
  picture: { holds: [{ name: 'counter', part: 'store', path: ['entries', 'counter', 'content'] }] },
  claims: [
    INCREMENT_LOST,
    CONFLICT_REFUSED,
    EVERY_THREAD_ADDS_ONE,
    STORE_IS_LINEARIZABLE,
    EXACTLY_ONCE,
  ],
  variants: [
    {
      id: 'two-calls',
      title: 'get + update',
      ends: 'one is lost',
      expect: { ...sound, 'increment-lost': sometimes(33) },
      story: [
        { when: reads10, text: 'A thread reads 10, and works out 11.' },
        {
          when: { ...reads10, nth: 2 },
          text: 'The other thread reads 10 over the same handle. It works out 11, too.',
        },
        {
          when: { violated: 'increment-lost' },
          text: prose`11 is written a second time, and the store says ok. Two visitors were counted as
            one.`,
        },
      ],
      otherwise: 'This time one thread had written before the other one read.',
    },
    {
      id: 'mutex',
      title: 'with a mutex',
      ends: 'right, in one process',
      expect: sound,
      story: [
        locked,
        {
          when: { kind: 'fact', type: 'committed', data: { value: '12' } },
          text: 'Both have counted: 12.',
        },
      ],
    },
    {
      id: 'second-process',
      title: 'with a mutex, in two processes',
      ends: 'lost again',
      expect: { ...sound, 'increment-lost': sometimes(87) },
      story: [
        locked,
        {
          when: { kind: 'fact', node: 'B', type: 'holds' },
          text: 'A thread of B has a mutex as well: that of its own process. A’s is another one.',
        },
        {
          when: { violated: 'increment-lost' },
          text: 'Two processes have added one to the same number, each with its mutex locked.',
        },
      ],
      otherwise: 'This time no two threads had read the same number.',
    },
    {
      id: 'compare-and-swap',
      title: 'compare_and_swap, in two processes',
      ends: 'refused, and right',
      expect: { ...sound, 'conflict-refused': sometimes(6) },
      story: [
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'fail' },
          text: 'Refused: the counter has changed since this thread read it. It tries again.',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: '14' } },
          text: 'All four threads have counted: 14. No mutex was needed.',
        },
      ],
      otherwise: 'No swap was refused this time.',
    },
  ],
};

/** Thread safety. Single calls do not interfere, but a sequence of calls is not protected. */
import {
  CONFLICT_REFUSED,
  EXACTLY_ONCE,
  STORE_IS_LINEARIZABLE,
} from '../../protocol/claims/words/claim-words.ts';
import {
  EVERY_THREAD_ADDS_ONE,
  INCREMENT_LOST,
} from '../../protocol/claims/words/thread-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const sound = {
  'increment-lost': holds,
  'every-thread-adds-one': holds,
  'store-is-linearizable': holds,
  'exactly-once': holds,
} as const;

const reads10 = { kind: 'end', node: 'A', type: 'get', data: { value: '10' } } as const;

const locked: Beat = {
  when: { kind: 'fact', node: 'A', type: 'holds' },
  text: prose`A’s thread {by} holds the mutex, which no other thread of A can take until both calls
    have returned.`,
  label: '{by} locks A’s mutex',
};

export const lesson: Lesson = {
  id: 'store/thread-safe',
  title: 'Thread safe',
  concept: 'Atomicity violation',
  alsoCalled: ['race condition', 'critical section', 'atomicity'],
  theme: 'conflicts',
  level: 'beginner',
  setting: prose`The server is a key-value store that executes one request at a time and never
    fails. A is a process whose two threads share a thread-safe client library, and each thread
    adds one to a counter at a random time.`,
  explanation: prose`*Thread safe* means that each single call works when threads call
    concurrently. It does not make a sequence of calls atomic, so another thread can run between
    one thread’s read and its write.`,
  reading: {
    title: 'Python, Thread Safety Guarantees',
    url: 'https://docs.python.org/library/threadsafety.html',
  },
  fix: {
    variant: 'compare-and-swap',
    text: prose`Each thread now writes with compare-and-swap (CAS), and retries if the counter has
      changed since its read. The store makes the check, so it works across processes, which a
      mutex does not. Here a second process, B, also counts.`,
  },
  question:
    'A client API is thread safe. Two threads share a handle, and each adds one to a counter. Is the sum right?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Client, L20' },
  text: [
    prose`A web server counts page views in an entry that holds 10. The server’s two threads share
      one handle, which is opened once and kept open, as the manual advises. Each thread reads the
      counter, adds one and writes the result back.`,
    prose`The manual’s promise that “All API are thread safe” is true here. The threads can call
      concurrently, each gets the reply to its own call, and each call is atomic. But *thread safe*
      applies to a single call. Between one thread’s \`get\` and its \`update\`, the other thread
      can make its own calls.`,
    prose`A *mutex* around the two calls keeps the other thread out, and the sum is right until the
      program also runs on a second machine. **A mutex only works within one process, but the entry
      is shared between processes.** With \`compare_and_swap\` the store itself checks, for every
      process, that the entry has not changed.`,
  ],
  footnote: prose`The manual does not say how a shared handle separates concurrent calls. This model
    opens a separate handle for each call, so no call waits for another.`,
  advice: 'All API are thread safe. All calls are synchronous unless otherwise noted.',
  challenge: prose`In the variant *a mutex, two processes*, find a run in which the sum is
    right. Would a test on your own machine have found the bug?`,
  goal: {
    variant: 'second-process',
    by: 'seed',
    keeps: ['increment-lost'],
    why: prose`By chance, no two threads read the same number. Nothing in the program guarantees
      that.`,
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
      title: 'read, then write',
      kind: 'buggy',
      rule: prose`A thread reads with \`get\` and writes with \`update\`, and holds no lock in
        between.`,
      ends: 'one is lost',
      expect: { ...sound, 'increment-lost': sometimes(33) },
      story: [
        {
          when: reads10,
          text: 'One of A’s threads reads 10 and computes 11.',
          label: 'One thread reads 10, adds 1',
        },
        {
          when: { ...reads10, nth: 2 },
          text: 'A’s other thread reads 10 through the same library and also computes 11.',
          label: 'The other also reads 10',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: '11' } },
          text: 'The first write arrives, and the counter becomes 11.',
          label: 'One thread writes 11',
        },
        {
          when: { violated: 'increment-lost' },
          text: 'A writes 11 a second time and succeeds, so two increments are counted as one.',
          label: '11 again, instead of 12',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: '12' } },
          text: 'A’s other thread happened to read *11*, so it writes *12*.',
          label: 'The other thread writes 12',
        },
      ],
      otherwise: 'In this run one thread wrote before the other one read.',
    },
    {
      id: 'mutex',
      title: 'a mutex, one process',
      kind: 'correct',
      rule: prose`A thread holds its process’s mutex from before its \`get\` until after its
        \`update\`.`,
      ends: 'correct in one process',
      expect: sound,
      story: [
        locked,
        {
          when: { kind: 'fact', type: 'committed', data: { value: '12' } },
          text: 'Both threads have incremented, and the counter is 12.',
          label: 'The counter reaches 12',
        },
      ],
    },
    {
      id: 'second-process',
      title: 'a mutex, two processes',
      kind: 'tempting',
      rule: prose`A second process, B, does the same, and a thread holds its own process’s mutex
        around its read and write.`,
      ends: 'lost again',
      expect: { ...sound, 'increment-lost': sometimes(87) },
      story: [
        locked,
        {
          when: { kind: 'fact', node: 'B', type: 'holds' },
          text: 'B’s thread {by} holds a mutex, but it is B’s own and not the one that A uses.',
          label: 'B locks a different mutex',
          looksBeyond: true,
        },
        {
          when: { violated: 'increment-lost' },
          text: prose`{call.peer} writes {value} over an increment that it has not read: A and B
            have added one to the same number, each under its own mutex.`,
          earlier: { call: { kind: 'deliver', node: 'server' } },
          label: 'An increment is lost',
        },
      ],
      otherwise: 'In this run no two threads read the same number.',
    },
    {
      id: 'compare-and-swap',
      title: 'compare-and-swap, two processes',
      kind: 'fixed',
      rule: prose`A second process, B, does the same, and a thread writes only if the counter is
        unchanged since its read, retrying if it is not.`,
      ends: 'rejected, then correct',
      expect: { ...sound, 'conflict-refused': sometimes(6) },
      story: [
        {
          when: { kind: 'fact', type: 'committed', data: { value: '11' } },
          text: prose`The first swap, from {call.peer}, finds the *10* that its thread read, and
            writes *11*.`,
          earlier: { call: { kind: 'deliver', node: 'server' } },
          label: 'The first CAS writes 11',
        },
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'fail' },
          text: prose`A swap from {node} is rejected because the counter has changed to {value}
            since its thread read it, so the thread retries.`,
          label: 'The late CAS is rejected',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: '14' } },
          text: 'All four threads have incremented without a mutex, and the counter is 14.',
          label: 'The counter reaches 14',
        },
      ],
      otherwise: 'No swap was rejected in this run.',
    },
  ],
};

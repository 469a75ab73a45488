/** Lesson: two locks acquired in opposite order. */
import { DEADLOCK, EVERY_THREAD_ENDS, GETS_THE_LOCK } from '../../protocol/claims/claim-words.ts';
import { holds, type Beat, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { PYTHON } from '../documents.ts';

function takesFirst(thread: string, lock: string): Beat {
  return {
    when: { kind: 'fact', type: 'holds', data: { by: thread, resource: lock } },
    text: `${thread} acquires \`${lock}\`, the lock of its source account.`,
    label: `${thread} takes ${lock} first`,
  };
}

/** The first thread to block on its second lock, which the other thread holds. */
function waitsForSecond(thread: string, lock: string, other: string): Beat {
  return {
    when: { kind: 'fact', type: 'wants', data: { by: thread, resource: lock } },
    unless: { kind: 'fact', type: 'wants', data: { by: other } },
    text: prose`${thread} also needs \`${lock}\`, which ${other} holds, so ${thread} waits and keeps
      its first lock.`,
    label: `${thread} waits for ${other}’s ${lock}`,
  };
}

export const lesson: Lesson = {
  id: 'locks/lock-order',
  title: 'Two threads, two locks',
  concept: 'Deadlock',
  alsoCalled: [
    'dining philosophers',
    'lock ordering',
    'circular wait',
    'ABBA deadlock',
    'One lock each',
    'deadlock',
  ],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`Threads A and B of one process transfer money between two accounts, which are
    guarded by lock1 and lock2. A transfer takes both locks, one after the other, and releases them
    when it is done.`,
  explanation: prose`If threads take the same locks in different orders, each can hold one lock
    while it waits for the other’s. That is a circular wait: nothing has failed, but no thread in
    the cycle can ever continue.`,
  reading: {
    title: 'Oracle, Multithreaded Programming Guide: Using Locking Hierarchies',
    url: 'https://docs.oracle.com/cd/E19504-01/802-5938/sync-ex-3/index.html',
  },
  fix: {
    variant: 'ordered',
    text: prose`Both threads now take lock1 before lock2. A thread that waits for lock1 holds
      nothing, so the waits cannot form a cycle.`,
  },
  question:
    'Threads A and B need the same two locks, and each holds one of them. Which thread can continue?',
  source: { document: PYTHON, where: 'Lock objects' },
  text: [
    prose`Thread A transfers money from one account to another, and thread B transfers some back.
      Each locks the source account, then the destination account. Each thread is correct on its
      own.`,
    prose`If both hold their first lock, each waits for the other’s. **Nothing has failed, yet
      neither can ever continue.** An \`RLock\` does not help: it admits only its owner, and each
      thread is waiting for a lock that the other owns.`,
    prose`If all threads acquire locks in the same order, such as the lower account number first, no
      cycle of waiting threads can form. If you cannot agree on an order, do not block on one lock
      while holding another. Try the second lock, and if it is taken, release the first and retry
      after a random delay. With equal delays, the threads would collide again.`,
  ],
  footnote: prose`Retrying after a random delay depends on timing. The claim that both threads
    finish was therefore sampled over many seeds. Freedom from deadlock was model-checked.`,
  advice: 'Acquire locks in the same order everywhere.',
  isOurAdvice: true,
  challenge: prose`In the variant *opposite lock order*, find a run in which both threads finish all
    their transfers.`,
  goal: {
    variant: 'unordered',
    by: 'seed',
    keeps: ['deadlock', 'every-thread-ends'],
    why: prose`Many runs succeed, even with five transfers per thread. Such a program passes its
      tests and deadlocks later in production.`,
  },
  seed: 2,
  parameters: [],
  picture: {
    holds: [
      { name: 'holder', part: 'lock1', path: ['holders', '0', 'thread'] },
      { name: 'holder', part: 'lock2', path: ['holders', '0', 'thread'] },
    ],
    labels: {
      operations: {
        move: [
          '{outcome=ok}transfer',
          '{outcome=pending}transfer',
          '{outcome=info}transfer: unfinished',
        ],
      },
    },
  },
  claims: [DEADLOCK, GETS_THE_LOCK, EVERY_THREAD_ENDS],
  variants: [
    {
      id: 'unordered',
      title: 'opposite lock order',
      kind: 'buggy',
      rule: 'A takes lock1 first, B takes lock2 first, and both wait for a lock without a timeout.',
      ends: 'wait for each other',
      expect: {
        deadlock: sometimes(46),
        'gets-the-lock': holds,
        'every-thread-ends': sometimes(46),
      },
      story: [
        takesFirst('A', 'lock1'),
        takesFirst('B', 'lock2'),
        waitsForSecond('A', 'lock2', 'B'),
        waitsForSecond('B', 'lock1', 'A'),
        {
          when: { violated: 'deadlock' },
          text: prose`A and B each hold one lock and wait for the other, and neither will release
            the lock that it holds.`,
          soFar: 'A and B each hold one lock and wait for the other.',
          label: 'Each waits for the other',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'move', why: 'ok', nth: 10 },
          text: 'The threads never held one lock each, so all ten transfers are done.',
          label: 'All ten transfers are done',
        },
      ],
      otherwise: 'Neither thread took its first lock while the other held only its own first lock.',
    },
    {
      id: 'ordered',
      title: 'global lock order',
      kind: 'fixed',
      rule: 'Both threads take lock1 first, and wait for a lock without a timeout.',
      ends: 'one after the other',
      expect: { deadlock: holds, 'gets-the-lock': holds, 'every-thread-ends': holds },
      story: [
        {
          when: { kind: 'fact', type: 'holds', data: { resource: 'lock1' } },
          text: '{by} takes `lock1` first, whichever way it transfers the money.',
          label: '{by} takes lock1 first',
          isContext: true,
        },
        {
          when: { kind: 'fact', type: 'wants' },
          text: '{by} blocks on {resource}, but holds no lock while it waits.',
          label: '{by} waits, holding no lock',
        },
        {
          when: {
            kind: 'fact',
            type: 'holds',
            data: { resource: 'lock1' },
            after: { kind: 'fact', type: 'wants' },
          },
          text: prose`The previous holder has finished its transfer and released \`lock1\`, so {by}
            gets it.`,
          label: '{by} gets lock1 in its turn',
        },
      ],
      otherwise: 'Neither of them had to wait.',
    },
    {
      id: 'try-lock',
      title: 'try-lock and back off',
      kind: 'fixed',
      rule: prose`The threads use opposite orders, but one that finds its second lock taken releases
        the first and retries after a random delay.`,
      ends: 'both finish',
      expect: { deadlock: holds, 'gets-the-lock': holds, 'every-thread-ends': holds },
      story: [
        {
          when: { kind: 'step', enters: 'lettingGo' },
          text: prose`{part} finds its second lock taken, so it releases its first lock and retries
            later.`,
          soFar: '{part} finds its second lock taken, so it releases its first lock.',
          label: 'Gives up its first lock',
          looksBeyond: true,
        },
      ],
      otherwise: 'The second lock was free each time.',
    },
  ],
};

/** Two locks, acquired in opposite order. */
import {
  DEADLOCK,
  EVERY_THREAD_ENDS,
  GETS_THE_LOCK,
} from '../../../sim-core/protocols/locks/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { PYTHON } from '../documents.ts';

export const lesson: Lesson = {
  id: 'locks/lock-order',
  title: 'Two threads, two locks',
  alsoCalled: [
    'dining philosophers',
    'lock ordering',
    'circular wait',
    'ABBA deadlock',
    'One lock each',
    'deadlock',
  ],
  theme: 'waiting',
  question: 'A and B each need two locks, and each holds one of them. Which of them can go on?',
  source: { document: PYTHON, where: 'Lock objects' },
  text: [
    prose`A moves money from one account to another, and B moves some back. Each locks the account
      it takes money from, then the one it gives money to. Each is right by itself.`,
    prose`If both hold their first lock, each waits for the other’s. **Nothing is broken, and
      neither will ever go on.** An \`RLock\` does not help: it lets in only its owner, and here
      that is the other thread.`,
    prose`If all threads lock in the same order, they cannot wait for each other in a circle: for
      example, always the account with the lower number first. Where you cannot agree on an order,
      do not wait for a lock while you hold another one. Try the second lock, and if it is taken,
      release the first and start again after a random time. If both waited equally long, they would
      do the same again.`,
  ],
  footnote: prose`To try again after a random time depends on timing. So that both get through was
    checked with many seeds; that there is no deadlock, in all states.`,
  advice: 'Acquire locks in one order everywhere.',
  isOurAdvice: true,
  challenge: prose`With the locks acquired in opposite order, find a run in which both finish all
    their turns.`,
  goal: {
    variant: 'unordered',
    by: 'seed',
    keeps: ['deadlock', 'every-thread-ends'],
    why: prose`Many runs go well, although each thread takes five turns. Such a program passes its
      tests, and gets stuck one night.`,
  },
  seed: 2,
  parameters: [],
  picture: {
    holds: [
      { name: 'lock1', part: 'lock1', path: ['holders', '0', 'thread'] },
      { name: 'lock2', part: 'lock2', path: ['holders', '0', 'thread'] },
    ],
  },
  claims: [DEADLOCK, GETS_THE_LOCK, EVERY_THREAD_ENDS],
  variants: [
    {
      id: 'unordered',
      title: 'in opposite order',
      ends: 'wait for each other',
      expect: {
        deadlock: sometimes(46),
        'gets-the-lock': holds,
        'every-thread-ends': sometimes(46),
      },
      story: [
        {
          when: { violated: 'deadlock' },
          text: prose`Each thread holds one lock and waits for the other. Neither will release the
            lock that it has.`,
        },
      ],
      otherwise: 'It never happened that each of them held one lock.',
    },
    {
      id: 'ordered',
      title: 'in one order',
      ends: 'one after the other',
      expect: { deadlock: holds, 'gets-the-lock': holds, 'every-thread-ends': holds },
      story: [
        {
          when: { kind: 'fact', type: 'wants' },
          text: 'The second thread has to wait, and holds no lock while it does.',
        },
      ],
      otherwise: 'Neither of them had to wait.',
    },
    {
      id: 'try-lock',
      title: 'try, and release',
      ends: 'both finish',
      expect: { deadlock: holds, 'gets-the-lock': holds, 'every-thread-ends': holds },
      story: [
        {
          when: { kind: 'step', enters: 'lettingGo' },
          text: prose`The second lock is taken. The thread releases the first one, and tries again
            later.`,
        },
      ],
      otherwise: 'The second lock was free each time.',
    },
  ],
};

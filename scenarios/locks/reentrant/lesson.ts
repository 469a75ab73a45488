/** A thread acquires a lock that it has: the decision record’s first example. */
import {
  GETS_THE_LOCK,
  OTHERS_WAIT_FOR_EVER,
  WAITS_FOR_ITSELF,
} from '../../../sim-core/protocols/locks/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../vocabulary.ts';
import { DECISION } from '../documents.ts';

const once: Beat = {
  when: { kind: 'step', node: 'process', part: 'A', enters: 'once' },
  text: 'A has the lock, and prints: “Got the lock once.”',
};

export const lesson: Lesson = {
  id: 'locks/reentrant',
  title: 'The same lock, twice',
  alsoCalled: ['RLock', 'recursive lock', 'non-reentrant lock'],
  theme: 'waiting',
  question: 'A thread holds a lock and acquires it again. What happens?',
  source: { document: DECISION, where: 'Context' },
  text: [
    prose`Thread A holds a lock and calls a function. The function needs the same lock, and acquires
      it. Each piece of code is right by itself. But with Python’s \`Lock\`, **A now waits until A
      releases the lock.** That will never happen, and it takes no other thread to get stuck like
      this.`,
    prose`An \`RLock\` (a reentrant lock) knows which thread owns it. A may acquire it again, and
      the lock counts: it is free once A has released it as often as it acquired it. If some seldom
      used branch forgets one release, A itself goes on, but all other threads wait for ever. \`with
      lock:\` never forgets to release.`,
    prose`A \`Lock\` has no owner: any thread may release it. An \`RLock\` refuses that with a
      \`RuntimeError\`. Both work within one process only. That is why the authors of FlowKit, a
      server for long database queries, needed something else when they went from threads to several
      processes.`,
  ],
  advice: '“This restriction is relaxed with an `RLock`.”',
  challenge: prose`Why can’t a tool find the missing release by watching A alone?`,
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    holds: [
      { name: 'lock', part: 'lock', path: ['holders', '0', 'thread'] },
      { name: 'count', part: 'lock', path: ['holders', '0', 'times'] },
    ],
  },
  claims: [WAITS_FOR_ITSELF, OTHERS_WAIT_FOR_EVER, GETS_THE_LOCK],
  variants: [
    {
      id: 'lock',
      title: 'Lock',
      ends: 'waits for itself',
      expect: {
        'waits-for-itself': breaks,
        'others-wait-for-ever': breaks,
        'gets-the-lock': holds,
      },
      story: [
        once,
        {
          when: { violated: 'waits-for-itself' },
          text: prose`A acquires the lock again, and waits for the thread that holds it. That is A
            itself.`,
        },
        {
          when: { kind: 'fact', type: 'wants', data: { by: 'B' } },
          text: 'B wants the lock too, and waits.',
        },
      ],
    },
    {
      id: 'rlock',
      title: 'RLock',
      ends: 'goes on',
      expect: { 'waits-for-itself': holds, 'others-wait-for-ever': holds, 'gets-the-lock': holds },
      story: [
        once,
        {
          when: { kind: 'step', node: 'process', part: 'A', enters: 'twice' },
          text: prose`A owns the lock, so it may acquire it again: “Got the lock twice.” The count
            is 2.`,
        },
        {
          when: { kind: 'fact', type: 'holds', data: { by: 'B' } },
          text: 'A has released the lock twice, so it is free. B gets it.',
        },
      ],
    },
    {
      id: 'released-once',
      title: 'RLock, released once instead of twice',
      ends: 'the others wait for ever',
      expect: { 'waits-for-itself': holds, 'others-wait-for-ever': breaks, 'gets-the-lock': holds },
      story: [
        once,
        {
          when: { violated: 'others-wait-for-ever' },
          text: 'B wants the lock, and waits.',
        },
        {
          when: { kind: 'step', node: 'process', part: 'A', enters: 'done' },
          text: prose`A has finished. It acquired the lock twice and released it once, so the count
            is still 1. The lock will never be free.`,
        },
      ],
    },
  ],
};

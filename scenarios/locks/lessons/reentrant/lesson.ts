/** Lesson: a thread acquires a lock that it already holds (the decision record’s first example). */
import {
  GETS_THE_LOCK,
  OTHERS_WAIT_FOREVER,
  WAITS_FOR_ITSELF,
} from '../../protocol/claims/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { DECISION } from '../documents.ts';

const once: Beat = {
  when: { kind: 'step', node: 'process', part: 'A', enters: 'once' },
  text: 'A holds the lock and starts its work.',
  label: 'A holds the lock',
};

export const lesson: Lesson = {
  id: 'locks/reentrant',
  title: 'The same lock, twice',
  concept: 'Lock reentrancy',
  alsoCalled: ['RLock', 'recursive lock', 'non-reentrant lock'],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`Threads A and B of one Python process share a lock. A takes the lock first, and B
    asks for it later.`,
  explanation: prose`A plain lock records that it is taken, but not by which thread. If its holder
    asks for it again, for example in a nested call, the holder waits for itself. One thread is
    enough for this deadlock.`,
  reading: {
    title: 'Python, threading: Lock Objects and RLock Objects',
    url: 'https://github.com/python/cpython/blob/003428158bc6cb2bcac766b4394d1519172c22cb/Doc/library/threading.rst',
  },
  fix: {
    variant: 'rlock',
    text: prose`A reentrant lock records its owner and a count. The owner may acquire it again
      without waiting, and the lock is free once every acquisition has been released.`,
  },
  question: 'A thread tries to acquire a lock that it already holds. What happens?',
  source: { document: DECISION, where: 'Context' },
  text: [
    prose`Thread A holds a lock and calls a function that acquires the same lock. Each piece of code
      is correct on its own. But with Python’s \`Lock\`, **A now waits for A to release the lock.**
      A never does, so a single thread is enough for a deadlock.`,
    prose`An \`RLock\` (reentrant lock) records which thread owns it. The owner may acquire it
      again, and the lock keeps a count: the lock is free once every acquisition has been matched by
      a release. If a rarely used branch misses one release, the owner continues, but all other
      threads wait forever. Python’s \`with lock:\` statement always releases the lock.`,
    prose`A \`Lock\` has no owner, so any thread may release it. An \`RLock\` raises a
      \`RuntimeError\` if a thread other than its owner releases it. Both kinds of lock work only
      within one process. The authors of FlowKit, a server for long database queries, therefore
      needed something else when they moved from threads to multiple processes.`,
  ],
  advice: '“This restriction is relaxed with an `RLock`.”',
  challenge: prose`Why can’t a tool find the missing release by watching A alone?`,
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    holds: [
      { name: 'holder', part: 'lock', path: ['holders', '0', 'thread'] },
      { name: 'count', part: 'lock', path: ['holders', '0', 'times'] },
    ],
  },
  claims: [WAITS_FOR_ITSELF, OTHERS_WAIT_FOREVER, GETS_THE_LOCK],
  variants: [
    {
      id: 'lock',
      title: 'non-reentrant lock (Lock)',
      kind: 'buggy',
      rule: prose`The lock is a plain \`Lock\`, which ignores the holder and count in the diagram:
        \`acquire\` blocks, without a timeout, whenever the lock is taken.`,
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
          text: prose`A asks for the lock again and waits for its holder, which is A itself.`,
          label: 'A waits for its own lock',
        },
        {
          when: { kind: 'fact', type: 'wants', data: { by: 'B' } },
          text: 'B also requests the lock and blocks.',
          soFar: 'B also requests the lock, and blocks.',
          label: 'B waits forever too',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'rlock',
      title: 'reentrant lock (RLock)',
      kind: 'fixed',
      rule: prose`The lock is an \`RLock\`, which counts its owner’s acquisitions, and A releases it
        once for each.`,
      ends: 'continues',
      expect: { 'waits-for-itself': holds, 'others-wait-for-ever': holds, 'gets-the-lock': holds },
      story: [
        once,
        {
          when: { kind: 'step', node: 'process', part: 'A', enters: 'twice' },
          text: 'A owns the lock, so it may acquire it again, which makes the count 2.',
          label: 'A holds it twice',
        },
        {
          when: { kind: 'fact', type: 'holds', data: { by: 'B' } },
          text: 'A has released the lock twice, so the lock is free and B acquires it.',
          label: 'Released twice: B gets it',
        },
      ],
    },
    {
      id: 'released-once',
      title: 'reentrant lock, one release missing',
      kind: 'buggy',
      rule: prose`The lock is an \`RLock\`, which counts its owner’s acquisitions, but A releases it
        only once.`,
      ends: 'the others wait forever',
      expect: { 'waits-for-itself': holds, 'others-wait-for-ever': breaks, 'gets-the-lock': holds },
      story: [
        once,
        {
          when: { violated: 'others-wait-for-ever' },
          text: 'B requests the lock and blocks.',
          label: 'B waits forever',
          looksBeyond: true,
        },
        {
          when: { kind: 'step', node: 'process', part: 'A', enters: 'done' },
          text: prose`A finishes after it has acquired the lock twice and released it once, so the
            count stays at 1 and the lock will never be free.`,
          soFar: prose`A finishes after it has acquired the lock twice and released it once, so the
            count stays at 1.`,
          label: 'A ends with one release',
          looksBeyond: true,
        },
      ],
    },
  ],
};

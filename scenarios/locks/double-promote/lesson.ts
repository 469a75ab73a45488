/** Two readers that both want to write. */
import {
  DEADLOCK,
  EVERY_THREAD_ENDS,
  UPDATE_LOST,
} from '../../../sim-core/protocols/locks/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { RWLOCK } from '../documents.ts';

const SPARED = 'One thread had written before the other one read.';

export const lesson: Lesson = {
  id: 'locks/double-promote',
  title: 'From reader to writer',
  alsoCalled: ['lock upgrade', 'promote'],
  theme: 'conflicts',
  question: prose`Two threads have read 10, and each adds 1. They write one after the other. What is
    the result?`,
  source: { document: RWLOCK, where: 'promote' },
  text: [
    prose`P1 and P2 read a counter under a read lock, work something out, and add 1. To write, each
      turns its read lock into a write lock with \`promote\`. If both kept their read locks, each
      would wait for the other to stop reading. So the library releases the read lock first, and
      there is no deadlock.`,
    prose`**But what a thread has read is valid only as long as it holds its read lock.** One thread
      writes 11 while the other waits. Then the other one gets its turn, and writes 11 as well. The
      lock has kept all its promises, and still an update is lost.`,
    prose`To release the lock and then acquire it for writing does the same. There are two ways to
      get it right. A thread can read again once it may write. Or only one reader at a time may wait
      to be promoted, and it goes before every other writer. A second one is refused: it has to
      release its lock, and read again.`,
  ],
  advice: 'promote: “Promote an already-acquired read lock to a write lock.”',
  challenge: 'Find a run of *promote* in which both are promoted and nothing is lost.',
  goal: {
    variant: 'promote',
    by: 'seed',
    keeps: ['update-lost', 'every-thread-ends'],
    why: prose`One thread had written before the other began to read. A test that starts its threads
      one after the other sees only this.`,
  },
  seed: 3,
  parameters: [],
  picture: {
    holds: [{ name: 'counter', part: 'counter', path: ['places', 'count', 'value'] }],
  },
  claims: [UPDATE_LOST, DEADLOCK, EVERY_THREAD_ENDS],
  variants: [
    {
      id: 'promote',
      title: 'promote',
      ends: 'an update is lost',
      expect: { 'update-lost': sometimes(47), deadlock: holds, 'every-thread-ends': holds },
      story: [
        {
          when: { kind: 'fact', type: 'committed', nth: 1 },
          text: 'The first thread has written.',
        },
        {
          when: { violated: 'update-lost' },
          text: prose`The other thread had read the old number. It adds 1 to that, and writes the
            same result.`,
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'release-first',
      title: 'release, then acquire to write',
      ends: 'an update is lost',
      expect: { 'update-lost': sometimes(47), deadlock: holds, 'every-thread-ends': holds },
      story: [
        {
          when: { violated: 'update-lost' },
          text: prose`Between its two locks the thread held none, and the counter has changed. It
            should have read again.`,
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'one-upgrader',
      title: 'one promotion at a time',
      ends: '12',
      expect: { 'update-lost': holds, deadlock: holds, 'every-thread-ends': holds },
      story: [
        {
          when: { kind: 'step', enters: 'refused' },
          text: prose`The other thread is already waiting to be promoted. This one is refused,
            releases its lock, and will read again.`,
        },
        {
          when: {
            kind: 'fact',
            type: 'committed',
            nth: 2,
            after: { kind: 'step', enters: 'refused' },
          },
          text: 'It has read what the first thread wrote, and adds 1 to that.',
        },
      ],
      otherwise: 'They did not read at the same time, and both updates are there.',
    },
  ],
};

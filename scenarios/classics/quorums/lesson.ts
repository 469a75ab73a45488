/** Lesson: Read and write quorums. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { receives, returns, sends, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

const readsOne = returns('read', { data: { value: 1 } });

export const lesson = defineLesson(declared, {
  id: 'classics/quorums',
  concept: 'Read and write quorums',
  alsoCalled: ['ABD', 'Dynamo', 'R + W > N', 'read repair', 'atomic register', 'majority'],
  theme: 'replication',
  level: 'intermediate',
  question: 'Is R + W > N enough for linearizability?',
  setting: prose`A writer and a reader share a register on replicas R1, R2 and R3. A write goes to
    all three and returns after two replies.`,
  explanation: prose`If R + W > N, every read quorum overlaps the quorum of every completed write. A
    write in progress may be on one replica only, though. One read can see it and the next can miss
    it, which is not linearizable.`,
  reading: {
    title: 'Hagit Attiya, A retrospective on the ABD simulation',
    url: 'https://docslib.org/doc/3039934/r-s-s-m-20-y-a',
  },
  source: {
    document: 'Accounts of Attiya, Bar-Noy and Dolev (1995)',
    where: 'the single-writer register',
  },
  faultModel,
  fix: {
    variant: 'write-back',
    text: prose`Before it returns a value, the reader makes sure that a write quorum has it. Every
      later read quorum overlaps that quorum. This is the ABD algorithm.`,
  },
  text: [
    prose`The squares mark each operation’s quorum. With N = 3 and R = W = 2, any two quorums share
      a replica, so a read returns the last write that completed before it began, or a newer one.`,
    prose`Linearizability also requires that a read sees whatever an earlier read returned. Read
      repair in the background is too late for that, because the next read may start first.`,
    prose`ABD tolerates any delay, and the crash of a minority of the replicas. A replica that may
      restart must write its value to disk before it replies, and lossy links need resends. Both are
      left out here.`,
  ],
  advice: 'If reads must be linearizable, write the value back before you return it.',
  challenge: prose`Edit the fixed protocol so that the write-back waits for one reply. Why do the
    claims still hold with one reader on FIFO links, and how could a second reader break them?`,
  seed: 32,
  labels: { store: ['store {value}'], stored: ['ack'], query: ['query'], copy: ['has {value}'] },
  variants: {
    'read-a-majority': [
      'tempting',
      'a read goes back in time',
      'A read returns the newest value among the first two replies.',
    ],
    'read-one': ['buggy', 'a read misses a write', 'A read returns the first reply.'],
    'background-read-repair': [
      'tempting',
      'a read goes back in time',
      'A read returns the newer of two replies, and repairs the stale replica later.',
    ],
    'write-back': [
      'fixed',
      'linearizable',
      'A read takes the newer of two replies, and returns once two replicas have it.',
    ],
  },
  story: [
    step(
      receives('store'),
      '{node} has the write',
      'The write of {value} reaches its first replica, {node}, and is not yet complete.',
    ),
    step(
      readsOne,
      'A read returns 1',
      'The reader gets {value}, because its quorum includes a replica with the new value.',
    ),
    step(
      sends('store', { node: 'reader' }),
      'The reader stores it too',
      'The reader sends the new value, {value}, to {peer} to store.',
    ),
    step(returns('write'), 'The write completes', 'Two replicas have acknowledged the write.'),
    step(
      returns('read', { data: { value: 0 }, after: readsOne }),
      'A later read returns 0',
      'This read returns the older value, 0, although it began after a read that returned 1.',
    ),
    step(
      { violated: 'linearizable' },
      'Not linearizable',
      'No order of the operations both respects true time and explains their results.',
    ),
  ],
});

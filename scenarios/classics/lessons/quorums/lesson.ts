/** Lesson: Read and write quorums. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/quorums',
  alsoCalled: ['ABD', 'Dynamo', 'R + W > N', 'read repair', 'atomic register', 'majority'],
  theme: 'replication',
  level: 'intermediate',
  question: 'Is R + W > N enough for linearizability?',
  reading: {
    title: 'Hagit Attiya, A retrospective on the ABD simulation',
    url: 'https://docslib.org/doc/3039934/r-s-s-m-20-y-a',
  },
  source: {
    document: 'Accounts of Attiya, Bar-Noy and Dolev (1995)',
    where: 'the single-writer register',
  },
  faultModel,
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
  labels: { store: ['store {value}'], stored: ['ack'], query: ['query'], copy: ['has {value}'] },
});

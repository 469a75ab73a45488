/** A job reads the list of members twice, and the new list comes in between. */
import {
  RING_STOPPED_FOR_EVER,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
} from '../../../sim-core/protocols/ring/claim-words.ts';
import { DEADLOCK, RESIZE_WAITS } from '../../../sim-core/protocols/ring/lock-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { DOCUMENT } from '../document.ts';

const wants = {
  kind: 'fact',
  node: 'B',
  type: 'wants',
  data: { mode: 'exclusive' },
} as const;

const goesOn: Beat = {
  when: { kind: 'deliver', node: 'B', type: 'SYNC', data: { phase: 3 } },
  text: prose`Each member has the new list, and the ring goes on. A job that was already done may be
    run again.`,
};

const SPARED = prose`The job did not read the list again after the new one had come, so it could
  finish.`;

export const lesson: Lesson = {
  id: 'ring/job-under-lock',
  title: 'A job under the lock',
  alsoCalled: ['nested read lock', 'writer preference', 'recursive read lock'],
  theme: 'waiting',
  question: prose`A job is reading the list of members when a new list arrives. How long does the
    new list have to wait?`,
  source: { document: DOCUMENT, where: 'MasterServer' },
  text: [
    prose`A Master shares out jobs among the members A, B, C and D, and sends them a new list when
      the members change. B has two threads: one runs its jobs, and the other one listens to the
      Master. Both use the list, so there is a lock for it. A job holds the **read lock** while it
      works, so that the list does not change meanwhile. To write a new list takes the **write
      lock**. That has to wait until the job is done, and no other job may begin before it. Else
      there might always be a job, and the new list would wait for ever.`,
    prose`Now a job reads the list twice. In the middle of its work it needs to know which member
      has the next job, and takes the read lock again. It already has that lock, so that looks
      harmless. But if a new list has come in between, the second read has to wait until the new
      list is written. **And the new list waits for the job.** Neither can go on. B never answers
      the Master, the Master waits for all answers, and so A, C and D stand still as well.`,
    prose`Some locks count how often each thread reads. Then a thread that is already reading may
      read again, even if a writer waits. The new list waits for the whole job, as it should. It is
      even better to read the list only once, and keep what was read.`,
  ],
  footnote: prose`In the document, a member has one thread, and no lock. The two threads are ours,
    and the lock is that of a library from 2004. Here the new list begins after the last job that
    all have done, so that no member has to catch up. So a later job that is already done may be run
    again by another member. In “A ring is resized” it is the other way.`,
  advice: 'If a lock lets waiting writers go first, do not take it for reading twice.',
  isOurAdvice: true,
  challenge: prose`With *a job reads the list again*, find a run in which the new list has to wait, and the
      ring still goes on.`,
  goal: {
    variant: 'reads-again',
    by: 'seed',
    shows: [wants],
    keeps: ['deadlock'],
    why: prose`The new list came after the second read. The job did not need the lock again, and
      finished.`,
  },
  seed: 2,
  parameters: [],
  picture: {
    messages: ['SYNC'],
    holds: [{ name: 'writers waiting', part: 'list', path: ['fields', 'writers_waiting'] }],
  },
  claims: [DEADLOCK, RING_STOPPED_FOR_EVER, THE_RESIZE_BEGINS, THE_RING_RESUMES],
  measures: [RESIZE_WAITS],
  variants: [
    {
      id: 'reads-again',
      title: 'a job reads the list again',
      ends: 'the whole ring is stuck',
      expect: {
        deadlock: sometimes(13),
        'ring-stopped-for-ever': sometimes(13),
        'the-resize-begins': holds,
      },
      story: [
        {
          when: wants,
          text: 'The new list has arrived. It can be written once no job reads the old one.',
        },
        {
          when: { violated: 'deadlock' },
          text: prose`The job wants to read the list again, and has to wait for the new one, which
            waits for the job. So B does not answer the Master, the Master waits for B, and all
            others wait for the Master.`,
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'reads-once',
      title: 'it reads the list once',
      ends: 'the new list waits for a job',
      expect: {
        deadlock: holds,
        'ring-stopped-for-ever': holds,
        'the-ring-resumes': holds,
      },
      story: [
        {
          when: wants,
          text: prose`The new list can be written once no job reads the old one. No other job begins
            before that.`,
        },
        goesOn,
      ],
    },
    {
      id: 'reentrant-reads',
      title: 'reads are counted',
      ends: 'the job may read again',
      expect: {
        deadlock: holds,
        'ring-stopped-for-ever': holds,
        'the-ring-resumes': holds,
      },
      story: [
        {
          when: wants,
          text: prose`The new list waits for the job. If the job reads the list again, it may,
            because it already has the read lock.`,
        },
        goesOn,
      ],
    },
  ],
};

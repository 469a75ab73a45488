/** Lesson: a job read-locks the member list twice, and a new list arrives in between. */
import {
  RING_STOPPED_FOREVER,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
} from '../../protocol/claims/claim-words.ts';
import { DEADLOCK, RESIZE_WAITS } from '../../protocol/claims/lock-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { DOCUMENT } from '../../../shared/ring-document.ts';
import { replyArrives, RESIZE_STARTS } from '../patterns.ts';

const wants = {
  kind: 'fact',
  node: 'B',
  type: 'wants',
  data: { mode: 'exclusive' },
} as const;

const reads: Beat = {
  when: { kind: 'fact', node: 'B', type: 'holds', data: { mode: 'shared' }, after: RESIZE_STARTS },
  unless: wants,
  text: 'B’s job thread takes the read lock on the list, and holds it until its job ends.',
  label: 'B’s job takes the read lock',
};

const writes: Beat = {
  when: { ...wants, type: 'holds' },
  text: 'B’s second thread now has the write lock, so B’s next job has to wait for the lock.',
  label: 'Now jobs wait for the writer',
  isContext: true,
};

const resumes: Beat = {
  when: { kind: 'deliver', node: 'B', type: 'SYNC', data: { phase: 3 } },
  text: prose`B receives *resume*, because it has written the new list and every member has replied
    to the Master.`,
  label: 'The ring resumes',
  messages: [{ ...replyArrives(2), peer: 'B' }],
};

const NOT_VIOLATED = prose`The job did not read the list again after the new list arrived, so it
  could finish.`;

export const lesson: Lesson = {
  id: 'ring/job-under-lock',
  title: 'A job under the lock',
  concept: 'Recursive read lock deadlock',
  alsoCalled: ['nested read lock', 'writer preference', 'recursive read lock'],
  theme: 'waiting',
  level: 'advanced',
  setting: prose`The Master stops a ring of members, A, B, C and D, to send them a new member
    list. On B, each job holds a read lock on the list while it runs, and a second thread needs
    the write lock to install the new list.`,
  explanation: prose`To keep writers from starving, many read-write locks queue new readers behind a
    waiting writer. A thread that takes the read lock twice can then wait for the writer, which is
    waiting for that thread’s first hold.`,
  reading: {
    title: 'Go, sync.RWMutex',
    url: 'https://github.com/golang/go/blob/88ba64582703cea0d66a098730215554537572de/src/sync/rwmutex.go',
  },
  fix: {
    variant: 'reads-once',
    text: prose`A job now takes the read lock only once. It never waits for the lock while holding
      it, so it always finishes, and the writer goes next.`,
  },
  question: prose`A job is reading the member list when a new list arrives. How long must the new
    list wait?`,
  source: { document: DOCUMENT, where: 'MasterServer' },
  text: [
    prose`A Master assigns jobs to the members A, B, C and D, and sends them a new list when the
      membership changes. B has two threads: one runs jobs, and the other listens to the Master.
      Both use the list, so a lock protects it. A job holds the **read lock** while it runs, so that
      the list cannot change. Writing a new list takes the **write lock**. The writer waits for the
      current job, and no other job may start ahead of it. Otherwise a steady stream of jobs could
      block the new list forever.`,
    prose`Now suppose that a job reads the list twice. Partway through, the job needs to know which
      member owns the next job, so it takes the read lock again. The job already holds that lock, so
      this looks harmless. But if a new list has arrived in between, the second read waits for the
      new list to be written. **And the new list waits for the job.** Neither can continue. B never
      replies, the Master waits for all replies, and so A, C and D stay stopped too.`,
    prose`Some locks count read acquisitions per thread. A thread that is already reading may then
      read again, even if a writer is waiting. The new list waits for the whole job, as it should.
      Better still, read the list only once and keep a copy.`,
  ],
  footnote: prose`In the document, a member has one thread and no lock. We added the second thread,
    and the lock comes from a library published in 2004. Here the new list applies after the last
    job that all members have completed, so no member has to catch up. A later job that is already
    complete may therefore be run again by another member. The lesson *A ring is resized* makes the
    opposite choice.`,
  advice: 'If a lock gives waiting writers priority, do not nest read locks.',
  isOurAdvice: true,
  challenge: prose`In the variant *nested read lock*, find a run in which the new list has
    to wait and the ring still resumes.`,
  goal: {
    variant: 'reads-again',
    by: 'seed',
    shows: [wants],
    keeps: ['deadlock'],
    why: prose`The new list arrived after the second read. The job did not need the lock again, so
      it finished.`,
  },
  seed: 2,
  parameters: [],
  picture: {
    messages: ['SYNC'],
    holds: [{ name: 'writers waiting', part: 'list', path: ['fields', 'writers_waiting'] }],
  },
  claims: [DEADLOCK, RING_STOPPED_FOREVER, THE_RESIZE_BEGINS, THE_RING_RESUMES],
  measures: [RESIZE_WAITS],
  variants: [
    {
      id: 'reads-again',
      title: 'nested read lock',
      kind: 'buggy',
      rule: prose`Partway through, a job takes the read lock a second time, and every request to
        read queues behind a waiting writer.`,
      ends: 'the whole ring is stuck',
      expect: {
        deadlock: sometimes(13),
        'ring-stopped-for-ever': sometimes(13),
        'the-resize-begins': holds,
      },
      story: [
        reads,
        {
          when: wants,
          text: prose`The new list has arrived, but it can be written only when no job is reading
            the old one.`,
          label: 'Writer waits for the job',
        },
        {
          when: { violated: 'deadlock' },
          text: prose`The job’s second read waits for the new list, which waits for the job, so B
            never replies, and the Master and the other members wait too.`,
          soFar: 'The job’s second read waits for the new list, which waits for the job.',
          label: 'Job rereads, behind writer',
          looksBeyond: true,
        },
        writes,
        resumes,
      ],
      otherwise: NOT_VIOLATED,
    },
    {
      id: 'reads-once',
      title: 'single read lock',
      kind: 'fixed',
      rule: prose`A job takes the read lock only once, and every request to read queues behind a
        waiting writer.`,
      ends: 'the new list waits for a job',
      expect: {
        deadlock: holds,
        'ring-stopped-for-ever': holds,
        'the-ring-resumes': holds,
      },
      story: [
        reads,
        {
          when: wants,
          text: prose`The new list can be written once no job is reading the old one, and no other
            job starts before then.`,
          label: 'Writer waits for the job',
        },
        writes,
        resumes,
      ],
    },
    {
      id: 'reentrant-reads',
      title: 'reentrant read lock',
      kind: 'fixed',
      rule: prose`Partway through, a job takes the read lock a second time, which this lock always
        grants to a thread that already holds it.`,
      ends: 'the job may read again',
      expect: {
        deadlock: holds,
        'ring-stopped-for-ever': holds,
        'the-ring-resumes': holds,
      },
      story: [
        reads,
        {
          when: wants,
          text: prose`The new list waits for the job, which may read the list again because it
            already holds the read lock.`,
          label: 'Writer waits for the job',
        },
        writes,
        resumes,
      ],
    },
  ],
};

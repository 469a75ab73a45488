/** Lesson: a member crashes during a resize, which the author calls a "glaring issue". */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  FALSE_SUSPICIONS,
  LIVING_MEMBER_DROPPED,
  RING_STOPPED_FOREVER,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
  TIME_TO_DETECT,
  TWO_MEMBER_LISTS_AT_WORK,
} from '../../protocol/claims/claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { masterServer } from '../../../shared/ring-document.ts';
import { replyArrives, RESUMES, syncsTo } from '../patterns.ts';
import { STOPS_ALL } from '../steps.ts';

const CRASH: Pattern = { kind: 'crash', node: 'A' };

const OTHERS: readonly string[] = ['B', 'C', 'D'];

const crashes: Beat = {
  when: CRASH,
  text: 'A crashes and its connection is reset, but the Master still counts A as a member.',
  label: 'A crashes, unnoticed',
  looksBeyond: true,
};

const noticed: Pattern = { kind: 'fact', type: 'noticed', data: { value: 'A' }, after: CRASH };

const missesCheck: Beat = {
  when: { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 0 }, after: CRASH },
  unless: noticed,
  text: 'The Master publishes a health check, which cannot reach A, so A does not reply.',
  label: 'A misses a health check',
  isContext: true,
  looksBeyond: true,
};

const dropped: Beat = {
  when: noticed,
  text: prose`A has missed several health checks, so the Master drops A and starts a new round
    without it.`,
  label: 'Master drops A',
  messages: syncsTo(OTHERS, 1, noticed),
};

const resumes: Beat = {
  when: {
    kind: 'fact',
    node: 'B',
    type: 'believes',
    data: { value: 'is at work' },
    after: noticed,
  },
  text: 'The others resume and take over those of A’s jobs that have no recorded result.',
  label: 'B, C and D resume without A',
  messages: [...syncsTo(OTHERS, 2, noticed), ...syncsTo(OTHERS, 3, noticed)],
  looksBeyond: true,
};

const allHold = {
  'ring-stopped-for-ever': holds,
  'living-member-dropped': holds,
  'two-member-lists-at-work': holds,
  'the-ring-resumes': holds,
  'the-resize-begins': holds,
};

export const lesson: Lesson = {
  id: 'ring/member-dies',
  title: 'A member crashes',
  concept: 'Failure detection',
  alsoCalled: ['failure detector', 'heartbeat', 'ping', 'health check', 'A member dies'],
  theme: 'membership',
  level: 'intermediate',
  setting: prose`The Master divides jobs among a group of members, the ring, which has A, B and C
    and is about to add D. To change the member list, it sends *stop*, *new list* and *resume*, and
    waits for all four replies after each.`,
  explanation: prose`A crashed process sends nothing, and silence looks the same as slowness. A
    protocol that waits for every reply therefore blocks on a single crash, unless a timeout turns
    the silence into a decision.`,
  reading: {
    title: 'Akka, Phi Accrual Failure Detector',
    url: 'https://github.com/akka/akka/blob/20357ba6614bd98415cb1e76640333db151652aa/akka-docs/src/main/paradox/typed/failure-detector.md',
  },
  fix: {
    variant: 'repaired',
    text: prose`The Master now pings every member, drops one that is silent for a second, and starts
      a new round without it. The timeout is longer than any job, so a member that is merely busy is
      not dropped.`,
  },
  question: 'A member crashes while the ring is being resized. When does the Master notice?',
  source: masterServer('the last paragraph'),
  text: [
    prose`A Master assigns jobs to the members A, B, C and D. To change the member list, it tells
      them all to stop and waits for a reply from each. A crashed member never replies, so one crash
      can stop the whole ring forever. The author calls this “one glaring issue that I didnt have
      time to engineer a solution to”. If A crashes after the resize, the others keep working,
      and only A’s jobs are never run.`,
    prose`The author suggests health checks, “a slow option”, or periodic pings. These are the same
      mechanism at two speeds, and speed has a cost. A member has one thread and replies only
      between jobs. If the Master’s timeout is shorter than a job, the Master drops members that are
      merely busy. They rejoin and are dropped again.`,
    prose`The timeout must therefore cover the longest job plus one health check. Detecting the
      crash is the easier part. The Master must then start a new round without A and reassign those
      of A’s jobs that have no result. The Master must also ensure that A does not continue if A is
      alive after all. See the lesson *A live member is declared dead*.`,
  ],
  footnote: prose`Even in the repaired ring, a job may run twice if its member crashes or is dropped
    before the result is recorded, but the job has only one result.
    The claims in this lesson depend on timing, so they were
    sampled over many seeds, not model-checked.`,
  advice: prose`We can use the health checks to prevent any deadlocks in this protocol. But this
    would be a slow option. So, we can also send periodic pings to all clients to check their
    livelihood.`,
  challenge: prose`In the variant *timeout longer than a job*, crash B as well. Are
    all jobs still run, and by which members?`,
  goal: {
    variant: 'repaired',
    by: 'hand',
    edits: { kinds: ['crash'], at: ['B'] },
    shows: [{ kind: 'crash', node: 'B' }],
    keeps: ['the-ring-resumes'],
    why: prose`C and D ran all remaining jobs. If a round is interrupted, the Master starts another
      with the members that reply.`,
  },
  seed: 4,
  parameters: [],
  claims: [
    RING_STOPPED_FOREVER,
    LIVING_MEMBER_DROPPED,
    TWO_MEMBER_LISTS_AT_WORK,
    THE_RING_RESUMES,
    THE_RESIZE_BEGINS,
  ],
  measures: [TIME_TO_DETECT, FALSE_SUSPICIONS],
  pairs: [
    {
      name: 'pings-are-sooner',
      sentence: 'Pings detect a crashed member sooner than slow health checks do.',
      measure: 'time-to-detect',
      less: 'pings',
      than: 'health-checks',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'nothing',
      title: 'no failure detector',
      kind: 'buggy',
      rule: prose`The Master has no timeouts or health checks, and its socket does not report a
        broken connection.`,
      ends: 'stuck forever',
      expect: {
        ...allHold,
        'ring-stopped-for-ever': sometimes(41),
        'the-ring-resumes': breaks,
      },
      story: [
        STOPS_ALL,
        crashes,
        {
          when: { violated: 'ring-stopped-for-ever' },
          text: prose`B, C and D are stopped, and the Master will wait forever for A’s reply.`,
          label: 'B, C, D stay stopped forever',
          looksBeyond: true,
        },
        {
          when: { ...replyArrives(1), peer: 'C', after: CRASH },
          unless: { ...replyArrives(1), peer: 'A' },
          text: 'C’s reply arrives, but A’s never will, and the Master has no timeout.',
          soFar: 'C’s reply arrives, but A has crashed, and the Master has no timeout.',
          label: 'Waits forever for A’s reply',
          looksBeyond: true,
        },
        {
          when: { ...RESUMES, node: 'B' },
          text: prose`A replied to *stop* and *new list* before it crashed, so the others are told
            to resume.`,
          label: 'A replied in time: B resumes',
          messages: [{ ...replyArrives(2), peer: 'A' }],
          looksBeyond: true,
        },
      ],
      otherwise: prose`A sent its last reply before it crashed, so the others keep working. Only A’s
        jobs are never run.`,
    },
    {
      id: 'health-checks',
      title: 'slow health checks',
      kind: 'fixed',
      rule: 'The Master checks each member once a second, and drops one that is silent for 2 s.',
      ends: 'detected after seconds',
      expect: allHold,
      story: [crashes, missesCheck, dropped, resumes],
    },
    {
      id: 'pings',
      title: 'timeout shorter than a job',
      kind: 'tempting',
      rule: prose`Members answer pings only between jobs, which take up to 450 ms, and the Master
        drops one that is silent for 400 ms.`,
      ends: 'detected quickly, with false alarms',
      expect: {
        ...allHold,
        'living-member-dropped': sometimes(72),
        'two-member-lists-at-work': sometimes(9),
      },
      story: [
        {
          when: { violated: 'living-member-dropped' },
          text: prose`{value} is only busy with a long job and would have replied afterwards, but
            the Master drops it, stops all the others and reassigns its jobs.`,
          soFar: '{value} is only busy with a long job, but the Master drops it.',
          label: 'Busy {value} is dropped',
          looksBeyond: true,
        },
        crashes,
        missesCheck,
        dropped,
        resumes,
      ],
      otherwise: 'No live member was declared dead in this run.',
    },
    {
      id: 'repaired',
      title: 'timeout longer than a job',
      kind: 'fixed',
      rule: prose`The Master pings each member every 200 ms, and drops one that is silent for 1 s,
        which is longer than any job.`,
      ends: 'detected after a second',
      expect: allHold,
      story: [crashes, missesCheck, dropped, resumes],
    },
  ],
};

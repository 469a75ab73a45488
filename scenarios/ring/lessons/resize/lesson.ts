/** Lesson: a fourth member joins, and the Master waits for replies in some or all phases. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  EXECUTED_TWICE,
  JOB_NEVER_RUN,
  MASTER_BELIEVES_ALL_IS_WELL,
  MEMBER_STOPPED_FOREVER,
  RESUMED_MEETS_UNSYNCHRONISED,
  STOPPED_TIME,
  STOPPED_BEFORE_PHASE_2,
  THE_RESIZE_BEGINS,
  TWO_MEMBER_LISTS_AT_WORK,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { masterServer } from '../../../shared/ring-document.ts';
import { RESUMES, syncsTo } from '../patterns.ts';
import {
  begins,
  cuts,
  dropped,
  loses,
  nothingIsLost,
  resends,
  resumes,
  staysStopped,
  waitsForA,
} from './story.ts';

const stopped: Pattern = { kind: 'fact', type: 'believes', data: { value: 'stands still' } };

const nothingLost = 'A’s connection did not break in this run, so no SYNC was lost.';

const allHold = {
  'stopped-before-phase-2': holds,
  'resumed-meets-unsynchronised': holds,
  'two-member-lists-at-work': holds,
  'member-stands-for-ever': holds,
  'master-believes-all-is-well': holds,
  'job-never-run': holds,
  'executed-twice': holds,
  'the-resize-begins': holds,
};

/**
 * Expectations if only the affected members stop. The others keep using the old list, which is
 * harmless and is not checked.
 */
const onlySomeStop = {
  'resumed-meets-unsynchronised': holds,
  'member-stands-for-ever': holds,
  'master-believes-all-is-well': holds,
  'job-never-run': holds,
  'executed-twice': holds,
  'the-resize-begins': holds,
};

export const lesson: Lesson = {
  id: 'ring/resize',
  title: 'A ring is resized',
  concept: 'Stop-the-world rebalancing',
  alsoCalled: ['rebalancing', 'resharding', 'membership change', 'stop the world'],
  theme: 'membership',
  level: 'intermediate',
  setting: prose`The Master divides jobs among the members A, B and C, and D is joining. It sends
    three messages in turn, *stop*, *new list* and *resume*, and a stopped member waits until it is
    told to resume.`,
  explanation: prose`Stopping everyone ensures that no job has two owners, but it makes every member
    depend on every message. If nothing is resent, one lost message leaves some or all of the
    members waiting forever.`,
  reading: {
    title: 'Apache Kafka, Consumer Rebalance Protocol',
    url: 'https://kafka.apache.org/43/operations/consumer-rebalance-protocol/',
  },
  fix: {
    variant: 'repaired-lossy',
    text: prose`The Master now resends each message until the member replies. Messages carry the
      resize’s number, its *epoch*, so a member can recognise a duplicate. A loss then only delays
      the resize.`,
  },
  question: prose`A fourth member joins a ring of three, in three phases. In which phases must the
    Master wait for all replies?`,
  source: masterServer('Protocol Phases'),
  text: [
    prose`Members A, B and C divide numbered jobs among themselves according to a member list, and D
      is about to join. All must use the new list from the same job number onward. Otherwise some
      job has two owners or none. The author’s protocol has three phases, each with a message called
      SYNC. In phase 1, all members stop and report their \`current_job\` to the Master. In phase 2,
      each member finishes its jobs up to the number \`sync_to\` and installs the new list. In phase
      3, the members resume. The Master waits for all replies in every phase. The author calls that
      “a bad way”. He says in one sentence that only phase 1 needs the wait, and in another that
      phases 1 and 2 do.`,
    prose`If no message is lost, waiting in the first phase is indeed enough. But if A’s connection
      breaks and a single SYNC is lost, the protocol fails whether or not the Master waits. *If the
      Master waits* for the reply, it waits forever, and so does the whole ring. *If it does not
      wait*, it does not notice the loss. A then stays stopped forever, or A continues with the old
      list and some jobs run twice. The missing piece is retransmission, which the variant
      *retransmission* adds.`,
    prose`But why should all members stop? Only A gives up jobs, and only D gains any. If these two
      agree, B and C need not stop at all. Real systems work this way. Kafka’s consumers used to
      give up all their work at every change, and now give up only what has to move. Redis Cluster
      moves one of its 16,384 slots at a time, and both sides keep serving requests. Raft does not
      stop either: during a membership change, a decision needs a majority of both the old and the
      new members.`,
  ],
  footnote: prose`The document describes the phases, the messages and their field names. The program
    itself is lost, so the meaning of the names is our interpretation. Jobs and members have
    positions on a circle, and a job belongs to the first member at or after the job’s position.
    \`sync_to\` is the last job that any member has finished. The document does not say how SYNC is
    sent. Here SYNC travels over connections to the members that have subscribed. In variants that
    skip the phase 2 replies, the Master lets up to half a second pass before phase 3.`,
  advice: prose`Only the first phase needs to be managed this way. This only needs to be done up to
    phase 2. Once every server is stopped and synchronized, then the server should resume normal
    operation.`,
  challenge: prose`Waiting only in phase 1 works until a message is lost. In the variant *waits in
    phase 1 only*, drop one message so that a job runs twice.`,
  goal: {
    variant: 'first-only',
    by: 'hand',
    edits: { kinds: ['drop'], most: 1 },
    shows: [{ violated: 'executed-twice' }],
    why: prose`A missed the new list but was told to resume. It continued with jobs that by then
      belonged to D.`,
  },
  seed: 2,
  parameters: [],
  claims: [
    STOPPED_BEFORE_PHASE_2,
    RESUMED_MEETS_UNSYNCHRONISED,
    TWO_MEMBER_LISTS_AT_WORK,
    MEMBER_STOPPED_FOREVER,
    MASTER_BELIEVES_ALL_IS_WELL,
    JOB_NEVER_RUN,
    EXECUTED_TWICE,
    THE_RESIZE_BEGINS,
  ],
  measures: [STOPPED_TIME],
  pairs: [
    {
      name: 'less-standstill',
      sentence: prose`If only the members that lose or gain jobs stop, the ring is stopped for less
        time.`,
      measure: 'stood-still',
      less: 'what-moves',
      than: 'as-written',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'as-written-lossy',
      title: 'waits in all phases; message lost',
      kind: 'buggy',
      rule: prose`The Master waits for all four replies after each message, and never times out or
        resends.`,
      ends: 'stuck forever',
      expect: {
        ...allHold,
        'member-stands-for-ever': sometimes(57),
        'job-never-run': sometimes(57),
      },
      story: [
        begins,
        ...loses,
        staysStopped,
        waitsForA,
        {
          when: { ...RESUMES, node: 'A' },
          text: 'A has received all three messages, and resumes with the others.',
          label: 'Nothing lost: all resume',
          messages: syncsTo(['A'], 2),
          looksBeyond: true,
        },
      ],
      otherwise: nothingLost,
    },
    {
      id: 'the-advice-lossy',
      title: 'waits in phases 1, 2; message lost',
      kind: 'buggy',
      rule: prose`The Master waits for all four replies to *stop* and to *new list*, and never times
        out or resends.`,
      ends: 'stuck forever, perhaps unnoticed',
      expect: {
        ...allHold,
        'member-stands-for-ever': sometimes(57),
        'master-believes-all-is-well': sometimes(13),
        'job-never-run': sometimes(57),
      },
      story: [
        begins,
        ...loses,
        {
          when: { violated: 'master-believes-all-is-well' },
          text: prose`The Master does not wait for replies to SYNC 3, so it believes that the ring
            is running while A stays stopped with its jobs.`,
          label: 'Master thinks all is well',
          looksBeyond: true,
        },
        staysStopped,
        waitsForA,
        nothingIsLost,
      ],
      otherwise: nothingLost,
    },
    {
      id: 'first-only-lossy',
      title: 'waits in phase 1; message lost',
      kind: 'buggy',
      rule: 'The Master waits for all four replies only to *stop*, and never times out or resends.',
      ends: 'two member lists in use',
      expect: {
        ...allHold,
        'resumed-meets-unsynchronised': sometimes(43),
        'two-member-lists-at-work': sometimes(14),
        'member-stands-for-ever': sometimes(43),
        'master-believes-all-is-well': sometimes(17),
        'job-never-run': sometimes(43),
        'executed-twice': sometimes(14),
      },
      story: [
        begins,
        ...loses,
        {
          when: { violated: 'resumed-meets-unsynchronised' },
          text: 'The Master tells all members to resume, although one has not caught up yet.',
          label: '“Resume” is sent too early',
          looksBeyond: true,
        },
        {
          when: { violated: 'two-member-lists-at-work' },
          text: prose`{node} resumes with the list {resource} while a different list is also in use,
            because the new list did not reach every member.`,
          label: 'Two lists are in use',
          looksBeyond: true,
        },
        {
          when: { violated: 'executed-twice' },
          text: prose`A and D have both run {request}, because A’s list assigns it to A and the
            others’ list assigns it to D.`,
          label: 'A and D ran the same job',
          looksBeyond: true,
        },
        staysStopped,
        nothingIsLost,
      ],
      otherwise: nothingLost,
    },
    {
      id: 'what-moves-lossy',
      title: 'incremental rebalancing; message lost',
      kind: 'tempting',
      rule: prose`The Master stops only A and D, whose jobs move, and never resends a message that
        is lost.`,
      ends: 'two of four are stuck forever',
      expect: {
        ...onlySomeStop,
        'member-stands-for-ever': sometimes(57),
        'job-never-run': sometimes(31),
      },
      story: [
        {
          when: { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 1 } },
          text: 'The Master tells only A and D to stop, because jobs move from A to D.',
          label: 'Master stops only A and D',
          looksBeyond: true,
        },
        ...loses,
        {
          when: { violated: 'member-stands-for-ever' },
          text: prose`{node} is never told to resume and waits forever, but B and C never stopped
            and are unaffected.`,
          label: 'Never told to resume',
          looksBeyond: true,
        },
        nothingIsLost,
      ],
      otherwise: nothingLost,
    },
    {
      id: 'repaired-lossy',
      title: 'retransmission; message lost',
      kind: 'fixed',
      rule: prose`The Master resends each message until the member replies, and stores its decisions
        on the server Record.`,
      ends: 'resized anyway',
      expect: allHold,
      story: [
        begins,
        ...loses,
        ...resends,
        {
          when: { ...RESUMES, node: 'A' },
          text: prose`A has the new list and resumes; if A missed a message, the Master resent it
            with the same epoch.`,
          label: 'A resumes with the new list',
        },
        dropped,
      ],
    },
    {
      id: 'as-written',
      title: 'waits in all phases',
      kind: 'correct',
      rule: 'No message is lost, and the Master waits for all four replies after each message.',
      ends: 'resized',
      expect: allHold,
      story: [begins, cuts, resumes],
    },
    {
      id: 'the-advice',
      title: 'waits in phases 1 and 2',
      kind: 'correct',
      rule: prose`No message is lost, and the Master waits for all four replies to *stop* and to
        *new list*.`,
      ends: 'resized',
      expect: allHold,
      story: [begins, cuts, resumes],
    },
    {
      id: 'first-only',
      title: 'waits in phase 1 only',
      kind: 'tempting',
      rule: prose`No message is lost, and the Master waits for replies only to *stop*, then pauses
        briefly before *resume*.`,
      ends: 'resized, thanks to ordered delivery',
      expect: { ...allHold, 'resumed-meets-unsynchronised': sometimes(46) },
      story: [
        begins,
        cuts,
        {
          when: { violated: 'resumed-meets-unsynchronised' },
          text: prose`The Master sends SYNC 3 before every member has caught up, which is harmless
            because each handles SYNC messages one at a time, in order.`,
          label: '“Resume” is sent too early',
          looksBeyond: true,
        },
        resumes,
      ],
    },
    {
      id: 'repaired',
      title: 'retransmission',
      kind: 'fixed',
      rule: prose`No message is lost, but the Master would resend one, and it stores its decisions
        on the server Record.`,
      ends: 'resized',
      expect: allHold,
      story: [begins, cuts, dropped, resumes],
    },
    {
      id: 'what-moves',
      title: 'incremental rebalancing',
      kind: 'correct',
      rule: 'No message is lost, and the Master stops only A and D, whose jobs move.',
      ends: 'resized, and two never stop',
      expect: onlySomeStop,
      story: [
        {
          when: stopped,
          text: prose`Only A and D are told to stop, while B and C keep working because their jobs
            do not move.`,
          label: 'Only A and D stop',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', node: 'A', type: 'believes', data: { value: 'is at work' } },
          text: 'A has reported its progress and resumes, after a stop of only a few messages.',
          label: 'A resumes',
        },
        {
          ...resumes,
          text: 'Phase 3: the Master has told A and D to resume, and D gets some of A’s jobs.',
          label: 'D joins',
        },
      ],
    },
  ],
};

/** A ring gets a fourth member: for whom must everybody wait, and in which phases? */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  EXECUTED_TWICE,
  JOB_NEVER_RUN,
  MASTER_BELIEVES_ALL_IS_WELL,
  MEMBER_STANDS_FOR_EVER,
  RESUMED_MEETS_UNSYNCHRONISED,
  STOOD_STILL,
  STOPPED_BEFORE_PHASE_2,
  THE_RESIZE_BEGINS,
  TWO_MEMBER_LISTS_AT_WORK,
} from '../../../sim-core/protocols/ring/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { masterServer } from '../document.ts';

const begins: Beat = {
  when: { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 1 } },
  text: prose`Phase 1. The Master tells the members to stop. Each has one thread, so it finishes its
    job first, and then says how far it is.`,
};

const cuts: Beat = {
  when: { kind: 'fact', node: 'Master', type: 'believes', data: { about: 'sync_to' } },
  text: prose`Phase 2. All have stopped. For jobs up to where the fastest member is, the old list
    holds, and for all later ones the new list. Members that are behind have to catch up, and the
    others stand still meanwhile.`,
};

const goesOn: Beat = {
  when: { kind: 'fact', node: 'D', type: 'believes', data: { value: 'is at work' } },
  text: 'Phase 3. All go on, and D gets some of the jobs that were A’s.',
};

function lost(phase: number, text: string): Beat {
  return { when: { kind: 'lose', node: 'A', type: 'SYNC', data: { phase } }, text };
}

/** One of them, and which is luck. */
const loses: readonly Beat[] = [
  lost(
    1,
    prose`The connection between the Master and A breaks, and SYNC 1 is lost. A does not know of the
      resize.`,
  ),
  lost(
    2,
    prose`The connection between the Master and A breaks, and SYNC 2 is lost. A does not get the new
      list.`,
  ),
  lost(
    3,
    prose`The connection between the Master and A breaks, and SYNC 3 is lost. A is not told to
    go on.`,
  ),
];

const standsForEver: Beat = {
  when: { violated: 'member-stands-for-ever' },
  text: prose`A member has stopped, and is never told to go on. No member asks, and the Master does
    not repeat its messages.`,
};

/** Only if the viewer lets one die. */
const leavesOut: Beat = {
  when: { kind: 'fact', type: 'noticed', after: { kind: 'crash' } },
  text: prose`A member has not answered for a second. The Master gives it up, and begins a new round
    without it. The others take over its jobs.`,
};

const stands: Pattern = { kind: 'fact', type: 'believes', data: { value: 'stands still' } };

const nothingLost = 'A’s connection did not break this time, so no SYNC was lost.';

const well = {
  'stopped-before-phase-2': holds,
  'resumed-meets-unsynchronised': holds,
  'two-member-lists-at-work': holds,
  'member-stands-for-ever': holds,
  'master-believes-all-is-well': holds,
  'job-never-run': holds,
  'executed-twice': holds,
  'the-resize-begins': holds,
};

/** Who is not concerned works on by its old list, and no harm is done: nothing is asked of that. */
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
  alsoCalled: ['rebalancing', 'resharding', 'membership change', 'stop the world'],
  theme: 'membership',
  question: prose`A fourth member joins a ring of three. In which phases must the Master wait for
    all answers?`,
  source: masterServer('Protocol Phases'),
  text: [
    prose`A, B and C share numbered jobs by a list of members, and D is to join them. All must
      change to the new list at the same job. Else some job has two owners, or none. The author’s
      protocol has three phases, each with a message called SYNC. In phase 1, all members stop and
      tell the Master their \`current_job\`. In phase 2, each finishes its jobs up to \`sync_to\`,
      and takes the new list. In phase 3, they go on. The Master waits for all answers in each
      phase. The author calls that “a bad way”: it is needed only in the first phase, or in the
      first two.`,
    prose`As long as no message is lost, even the first phase is enough. But if A’s connection
      breaks and a single SYNC is lost, it goes wrong either way. *If the Master waits* for the
      answer, it waits for ever, and so does the whole ring. *If it does not wait*, it does not
      notice. Then A stands still for ever, or it works on by the old list, and jobs are run twice.
      What is missing is that the Master repeats its message. The *repaired* Master does.`,
    prose`But why should all members stop? Only A gives jobs away, and only D gets any. If these two
      agree, B and C need not stop at all. Real systems do it that way. Kafka’s consumers used to
      give up all their work at every change, and now give up only what has to move. Redis Cluster
      moves one of its 16 384 slots at a time, and both sides answer requests meanwhile. Raft does
      not stop either: while its members change, a decision needs a majority of the old members and
      a majority of the new ones.`,
  ],
  footnote: prose`The document describes the phases, the messages and the names in them. The program
    itself is lost, so what the names mean is our reading. Jobs and members have places on a circle,
    and a job belongs to the first member at or after its place. \`sync_to\` is the last job that
    any member has finished. The document does not say how SYNC is sent: here it goes over
    connections, to members that have subscribed. A Master that does not wait for answers in phase 2
    waits for up to half a second instead.`,
  advice: prose`Only the first phase needs to be managed this way. This only needs to be done up to
    phase 2. Once every server is stopped and synchronized, then the server should resume normal
    operation.`,
  challenge: prose`With *waits in 1 only*, all goes well as long as no message is lost. Lose one
    message, so that a job is run twice.`,
  goal: {
    variant: 'first-only',
    by: 'hand',
    shows: [{ violated: 'executed-twice' }],
    why: prose`A did not get the new list, but it was told to go on. So it went on with jobs that
      belonged to D by then.`,
  },
  seed: 2,
  parameters: [],
  picture: { messages: ['SYNC'] },
  claims: [
    STOPPED_BEFORE_PHASE_2,
    RESUMED_MEETS_UNSYNCHRONISED,
    TWO_MEMBER_LISTS_AT_WORK,
    MEMBER_STANDS_FOR_EVER,
    MASTER_BELIEVES_ALL_IS_WELL,
    JOB_NEVER_RUN,
    EXECUTED_TWICE,
    THE_RESIZE_BEGINS,
  ],
  measures: [STOOD_STILL],
  pairs: [
    {
      name: 'less-standstill',
      sentence: prose`If only members stop that give away or get jobs, the ring stands still for
        less time.`,
      measure: 'stood-still',
      less: 'what-moves',
      than: 'as-written',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'as-written-lossy',
      title: 'waits in 1, 2 and 3; a SYNC is lost',
      ends: 'stuck for ever',
      expect: {
        ...well,
        'member-stands-for-ever': sometimes(57),
        'job-never-run': sometimes(57),
      },
      story: [begins, ...loses, standsForEver],
      otherwise: nothingLost,
    },
    {
      id: 'the-advice-lossy',
      title: 'waits in 1 and 2; a SYNC is lost',
      ends: 'stuck for ever, perhaps unnoticed',
      expect: {
        ...well,
        'member-stands-for-ever': sometimes(57),
        'master-believes-all-is-well': sometimes(13),
        'job-never-run': sometimes(57),
      },
      story: [
        begins,
        ...loses,
        {
          when: { violated: 'master-believes-all-is-well' },
          text: prose`The Master does not wait for answers to SYNC 3. It believes that the ring is
            at work, but A stands still with its jobs.`,
        },
        standsForEver,
      ],
      otherwise: nothingLost,
    },
    {
      id: 'first-only-lossy',
      title: 'waits in 1 only; a SYNC is lost',
      ends: 'members work by two lists',
      expect: {
        ...well,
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
          text: 'The Master tells all to go on, although a member has not caught up yet.',
        },
        {
          when: { violated: 'two-member-lists-at-work' },
          text: prose`A member gets SYNC 3, and goes on by the old list, because it has no other.
            The others work by the new one.`,
        },
        {
          when: { violated: 'executed-twice' },
          text: prose`By A’s list this job belongs to A, and by the others’ list to D. Both have run
            it.`,
        },
        standsForEver,
      ],
      otherwise: nothingLost,
    },
    {
      id: 'what-moves-lossy',
      title: 'only A and D stop; a SYNC is lost',
      ends: 'two of four are stuck for ever',
      expect: {
        ...onlySomeStop,
        'member-stands-for-ever': sometimes(57),
        'job-never-run': sometimes(31),
      },
      story: [
        {
          when: { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 1 } },
          text: 'The Master tells only A and D to stop: A gives jobs away, and D gets them.',
        },
        ...loses,
        {
          when: { violated: 'member-stands-for-ever' },
          text: prose`This member waits for ever as well. But B and C have never stopped, and do not
            notice.`,
        },
      ],
      otherwise: nothingLost,
    },
    {
      id: 'repaired-lossy',
      title: 'repaired; a SYNC is lost',
      ends: 'resized all the same',
      expect: well,
      story: [
        begins,
        ...loses,
        {
          when: { kind: 'fact', node: 'A', type: 'believes', data: { value: 'is at work' } },
          text: prose`A has the new list, and goes on. If it had missed a message, the Master has
            repeated it, with the number of this round.`,
        },
        leavesOut,
      ],
    },
    {
      id: 'as-written',
      title: 'waits in 1, 2 and 3',
      ends: 'resized',
      expect: well,
      story: [begins, cuts, goesOn],
    },
    {
      id: 'the-advice',
      title: 'waits in 1 and 2',
      ends: 'resized',
      expect: well,
      story: [begins, cuts, goesOn],
    },
    {
      id: 'first-only',
      title: 'waits in 1 only',
      ends: 'resized, but only by luck',
      expect: { ...well, 'resumed-meets-unsynchronised': sometimes(46) },
      story: [
        begins,
        cuts,
        {
          when: { violated: 'resumed-meets-unsynchronised' },
          text: prose`The Master sends SYNC 3 while a member is still catching up. That does no
            harm: the member handles one SYNC after the other, in the right order.`,
        },
        goesOn,
      ],
    },
    {
      id: 'repaired',
      title: 'repaired',
      ends: 'resized, whatever happens',
      expect: well,
      story: [begins, cuts, leavesOut, goesOn],
    },
    {
      id: 'what-moves',
      title: 'only A and D stop',
      ends: 'resized, and two never stop',
      expect: onlySomeStop,
      story: [
        {
          when: stands,
          text: prose`Only A and D are told to stop. B and C work on, because their jobs stay where
            they are.`,
        },
        {
          when: { kind: 'fact', node: 'A', type: 'believes', data: { value: 'is at work' } },
          text: prose`A has told the Master how far it is, and goes on. It stood still only for a
            few messages.`,
        },
        goesOn,
      ],
    },
  ],
};

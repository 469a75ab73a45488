/** Lesson: the last message of a resize is lost. */
import {
  MASTER_BELIEVES_ALL_IS_WELL,
  MEMBER_STOPPED_FOREVER,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { masterServer } from '../../../shared/ring-document.ts';
import { replyArrives, RESUMES } from '../patterns.ts';
import { STOPS_ALL } from '../steps.ts';

const released = { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 3 } } as const;
const loss = { kind: 'lose', node: 'A', type: 'SYNC', data: { phase: 3 } } as const;

const before: readonly Beat[] = [
  {
    when: released,
    text: 'The Master believes that all members have the new list, and sends *resume*.',
    label: 'Master tells all to resume',
  },
  {
    when: loss,
    text: 'A’s connection breaks, and the *resume* in flight to A is lost.',
    label: '“Resume” to A is lost',
    looksBeyond: true,
  },
];

const NOT_LOST = 'A’s connection did not break in this run. All members were told to resume.';

const allHold = {
  'member-stands-for-ever': holds,
  'master-believes-all-is-well': holds,
  'the-ring-resumes': holds,
  'the-resize-begins': holds,
};

export const lesson: Lesson = {
  id: 'ring/lost-release',
  title: 'The last message of a resize',
  concept: 'Two Generals’ Problem',
  alsoCalled: ['lost wake-up', 'two generals', 'last acknowledgement', 'The last message is lost'],
  theme: 'membership',
  level: 'beginner',
  setting: prose`The Master has stopped the members A, B, C and D to change the member list, and
    each waits until it is told to resume. A broken connection reconnects at once, but loses the
    message in flight.`,
  explanation: prose`Every protocol has a last message, and its sender cannot know that it arrived.
    Over a lossy link, two nodes can therefore never be sure to act together. They can only repeat a
    message until it is acknowledged.`,
  reading: {
    title: 'Wikipedia, Two Generals’ Problem',
    url: "https://en.wikipedia.org/wiki/Two_Generals'_Problem",
  },
  fix: {
    variant: 'repeated',
    text: prose`The Master now resends *resume* until each member acknowledges it, and a duplicate
      is harmless. The members may not resume at the same moment, but each resumes as soon as one
      copy gets through.`,
  },
  question:
    'The Master tells all members to resume, but the message to member A is lost. Will the Master notice?',
  source: masterServer('phase 3, and the advice below it'),
  text: [
    prose`A Master assigns jobs to the members A, B, C and D. To change the member list, it sends
      SYNC 1 (stop), SYNC 2 (the new list) and SYNC 3 (resume). What can go wrong with the last one?
      In the protocol as written, the Master also waits for replies to SYNC 3. If A misses the
      message, the Master waits forever while the others keep working. The author advises not
      waiting for these replies. Then the Master believes that the ring is running, A stays stopped
      with its jobs, and *no one notices*.`,
    prose`The advice is partly right: no member needs to wait for these replies. But the Master must
      read the replies. In our repaired protocol, the Master returns to normal operation and keeps
      resending SYNC 3 to members that have not replied. Resending is safe because the message
      carries its round’s epoch. A member that has already resumed just replies again.`,
    prose`The Master cannot roll back at this point. As soon as one member is told to resume, it
      uses the new list. If the Master aborted now, members would use two different lists.`,
  ],
  advice: prose`Only the first phase needs to be managed this way. This only needs to be done up to
    phase 2.`,
  challenge: prose`In the variant *retransmit until acknowledged*, drop the second *resume* to A as
    well. How many times can it be lost before a job is skipped?`,
  goal: {
    variant: 'repeated',
    by: 'hand',
    edits: { kinds: ['drop', 'reset'] },
    shows: [{ ...loss, nth: 2 }],
    keeps: ['the-ring-resumes'],
    why: prose`Any number of times: the Master resends *resume* until A replies. If A is silent for
      too long, the next round starts without A.`,
  },
  seed: 1,
  parameters: [],
  claims: [
    MEMBER_STOPPED_FOREVER,
    MASTER_BELIEVES_ALL_IS_WELL,
    THE_RING_RESUMES,
    THE_RESIZE_BEGINS,
  ],
  variants: [
    {
      id: 'as-written',
      title: 'wait for acks, never resend',
      kind: 'buggy',
      rule: prose`The Master sends *resume* once and waits for acknowledgements, and no node has a
        timeout.`,
      ends: 'A stays stopped, and the Master waits',
      expect: {
        ...allHold,
        'member-stands-for-ever': sometimes(50),
        'the-ring-resumes': sometimes(50),
      },
      story: [
        STOPS_ALL,
        ...before,
        {
          when: { violated: 'member-stands-for-ever' },
          text: prose`A stays stopped, and the Master waits for A’s reply without resending its
            message, so neither makes progress.`,
          label: 'A stays stopped forever',
          looksBeyond: true,
        },
        {
          when: { ...replyArrives(3), nth: 3, after: loss },
          text: 'B, C and D have resumed and replied, but A’s reply never comes.',
          soFar: 'B, C and D have resumed and replied, but the Master still waits for A.',
          label: 'Waits forever for A’s ack',
          looksBeyond: true,
        },
        {
          when: { ...RESUMES, node: 'A' },
          text: 'The message arrives, and A resumes.',
          label: 'A resumes',
        },
      ],
      otherwise: NOT_LOST,
    },
    {
      id: 'the-advice',
      title: 'fire and forget',
      kind: 'tempting',
      rule: prose`The Master sends *resume* once and does not wait for acknowledgements, and no node
        has a timeout.`,
      ends: 'A stays stopped, and no one notices',
      expect: {
        ...allHold,
        'member-stands-for-ever': sometimes(50),
        'master-believes-all-is-well': sometimes(50),
        'the-ring-resumes': sometimes(50),
      },
      story: [
        STOPS_ALL,
        ...before,
        {
          when: { violated: 'master-believes-all-is-well' },
          text: prose`The Master finishes without waiting for the replies, so it will not notice
            that A’s is missing.`,
          label: 'Master thinks all is well',
          looksBeyond: true,
        },
      ],
      otherwise: NOT_LOST,
    },
    {
      id: 'repeated',
      title: 'retransmit until acknowledged',
      kind: 'fixed',
      rule: 'The Master resends *resume* every 100 ms to each member that has not acknowledged it.',
      ends: 'all resume',
      expect: allHold,
      story: [
        ...before,
        {
          when: { ...released, peer: 'A', after: loss },
          text: 'A has not replied after 100 ms, so the Master resends *resume*.',
          label: 'Master resends “resume”',
        },
        {
          when: { kind: 'fact', node: 'A', type: 'believes', data: { value: 'is at work' } },
          text: 'A resumes.',
          label: 'A resumes',
        },
      ],
    },
  ],
};

/** The last message of a resize is lost: who waits for an answer to it? */
import {
  MASTER_BELIEVES_ALL_IS_WELL,
  MEMBER_STANDS_FOR_EVER,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
} from '../../../sim-core/protocols/ring/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { masterServer } from '../document.ts';

const released = { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 3 } } as const;
const loss = { kind: 'lose', node: 'A', type: 'SYNC', data: { phase: 3 } } as const;

const before: readonly Beat[] = [
  {
    when: released,
    text: 'All members have stopped, and all have the new list. The Master sends SYNC 3: go on.',
  },
  {
    when: loss,
    text: 'A’s connection breaks, and the SYNC 3 that was on its way to A is lost.',
  },
];

const heldThisTime = 'A’s connection did not break this time. All were told to go on.';

const well = {
  'member-stands-for-ever': holds,
  'master-believes-all-is-well': holds,
  'the-ring-resumes': holds,
  'the-resize-begins': holds,
};

export const lesson: Lesson = {
  id: 'ring/lost-release',
  title: 'The last message of a resize',
  alsoCalled: ['lost wake-up', 'two generals', 'last acknowledgement', 'The last message is lost'],
  theme: 'membership',
  question: 'The Master says “go on”, but the message to A is lost. Will the Master notice?',
  source: masterServer('phase 3, and the advice below it'),
  text: [
    prose`A Master shares out jobs among the members A, B, C and D. To change the list of members it
      sends SYNC 1 (stop), SYNC 2 (the new list) and SYNC 3 (go on). What can go wrong with the last
      one? In the protocol as written, the Master waits for answers to SYNC 3, too. If A has not got
      the message, the Master waits for ever, but the others work on. The author’s advice is not to
      wait for these answers. Then the Master believes that the ring is at work, A stands still with
      its jobs, and *no one notices*.`,
    prose`The advice is partly right: no member has to wait for these answers. But the Master must
      read them. In our repaired protocol, the Master goes back to normal work, and keeps sending
      SYNC 3 to members that have not answered. That is safe, because the message has the number of
      its round. A member that has already gone on only answers again.`,
    prose`The Master cannot go back at this point. Once the first member has been told to go on, it
      works by the new list. If the Master gave up now, members would work by two different lists.`,
  ],
  advice: prose`Only the first phase needs to be managed this way. This only needs to be done up to
    phase 2.`,
  challenge: prose`With *says it again*, lose the second SYNC 3 to A as well. How often can it be
    lost before a job is not run?`,
  goal: {
    variant: 'repeated',
    by: 'hand',
    shows: [{ ...loss, nth: 2 }],
    keeps: ['the-ring-resumes'],
    why: prose`As often as you like: the Master repeats it until A answers. If A does not answer for
      too long, the next round begins without it.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['SYNC'] },
  claims: [
    MEMBER_STANDS_FOR_EVER,
    MASTER_BELIEVES_ALL_IS_WELL,
    THE_RING_RESUMES,
    THE_RESIZE_BEGINS,
  ],
  variants: [
    {
      id: 'as-written',
      title: 'waits for answers',
      ends: 'A stands still, and the Master waits',
      expect: {
        ...well,
        'member-stands-for-ever': sometimes(50),
        'the-ring-resumes': sometimes(50),
      },
      story: [
        ...before,
        {
          when: { violated: 'member-stands-for-ever' },
          text: prose`A stands still. The Master waits for A’s answer, and does not repeat its
            message. So neither goes on.`,
        },
      ],
      otherwise: heldThisTime,
    },
    {
      id: 'the-advice',
      title: 'does not wait',
      ends: 'A stands still, and no one notices',
      expect: {
        ...well,
        'member-stands-for-ever': sometimes(50),
        'master-believes-all-is-well': sometimes(50),
        'the-ring-resumes': sometimes(50),
      },
      story: [
        ...before,
        {
          when: { violated: 'master-believes-all-is-well' },
          text: prose`The Master has finished. If it had read the answers, it would have seen that
            one of the four is missing.`,
        },
      ],
      otherwise: heldThisTime,
    },
    {
      id: 'repeated',
      title: 'says it again',
      ends: 'all go on',
      expect: well,
      story: [
        ...before,
        {
          when: { ...released, peer: 'A', after: loss },
          text: prose`A has not answered. After 100 ms the Master sends SYNC 3 again, with the same
            number.`,
        },
        {
          when: { kind: 'fact', node: 'A', type: 'believes', data: { value: 'is at work' } },
          text: 'A goes on.',
        },
      ],
    },
  ],
};

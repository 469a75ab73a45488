/** Rounds without a number: an answer that is late counts for the next question. */
import {
  EXECUTED_TWICE,
  RESUMED_MEETS_UNSYNCHRONISED,
  STOPPED_BEFORE_PHASE_2,
  SYNC_TO_BELOW_DONE,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
  TWO_MEMBER_LISTS_AT_WORK,
} from '../../../sim-core/protocols/ring/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { masterServer } from '../document.ts';
import { LIST } from '../pictures.ts';

const well = {
  'stopped-before-phase-2': holds,
  'sync_to-below-done': holds,
  'resumed-meets-unsynchronised': holds,
  'two-member-lists-at-work': holds,
  'executed-twice': holds,
  'the-ring-resumes': holds,
  'the-resize-begins': holds,
};

const halfInstalled: readonly Beat[] = [
  {
    when: { kind: 'lose', node: 'A', type: 'SYNC', data: { phase: 2 } },
    text: prose`SYNC 2 is lost on its way to A. So A still has the old list, and the others get the
      new one.`,
  },
  {
    when: { violated: 'two-member-lists-at-work' },
    text: 'The Master gave up, and told all to go on. Each member does, by the list that it has.',
  },
];

const secondRound = {
  kind: 'send',
  node: 'Master',
  type: 'SYNC',
  data: { phase: 1, epoch: 2 },
} as const;
const answerArrives = { kind: 'deliver', node: 'Master', peer: 'A', type: 'SYNC' } as const;

export const lesson: Lesson = {
  id: 'ring/stale-ack',
  title: 'An answer that takes a second',
  alsoCalled: [
    'epoch',
    'fencing token',
    'generation number',
    'stale acknowledgement',
    'late reply',
    'An old answer counts for a new question',
  ],
  theme: 'membership',
  question: prose`The Master got no answer in time, and asks again. Now an answer comes. To which
    question is it?`,
  source: masterServer('Protocol UML Diagram'),
  text: [
    prose`To change the list of members, the Master sends SYNC 1 (stop), and waits until all have
      answered. So that it does not wait for ever, it could give up after a second, tell all members
      to go on, and begin again a little later. But a late answer may still be on its way. It says
      that A has stopped after job 9, for example. That was true when A sent it. Since then A was
      told to go on, and has done more jobs.`,
    prose`A SYNC message has a name and a phase, and nothing that tells one round from the next. So
      the old answer counts for the new question: the Master believes that A has stopped after job
      9, and gives later jobs to others. Those that A has already done are run again. A Master that
      only counts answers makes another mistake: if one answer arrives twice, it goes on while a
      member is still at work.`,
    prose`The usual solution is a number for each round, an *epoch*, in every message, both ways.
      But that is not enough. If SYNC 2, with the new list, does not reach A, and the Master gives
      up and tells all to go on, members work by two lists. So a member must not use the new list
      before it is told to go on, and it must ignore a SYNC with an old number.`,
    prose`The variant *an epoch, over two rounds* shows the fix. D joins and leaves again, and A’s
      answer from round 1 arrives in round 2. Only its epoch tells the Master to ignore it. In *an
      epoch, and its rules* the Master repeats its question and needs just one round, so no answer
      from an old round exists there.`,
  ],
  footnote: prose`Over one connection, answers arrive in order. But if the author’s client gets no
    answer, it closes its connection, and sends again over a new one. So here each answer may take
    any time. In one case of three, A’s answer comes about a second late, and in one of three it
    comes twice. Where the Master can give up, one SYNC 2 in four is lost on its way to A. In
    *an epoch, over two rounds* a script delays A’s first answer in every run instead. With
    all four members, the repaired ring was checked with many seeds; with two, in all its states.`,
  advice: prose`If that fails, then it will reset its connection to the server and poll again up to a set
    number of times.`,
  challenge: prose`With *a time-out, no number*, find a run in which members work by two lists.
    Which message was lost?`,
  goal: {
    variant: 'no-number',
    by: 'seed',
    shows: [{ violated: 'two-member-lists-at-work' }],
    why: prose`SYNC 2 did not reach A. Then the Master gave up, and told all to go on, and that did
      reach A. So each member went on by the list that it had.`,
  },
  seed: 127,
  parameters: [],
  picture: { messages: ['SYNC'], holds: [LIST] },
  claims: [
    STOPPED_BEFORE_PHASE_2,
    SYNC_TO_BELOW_DONE,
    RESUMED_MEETS_UNSYNCHRONISED,
    TWO_MEMBER_LISTS_AT_WORK,
    EXECUTED_TWICE,
    THE_RING_RESUMES,
    THE_RESIZE_BEGINS,
  ],
  variants: [
    {
      id: 'no-number',
      title: 'a time-out, no number',
      ends: 'jobs are run twice',
      // Whether a round is given up while one still catches up is not asked: it is, once in 1,000.
      expect: {
        'stopped-before-phase-2': sometimes(10),
        'sync_to-below-done': sometimes(10),
        'two-member-lists-at-work': sometimes(24),
        'executed-twice': sometimes(33),
        'the-ring-resumes': holds,
        'the-resize-begins': holds,
      },
      story: [
        {
          when: { kind: 'send', node: 'A', type: 'SYNC', data: { phase: 1 } },
          text: 'A has stopped, and says how far it is.',
        },
        {
          when: { kind: 'step', node: 'Master', enters: 'givingUp' },
          text: prose`After a second, an answer is still missing. The Master gives up, tells all to
            go on, and will soon begin again.`,
        },
        {
          when: { violated: 'stopped-before-phase-2' },
          text: prose`The old answer has arrived, and the Master counts it for its new question. It
            believes that all have stopped, but A is at work.`,
        },
        {
          when: { violated: 'sync_to-below-done' },
          text: 'The new list is for jobs that A has already done since its old answer.',
        },
        ...halfInstalled,
        {
          when: { violated: 'executed-twice' },
          text: 'A job has been run twice, by two members. Neither could know of the other one.',
        },
      ],
      otherwise: prose`No old answer came at the wrong moment this time, and no member kept an old
        list.`,
    },
    {
      id: 'any-answer',
      title: 'counts any answer',
      ends: 'goes on too early',
      expect: {
        ...well,
        'stopped-before-phase-2': sometimes(12),
        'resumed-meets-unsynchronised': sometimes(28),
        'two-member-lists-at-work': sometimes(1),
      },
      story: [
        {
          when: { kind: 'duplicate', node: 'Master', type: 'SYNC' },
          text: 'An answer from A arrives twice.',
        },
        {
          when: { violated: 'stopped-before-phase-2' },
          text: prose`The Master has counted four answers, and believes that all have stopped. But
            two of them are from A.`,
        },
        {
          when: { violated: 'resumed-meets-unsynchronised' },
          text: prose`The same happens in the next phase: the Master tells all to go on before a
            member has caught up.`,
        },
      ],
      otherwise: 'That did no harm this time.',
    },
    {
      id: 'number-alone',
      title: 'an epoch, and nothing else',
      ends: 'members work by two lists',
      expect: {
        ...well,
        'two-member-lists-at-work': sometimes(24),
        'executed-twice': sometimes(23),
      },
      story: [
        ...halfInstalled,
        {
          when: { violated: 'executed-twice' },
          text: 'By A’s list this job belongs to A, and by D’s list to D. Both have run it.',
        },
      ],
      otherwise: 'A got the new list in time.',
    },
    // The page offers the first variant without a violation as the fix.
    {
      id: 'two-rounds',
      title: 'an epoch, over two rounds',
      ends: 'the old answer is ignored',
      expect: well,
      story: [
        {
          when: { kind: 'send', node: 'A', type: 'SYNC', data: { phase: 1, epoch: 1 } },
          text: prose`A has stopped for round 1, in which D joins. This answer takes more than a
            second, so the Master asks again, and A answers again.`,
        },
        {
          when: secondRound,
          text: 'D leaves again, so the Master begins round 2. Its SYNC 1 to A is delayed.',
        },
        {
          when: { ...answerArrives, data: { phase: 1, epoch: 1 }, after: secondRound },
          text: prose`A’s old answer arrives, and says that A has stopped. It has epoch 1, so the
            Master does not count it for round 2.`,
        },
        {
          when: { ...answerArrives, data: { phase: 1, epoch: 2 } },
          text: 'This answer has epoch 2: A has now stopped for this round.',
        },
      ],
    },
    {
      id: 'epoch',
      title: 'an epoch, and its rules',
      ends: 'resized in one round',
      expect: well,
      story: [
        {
          when: { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 1 } },
          text: 'Each SYNC has the number of its round, and so has each answer.',
        },
        {
          when: { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 1 }, nth: 5 },
          text: prose`Members that have not answered are asked again, in the same round. An answer
            that arrives twice counts once.`,
        },
        {
          when: { kind: 'fact', node: 'D', type: 'believes', data: { value: 'is at work' } },
          text: 'All members have the new list, and go on.',
        },
      ],
    },
  ],
};

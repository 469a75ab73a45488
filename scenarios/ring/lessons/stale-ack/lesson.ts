/** Lesson: without round numbers, a late reply is counted for the next request. */
import {
  EXECUTED_TWICE,
  RESUMED_MEETS_UNSYNCHRONISED,
  STOPPED_BEFORE_PHASE_2,
  SYNC_TO_BELOW_DONE,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
  TWO_MEMBER_LISTS_AT_WORK,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { masterServer } from '../../../shared/ring-document.ts';
import { LIST } from '../diagram.ts';
import { EPOCH_LABELS } from '../labels.ts';
import { RESIZE_STARTS, RESUMES, syncsTo } from '../patterns.ts';

const allHold = {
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
    text: prose`The new list for A is lost, so A keeps the list that it has while the others get the
      new one.`,
    label: 'A’s new list is lost',
    looksBeyond: true,
  },
  {
    when: { violated: 'two-member-lists-at-work' },
    text: 'The Master timed out and told all members to resume, so each uses its own list.',
    label: 'Two lists are in use',
    looksBeyond: true,
  },
];

const givesUp = { kind: 'step', node: 'Master', enters: 'givingUp' } as const;

const numbered: Beat = {
  when: RESIZE_STARTS,
  text: 'Every SYNC and every reply carries its round number.',
  label: 'Every SYNC carries an epoch',
};

const secondRound = {
  kind: 'send',
  node: 'Master',
  type: 'SYNC',
  data: { phase: 1, epoch: 2 },
} as const;
const replyArrives = { kind: 'deliver', node: 'Master', peer: 'A', type: 'SYNC' } as const;

export const lesson: Lesson = {
  id: 'ring/stale-ack',
  title: 'A reply that takes a second',
  concept: 'Epoch numbers',
  alsoCalled: [
    'epoch',
    'fencing token',
    'generation number',
    'stale acknowledgement',
    'late reply',
    'An old reply counts for a new request',
    'An answer that takes a second',
  ],
  theme: 'membership',
  level: 'advanced',
  setting: prose`In each round, the Master tells the members A, B and C and the newcomer D to
    stop, and needs their replies before it changes the member list. A’s replies can be
    duplicated, or delayed by more than a second.`,
  explanation: prose`A timeout does not recall the messages in flight. If all rounds use the same
    messages, a late reply from an abandoned round passes for a current one, although what it
    reports is no longer true.`,
  reading: {
    title: 'Ongaro, Consensus: Bridging Theory and Practice, Raft basics (terms)',
    url: 'https://github.com/ongardie/dissertation/blob/42841d17fe814dbc5d077428ba3fffb88fd91422/basicraft/consensus.tex',
  },
  fix: {
    variant: 'two-rounds',
    text: prose`Every request and reply now carries its round’s number, the epoch, and the Master
      ignores a reply from an earlier epoch. Members also keep the old list until they are told to
      resume.`,
  },
  question: prose`The Master times out and sends its request again. Now a reply arrives. Is that the
    reply to the first request or the second?`,
  source: masterServer('Protocol UML Diagram'),
  text: [
    prose`To change the member list, the Master sends SYNC 1 (stop) and waits for all replies. To
      avoid waiting forever, the Master could time out after a second, tell all members to resume,
      and retry a little later. But a late reply may still be in flight. The reply might say that
      member A stopped after job 9, which was true at the time. Since then, A has resumed and run
      more jobs.`,
    prose`A SYNC message has a name and a phase, but nothing that identifies its round. The old
      reply is therefore counted for the new request. The Master believes that A stopped after job 9
      and reassigns the later jobs, so those that A has already completed run again. A Master that
      only counts replies has another bug: if one reply is duplicated, it proceeds while a member is
      still working.`,
    prose`The standard fix is a round number, or *epoch*, in every request and reply. But that is
      not enough. If SYNC 2, with the new list, does not reach A, and the Master times out and
      resumes everyone, members use two different lists. So a member must not use the new list until
      it is told to resume, and it must ignore a SYNC with an old epoch.`,
    prose`The variant *epochs, over two rounds* shows the fix. D joins and leaves again, and A’s
      reply from round 1 arrives in round 2. Only the epoch tells the Master to ignore that reply.
      In the variant *epochs with retransmission*, the Master resends its request and needs just one
      round, so there is no reply from an earlier round.`,
  ],
  footnote: prose`On one connection, replies arrive in order. But when the author’s client gets no
    reply, it closes its connection and resends on a new one, so here each reply may take any amount
    of time. One in three of A’s replies is about a second late, and one in three is duplicated. In
    the variants where the Master can time out, one in four SYNC 2 messages to A is lost. In the
    variant *epochs, over two rounds*, a script instead delays A’s first reply in every run. The
    repaired ring was sampled over many seeds with all four members, and model-checked with two.`,
  advice: prose`If that fails, then it will reset its connection to the server and poll again up to
    a set number of times.`,
  challenge: prose`In the variant *timeout without epochs*, find a run in which members use two
    different lists. Which message was lost?`,
  goal: {
    variant: 'no-number',
    by: 'seed',
    shows: [{ violated: 'two-member-lists-at-work' }],
    why: prose`SYNC 2 did not reach A. The Master then timed out and told all members to resume, and
      that message did reach A. Each member resumed with the list that it had.`,
  },
  seed: 127,
  parameters: [],
  picture: { holds: [LIST], labels: EPOCH_LABELS },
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
      title: 'timeout without epochs',
      kind: 'buggy',
      rule: prose`After 1 s the Master abandons the round, ignores replies for 0.2 s and starts a
        new one, and a reply does not say which round it belongs to.`,
      ends: 'jobs are run twice',
      // Not checked: in 1 of 1,000 runs, a round is aborted while a member is still catching up.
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
          text: 'A has stopped and reports its progress: job {data.current_job}.',
          label: 'A reports that it stopped',
        },
        {
          when: { ...replyArrives, data: { phase: 1 } },
          unless: givesUp,
          text: 'A’s reply arrives while the Master is still waiting, and counts for this round.',
          label: 'A’s reply arrives in time',
        },
        {
          when: givesUp,
          text: prose`A reply is still missing after a second, so the Master aborts the round and
            tells all members to resume before it retries.`,
          label: 'Timeout: round aborted',
          messages: syncsTo(['A'], 3, givesUp),
        },
        {
          when: { kind: 'fact', node: 'A', type: 'executed', after: givesUp },
          text: 'A has resumed, and completes {request}.',
          label: 'A runs another job',
        },
        {
          when: { violated: 'stopped-before-phase-2' },
          text: prose`The Master has counted A’s old reply for its new request, so it believes that
            all members have stopped, but A is working.`,
          label: 'A’s old reply counted as new',
          messages: syncsTo(['A'], 1, givesUp),
          looksBeyond: true,
        },
        {
          when: { violated: 'sync_to-below-done' },
          text: prose`This round rests on A’s reply to an aborted one, so the new list covers jobs
            that A has completed since.`,
          label: 'Finished jobs are reassigned',
          looksBeyond: true,
        },
        ...halfInstalled,
        {
          when: { violated: 'executed-twice' },
          text: prose`{node} runs {request}, which another member has run too, and neither could
            know about the other.`,
          label: 'The same job runs again',
          looksBeyond: true,
        },
      ],
      otherwise: prose`No old reply arrived at the wrong moment in this run, and no member kept an
        old list.`,
    },
    {
      id: 'any-answer',
      title: 'counting replies, not members',
      kind: 'buggy',
      rule: prose`The Master never times out, and goes on as soon as it has counted four replies,
        from any members.`,
      ends: 'proceeds too early',
      expect: {
        ...allHold,
        'stopped-before-phase-2': sometimes(12),
        'resumed-meets-unsynchronised': sometimes(28),
        'two-member-lists-at-work': sometimes(1),
      },
      story: [
        {
          when: RESIZE_STARTS,
          text: 'The Master tells the members to stop, and will go on after any four replies.',
          label: 'Master waits for 4 replies',
          isContext: true,
        },
        {
          when: { kind: 'duplicate', node: 'Master', type: 'SYNC' },
          text: 'A reply from A is duplicated.',
          label: 'A’s reply is duplicated',
        },
        {
          when: { violated: 'stopped-before-phase-2' },
          text: prose`The Master has counted four replies and believes that all members have
            stopped, but two of the replies are from A.`,
          label: 'A is counted twice',
          looksBeyond: true,
        },
        {
          when: { violated: 'resumed-meets-unsynchronised' },
          text: prose`A duplicated reply has made the Master’s count too high, so it tells the
            members to resume before all have caught up.`,
          label: '“Resume” is sent too early',
          looksBeyond: true,
        },
        {
          when: { ...RESUMES, node: 'D' },
          text: 'The newcomer D has been told to resume, and starts work.',
          label: 'D starts work',
          isContext: true,
        },
      ],
      otherwise: 'No duplicated reply did any harm in this run.',
    },
    {
      id: 'number-alone',
      title: 'epochs, new list used at once',
      kind: 'tempting',
      rule: prose`After 1 s the Master abandons the round and soon starts another, replies carry
        their round number, and a member uses a new list as soon as it arrives.`,
      ends: 'two member lists in use',
      expect: {
        ...allHold,
        'two-member-lists-at-work': sometimes(24),
        'executed-twice': sometimes(23),
      },
      story: [
        numbered,
        ...halfInstalled,
        {
          when: { violated: 'executed-twice' },
          text: prose`A and D have both run {request}, because A’s list assigns it to A and D’s list
            assigns it to D.`,
          label: 'A and D ran the same job',
          looksBeyond: true,
        },
        {
          when: { ...RESUMES, node: 'A' },
          unless: { kind: 'lose', node: 'A', type: 'SYNC' },
          text: 'No SYNC for A has been lost, and A resumes.',
          label: 'Nothing lost: A resumes',
          isContext: true,
        },
      ],
      otherwise: 'A got the new list in time.',
    },
    {
      id: 'two-rounds',
      title: 'epochs, over two rounds',
      kind: 'fixed',
      rule: prose`Every message carries its round number, and D joins in round 1 and leaves in round
        2, while A’s first reply is still in flight.`,
      ends: 'the old reply is ignored',
      expect: allHold,
      story: [
        {
          when: { kind: 'send', node: 'A', type: 'SYNC', data: { phase: 1, epoch: 1 } },
          text: prose`A has stopped for round 1, in which D joins, but its reply takes more than a
            second, so the Master resends its request and A replies again.`,
          soFar: 'A has stopped for round 1, in which D joins, but its reply is on a slow link.',
          label: 'A’s epoch 1 reply is slow',
          looksBeyond: true,
        },
        {
          when: secondRound,
          text: 'D leaves again, so the Master starts round 2, but its “stop” to A is delayed.',
          soFar: 'D leaves again, so the Master starts round 2.',
          label: 'Master starts epoch 2',
          looksBeyond: true,
        },
        {
          when: { ...replyArrives, data: { phase: 1, epoch: 1 }, after: secondRound },
          text: prose`A’s old reply says that A has stopped, but it has epoch 1, so the Master does
            not count it for round 2.`,
          label: 'Epoch 1 reply is ignored',
        },
        {
          when: { ...replyArrives, data: { phase: 1, epoch: 2 } },
          text: 'This reply has epoch 2, so A has now stopped for this round.',
          label: 'Epoch 2 reply is counted',
          messages: [{ ...replyArrives, data: { phase: 1, epoch: 2 } }],
        },
      ],
    },
    {
      id: 'epoch',
      title: 'epochs with retransmission',
      kind: 'fixed',
      rule: prose`Every message carries its round number, the Master resends instead of abandoning a
        round, and a new list applies only when members resume.`,
      ends: 'resized in one round',
      expect: allHold,
      story: [
        numbered,
        {
          when: { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 1 }, nth: 5 },
          text: prose`In the same round, the Master resends to members that have not replied, and
            counts a duplicated reply once.`,
          label: 'Master resends, same epoch',
        },
        {
          when: { kind: 'fact', node: 'D', type: 'believes', data: { value: 'is at work' } },
          text: 'All members have the new list and resume.',
          label: 'All resume with the new list',
          looksBeyond: true,
        },
      ],
    },
  ],
};

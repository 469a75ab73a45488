/** Lesson: the Master crashes during a resize, and a standby may take over. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  EXECUTED_TWICE,
  RING_STOPPED_FOREVER,
  STOPPED_BEFORE_PHASE_2,
  SYNC_TO_BELOW_DONE,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
  TWO_MASTERS,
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
import { STOPS_ALL } from '../steps.ts';

const CRASH: Pattern = { kind: 'crash', node: 'Master' };
const PARTITION: Pattern = { kind: 'partition' };

const sendsList: Beat = {
  when: { kind: 'fact', node: 'Master', type: 'believes', data: { about: 'sync_to' } },
  text: 'The Master believes that all members have stopped, and sends them the new list.',
  label: 'Master sends the new list',
};

const crashes: Beat = { when: CRASH, text: 'The Master crashes.', label: 'Master crashes' };

const partitioned: Beat = {
  when: PARTITION,
  text: prose`A partition separates the Master from its standby, Deputy, but both keep running and
    the members can reach both.`,
  label: 'Standby cut off from Master',
  looksBeyond: true,
};

const allHold = {
  'ring-stopped-for-ever': holds,
  'two-masters': holds,
  'stopped-before-phase-2': holds,
  'sync_to-below-done': holds,
  'executed-twice': holds,
  'the-ring-resumes': holds,
  'the-resize-begins': holds,
};

export const lesson: Lesson = {
  id: 'ring/master-dies',
  title: 'The Master crashes',
  concept: 'Coordinator failure',
  alsoCalled: ['two-phase commit', 'standby', 'failover', 'split brain', 'The Master dies'],
  theme: 'consensus',
  level: 'intermediate',
  setting: prose`The Master divides jobs among the members A, B, C and D, which are called the
    ring but do not talk to each other. To resize the ring, it sends *stop*, *new list* and
    *resume*, and a stopped member waits until it is told to resume.`,
  explanation: prose`A participant that has promised to wait cannot decide alone, because it does
    not know what the coordinator told the others. If only the coordinator holds the decision, its
    crash blocks everyone, as in two-phase commit.`,
  reading: {
    title: 'Gray and Lamport, Consensus on Transaction Commit',
    url: 'https://www.microsoft.com/en-us/research/publication/consensus-on-transaction-commit/',
  },
  fix: {
    variant: 'on-raft',
    text: prose`The Master now records each decision on three Raft servers, and the standby takes
      over only with their consent. It can then finish the resize. A standby that relied on a
      timeout alone would give two Masters in a partition.`,
  },
  question:
    'The Master stops all members so that it can change the member list, then crashes. Who tells the members to resume?',
  source: masterServer('Protocol Phases'),
  text: [
    prose`To change the member list, the Master tells all members to stop, and later to resume. If
      it crashes in between, no one tells them to resume. They cannot ask each other either: none of
      them knows what the Master decided, and one may already have been told to resume. Two-phase
      commit has the same problem: a participant that has promised to wait cannot decide on its
      own.`,
    prose`A simple *standby* (the node Deputy) takes over after 300 ms without a message from the
      Master. That is correct if the Master has crashed. But if a partition merely separates the
      two, the Master is alive. Two Masters then command the same members, which cannot tell which
      Master to obey. One Master resumes a member that the other has just stopped, or assigns a job
      that has since been completed.`,
    prose`The fix is to store the Master’s decisions in a *record* on three Raft servers (R1, R2 and
      R3), a majority of which must agree. The Master acts on a decision only after the decision is
      recorded. The Master also regularly checks in the record that it is still the Master. As long
      as these checks continue, the record rejects any takeover by the standby. Once the standby is
      accepted, the old Master is rejected. The new Master either resends SYNC 3 (resume), if that
      was decided, or starts a new round.`,
  ],
  footnote: prose`The document has one Master and does not consider its failure, so all of this is
    our addition. Raft is the same as in the Raft lessons, and the Master, standby and members are
    its clients. The claim that the ring resumes depends on timing, so it was sampled over many
    seeds. The other claims were also model-checked on a ring of two.`,
  advice: prose`The guarantees that are needed to make this work are consistent with that of a
    consensus algorithm.`,
  challenge: prose`In the variant *failover through Raft*, also crash one of the three Raft servers.
    Does the ring still resume? Then crash two.`,
  goal: {
    variant: 'on-raft',
    by: 'hand',
    edits: { kinds: ['crash'], at: ['R1', 'R2', 'R3'] },
    shows: [{ kind: 'crash', node: 'R1' }],
    keeps: ['the-ring-resumes'],
    why: 'Two of three servers are a majority. A single server could not know what was decided.',
  },
  seed: 4,
  parameters: [],
  claims: [
    RING_STOPPED_FOREVER,
    TWO_MASTERS,
    STOPPED_BEFORE_PHASE_2,
    SYNC_TO_BELOW_DONE,
    EXECUTED_TWICE,
    THE_RING_RESUMES,
    THE_RESIZE_BEGINS,
  ],
  variants: [
    {
      id: 'as-written',
      title: 'single coordinator',
      kind: 'buggy',
      rule: 'The Master has no standby, and does not restart after a crash.',
      ends: 'stuck forever',
      expect: {
        ...allHold,
        'ring-stopped-for-ever': sometimes(61),
        'the-ring-resumes': sometimes(61),
      },
      story: [
        STOPS_ALL,
        sendsList,
        crashes,
        {
          when: { violated: 'ring-stopped-for-ever' },
          text: 'All members have stopped, and only the Master could tell them to resume.',
          label: 'No one will send “resume”',
          looksBeyond: true,
        },
        {
          when: { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 3 } },
          text: 'The Master has all replies, and tells the members to resume.',
          label: '“Resume” is sent',
        },
      ],
      otherwise: 'The Master told the members to resume before it crashed.',
    },
    {
      id: 'standby',
      title: 'standby on a timeout',
      kind: 'tempting',
      rule: 'A standby, Deputy, takes over after 300 ms without a message from the Master.',
      ends: 'resumes',
      expect: allHold,
      story: [
        STOPS_ALL,
        crashes,
        {
          when: { kind: 'fact', type: 'leads', node: 'Deputy' },
          text: prose`The standby, Deputy, has not heard from the Master for 300 ms, so it takes
            over and repeats the resize to be safe.`,
          label: 'Standby takes over',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'standby-behind-a-wall',
      title: 'standby on a timeout, with a partition',
      kind: 'tempting',
      rule: prose`A standby, Deputy, takes over after 300 ms without a message from the Master, and
        members obey any sender.`,
      ends: 'two Masters',
      expect: {
        ...allHold,
        'two-masters': breaks,
        'stopped-before-phase-2': sometimes(9),
        'sync_to-below-done': sometimes(38),
      },
      story: [
        partitioned,
        {
          when: { violated: 'two-masters' },
          text: prose`Deputy has not heard from the Master for 300 ms, so it takes over although the
            Master is alive.`,
          label: 'Takes over: two Masters',
          looksBeyond: true,
        },
        {
          when: { violated: 'sync_to-below-done' },
          text: prose`Both Masters asked for the members’ progress, but one has since let them
            resume and run more jobs, some of which {node} now assigns again.`,
          label: 'Finished jobs are reassigned',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'on-raft',
      title: 'failover through Raft',
      kind: 'fixed',
      rule: prose`The Master records its decisions on the Raft servers R1 to R3, which let the
        standby, Deputy, take over when the Master falls silent.`,
      ends: 'resumes',
      expect: allHold,
      story: [
        STOPS_ALL,
        crashes,
        {
          when: { kind: 'fact', type: 'leads', node: 'Deputy' },
          text: prose`The Raft servers have not heard from the Master either, so they let the
            standby, Deputy, take over and return the recorded decisions.`,
          label: 'Raft lets standby take over',
          looksBeyond: true,
        },
        {
          when: { kind: 'send', node: 'Deputy', type: 'SYNC', data: { phase: 3 } },
          text: prose`Deputy tells the members to resume, which completes the resize if the Master
            had not finished it.`,
          label: 'Standby sends “resume”',
        },
      ],
    },
    {
      id: 'on-raft-behind-a-wall',
      title: 'failover through Raft, with a partition',
      kind: 'fixed',
      rule: prose`The standby, Deputy, needs the consent of the Raft servers R1 to R3, which refuse
        it as long as they hear from the Master.`,
      ends: 'one Master',
      expect: allHold,
      story: [
        partitioned,
        {
          when: { kind: 'send', node: 'Deputy', type: 'ClientRequest', after: PARTITION },
          text: prose`Deputy tries to take over, but the Raft servers reject that because the Master
            is still in contact with them.`,
          soFar: prose`Deputy tries to take over, but the Master is still in contact with the Raft
            servers.`,
          label: 'Raft rejects the takeover',
          messages: [
            {
              kind: 'deliver',
              node: 'Deputy',
              type: 'ClientReply',
              data: { status: 'OK' },
              after: PARTITION,
            },
          ],
          looksBeyond: true,
        },
      ],
    },
  ],
};

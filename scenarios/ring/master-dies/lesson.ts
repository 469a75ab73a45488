/** The Master dies in a resize: who may take over, and how does it know? */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  EXECUTED_TWICE,
  RING_STOPPED_FOR_EVER,
  STOPPED_BEFORE_PHASE_2,
  SYNC_TO_BELOW_DONE,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
  TWO_MASTERS,
} from '../../../sim-core/protocols/ring/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { masterServer } from '../document.ts';

const death: Pattern = { kind: 'crash', node: 'Master' };
const wall: Pattern = { kind: 'partition' };

const begins: Beat = {
  when: { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 1 } },
  text: 'The Master begins the resize, and tells all members to stop.',
};

const dies: Beat = { when: death, text: 'The Master dies.' };

const walled: Beat = {
  when: wall,
  text: prose`Only the network between the Master and its deputy is cut. The members hear both. No
    process has died.`,
};

const well = {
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
  title: 'The Master dies',
  alsoCalled: ['two-phase commit', 'standby', 'failover', 'split brain'],
  theme: 'consensus',
  question: 'The Master stops all members to change their list, and dies. Who tells them to go on?',
  source: masterServer('Protocol Phases'),
  text: [
    prose`To change the list of members, the Master tells all of them to stop, and later to go on.
      If the Master is dead by then, no one tells them to go on. They cannot ask each other either:
      none of them knows what the Master had decided, and one may already have been told to go on.
      Two-phase commit has the same problem: a member that has promised to wait cannot decide by
      itself.`,
    prose`A simple *standby*, or deputy, takes over when it has heard nothing from the Master for
      300 ms. If the Master is dead, that is right. But if only the network between them is cut, the
      Master is alive. Then two Masters command the same members, and the members cannot tell which
      of them counts. One tells a member to go on that the other has just stopped, or gives out a
      job that has been done meanwhile.`,
    prose`So the Master’s decisions are kept in a *record* on three Raft servers, here R1, R2 and
      R3, of which a majority must agree. The Master acts on a decision only once it is recorded. It
      also asks the record regularly whether it is still the Master. As long as it does, a deputy
      that wants to take over is refused. Once the deputy is accepted, the old Master is refused.
      The new Master either repeats the last message, SYNC 3 (go on), if that was decided, or begins
      a new round.`,
  ],
  footnote: prose`The document has one Master, and does not say that it may die: all of this is our
    own. Raft is the same as in the Raft lessons, and Master, deputy and members are its clients.
    That the ring goes on depends on timing, so it was checked with many seeds; the rest also in all
    states of a ring of two.`,
  advice: prose`The guarantees that are needed to make this work are consistent with that of a
    consensus algorithm.`,
  challenge: prose`With *on Raft*, let one of the record’s three servers die, too. Does the ring
    still go on? Then try it with two.`,
  goal: {
    variant: 'on-raft',
    by: 'hand',
    shows: [{ kind: 'crash', node: 'R1' }],
    keeps: ['the-ring-resumes'],
    why: 'Two of three are a majority. One alone could not know what had been decided.',
  },
  seed: 4,
  parameters: [],
  picture: { messages: ['SYNC'] },
  claims: [
    RING_STOPPED_FOR_EVER,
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
      title: 'as written',
      ends: 'stuck for ever',
      expect: {
        ...well,
        'ring-stopped-for-ever': sometimes(56),
        'the-ring-resumes': sometimes(57),
      },
      story: [
        begins,
        dies,
        {
          when: { violated: 'ring-stopped-for-ever' },
          text: 'All members have stopped, and only the Master could tell them to go on.',
        },
      ],
      otherwise: 'The Master had told members to go on before it died.',
    },
    {
      id: 'standby',
      title: 'a standby',
      ends: 'goes on',
      expect: well,
      story: [
        begins,
        dies,
        {
          when: { kind: 'fact', type: 'leads', node: 'Deputy' },
          text: prose`The deputy has heard nothing from the Master for 300 ms. It takes over, and
            resizes the ring again, to be sure.`,
        },
      ],
    },
    {
      id: 'standby-behind-a-wall',
      title: 'a standby, and only the network is cut',
      ends: 'two Masters',
      expect: {
        ...well,
        'two-masters': breaks,
        'stopped-before-phase-2': sometimes(9),
        'sync_to-below-done': sometimes(38),
      },
      story: [
        walled,
        {
          when: { violated: 'two-masters' },
          text: prose`The deputy has heard nothing from the Master for 300 ms. It takes over,
            although the Master is alive.`,
        },
        {
          when: { violated: 'sync_to-below-done' },
          text: prose`Both Masters had asked the members how far they were. One told them to go on,
            and they did more jobs. The other one now gives out some of these jobs again.`,
        },
      ],
    },
    {
      id: 'on-raft',
      title: 'on Raft',
      ends: 'goes on',
      expect: well,
      story: [
        begins,
        dies,
        {
          when: { kind: 'fact', type: 'leads', node: 'Deputy' },
          text: prose`The record has not heard from the Master either. So it lets the deputy take
            over, and tells it what was decided.`,
        },
      ],
    },
    {
      id: 'on-raft-behind-a-wall',
      title: 'on Raft, and only the network is cut',
      ends: 'one Master',
      expect: well,
      story: [
        walled,
        {
          when: { kind: 'send', node: 'Deputy', type: 'ClientRequest', after: wall },
          text: prose`The deputy wants to take over. The record refuses that, because it still hears
            from the Master.`,
        },
      ],
    },
  ],
};

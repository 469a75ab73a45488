/** Two leaders that each remove a server, one of them the other. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_OVERWRITTEN,
  COMMITTED_ON_BOTH_SIDES,
  SAFETY,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftThesis, safe } from '../safe.ts';

const secondWall = { kind: 'partition', nth: 2 } as const;
/** The first one fell when the second rose. */
const fallen = { kind: 'heal', nth: 2 } as const;

const firstChange: Beat = {
  when: { kind: 'deliver', node: 'S1', type: 'RemoveServer' },
  text: prose`S1 appends the new configuration to its log: S1, S3 and S4. It counts from now on,
    though no other server has it yet.`,
};

const jointChange: Beat = {
  ...firstChange,
  text: prose`S1 appends a configuration of two parts, the old and the new one. From now on it needs
    three of the old four servers, *and* two of S1, S3 and S4.`,
};

const walls: readonly Beat[] = [
  { when: { kind: 'partition' }, text: 'A wall cuts S1 off from the other three servers.' },
  { when: { kind: 'begin', node: 'O' }, text: 'O tells S1, which leads, to remove S2.' },
];

const elected: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'leads', node: 'S2' },
    text: prose`S2, S3 and S4 no longer hear from S1, and elect S2. None of them knows of the change
      in S1’s log.`,
  },
  {
    when: secondWall,
    text: 'The wall moves. Now S1 and S4 are on one side, and S2 and S3 on the other.',
  },
  { when: { kind: 'begin', node: 'P' }, text: 'P tells S2, which leads, to remove S1.' },
];

/** @param text what S2 makes of it */
function secondChange(text: string): Beat {
  return { when: { kind: 'deliver', node: 'S2', type: 'RemoveServer' }, text };
}

const again: Beat = {
  when: { kind: 'fact', type: 'leads', node: 'S1', nth: 2 },
  unless: fallen,
  text: prose`S1 leads once more, in a later term. S4 has heard of nothing newer than what S1 has,
    and votes for it. By S1’s log that makes two of three.`,
};

const falls: Beat = { when: fallen, text: 'The wall falls.' };

const goesOn: Beat = {
  when: { kind: 'end', node: 'B', why: 'ok', after: fallen },
  text: 'One leader has a majority again, and B’s write is committed.',
};

const always = {
  ...safe,
  'committed-on-both-sides': holds,
  'committed-entry-overwritten': holds,
  'a-command-commits': holds,
};

export const lesson: Lesson = {
  id: 'raft/membership',
  title: 'Two servers to remove',
  alsoCalled: [
    'membership change',
    'reconfiguration',
    'single-server change',
    'split brain',
    'disjoint majorities',
  ],
  theme: 'consensus',
  question: 'Two leaders each remove one of four servers. What can go wrong?',
  source: raftThesis('Sections 4.1 and 4.3'),
  text: [
    prose`Raft is safe because two majorities always share a server. That is still so when *one*
      server is removed: two of the three that are left, and three of the old four, have one in
      common. But S1 and S4 are two of S1, S3 and S4, and S2 and S3 are two of S2, S3 and S4. These
      majorities share no server.`,
    prose`So there must be only one change at a time. As it was published, a leader makes sure of
      that by looking into *its own* log. The other change is in a log that it cannot see.`,
    prose`The repair is one more condition: a leader changes nothing before an entry of its own term
      is committed. That entry is on three of the four servers, and no server without it can win
      against them, whatever change it has in its log.`,
    prose`With *joint consensus* a change needs a majority of the old servers and one of the new.
      Here each side has two of the old four, so neither can write anything until the wall falls.`,
  ],
  footnote: prose`Ongaro found the mistake himself, a year after his thesis, and others had built it
    by then. It takes an even number of servers.`,
  advice: prose`Let a leader commit an entry of its own term before it adds or removes a server.`,
  isOurAdvice: true,
  challenge: prose`Let the wall move later. From when on is nothing overwritten, and what has S4 got
    by then?`,
  goal: {
    variant: 'as-published',
    by: { wall: [11, 20] },
    keeps: ['committed-on-both-sides', 'committed-entry-overwritten'],
    why: prose`S4 had the first entry of S2’s term by then. S1 did not have it, and so S4 did not
      vote for S1.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'wall',
      title: 'The wall moves after',
      unit: 'ms',
      least: 0,
      most: 20,
      usual: 5,
    },
  ],
  picture: {
    messages: [
      'RemoveServer',
      'RequestVote',
      'RequestVoteReply',
      'AppendEntries',
      'ClientRequest',
      'ClientReply',
    ],
    holds: [
      { name: 'voters', part: 'raft', path: ['configuration', 'voters'], nodes: ['S1', 'S2'] },
    ],
  },
  claims: [COMMITTED_ON_BOTH_SIDES, COMMITTED_ENTRY_OVERWRITTEN, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'as-published',
      title: 'as published',
      ends: 'two majorities',
      expect: {
        ...always,
        'committed-on-both-sides': sometimes(56),
        'committed-entry-overwritten': sometimes(56),
        'leader-completeness': sometimes(56),
        'state-machine-safety': sometimes(56),
      },
      story: [
        ...walls,
        firstChange,
        ...elected,
        secondChange(prose`S2 finds no unfinished change in its log, and appends its own
          configuration: S2, S3 and S4. It has S3, and two of three can commit that.`),
        again,
        {
          when: { violated: 'committed-on-both-sides' },
          text: prose`Now both sides commit what their clients write: S1 with S4, and S2 with S3.
            Each is a majority of what it takes for the cluster.`,
        },
        falls,
        {
          when: { violated: 'committed-entry-overwritten' },
          text: prose`S3 hears from S1, whose term is the later one, and has to take over S1’s log.
            What S2 and S3 had committed is gone.`,
        },
      ],
      otherwise: prose`S4 had heard from S2 before the wall moved. So it did not vote for S1, and
        only S2 and S3 could commit anything.`,
    },
    {
      id: 'repaired',
      title: 'repaired',
      ends: 'one majority at most',
      expect: always,
      story: [
        ...walls,
        firstChange,
        ...elected,
        secondChange(prose`S2 changes nothing before an entry of its own term is committed. For that
          it has to be on three of the four servers.`),
        again,
        falls,
        goesOn,
      ],
    },
    {
      id: 'joint-consensus',
      title: 'joint consensus',
      ends: 'both wait',
      expect: always,
      story: [
        ...walls,
        jointChange,
        ...elected,
        secondChange(prose`S2 appends both configurations, too. It needs three of the old four
          servers, and two of S2, S3 and S4.`),
        falls,
        goesOn,
      ],
    },
  ],
};

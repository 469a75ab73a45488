/** Membership change: two leaders each remove the other. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_OVERWRITTEN,
  COMMITTED_ON_BOTH_SIDES,
  SAFETY,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

import { raftThesis, safe } from '../safe.ts';

/** The final heal. The first heal only ends the first partition when the second one starts. */
const healed = { kind: 'heal', nth: 2 } as const;

const firstChange: Beat = {
  when: { kind: 'deliver', node: 'S1', type: 'RemoveServer' },
  text: prose`Operator O asks the isolated S1 to remove S2, and S1’s new configuration S1, S3, S4
    takes effect at once, although no other server has it.`,
  label: 'S1, cut off, removes S2',
  looksBeyond: true,
};

const jointChange: Beat = {
  ...firstChange,
  text: prose`Operator O asks the isolated S1 to remove S2, so S1 appends a joint configuration,
    which needs three of the old four *and* two of S1, S3 and S4.`,
  label: 'S1 starts a joint change',
  looksBeyond: true,
};

const elected: Beat = {
  when: { kind: 'fact', type: 'leads', node: 'S2' },
  text: prose`S2, S3 and S4 no longer hear from S1 and elect S2, without knowing about the change in
    S1’s log.`,
  label: 'S2 is elected',
  looksBeyond: true,
};

const SECOND_REQUEST = 'The sides are now S1, S4 and S2, S3, and operator P asks S2 to remove S1;';

/** @param text how S2 handles the request */
function secondChange(label: string, text: string): Beat {
  const when = { kind: 'deliver', node: 'S2', type: 'RemoveServer' } as const;
  return { when, text: `${SECOND_REQUEST} ${text}`, label, looksBeyond: true };
}

const reelected: Beat = {
  when: { kind: 'fact', type: 'leads', node: 'S1', nth: 2 },
  unless: healed,
  text: prose`S4 has nothing newer than S1’s log and votes for S1, which makes two of three in S1’s
    configuration, so S1 leads term {term}.`,
  label: 'S1 is elected by S4',
};

const heals: Beat = { when: healed, text: 'The partition heals.', label: 'Heals' };

const recovers: Beat = {
  when: { kind: 'end', node: 'B', why: 'ok', after: healed },
  text: 'Leader {reply.peer} has copied B’s write to a majority, so B gets an ack.',
  earlier: { reply: { kind: 'deliver', type: 'ClientReply', node: 'B' } },
  label: 'B’s write commits',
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
  concept: 'Single-server membership change',
  alsoCalled: [
    'membership change',
    'reconfiguration',
    'single-server change',
    'split brain',
    'disjoint majorities',
  ],
  theme: 'consensus',
  level: 'advanced',
  setting: prose`S1 to S4 are Raft servers, A and B are their clients, and O and P are operators who
    each remove a server. A server counts majorities by the newest member list in its log, committed
    or not.`,
  explanation: prose`Member lists that differ by one server have overlapping majorities. But two
    leaders can each make a different change to the same list, without seeing the other’s. The two
    new lists differ by two servers, so their majorities can be disjoint.`,
  reading: {
    title: 'Ongaro, Safety of Raft single-server membership changes',
    url: 'https://gist.github.com/ongardie/a11f32b70581e20d6bcd',
  },
  fix: {
    variant: 'repaired',
    text: prose`A leader now changes the membership only after it has committed an entry of its own
      term. If it succeeds, a rival with an unfinished change cannot be elected. If not, it changes
      nothing. Either way, only one change wins.`,
  },
  question: 'Two leaders each remove a different server from a cluster of four. What can go wrong?',
  source: raftThesis('Sections 4.1 and 4.3'),
  text: [
    prose`Raft is safe because any two majorities share a server. That still holds when *one* server
      is removed: two of the remaining three and three of the old four always overlap. But suppose
      that S1 removes S2 while S2 removes S1. S1 and S4 are a majority of the first new cluster (S1,
      S3, S4). S2 and S3 are a majority of the second (S2, S3, S4). These majorities are disjoint.`,
    prose`So only one change may be in progress at a time. In the published algorithm, a leader
      checks for a pending change by looking at *its own* log. But the other change is in a log that
      this leader cannot see.`,
    prose`The fix is one more condition: a leader makes no change until an entry of its own term is
      committed. That entry is on three of the four servers, so a server that lacks the entry cannot
      win an election, whatever change is in that server’s log.`,
    prose`With *joint consensus*, a change needs a majority of both the old and the new servers.
      Here each side has two of the old four, so neither can commit anything until the partition
      heals.`,
  ],
  footnote: prose`Ongaro found the bug himself a year after his thesis, by which time others had
    implemented the algorithm. The bug needs an even number of servers.`,
  advice: prose`Let a leader commit an entry of its own term before it adds or removes a server.`,
  isOurAdvice: true,
  challenge: prose`Shift the partition later. From what point on is nothing overwritten, and what
    has S4 received by then?`,
  goal: {
    variant: 'as-published',
    by: { wall: [11, 20] },
    keeps: ['committed-on-both-sides', 'committed-entry-overwritten'],
    why: prose`By then S4 had the first entry of S2’s term. S1 lacked that entry, so S4 did not vote
      for S1.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'wall',
      title: 'The partition shifts after',
      unit: 'ms',
      least: 0,
      most: 20,
      usual: 5,
    },
  ],
  claims: [COMMITTED_ON_BOTH_SIDES, COMMITTED_ENTRY_OVERWRITTEN, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'as-published',
      title: 'single-server change, as published',
      kind: 'buggy',
      rule: prose`As in Raft’s 2014 thesis, before a later fix, a leader starts a change at once
        unless its own log holds an uncommitted one.`,
      ends: 'two majorities',
      expect: {
        ...always,
        'committed-on-both-sides': sometimes(56),
        'committed-entry-overwritten': sometimes(56),
        'leader-completeness': sometimes(56),
        'state-machine-safety': sometimes(56),
      },
      story: [
        firstChange,
        elected,
        secondChange(
          'S2 removes S1',
          prose`S2 sees no pending change and appends S2, S3, S4, which needs only two of those
            three to commit.`,
        ),
        reelected,
        {
          when: { violated: 'committed-on-both-sides' },
          text: prose`Now both sides commit their clients’ writes, because S1 with S4 and S2 with S3
            are each a majority of their own configuration.`,
          label: 'Two majorities, both commit',
          looksBeyond: true,
        },
        {
          when: { violated: 'committed-entry-overwritten' },
          text: prose`The partition has healed, and S3 must adopt the log of S1, whose term is
            higher, so the entries that S2 and S3 committed are gone.`,
          label: 'Commits are lost',
          looksBeyond: true,
        },
      ],
      otherwise: prose`S4 heard from S2 before the partition shifted. So S4 did not vote for S1, and
        only S2 and S3 could commit.`,
    },
    {
      id: 'repaired',
      title: 'single-server change, 2015 fix',
      kind: 'fixed',
      rule: prose`This is the single-server change with its 2015 fix: a leader starts a change only
        after it has committed an entry of its own term.`,
      ends: 'one majority at most',
      expect: always,
      story: [
        firstChange,
        elected,
        secondChange(
          'S2 must commit first',
          prose`S2 must first commit an entry of its own term, which needs three of the four
          servers.`,
        ),
        reelected,
        heals,
        recovers,
      ],
    },
    {
      id: 'joint-consensus',
      title: 'joint consensus',
      kind: 'fixed',
      rule: prose`This is joint consensus, as in the Raft paper: during a change, a server needs
        majorities of both the old and the new members.`,
      ends: 'both wait',
      expect: always,
      story: [
        jointChange,
        elected,
        secondChange(
          'S2 starts a joint change',
          prose`S2 appends a joint configuration too: it needs three of the old four and two of
          S2, S3, S4.`,
        ),
        heals,
        recovers,
      ],
    },
  ],
};

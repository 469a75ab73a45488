/** Figure 8: an entry of an older term, on a majority, and overwritten. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_OVERWRITTEN,
  SAFETY,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftPaper, safe } from '../safe.ts';

const leaders: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'leads' },
    text: prose`(a) A leader has been elected. Its entries reach only some of the others, or none.
      Then it dies.`,
  },
  {
    when: { kind: 'fact', type: 'leads', nth: 2 },
    text: prose`(b) The second election, in a later term. If its winner does not have the entry of
      the term before, it puts its own at the same index. It will die as well.`,
  },
  {
    when: { kind: 'fact', type: 'leads', nth: 3 },
    text: prose`(c) The third election. Its winner may have led before. It sends the others what is
      in its log, with entries of older terms. These may now be on a majority. Are they
      committed?`,
  },
];

const replaced: Beat = {
  when: { violated: 'committed-entry-overwritten' },
  text: prose`(d) An entry that had been applied is gone, and another command is in its place. It
    comes from a leader that never had the first entry, and won all the same: its last entry was
    of a later term.`,
};

const settled: Beat = {
  when: { kind: 'fact', type: 'applied' },
  text: prose`A leader has an entry of *its own* term on a majority. That commits this entry
    and all before it: a server without that entry can no longer be elected.`,
};

const NOTHING_REPLACED = prose`No committed entry was overwritten this time. It happens in about
  three runs in a hundred.`;

export const lesson: Lesson = {
  id: 'raft/figure-8',
  title: 'Figure 8',
  alsoCalled: ['overwritten log entry', 'commit rule'],
  theme: 'consensus',
  question: 'An entry is on three of five servers. Can it still be lost?',
  source: raftPaper('Figure 8 and section 5.4.2'),
  text: [
    prose`An entry of the leader’s *own* term is safe once it is on a majority. An entry of an
      older term is not: it can be on three of five servers, and a server that does not have it
      can still win, because its last entry is of a later term than theirs. As leader it then puts
      its own entry in that place, on all servers.`,
    prose`So a leader counts copies only of entries of its own term. Older entries are committed
      together with these, because they come before them.`,
    prose`Crashing servers at random did not show this in a thousand runs. So here the faults are
      aimed: each new leader reaches only a few of the others, and dies 120 ms later.`,
    prose`A leader that begins its term with a no-op *hides* the mistake: a message that brings an
      old entry also brings the no-op after it, so the old entry is never on a majority alone.
      Nothing breaks, but the rule is still wrong. It would break as soon as messages had a size
      limit.`,
  ],
  advice: prose`Raft never commits log entries from previous terms by counting replicas. Only log
    entries from the leader’s current term are committed by counting replicas.`,
  challenge: prose`Find a run in which an entry is overwritten, and drop one message so that it
    survives.`,
  goal: {
    variant: 'counts-old-terms',
    by: 'hand',
    keeps: ['committed-entry-overwritten'],
    why: prose`Without that message no committed entry is overwritten. The rule is as wrong as
      before.`,
  },
  seed: 930,
  parameters: [],
  picture: { messages: ['RequestVote', 'RequestVoteReply', 'AppendEntries'] },
  claims: [COMMITTED_ENTRY_OVERWRITTEN, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'counts-old-terms',
      title: 'counts old terms',
      ends: 'overwritten',
      expect: {
        ...safe,
        'leader-completeness': sometimes(4),
        'state-machine-safety': sometimes(3),
        'committed-entry-overwritten': sometimes(3),
        'a-command-commits': holds,
      },
      story: [...leaders, replaced],
      otherwise: NOTHING_REPLACED,
    },
    {
      id: 'counts-its-own-term',
      title: 'counts its own term',
      ends: 'safe',
      expect: { ...safe, 'committed-entry-overwritten': holds, 'a-command-commits': holds },
      story: [...leaders, settled],
    },
    {
      id: 'counts-old-terms-behind-a-no-op',
      title: 'counts old terms, with a no-op',
      ends: 'hidden',
      expect: { ...safe, 'committed-entry-overwritten': holds, 'a-command-commits': holds },
      story: leaders,
    },
  ],
};

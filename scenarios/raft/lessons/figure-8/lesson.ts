/** Figure 8: an entry of an older term is replicated on a majority and still overwritten. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_OVERWRITTEN,
  ONE_LEADER,
  SAFETY,
} from '../../protocol/claims/claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { citeThesis } from '../readings.ts';
import { raftPaper, safe } from '../safe.ts';
import { PAPER_LOG_STEPS, PAPER_STORIES } from './paper-story.ts';
import { LOG_STEPS, NO_OP_STORY, OLD_TERMS_STORY, OWN_TERM_STORY } from './story.ts';

const NOTHING_REPLACED = prose`No committed entry was overwritten this time. An overwrite happens in
  about three runs in a hundred.`;

export const lesson: Lesson = {
  id: 'raft/figure-8',
  title: 'Figure 8',
  concept: 'Raft’s commit rule',
  alsoCalled: ['overwritten log entry', 'commit rule'],
  theme: 'consensus',
  level: 'advanced',
  setting: prose`S1 to S5 are Raft servers, and clients such as A write to them. As in Figure 8
    of the paper, each new leader reaches only some of the others, and soon crashes and restarts.`,
  explanation: prose`Voters compare the term of the last log entry first, and length second. So an
    entry from an old term can be on a majority and still lose to a single entry from a newer term.
    Counting copies proves an entry safe only in the term that created it.`,
  reading: citeThesis('basics', 'Committing entries from previous terms'),
  fix: {
    variant: 'counts-its-own-term',
    text: prose`A leader now commits by counting copies only for entries of its own term, which also
      commits all earlier ones. An old entry can still be overwritten, but only before anyone has
      applied it.`,
  },
  question: 'A log entry is stored on three of five servers. Can the entry still be lost?',
  source: raftPaper('Figure 8 and section 5.4.2'),
  text: [
    prose`An entry of the leader’s *own* term is safe once it is on a majority. An entry of an older
      term is not. Such an entry can be on three of five servers, and a server that lacks it can
      still win an election. The winner only needs a last entry with a higher term than the voters’
      last entries. That leader then overwrites the index with its own entry on all servers.`,
    prose`So a leader counts replicas only for entries of its own term. Committing such an entry
      also commits the older entries, because they come earlier in the log.`,
    prose`The variants that follow the paper have its servers and terms on every seed, because
      timeouts, partitions and crashes steer them. A server that restarts has missed a term, so it
      loses one election first.`,
    prose`Crashing servers at random did not trigger this bug in a thousand runs. So the other
      variants target their faults: each new leader reaches only a few of the others and crashes
      120 ms later.`,
    prose`A leader that starts its term with a no-op *hides* the bug. Any message that carries an
      old entry also carries the no-op after it, so the old entry never reaches a majority without
      the no-op. Nothing breaks, but the rule is still wrong. The rule would fail as soon as
      messages had a size limit.`,
  ],
  advice: prose`Raft never commits log entries from previous terms by counting replicas. Only log
    entries from the leader’s current term are committed by counting replicas.`,
  challenge: prose`Find a run in which an entry is overwritten, and drop one message so that the
    entry survives.`,
  goal: {
    variant: 'counts-old-terms',
    by: 'hand',
    edits: { kinds: ['drop'], most: 1 },
    keeps: ['committed-entry-overwritten'],
    why: prose`Without that message no committed entry is overwritten. The rule is still wrong.`,
  },
  seed: 930,
  featured: 'paper',
  parameters: [],
  picture: { logs: [...LOG_STEPS, ...PAPER_LOG_STEPS] },
  claims: [COMMITTED_ENTRY_OVERWRITTEN, A_COMMAND_COMMITS, ONE_LEADER, ...SAFETY],
  variants: [
    {
      id: 'counts-old-terms',
      title: 'commits old-term entries',
      kind: 'buggy',
      rule: prose`This Raft has one bug: a leader commits and applies any entry once it learns that
        a majority has it, even an entry from an earlier term.`,
      ends: 'overwritten',
      expect: {
        ...safe,
        'leader-completeness': sometimes(4),
        'state-machine-safety': sometimes(3),
        'committed-entry-overwritten': sometimes(3),
        'a-command-commits': holds,
      },
      story: OLD_TERMS_STORY,
      otherwise: NOTHING_REPLACED,
    },
    {
      id: 'counts-its-own-term',
      title: 'commits own-term entries only',
      kind: 'fixed',
      rule: prose`This is standard Raft, without the optional no-op: a leader commits by counting
        copies only for entries of its own term.`,
      ends: 'safe',
      expect: { ...safe, 'committed-entry-overwritten': holds, 'a-command-commits': holds },
      story: OWN_TERM_STORY,
    },
    {
      id: 'counts-old-terms-behind-a-no-op',
      title: 'commits old-term entries, with a no-op',
      kind: 'tempting',
      rule: prose`This Raft has the bug of committing entries from earlier terms by counting copies,
        but each leader starts its term with a no-op, which it always sends along with any older
        entries.`,
      ends: 'hidden',
      expect: { ...safe, 'committed-entry-overwritten': holds, 'a-command-commits': holds },
      story: NO_OP_STORY,
    },
    {
      id: 'paper',
      title: 'paper: old terms',
      kind: 'buggy',
      rule: prose`The leaders are the paper’s, and this Raft has one bug: a leader commits and
        applies any entry that a majority has, even from an earlier term.`,
      ends: 'overwritten',
      expect: {
        ...safe,
        'leader-completeness': breaks,
        'state-machine-safety': breaks,
        'committed-entry-overwritten': breaks,
        'one-leader': holds,
      },
      story: PAPER_STORIES.oldTerms,
      fix: 'paper-d',
      alternative: 'paper-e',
    },
    {
      id: 'paper-d',
      title: 'paper: own term only',
      kind: 'fixed',
      rule: prose`The leaders are the paper’s, and this is standard Raft without the no-op: a leader
        counts copies only for entries of its own term.`,
      ends: 'safe',
      expect: { ...safe, 'committed-entry-overwritten': holds, 'one-leader': holds },
      story: PAPER_STORIES.ownTerm,
      alternative: 'paper-e',
    },
    {
      id: 'paper-e',
      title: 'paper: ending (e)',
      kind: 'fixed',
      rule: prose`The leaders are the paper’s, with its ending (e), and this is standard Raft
        without the no-op: a leader counts copies only for entries of its own term.`,
      ends: 'safe',
      expect: { ...safe, 'committed-entry-overwritten': holds, 'one-leader': holds },
      story: PAPER_STORIES.replicated,
      alternative: 'paper-d',
    },
  ],
};

/** The classics that have their own captions and state rows on the live screen. */
import { ms } from '../../../sim-core/base/time.ts';
import type { Cluster, Parameters } from '../../../sim-core/lesson/scenario.ts';
import type { CommentedOptions } from '../../../sim-core/run/live/captions/commentator.ts';
import { PaxosCommentator } from './paxos.ts';
import { QuorumCommentator } from './quorums.ts';
import { readCommitRows, readPaxosRows, readQuorumRows } from './rows.ts';
import { CommitCommentator } from './two-phase-commit.ts';

export type LiveSetup = (
  variant: string,
  parameters: Parameters,
  cluster: Cluster,
) => CommentedOptions;

/** After a fault, a proposer that backs off needs longer than the lesson's deadline. */
const SETTLES = ms(3000);

export const setUpPaxos: LiveSetup = (variant, { ballots = Infinity }, { ends }) => {
  const proposers = variant === 'distinguished-proposer' ? ['P1'] : ['P1', 'P2'];
  return {
    // A duel gets only the deadline again, because it would end once its ballots run out.
    settles: (variant === 'retries-at-once' && ends) || SETTLES,
    comment: () => new PaxosCommentator(proposers, ballots),
    read: (nodes, window) => ({ rows: readPaxosRows(nodes, window, proposers) }),
  };
};

export const setUpCommit: LiveSetup = (variant) => ({
  comment: () => new CommitCommentator(variant === 'abort-on-timeout'),
  read: (nodes) => ({ rows: readCommitRows(nodes, variant !== 'no-log') }),
});

export const setUpQuorums: LiveSetup = (variant) => {
  const readQuorum = variant === 'read-one' ? 1 : 2;
  return {
    comment: () => new QuorumCommentator(readQuorum),
    read: (nodes) => ({ rows: readQuorumRows(nodes, readQuorum) }),
  };
};

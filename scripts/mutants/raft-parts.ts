/** A mistake for each rule of what can be switched on in Raft, part by part. */
import type { Mutant } from './mutant.ts';
import { ELECTION_MUTANTS } from './raft/elections.ts';
import { MEMBER_MUTANTS } from './raft/members.ts';
import { READ_MUTANTS } from './raft/reads.ts';
import { SESSION_MUTANTS } from './raft/sessions.ts';
import { SNAPSHOT_MUTANTS } from './raft/snapshots.ts';
import { TERM_MUTANTS } from './raft/terms.ts';
import { TRANSFER_MUTANTS } from './raft/transfer.ts';

export const RAFT_PARTS_MUTANTS: readonly Mutant[] = [
  ...TERM_MUTANTS,
  ...ELECTION_MUTANTS,
  ...READ_MUTANTS,
  ...SNAPSHOT_MUTANTS,
  ...MEMBER_MUTANTS,
  ...TRANSFER_MUTANTS,
  ...SESSION_MUTANTS,
];

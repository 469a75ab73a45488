/**
 * Descriptions of the Raft claims, as shown in the catalogue. The monitors are in the neighbouring
 * files: `claims.ts` has the five safety properties of Figure 3, and the others are grouped by
 * subject.
 */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../sim-core/checkers/claims/measure.ts';

const PAPER = 'In Search of an Understandable Consensus Algorithm (Extended Version)';
const THESIS = 'Ongaro, Consensus: Bridging Theory and Practice';

// The five safety properties.

export const ELECTION_SAFETY: ClaimInfo = {
  name: 'election-safety',
  kind: 'always',
  sentence: 'At most one leader is elected per term, over the whole run.',
  source: `${PAPER}, Figure 3 and section 5.2`,
};

export const LEADER_APPEND_ONLY: ClaimInfo = {
  name: 'leader-append-only',
  kind: 'always',
  sentence: 'A leader never overwrites or deletes entries of its log; it only appends.',
  source: `${PAPER}, Figure 3 and section 5.3`,
};

export const LOG_MATCHING: ClaimInfo = {
  name: 'log-matching',
  kind: 'always',
  sentence:
    'If two logs have an entry with the same index and term, they are identical up to that entry.',
  source: `${PAPER}, Figure 3 and section 5.3`,
};

export const LEADER_COMPLETENESS: ClaimInfo = {
  name: 'leader-completeness',
  kind: 'always',
  sentence: 'An entry committed in a term is in the log of every leader of a later term.',
  source: `${PAPER}, Figure 3 and section 5.4`,
};

export const STATE_MACHINE_SAFETY: ClaimInfo = {
  name: 'state-machine-safety',
  kind: 'always',
  sentence: 'No two servers ever apply different entries at the same index.',
  source: `${PAPER}, Figure 3 and section 5.4.3`,
};

/** The safety properties that every correct Raft server must satisfy. */
export const SAFETY: readonly ClaimInfo[] = [
  ELECTION_SAFETY,
  LEADER_APPEND_ONLY,
  LOG_MATCHING,
  LEADER_COMPLETENESS,
  STATE_MACHINE_SAFETY,
];

// Elections.

export const SPLIT_VOTE: ClaimInfo = {
  name: 'split-vote',
  kind: 'never',
  sentence: 'Several servers are candidates in the same term, and none of them wins.',
  source: `${PAPER}, section 5.2: votes could be split so that no candidate obtains a majority`,
};

export const ONE_LEADER: ClaimInfo = {
  name: 'one-leader',
  kind: 'eventually',
  sentence: 'A server wins an election and becomes leader.',
  source: `${PAPER}, section 5.2: split votes are rare and are resolved quickly`,
};

export const NO_LEADER: ClaimInfo = {
  name: 'no-leader',
  kind: 'always',
  sentence: 'There is no leader.',
  source: `${PAPER}, section 5.2: without extra measures split votes could repeat indefinitely`,
};

export const ELECTIONS_ARE_HELD: ClaimInfo = {
  name: 'elections-are-held',
  kind: 'eventually',
  sentence: 'Servers start elections.',
  source: 'guards against the other claims holding vacuously',
};

export const TWO_LEADERS_IN_A_TERM: ClaimInfo = {
  name: 'two-leaders-in-a-term',
  kind: 'never',
  sentence: 'Two servers win the same term.',
  source: `${PAPER}, Figure 2: votedFor is persistent, updated before responding to RPCs`,
};

// Commits.

export const A_COMMAND_COMMITS: ClaimInfo = {
  name: 'a-command-commits',
  kind: 'eventually',
  sentence: 'A client’s command is committed and applied.',
  source: 'guards against the other claims holding vacuously',
};

export const COMMITTED_ENTRY_OVERWRITTEN: ClaimInfo = {
  name: 'committed-entry-overwritten',
  kind: 'never',
  sentence: 'A later leader makes a server replace a committed entry with another.',
  source: `${PAPER}, Figure 8 and section 5.4.2`,
};

export const COMMITTED_ENTRY_LOST: ClaimInfo = {
  name: 'committed-entry-lost',
  kind: 'never',
  sentence: 'A command was acknowledged, and a later leader does not have it.',
  source: `${PAPER}, section 5.3: Raft guarantees that committed entries are durable`,
};

export const STILL_ANSWERS: ClaimInfo = {
  name: 'still-answers',
  kind: 'eventually',
  sentence: 'A command sent after the last server crash gets a reply.',
  source: `${PAPER}, section 2: available while a majority of the servers is operational`,
};

// A partitioned leader.

export const COMMITTED_IN_MINORITY: ClaimInfo = {
  name: 'committed-while-walled-off',
  kind: 'never',
  sentence: 'An entry that the partitioned leader accepts is committed during the partition.',
  source: `${PAPER}, section 5.3: committed once replicated on a majority of the servers`,
};

export const MINORITY_ENTRY_DELETED: ClaimInfo = {
  name: 'it-is-forgotten',
  kind: 'eventually',
  sentence: 'Entries that the partitioned leader accepted are deleted, and no server applies them.',
  source: `${PAPER}, section 5.3: conflicting entries will be overwritten by the leader’s log`,
};

export const MINORITY_CLIENT_NOT_ACKED: ClaimInfo = {
  name: 'its-client-was-not-told-ok',
  kind: 'always',
  sentence: 'No command sent in the minority is acknowledged during the partition.',
  source: `${PAPER}, section 5.3: the leader returns the result once the entry is applied`,
};

export const MINORITY_CLIENT_GETS_NO_REPLY: ClaimInfo = {
  name: 'its-client-is-told-nothing',
  kind: 'never',
  sentence: 'During the partition, the minority’s client gets neither an ack nor a redirect.',
  source: `${THESIS}, section 6.2: a partitioned leader delays client requests indefinitely`,
};

// Effects that clients observe.

export const APPLIED_TWICE: ClaimInfo = {
  name: 'applied-twice',
  kind: 'never',
  sentence: 'A server executes the same request twice.',
  source: `${PAPER}, section 8: as described so far Raft can execute a command multiple times`,
};

export const REFUSED_BY_OWN_LOCK: ClaimInfo = {
  name: 'refused-by-own-lock',
  kind: 'never',
  sentence: 'A client is denied the lock because the same request has already taken it.',
  source: `${THESIS}, section 6.3: linearizable semantics`,
};

export const ANSWERED_FOR_ANOTHER_COMMAND: ClaimInfo = {
  name: 'answered-for-another-command',
  kind: 'never',
  sentence: 'A client gets an ack, but no server has executed its command.',
  source: `${PAPER}, section 5.3: the leader returns the result once the entry is applied`,
};

// Replicated state.

export const SAME_LOG_OTHER_STATE: ClaimInfo = {
  name: 'same-log-other-state',
  kind: 'never',
  sentence: 'Two servers have applied the same log but are in different states.',
  source: `${PAPER}, section 2: each state machine computes the same state`,
};

// Jobs in the log.

const RPC_REPORT = 'Summary of My Explorative Work on the RPC Library, RPC Protocol';

export const EXECUTED_TWICE: ClaimInfo = {
  name: 'executed-twice',
  kind: 'never',
  sentence: 'A step of a job is done twice.',
  source: `${RPC_REPORT}: “each operation … is not lost, or duplicated”`,
};

export const RESULT_RECORDED_TWICE: ClaimInfo = {
  name: 'result-recorded-twice',
  kind: 'never',
  sentence: 'A second result is recorded for the same job.',
  source: `${RPC_REPORT}: “each operation … is not lost, or duplicated”`,
};

export const NO_JOB_IS_LOST: ClaimInfo = {
  name: 'no-job-is-lost',
  kind: 'eventually',
  sentence: 'A job reaches the log, and every job in the log gets a result.',
  source: `${RPC_REPORT}: “you dont want to lose any jobs”`,
};

export const STEPS_REDONE: MeasureInfo = {
  name: 'steps-redone',
  title: 'Steps repeated',
  unit: 'step',
  otherwise: 'the job was not reassigned',
};

// A leader that has to restart.

export const NO_LEADER_FOR_LONG: ClaimInfo = {
  name: 'no-leader-for-long',
  kind: 'never',
  sentence: 'After the first election, there is no leader for 100 ms or longer.',
  source: `${THESIS}, section 3.10: the cluster would be idle for an election timeout`,
};

export const LONGEST_WAIT: MeasureInfo = {
  name: 'longest-wait',
  title: 'Longest client wait after the first election',
  unit: 'µs',
};

// A leader that some servers cannot hear.

export const HEALTHY_LEADER_DEPOSED: ClaimInfo = {
  name: 'healthy-leader-deposed',
  kind: 'never',
  sentence: 'One server forces the leader to step down while all others follow it.',
  source: `${THESIS}, section 4.2.3: disruptive servers`,
};

export const NO_LEADER_LASTS: ClaimInfo = {
  name: 'no-leader-lasts',
  kind: 'never',
  sentence: 'After the last link breaks, no server stays leader for two seconds.',
  source: `${PAPER}, section 5.6: Raft can elect and maintain a steady leader`,
};

export const LEADS_FOREVER_WITHOUT_A_MAJORITY: ClaimInfo = {
  name: 'leads-for-ever-without-a-majority',
  kind: 'never',
  sentence: 'A server stays leader until the end, but can commit nothing for over a second.',
  source: `${THESIS}, section 6.2: a leader steps down without a round of heartbeats to a majority`,
};

export const COMMITS_WITH_BROKEN_CONNECTIONS: ClaimInfo = {
  name: 'commits-with-broken-connections',
  kind: 'eventually',
  sentence: 'A command sent after the last link breaks is committed.',
  source: `${PAPER}, section 2: available while a majority can communicate with each other`,
};

export const NEW_LEADERS: MeasureInfo = {
  name: 'new-leaders',
  title: 'New leaders in ten seconds',
  unit: 'leader',
};

// Reads that bypass the log.

export const READ_OLDER_THAN_ACKNOWLEDGED: ClaimInfo = {
  name: 'read-older-than-acknowledged',
  kind: 'never',
  sentence: 'A read that starts after a write was acknowledged returns an older value.',
  source: `${THESIS}, section 6.4: linearizable reads must reflect a recent state`,
};

// Membership changes.

export const COMMITTED_ON_BOTH_SIDES: ClaimInfo = {
  name: 'committed-on-both-sides',
  kind: 'never',
  sentence: 'Each side of a partition commits a client’s command that the other side lacks.',
  source: `${THESIS}, section 4.1: the cluster must not split into two independent majorities`,
};

export const NOTHING_COMMITS_MEANWHILE: ClaimInfo = {
  name: 'nothing-commits-meanwhile',
  kind: 'never',
  sentence: 'A server crashes, and a command is not committed until a new server has it too.',
  source: `${THESIS}, section 4.2.1: a new server without entries can leave a gap in availability`,
};

// A server that restarts or is replaced.

export const LOG_RECOVERY_TIME: MeasureInfo = {
  name: 'until-the-log-is-back',
  title: 'Time from the crash until the log is restored',
  unit: 'µs',
  otherwise: 'forever',
};

export const APPLIED_AGAIN: MeasureInfo = {
  name: 'applied-again',
  title: 'Old entries replayed',
  unit: 'entry',
};

/** Display text for Raft's messages, shared by every family whose servers use Raft. */
import type { Guide, LabelTemplates, Names } from '../../../sim-core/trace/guide.ts';

export const RAFT_SAYS: Names = {
  RequestVoteReply: 'vote: {voteGranted}',
  AppendEntriesReply: 'accepted: {success}',
  InstallSnapshot: 'up to entry {lastIndex}',
  InstallSnapshotReply: 'up to entry {matchIndex}',
  ClientRequest: '{command}',
  ClientQuery: '{query}',
  ClientReply: '{status} {response}',
  AddServer: 'add {command.newServer}',
  AddLearner: 'add {command.newServer} as a learner',
  RemoveServer: 'remove {command.oldServer}',
};

const REPORT_RESULTS = ['{result.accepted=yes}is accepted', '{result.accepted=no}is rejected'];

export const RAFT_STEPS: NonNullable<Guide['steps']> = {
  sends: { 'vote: yes': 'votes for {peer}', 'vote: no': 'denies {peer} its vote' },
  gets: { 'vote: yes': 'receives {peer}’s vote', 'vote: no': 'is denied {peer}’s vote' },
  calls: { finish: 'report of a finished job', progress: 'progress report' },
  results: { finish: REPORT_RESULTS, progress: REPORT_RESULTS },
};

export const RAFT_TIMERS: Names = { patience: 'timeout' };

export const RAFT_VALUES: Names = {
  'it leads already': 'already the leader',
  'it is no voter': 'not a voter',
  'given to another worker': 'reassigned',
};

/** The commands of the first two entries of an AppendEntries. */
const FIRST = 'entries.0.command.command';
const SECOND = 'entries.1.command.command';

/**
 * Entries are in brackets. The templates for any number of entries come last, and so apply only if
 * no earlier label is as short.
 */
const APPEND_ENTRIES: readonly string[] = [
  '{entries.length=0}heartbeat, term {term}',
  '{entries.length=0}heartbeat',
  ...[
    `[remove {${FIRST}.oldServer}]`,
    `[add {${FIRST}.newServer}]`,
    `{${FIRST}=}[no-op]`,
    `[{${FIRST}}]`,
  ].flatMap((entry) => [`{entries.length=1}AppendEntries ${entry}`, `{entries.length=1}${entry}`]),
  '{entries.length=1}[one entry]',
  `{entries.length=2}{${FIRST}=}[no-op, {${SECOND}}]`,
  `{entries.length=2}[{${FIRST}}, {${SECOND}}]`,
  'AppendEntries [{entries.length} entries]',
  '[{entries.length} entries]',
];

/** Diagram labels of the messages between servers, and of clients' and operators' requests. */
export const RAFT_LABELS: LabelTemplates = {
  RequestVote: ['RequestVote, term {term}', 'RequestVote'],
  RequestVoteReply: [
    '{voteGranted=yes}vote for {receiver}, term {term}',
    '{voteGranted=yes}vote for {receiver}',
    '{voteGranted=no}vote denied',
  ],
  PreVote: ['PreVote for term {nextTerm}', 'PreVote'],
  PreVoteReply: [
    '{voteGranted=yes}would vote for {receiver}',
    '{voteGranted=yes}would vote',
    '{voteGranted=no}would not vote',
  ],
  TimeoutNow: ['TimeoutNow'],
  AppendEntries: APPEND_ENTRIES,
  AppendEntriesReply: [
    '{success=yes}ack up to index {matchIndex}',
    '{success=yes}ack #{matchIndex}',
    '{success=no}{conflict=}rejected: term is {term}',
    '{success=no}{conflict=}rejected: term {term}',
    'mismatch at index {conflict.prevLogIndex}',
    'mismatch at #{conflict.prevLogIndex}',
  ],
  InstallSnapshot: ['InstallSnapshot up to #{lastIndex}', 'snapshot #{lastIndex}'],
  InstallSnapshotReply: ['ack up to index {matchIndex}', 'ack #{matchIndex}'],
  ReadIndexReply: ['read index is {readIndex}', 'read at #{readIndex}', '{readIndex=}not leader'],
  AddServer: ['AddServer {command.newServer}', 'add {command.newServer}'],
  AddLearner: ['AddLearner {command.newServer}'],
  RemoveServer: ['RemoveServer {command.oldServer}', 'remove {command.oldServer}'],
  TransferLeadership: ['TransferLeadership to {command.target}', 'transfer to {command.target}'],
};

/** Display text for Raft's messages, shared by every family whose servers use Raft. */
import type { Guide, Names } from '../sim-core/trace/guide.ts';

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

export const RAFT_STEPS: NonNullable<Guide['steps']> = {
  sends: { 'vote: yes': 'votes for {peer}', 'vote: no': 'denies {peer} its vote' },
  gets: { 'vote: yes': 'receives {peer}’s vote', 'vote: no': 'is denied {peer}’s vote' },
};

export const RAFT_TIMERS: Names = { patience: 'timeout' };

export const RAFT_VALUES: Names = {
  'it leads already': 'already the leader',
  'it is no voter': 'not a voter',
  'given to another worker': 'reassigned',
};

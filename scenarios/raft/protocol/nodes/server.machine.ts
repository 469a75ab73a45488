/**
 * Raft server state machine, after Figure 4 of Ongaro and Ousterhout, "In Search of an
 * Understandable Consensus Algorithm", with the extensions of Ongaro's thesis. It decides when each
 * rule runs. The rules are in `rules.ts` (terms, followers), `elections.ts`, `replication.ts`
 * (leaders), `applying.ts` (the replicated state machine), and one file per optional feature.
 *
 *              electionTimeout             majority           majority
 *   follower ----------------> preCandidate ------> candidate --------> leader
 *      ^                        |     ^             |     |               |
 *      |     current leader     |     +-------------------+               |
 *      +------------------------+-------------------+ electionTimeout     |
 *      +------------------------------------------------------------------+  newer term, from any;
 *                                                                            no majority heard
 *
 * Without PreVote there is no preCandidate state, and every election starts in candidate. On
 * TimeoutNow a follower becomes a candidate at once. The RPC handlers are in `rpc-handlers.ts`, and
 * the leader state in `leader.ts`.
 *
 * The timers are keyed rather than tied to a state, so the election timer keeps running when a
 * candidate becomes a follower only because of a newer term. It resets only on a message from the
 * current leader, a granted vote or a new election (section 5.2).
 */
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import {
  broadcast,
  fact,
  persist,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import * as elections from './elections.ts';
import { leader } from './leader.ts';
import { configurationAt, lastIndex } from './log.ts';
import * as reads from './reads.ts';
import {
  adoptNewerTerm,
  appendEntries,
  installSnapshot,
  persistVote,
  preVote,
  requestVote,
} from './rpc-handlers.ts';
import * as replication from './replication.ts';
import * as rules from './rules.ts';
import type { Server } from './server.ts';
import { tracksLeaderContact, awaitElection, LEADER, raft, type Settings } from './settings.ts';
import { compactLog, fromSnapshot, isSnapshotDue, takeSnapshot } from './snapshots.ts';

export function serverMachine(settings: Settings) {
  const isLeased = settings.reads === 'lease';
  return raft.createMachine({
    id: 'raft',
    context: ({ input }) => initialServer(settings, input),
    initial: {
      target: 'follower',
      actions: [
        ...(settings.disk === null ? [] : [persist()]),
        fact(rules.restored),
        awaitElection,
        ...(isLeased ? [setTimer(() => LEADER)] : []),
      ],
    },
    states: {
      follower: follower(settings),
      ...(settings.preVote === null ? {} : { preCandidate: preCandidate(settings) }),
      candidate: candidate(settings),
      leader: leader(settings),
    },
    ...inAnyState(settings),
  });
}

function follower(settings: Settings) {
  const newerTerm = adoptNewerTerm(settings);
  return raft.createStateConfig({
    always: followerReadRules(settings),
    on: {
      electionTimeout: campaign(settings),
      RequestVote: requestVote(settings),
      AppendEntries: appendEntries(settings),
      RequestVoteReply: newerTerm,
      AppendEntriesReply: newerTerm,
      ClientRequest: { actions: reply(replication.notLeader) },
      ...notLeading(settings),
      ...(settings.transfers ? { TimeoutNow: timeoutNow() } : {}),
      ...followerReads(settings),
    },
  });
}

/** A pre-candidate asks whether it would win, and keeps its term (thesis, 9.6). */
function preCandidate(settings: Settings) {
  const newerTerm = adoptNewerTerm(settings);
  return raft.createStateConfig({
    entry: [update(elections.startPreVote), awaitElection, broadcast(elections.preVotes)],
    always: { guard: when(elections.hasMajority), target: 'candidate' },
    on: {
      electionTimeout: { target: 'preCandidate', reenter: true },
      RequestVote: requestVote(settings),
      AppendEntries: appendEntries(settings),
      RequestVoteReply: newerTerm,
      AppendEntriesReply: newerTerm,
      ClientRequest: { actions: reply(replication.notLeader) },
      ...notLeading(settings),
      PreVoteReply: [
        newerTerm,
        { guard: when(elections.isPreVote), actions: update(elections.countVote) },
      ],
    },
  });
}

function candidate(settings: Settings) {
  const newerTerm = adoptNewerTerm(settings);
  const again = { target: 'candidate', reenter: true } as const;
  return raft.createStateConfig({
    entry: [
      update(elections.startElection),
      awaitElection,
      fact(elections.becameCandidate),
      ...persistVote(settings),
      broadcast(elections.requestVotes),
    ],
    always: { guard: when(elections.hasMajority), target: 'leader' },
    on: {
      electionTimeout: settings.preVote === null ? again : 'preCandidate',
      RequestVote: requestVote(settings),
      AppendEntries: appendEntries(settings),
      RequestVoteReply: [
        newerTerm,
        { guard: when(elections.isVote), actions: update(elections.countVote) },
      ],
      AppendEntriesReply: newerTerm,
      ClientRequest: { actions: reply(replication.notLeader) },
      ...notLeading(settings),
    },
  });
}

/** With membership changes, some servers may not campaign. */
function campaign({ preVote: preVoteMode, changes }: Settings) {
  const target = preVoteMode === null ? 'candidate' : 'preCandidate';
  if (changes === null) return target;
  return [{ guard: when(elections.canCampaign), target }, { actions: awaitElection }] as const;
}

/** TimeoutNow comes from the leader, so it skips the pre-vote. */
function timeoutNow() {
  return {
    guard: when(elections.acceptsTimeoutNow),
    target: 'candidate',
    actions: update(elections.campaignForTransfer),
  } as const;
}

/** Features that work the same in every state. Their guards are checked after every input. */
function inAnyState(settings: Settings) {
  const { snapshotAfter } = settings;
  const isDue = (server: Server) => isSnapshotDue(server, snapshotAfter ?? Infinity);
  // The snapshot is persisted before the compacted log (`index.ts`), so a crash in between leaves
  // both.
  const compact = [update(takeSnapshot), persist(), update(compactLog), persist()];
  const forget = { leaderTimeout: { actions: update(elections.forgetLeader) } };
  return {
    ...(snapshotAfter === null ? {} : { always: { guard: when(isDue), actions: compact } }),
    on: {
      PreVote: preVote(settings),
      ...(tracksLeaderContact(settings) ? forget : {}),
    },
  };
}

/** Redirects requests that only a leader can handle. */
function notLeading(settings: Settings) {
  const newerTerm = adoptNewerTerm(settings);
  const redirect = { actions: reply(replication.notLeader) };
  const { snapshotAfter, changes, transfers, sessionsExpire, reads: readMode } = settings;
  const snapshots = { InstallSnapshot: installSnapshot(settings), InstallSnapshotReply: newerTerm };
  const members = {
    AddServer: redirect,
    AddLearner: redirect,
    RemoveServer: redirect,
    ChangeConfiguration: redirect,
  };
  return {
    ...(settings.preVote === null ? {} : { PreVoteReply: newerTerm }),
    ...(snapshotAfter === null ? {} : snapshots),
    ...(changes === null ? {} : members),
    ...(transfers ? { TransferLeadership: redirect } : {}),
    ...(sessionsExpire ? { RegisterClient: redirect, KeepAlive: redirect } : {}),
    ...(readMode === null ? {} : { ClientQuery: redirect }),
    ...(readMode === null ? {} : { ReadIndex: { actions: reply(reads.rejectReadIndex) } }),
  };
}

function followerReads({ followersRead }: Settings) {
  if (!followersRead) return {};
  return {
    ClientQuery: [
      {
        guard: when(reads.knowsLeader),
        actions: [update(reads.queueFollowerRead), send(reads.readIndexRequest)],
      },
      { actions: reply(replication.notLeader) },
    ],
    ReadIndexReply: [
      {
        guard: when(reads.isIndexRejected),
        actions: [send(reads.rejectFollowerRead), update(reads.dropFollowerRead)],
      },
      { actions: update(reads.noteReadIndex) },
    ],
  };
}

function followerReadRules({ followersRead, applying }: Settings) {
  const followerReadReplies = (server: Server) =>
    reads.followerReadReplies(server, applying.answer);
  const rule = {
    guard: when(reads.hasAppliedReads),
    actions: [send(followerReadReplies), update(reads.forgetApplied)],
  };
  return followersRead ? [rule] : [];
}

type Disk = Partial<Pick<Server, 'currentTerm' | 'votedFor' | 'log' | 'firstIndex' | 'snapshot'>>;

/** Restores the durable fields from disk and initialises the rest. */
export function initialServer(
  { first, initial, changes, mistake, maxEntries, reads: readMode, disk: given }: Settings,
  { self, restored }: PartInput,
): Server {
  const disk = (restored ?? given ?? {}) as Disk;
  const { snapshot = null, log = [], firstIndex = 1 } = disk;
  const server: Server = {
    self: self.node,
    configuration: first,
    currentTerm: disk.currentTerm ?? 0,
    votedFor: disk.votedFor ?? null,
    log,
    firstIndex,
    commitIndex: 0,
    lastApplied: 0,
    leaderId: null,
    state: initial,
    sessions: {},
    votesGranted: [],
    nextIndex: {},
    matchIndex: {},
    heard: [],
    ...(mistake === null ? {} : { mistake }),
    ...(maxEntries === null ? {} : { maxEntries }),
    ...(mistake === 'answers by index' ? { waiting: {} } : {}),
    ...(changes === null ? {} : { first }),
    // Just before the crash, the server may have heard from a leader. That leader's lease relies on
    // this server not voting for a while.
    ...(readMode === 'lease' && restored !== null ? { led: true } : {}),
  };
  const restoredServer =
    snapshot === null ? server : { ...server, ...fromSnapshot(server, snapshot) };
  return {
    ...restoredServer,
    configuration: configurationAt(restoredServer, lastIndex(restoredServer)),
  };
}

/**
 * A Raft server, after Figure 4 of Ongaro and Ousterhout, "In Search of an Understandable Consensus
 * Algorithm", and with what Ongaro's thesis adds. The chart says when; the files beside it say
 * what: `rules.ts` (terms, followers), `elections.ts`, `replication.ts` (leaders), `applying.ts`
 * (the state machine), and a file for each part that can be switched on.
 *
 *              electionTimeout             majority           majority
 *   follower ----------------> preCandidate ------> candidate --------> leader
 *      ^                        |     ^             |     |               |
 *      |     current leader     |     +-------------------+               |
 *      +------------------------+-------------------+ electionTimeout     |
 *      +------------------------------------------------------------------+  newer term, from any;
 *                                                                            no majority heard
 *
 * Without PreVote there is no preCandidate: an election begins, or begins anew, with a candidate.
 * At a leader's TimeoutNow a follower is a candidate at once. What a remote call does is in
 * `remote-calls.ts`, and a leader's state in `leader.ts`.
 *
 * The timers are keyed, not delays of a state: a candidate that becomes a follower only because of
 * a newer term goes on waiting, since only word from the current leader, a vote granted or an
 * election of one's own puts an election off (section 5.2).
 */
import type { PartInput } from '../../kernel/part.ts';
import {
  broadcast,
  fact,
  persist,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../../kernel/chart.ts';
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
} from './remote-calls.ts';
import * as replication from './replication.ts';
import * as rules from './rules.ts';
import type { Server } from './server.ts';
import { asksForLeader, awaitElection, LEADER, raft, type Settings } from './settings.ts';
import { cutLog, fromSnapshot, isSnapshotDue, takeSnapshot } from './snapshots.ts';

export function serverChart(settings: Settings) {
  const isLeased = settings.reads === 'lease';
  return raft.createMachine({
    id: 'raft',
    context: ({ input }) => initialServer(settings, input),
    initial: {
      target: 'follower',
      actions: [fact(rules.restored), awaitElection, ...(isLeased ? [setTimer(() => LEADER)] : [])],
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
      electionTimeout: stand(settings),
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

/** It asks whether it would win, and keeps its term (thesis, 9.6). */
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
      fact(elections.stands),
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

/** Where members change, some servers have no say in who leads. */
function stand({ preVote: asks, changes }: Settings) {
  const target = asks === null ? 'candidate' : 'preCandidate';
  if (changes === null) return target;
  return [{ guard: when(elections.mayStand), target }, { actions: awaitElection }] as const;
}

/** The leader has told it to: no other server is asked whether it would win. */
function timeoutNow() {
  return {
    guard: when(elections.isTimeoutOfNow),
    target: 'candidate',
    actions: update(elections.standForTransfer),
  } as const;
}

/** Parts that are alike whatever the server is, and look after every input whether they are due. */
function inAnyState(settings: Settings) {
  const { snapshotAfter } = settings;
  const isDue = (server: Server) => isSnapshotDue(server, snapshotAfter ?? Infinity);
  // The disk has the snapshot before the short log (`index.ts`): a crash in between leaves both.
  const compact = [update(takeSnapshot), persist(), update(cutLog), persist()];
  const forget = { leaderTimeout: { actions: update(elections.forgetLeader) } };
  return {
    ...(snapshotAfter === null ? {} : { always: { guard: when(isDue), actions: compact } }),
    on: {
      PreVote: preVote(settings),
      ...(asksForLeader(settings) ? forget : {}),
    },
  };
}

/** What only a leader does for others: they are told to ask it. */
function notLeading(settings: Settings) {
  const newerTerm = adoptNewerTerm(settings);
  const elsewhere = { actions: reply(replication.notLeader) };
  const { snapshotAfter, changes, transfers, sessionsExpire, reads: way } = settings;
  const snapshots = { InstallSnapshot: installSnapshot(settings), InstallSnapshotReply: newerTerm };
  const members = {
    AddServer: elsewhere,
    AddLearner: elsewhere,
    RemoveServer: elsewhere,
    ChangeConfiguration: elsewhere,
  };
  return {
    ...(settings.preVote === null ? {} : { PreVoteReply: newerTerm }),
    ...(snapshotAfter === null ? {} : snapshots),
    ...(changes === null ? {} : members),
    ...(transfers ? { TransferLeadership: elsewhere } : {}),
    ...(sessionsExpire ? { RegisterClient: elsewhere, KeepAlive: elsewhere } : {}),
    ...(way === null ? {} : { ClientQuery: elsewhere }),
    ...(way === null ? {} : { ReadIndex: { actions: reply(reads.refuseReadIndex) } }),
  };
}

function followerReads({ followersRead }: Settings) {
  if (!followersRead) return {};
  return {
    ClientQuery: [
      {
        guard: when(reads.knowsLeader),
        actions: [update(reads.askReadIndex), send(reads.readIndexRequest)],
      },
      { actions: reply(replication.notLeader) },
    ],
    ReadIndexReply: [
      {
        guard: when(reads.isIndexRefused),
        actions: [send(reads.refuseFollowerRead), update(reads.dropFollowerRead)],
      },
      { actions: update(reads.noteReadIndex) },
    ],
  };
}

function followerReadRules({ followersRead, applying }: Settings) {
  const answersToApplied = (server: Server) => reads.answersToApplied(server, applying.answer);
  const rule = {
    guard: when(reads.hasAppliedReads),
    actions: [send(answersToApplied), update(reads.forgetApplied)],
  };
  return followersRead ? [rule] : [];
}

type Disk = Partial<Pick<Server, 'currentTerm' | 'votedFor' | 'log' | 'firstIndex' | 'snapshot'>>;

/** What the disk has, and all else as at the very first start. */
export function initialServer(
  { first, initial, changes, mistake, reads: way }: Settings,
  { self, restored }: PartInput,
): Server {
  const disk = (restored ?? {}) as Disk;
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
    ...(mistake === 'answers by index' ? { waiting: {} } : {}),
    ...(changes === null ? {} : { first }),
    // It may have heard from a leader just before it died, which may count on it.
    ...(way === 'lease' && restored !== null ? { led: true } : {}),
  };
  const whole = snapshot === null ? server : { ...server, ...fromSnapshot(server, snapshot) };
  return { ...whole, configuration: configurationAt(whole, lastIndex(whole)) };
}

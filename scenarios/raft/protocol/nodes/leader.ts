/**
 * The leader state of a Raft server. It decides when the rules in `replication.ts` and the thesis's
 * extensions run. The extensions need no inputs of their own, because their guards are checked
 * after every input.
 */
import {
  clearTimer,
  fact,
  persist,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import { recordWaitingClient, recalledFact, cachedReply } from './applying.ts';
import * as membership from './membership.ts';
import type { Delivered, ClientQuery } from './messages.ts';
import * as outsiders from './outsiders.ts';
import * as reads from './reads.ts';
import { adoptNewerTerm, appendEntries, installSnapshot, requestVote } from './rpc-handlers.ts';
import * as replication from './replication.ts';
import { isNewer } from './rules.ts';
import type { Server } from './server.ts';
import {
  awaitElection,
  ELECTION,
  HEARTBEAT,
  QUORUM,
  raft,
  ROUND,
  TRANSFER,
  type Input,
  type Settings,
} from './settings.ts';
import { startClock, advanceClock } from './time.ts';
import * as transfer from './transfer.ts';

const awaitHeartbeat = setTimer(() => HEARTBEAT);
const awaitQuorum = setTimer(() => QUORUM);
const awaitRound = setTimer(() => ROUND);
const awaitTransfer = setTimer(() => TRANSFER);
const startLease = setTimer(reads.leaseTimer);

export function leader(settings: Settings) {
  const { appendsNoOp, stepsDownWithoutQuorum, sessionsExpire } = settings;
  const newerTerm = adoptNewerTerm(settings, [awaitElection]);
  const noOp = [update(replication.appendNoOp), fact(replication.appended), persist()];
  return raft.createStateConfig({
    entry: [
      fact(replication.becameLeader),
      clearTimer(() => ELECTION),
      awaitHeartbeat,
      ...(stepsDownWithoutQuorum ? [awaitQuorum] : []),
      update(replication.initLeader),
      ...(sessionsExpire ? [update(startClock)] : []),
      ...(appendsNoOp ? noOp : []),
      ...sendHeartbeats(settings),
      ...commit(settings),
    ],
    exit: [
      fact(replication.steppedDown),
      clearTimer(() => HEARTBEAT),
      clearTimer(() => QUORUM),
      ...(settings.mistake === 'answers by index' ? [] : [send(replication.redirectWaiting)]),
      update(replication.clearLeaderState),
      ...abortPending(settings),
    ],
    always: [...changeRules(settings), ...transferRules(settings), ...readRules(settings)],
    on: {
      heartbeat: { actions: [awaitHeartbeat, ...sendHeartbeats(settings)] },
      quorumTimeout: [
        {
          guard: when(replication.heardFromMajority),
          actions: [awaitQuorum, update(replication.resetHeard)],
        },
        { target: 'follower', actions: [awaitElection, update(replication.clearLeader)] },
      ],
      RequestVote: requestVote(settings, [awaitElection]),
      AppendEntries: appendEntries(settings),
      RequestVoteReply: newerTerm,
      AppendEntriesReply: [newerTerm, ...appendEntriesReply(settings)],
      ClientRequest: clientRequest(settings),
      ...(sessionsExpire ? sessionCalls(settings) : {}),
      ...snapshotCalls(settings),
      ...operatorCalls(settings),
      ...queryCalls(settings),
    },
  });
}

/** Sends a round of heartbeats, with the entries that each follower lacks. */
function sendHeartbeats({ reads: readMode, dismissesOutsiders }: Settings) {
  const round = readMode === 'lease' ? [update(reads.startRound), startLease] : [];
  const dismiss = [send(outsiders.dismissals), update(outsiders.forgetDismissed)];
  return [...round, send(replication.appendEntries), ...(dismissesOutsiders ? dismiss : [])];
}

/** Commits and applies the entries that enough servers have, and replies to their clients. */
function commit({ applying, commitment }: Settings) {
  return [
    update((server: Server) => replication.commit(server, commitment)),
    fact(applying.applies),
    send(applying.answers),
    update(applying.apply),
  ];
}

/**
 * Handles AppendEntriesReply. Most replies carry no new information, and cause neither an update
 * nor a fact.
 */
function appendEntriesReply(settings: Settings) {
  const record = recordReply(settings);
  const isHeard = countsRounds(settings) ? replication.isCurrentTerm : replication.isFirstReply;
  return [
    {
      guard: when(replication.isProgress),
      actions: [...record, update(replication.recordProgress), ...commit(settings)],
    },
    {
      guard: when(replication.isConflict),
      actions: [...record, update(replication.backUp), send(replication.tryAgain)],
    },
    ...(record.length === 0 ? [] : [{ guard: when(isHeard), actions: record }]),
  ];
}

/** Records any reply, because it shows that its sender is up and follows no later leader. */
function recordReply(settings: Settings) {
  return [
    ...(settings.stepsDownWithoutQuorum ? [update(replication.noteReply)] : []),
    ...(countsRounds(settings) ? [update(reads.acknowledge)] : []),
  ];
}

function countsRounds({ reads: readMode }: Settings): boolean {
  return readMode === 'readIndex' || readMode === 'lease';
}

function clientRequest(settings: Settings) {
  const { applying, mistake } = settings;
  return [
    ...redirectDuringTransfer(settings),
    {
      guard: when(applying.hasCachedReply),
      actions: [fact(recalledFact), reply(cachedReply)],
    },
    {
      actions: [
        ...stamp(settings),
        update(replication.appendCommand),
        ...(mistake === 'answers by index' ? [update(recordWaitingClient)] : []),
        ...replicate(settings),
      ],
    },
  ];
}

/** Redirects requests during a transfer, so that the log stops growing. */
function redirectDuringTransfer({ transfers }: Settings) {
  const redirect = {
    guard: when(transfer.isTransferring),
    actions: reply(transfer.redirectToTarget),
  };
  return transfers ? [redirect] : [];
}

/**
 * Handles RegisterClient and KeepAlive. Each retry of a registration starts its own session, and
 * unused sessions expire.
 */
function sessionCalls(settings: Settings) {
  const append = [...stamp(settings), update(replication.appendCommand), ...replicate(settings)];
  const transitions = [...redirectDuringTransfer(settings), { actions: append }];
  return { RegisterClient: transitions, KeepAlive: transitions };
}

/** Advances the cluster time, if entries carry timestamps. */
function stamp({ sessionsExpire }: Settings) {
  return sessionsExpire ? [update(advanceClock)] : [];
}

/** Persists the entry that was just appended and replicates it. */
function replicate(settings: Settings) {
  return [
    fact(replication.appended),
    persist(),
    send(settings.snapshotAfter === null ? replication.appendEntries : replication.appendNew),
    ...commit(settings),
  ];
}

// Snapshots.

function snapshotCalls(settings: Settings) {
  if (settings.snapshotAfter === null) return {};
  const newerTerm = adoptNewerTerm(settings, [awaitElection]);
  const heard = recordReply(settings);
  return {
    InstallSnapshot: installSnapshot(settings),
    InstallSnapshotReply: [
      newerTerm,
      {
        guard: when(replication.advancesMatch),
        actions: [...heard, update(replication.recordProgress), ...commit(settings)],
      },
      ...(heard.length === 0 ? [] : [{ guard: when(replication.isCurrentTerm), actions: heard }]),
    ],
  };
}

// Membership.

function operatorCalls(settings: Settings) {
  const known = { guard: when(membership.isKnownChange), actions: [] };
  const change = [known, { actions: update(membership.queueChange) }];
  const changes = {
    AddServer: change,
    AddLearner: change,
    RemoveServer: change,
    ChangeConfiguration: change,
    roundTimeout: [
      { guard: when(membership.isStuck), actions: [send(timedOut), update(membership.dropChange)] },
      {
        guard: when(membership.isCatchingUp),
        actions: [awaitRound, update(membership.noteSlowRound)],
      },
    ],
  };
  const transfers = {
    TransferLeadership: [
      { guard: when(transfer.isInProgress), actions: update(transfer.recordOperator) },
      {
        guard: when(transfer.canTransfer),
        actions: [
          send(transferFailed),
          update(transfer.startTransfer),
          awaitTransfer,
          send(transfer.bringUpToDate),
        ],
      },
      { actions: reply(transfer.rejectTransfer) },
    ],
    transferTimeout: { actions: [send(transferFailed), update(transfer.endTransfer)] },
  };
  return {
    ...(settings.changes === null ? {} : changes),
    ...(settings.transfers ? transfers : {}),
  };
}

function changeRules(settings: Settings) {
  const { changes, tellsRemoved } = settings;
  if (changes === null) return [];
  const isChangeDue = (server: Server) =>
    !server.transfer && membership.isChangeDue(server, changes);
  const mayLeaveJoint = (server: Server) => !server.transfer && membership.canLeaveJoint(server);
  const changeVerdict = (server: Server) => membership.changeVerdict(server, changes);
  const needsNoEntry = (server: Server) => isChangeDue(server) && changeVerdict(server) !== null;
  const appendConfiguration = (server: Server) => membership.appendConfiguration(server, changes);
  const replyWithReason = (server: Server) => {
    const verdict = changeVerdict(server);
    const status = verdict === 'nothing to do' ? 'OK' : 'REFUSED';
    return membership.replyToChange(server, status, verdict);
  };
  const append = (rule: (server: Server) => Partial<Server>) => [
    ...stamp(settings),
    update(rule),
    ...replicate(settings),
  ];
  const catchUp = {
    guard: when(membership.mustCatchUp),
    actions: [update(membership.startCatchUp), awaitRound, send(membership.sendToNew)],
  };
  return [
    {
      guard: when(membership.isRemoved),
      target: 'follower',
      actions: [awaitElection, update(replication.clearLeader)],
    },
    { guard: when(mayLeaveJoint), actions: append(membership.appendLeaving) },
    ...(settings.catchesUp ? [catchUp] : []),
    { guard: when(membership.isRoundOver), actions: [update(membership.nextRound), awaitRound] },
    {
      guard: when(membership.wasTooSlow),
      actions: [send(timedOut), update(membership.dropChange)],
    },
    { guard: when(needsNoEntry), actions: [send(replyWithReason), update(membership.dropChange)] },
    {
      guard: when(isChangeDue),
      actions: [
        ...append(appendConfiguration),
        ...(tellsRemoved ? [send(membership.sendToRemoved)] : []),
        ...(settings.dismissesOutsiders ? [update(outsiders.noteRemoved)] : []),
      ],
    },
  ] as const;
}

function timedOut(server: Server) {
  return membership.replyToChange(server, 'TIMEOUT', null);
}

// Leadership transfer.

function transferRules({ transfers }: Settings) {
  if (!transfers) return [];
  return [
    {
      guard: when(transfer.isTargetReady),
      actions: [
        fact(reads.dropLease),
        update(reads.endAllLeases),
        update(transfer.noteTimeoutNow),
        send(transfer.timeoutNow),
      ],
    },
  ];
}

function transferFailed(server: Server) {
  return transfer.replyToTransfer(server, 'TIMEOUT');
}

/**
 * Replies to the operator on stepping down. The transfer succeeded if TimeoutNow was sent and there
 * is a newer term.
 */
function transferResult(server: Server, input: Input) {
  const isDone = server.transfer?.isSent && 'term' in input && isNewer(server, input);
  return transfer.replyToTransfer(server, isDone ? 'OK' : 'NOT_LEADER');
}

// Reads.

function queryCalls(settings: Settings) {
  const { reads: readMode, applying } = settings;
  const readLocally = (server: Server, { query }: Delivered<ClientQuery>) =>
    reads.readLocally(server, query, applying.answer);
  if (readMode === null) return {};
  if (readMode === 'local') return { ClientQuery: { actions: reply(readLocally) } };
  return {
    ClientQuery: { actions: update(reads.queueRead) },
    ReadIndex: { actions: update(reads.queueReadIndex) },
    ...(readMode === 'lease' ? { lease: { actions: update(reads.endLease) } } : {}),
  };
}

function readRules(settings: Settings) {
  if (!countsRounds(settings)) return [];
  const isLease = settings.reads === 'lease';
  const readReplies = (server: Server) => reads.readReplies(server, settings.applying.answer);
  const byLease = { guard: when(reads.canReadByLease), actions: update(reads.assignByLease) };
  const leaseChanged = {
    guard: when(reads.hasLeaseChanged),
    actions: [fact(reads.leaseFact), update(reads.noteLease)],
  };
  return [
    ...(isLease ? [leaseChanged, byLease] : []),
    {
      guard: when(reads.needsRound),
      actions: [
        update(reads.startRound),
        ...(isLease ? [startLease] : []),
        update(reads.assignReadIndex),
        send(replication.appendEntries),
      ],
    },
    {
      guard: when(reads.hasReadable),
      actions: [send(readReplies), update(reads.forgetReadable)],
    },
  ];
}

/** Redirects all pending requests when the leader steps down. */
function abortPending(settings: Settings) {
  const changes = [
    clearTimer(() => ROUND),
    send(membership.rejectChanges),
    update(membership.forgetChanges),
  ];
  const transfers = [
    clearTimer(() => TRANSFER),
    send(transferResult),
    update(transfer.endTransfer),
  ];
  const rounds = [fact(reads.dropLease), send(reads.rejectReads), update(reads.forgetReads)];
  return [
    ...(settings.changes === null ? [] : changes),
    ...(settings.transfers ? transfers : []),
    ...(countsRounds(settings) ? rounds : []),
  ];
}

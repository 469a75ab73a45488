/**
 * Membership changes (thesis, chapter 4). A configuration is a log entry and takes effect as soon
 * as it is appended. The leader makes one change at a time:
 *
 *     request -> new voters catch up -> the previous change is committed -> append
 *
 * Single-server changes have a bug as published: another leader's change may be in a log that this
 * leader cannot see. The fix (Ongaro, raft-dev, 2015) waits until an entry of the leader's own term
 * is committed.
 */
import type { Outgoing } from '../../../../sim-core/kernel/parts/effects.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Result } from '../../../../sim-core/base/result.ts';
import {
  changeOne,
  enterJoint,
  isJoint,
  isSameConfiguration,
  isVoter,
  leaveJoint,
  getMembers,
  type Change,
  type Configuration,
  type ChangeError,
} from './configuration.ts';
import { configurationAt, configurationIndex, hasCommittedInTerm, lastIndex } from './log.ts';
import { requestId, type Command, type ConfigurationRequest, type Status } from './messages.ts';
import { appendEntriesTo, appendOwn, getFollowers, toClient } from './replication.ts';
import type { IndexByServer, Server } from './server.ts';

/** `published` is one server at a time without the fix, and `repaired` is with it. */
export type ChangeRule = 'published' | 'repaired' | 'joint';

/** Changes that the leader has accepted but not yet appended. */
export type PendingChanges = {
  /** Oldest first. */
  readonly asked: readonly RequestedChange[];
  /** Catch-up of the servers that the oldest change makes voters. */
  readonly catchUp: CatchUp | null;
};

type RequestedChange = Command & { readonly changes: readonly Change[] };

/**
 * Catch-up proceeds in rounds. A round ends when the new servers have every entry that the log had
 * at its start (section 4.2.1).
 */
type CatchUp = {
  readonly servers: readonly NodeId[];
  readonly round: number;
  readonly until: number;
  /** The slowest new server's match index when the timer was set. */
  readonly matched: number;
  /** True if this round has taken longer than an election timeout. */
  readonly isSlow: boolean;
};

const NO_CHANGES: PendingChanges = { asked: [], catchUp: null };

/** Number of catch-up rounds. The last must be shorter than an election timeout. */
const ROUNDS = 10;

// Change requests.

export function queueChange(server: Server, request: ConfigurationRequest): Partial<Server> {
  const { clientId, sequenceNum, command } = request;
  const changing = server.changing ?? NO_CHANGES;
  const requested = { clientId, sequenceNum, command, changes: parseChanges(request) };
  return { changing: { ...changing, asked: [...changing.asked, requested] } };
}

/** True for a retry of a pending change. The operator gets a reply when the change completes. */
export function isKnownChange(server: Server, request: ConfigurationRequest): boolean {
  const id = requestId(request);
  const { log, firstIndex, commitIndex, changing = NO_CHANGES } = server;
  const uncommitted = log.slice(Math.max(0, commitIndex - firstIndex + 1));
  return (
    changing.asked.some((one) => requestId(one) === id) ||
    uncommitted.some(({ command }) => command !== null && requestId(command) === id)
  );
}

interface ChangeArguments {
  readonly newServer?: NodeId;
  readonly oldServer?: NodeId;
  readonly changes?: readonly Change[];
}

function parseChanges({ type, command }: ConfigurationRequest): readonly Change[] {
  // See `ConfigurationRequest`.
  const { newServer = '', oldServer = '', changes = [] } = command as ChangeArguments;
  switch (type) {
    case 'AddServer':
      return [{ do: 'voter', server: newServer }];
    case 'AddLearner':
      return [{ do: 'learner', server: newServer }];
    case 'RemoveServer':
      return [{ do: 'remove', server: oldServer }];
    default:
      return changes;
  }
}

// Catch-up of new voters.

/** A leader that is added back before its removal commits has nothing to catch up on. */
function getNewVoters({ self, configuration, changing }: Server): readonly NodeId[] {
  const changes = changing?.asked[0]?.changes ?? [];
  const voters = changes.filter((change) => change.do === 'voter').map(({ server }) => server);
  return voters.filter((server) => server !== self && !configuration.voters.includes(server));
}

export function mustCatchUp(server: Server): boolean {
  return server.changing?.catchUp === null && getNewVoters(server).length > 0;
}

export function startCatchUp(server: Server): Partial<Server> {
  const servers = getNewVoters(server);
  const progress = forgetNonMembers(server, servers);
  const matched = minMatchIndex(progress, servers);
  const catchUp = { servers, round: 1, until: lastIndex(server), matched, isSlow: false };
  return { ...progress, changing: { ...(server.changing ?? NO_CHANGES), catchUp } };
}

/**
 * Forgets the progress of each given server that is not a member. A former member may have a new
 * disk by now.
 */
function forgetNonMembers(
  server: Server,
  servers: readonly NodeId[],
): Pick<Server, 'nextIndex' | 'matchIndex'> {
  const known = getFollowers(server);
  const isKept = ([one]: readonly [NodeId, number]) =>
    known.includes(one) || !servers.includes(one);
  const filterProgress = (progress: IndexByServer) =>
    Object.fromEntries(Object.entries(progress).filter(isKept));
  return {
    nextIndex: filterProgress(server.nextIndex),
    matchIndex: filterProgress(server.matchIndex),
  };
}

export function sendToNew(server: Server): readonly Outgoing[] {
  const servers = server.changing?.catchUp?.servers ?? [];
  return servers.map((one) => appendEntriesTo(server, one));
}

/** Returns the lowest match index among these servers. */
function minMatchIndex(
  { matchIndex }: Pick<Server, 'matchIndex'>,
  servers: readonly NodeId[],
): number {
  return Math.min(...servers.map((server) => matchIndex[server] ?? 0));
}

export function isRoundOver(server: Server): boolean {
  const catchUp = server.changing?.catchUp;
  if (!catchUp || ROUNDS < catchUp.round) return false;
  return catchUp.until <= minMatchIndex(server, catchUp.servers);
}

/**
 * Starts the next catch-up round. Slowness matters only in the last round, which must be short or
 * the new voters would stall the cluster.
 */
export function nextRound(server: Server): Partial<Server> {
  return updateCatchUp(server, ({ round, isSlow, ...catchUp }) => {
    const isLast = round === ROUNDS;
    const until = lastIndex(server);
    const matched = minMatchIndex(server, catchUp.servers);
    return { ...catchUp, until, matched, round: round + 1, isSlow: isLast && isSlow };
  });
}

/** True if the new servers made no progress during an election timeout. */
export function isStuck(server: Server): boolean {
  const catchUp = server.changing?.catchUp;
  if (!catchUp || ROUNDS < catchUp.round) return false;
  return minMatchIndex(server, catchUp.servers) <= catchUp.matched;
}

export function noteSlowRound(server: Server): Partial<Server> {
  return updateCatchUp(server, (catchUp) => {
    return { ...catchUp, matched: minMatchIndex(server, catchUp.servers), isSlow: true };
  });
}

function updateCatchUp(
  { changing = NO_CHANGES }: Server,
  change: (catchUp: CatchUp) => CatchUp,
): Partial<Server> {
  const { catchUp } = changing;
  return catchUp === null ? {} : { changing: { ...changing, catchUp: change(catchUp) } };
}

function isCaughtUp({ changing }: Server): boolean {
  return !changing?.catchUp || (ROUNDS < changing.catchUp.round && !changing.catchUp.isSlow);
}

export function wasTooSlow({ changing }: Server): boolean {
  return !!changing?.catchUp && ROUNDS < changing.catchUp.round && changing.catchUp.isSlow;
}

export function isCatchingUp({ changing }: Server): boolean {
  return !!changing?.catchUp && changing.catchUp.round <= ROUNDS;
}

// One change at a time.

/**
 * True if the latest change is committed and, with the fix, so is an entry of this leader's term.
 */
export function canChange(server: Server, rule: ChangeRule): boolean {
  if (server.commitIndex < configurationIndex(server)) return false;
  return rule !== 'repaired' || hasCommittedInTerm(server);
}

/** True if a requested change can now be handled: appended, rejected or found to change nothing. */
export function isChangeDue(server: Server, rule: ChangeRule): boolean {
  const { changing = NO_CHANGES, configuration } = server;
  if (changing.asked.length === 0 || isJoint(configuration)) return false;
  return isCaughtUp(server) && canChange(server, rule);
}

function nextConfiguration(
  { configuration, changing }: Server,
  rule: ChangeRule,
): Result<Configuration, ChangeError> {
  const changes = changing?.asked[0]?.changes ?? [];
  return (rule === 'joint' ? enterJoint : changeOne)(configuration, changes);
}

/** Returns why a change is invalid or unnecessary, or null if it should be appended. */
export function changeVerdict(
  server: Server,
  rule: ChangeRule,
): ChangeError | 'nothing to do' | null {
  const next = nextConfiguration(server, rule);
  if (!next.ok) return next.error;
  const afterJoint = leaveJoint(next.value);
  const end = afterJoint.ok ? afterJoint.value : next.value;
  return isSameConfiguration(end, server.configuration) ? 'nothing to do' : null;
}

export function appendConfiguration(server: Server, rule: ChangeRule): Partial<Server> {
  const next = nextConfiguration(server, rule);
  const [requested] = server.changing?.asked ?? [];
  if (!next.ok || !requested) return {};
  const { changes: _, ...command } = requested;
  // New voters have until the next quorum check to reply.
  const heard = [...new Set([...server.heard, ...getNewVoters(server)])];
  const progress = forgetNonMembers(server, getMembers(next.value));
  return { ...appendAs(server, next.value, command), ...dropChange(server), ...progress, heard };
}

/**
 * True once both majorities have the joint configuration, so that the new one suffices. Any leader
 * may complete the change.
 */
export function canLeaveJoint(server: Server): boolean {
  return isJoint(server.configuration) && configurationIndex(server) <= server.commitIndex;
}

export function appendLeaving(server: Server): Partial<Server> {
  const next = leaveJoint(server.configuration);
  const joint = server.log[configurationIndex(server) - server.firstIndex];
  return next.ok ? appendAs(server, next.value, joint?.command ?? null) : {};
}

function appendAs(
  server: Server,
  configuration: Configuration,
  command: Command | null,
): Partial<Server> {
  return { ...appendOwn(server, { command, configuration }), configuration };
}

export function dropChange({ changing = NO_CHANGES }: Server): Partial<Server> {
  return { changing: { asked: changing.asked.slice(1), catchUp: null } };
}

/** Sends the change that was just appended to the servers that it removes. */
export function sendToRemoved(server: Server): readonly Outgoing[] {
  const before = configurationAt(server, configurationIndex(server) - 1);
  const members = getMembers(server.configuration);
  const removed = getMembers(before).filter((one) => !members.includes(one));
  return removed.filter((one) => one !== server.self).map((one) => appendEntriesTo(server, one));
}

/** Replies to the operator of the oldest change. */
export function replyToChange(server: Server, status: Status, response: string | null): Outgoing[] {
  const [requested] = server.changing?.asked ?? [];
  const leaderHint = server.leaderId;
  return requested ? [toClient(requested, { status, response, leaderHint })] : [];
}

/**
 * True if the server is no longer a voter and knows that this is committed. Until then a leader
 * stays in office, but does not count itself (section 4.2.2).
 */
export function isRemoved(server: Server): boolean {
  const { configuration, self, commitIndex } = server;
  return !isVoter(configuration, self) && configurationIndex(server) <= commitIndex;
}

/** Redirects the operators of pending changes when the leader steps down. */
export function rejectChanges({ changing = NO_CHANGES }: Server): readonly Outgoing[] {
  const payload = { status: 'NOT_LEADER', response: null, leaderHint: null } as const;
  return changing.asked.map((requested) => toClient(requested, payload));
}

export function forgetChanges(): Partial<Server> {
  return { changing: NO_CHANGES };
}

/** Rules of the repaired Master and its standbys. The rule numbers refer to `repaired.ts`. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { flatMap } from '../../../../sim-core/base/lists.ts';
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { SERIALS_PER_INCARNATION } from './messages.ts';
import type {
  Heartbeat,
  RecordResponse,
  Delivered,
  LinkChange,
  Subscribe,
  NumberedReply,
  NumberedSync,
  Phase,
} from './messages.ts';
import { findUnfinishedJobs, type DecisionResponse, type RecordCommand } from './record.ts';
import type { RepairedMaster, RepairedSettings } from './repaired-master-state.ts';

type SyncReply = Delivered<NumberedReply>;
type Decision = RecordResponse<RecordCommand, DecisionResponse>;

export function isStandby({ acts }: RepairedMaster): boolean {
  return !acts;
}

export function subscribe({ subscribers }: RepairedMaster, { from }: Delivered<Subscribe>) {
  return { subscribers: [...subscribers.filter((name) => name !== from), from] };
}

export function unsubscribe({ subscribers }: RepairedMaster, { peer }: LinkChange<'link.down'>) {
  return { subscribers: subscribers.filter((name) => name !== peer) };
}

// Replies.

export function handleReply(master: RepairedMaster, reply: SyncReply): Partial<RepairedMaster> {
  const { from, said, fresh } = reply;
  const missed = { ...master.missed, [from]: 0 };
  const latest = { ...master.said, [from]: Math.max(said, master.said[from] ?? 0) };
  // A later reply may have overtaken this one.
  if (said < (master.said[from] ?? 0)) return { missed, said: latest };
  const others = master.fresh.filter((name) => name !== from);
  return {
    missed,
    said: latest,
    fresh: fresh ? [...others, from] : others,
    lost: hasLostRound(master, reply) ? [...new Set([...master.lost, from])] : master.lost,
    ...(isOfThisPhase(master, reply) ? countReply(master, reply) : {}),
  };
}

/** Rule 11: true if the member has lost its state since it stopped for the latest round. */
function hasLostRound(master: RepairedMaster, reply: SyncReply): boolean {
  const { phase, epoch, heard, taking } = master;
  const { from, said, fresh } = reply;
  // Without serial numbers, only a member that has restarted sends a number above 0.
  if (said === 0 || !taking.includes(from)) return false;
  if (phase === 1 && !heard.includes(from)) return false;
  // Delayed SYNCs can give a restarted member the current epoch again.
  const hasRestarted = getIncarnation(master.said[from] ?? said) < getIncarnation(said);
  // A Master that has just taken over has no earlier serial number to compare.
  const cannotResume = phase === 3 && fresh && reply.phase !== 3;
  return hasRestarted || cannotResume || reply.epoch < epoch;
}

function getIncarnation(serial: number): number {
  return Math.floor(serial / SERIALS_PER_INCARNATION);
}

function isOfThisPhase(master: RepairedMaster, { from, epoch, phase }: SyncReply): boolean {
  const isExpected = phase !== 0 && phase === master.phase && epoch === master.epoch;
  return isExpected && master.decides === null && !master.heard.includes(from);
}

function countReply(master: RepairedMaster, { from, data }: SyncReply): Partial<RepairedMaster> {
  const { heard, syncTo } = master;
  const counted = { heard: [...heard, from] };
  if (master.phase !== 1) return counted;
  return { ...counted, syncTo: Math.max(syncTo, data.current_job ?? 0) };
}

export function haveAllReplied({ decides, taking, heard }: RepairedMaster): boolean {
  return decides === null && taking.every((member) => heard.includes(member));
}

// Starting a round (rules 6 and 8).

export type RepairedRules = ReturnType<typeof repairedRules>;

export function repairedRules({ to, masters, checks }: RepairedSettings) {
  const isSilent = ({ missed }: RepairedMaster, member: NodeId) => checks <= (missed[member] ?? 0);

  function getTargetList(master: RepairedMaster): readonly NodeId[] {
    return master.wanted.filter((member) => !isSilent(master, member));
  }

  return {
    requestResize: (): Partial<RepairedMaster> => ({ wanted: to, told: true }),

    /** Between rounds: true if the list is not the wanted one, or a member has lost its state. */
    mustBegin(master: RepairedMaster): boolean {
      const { decides, members, fresh, lost } = master;
      const next = getTargetList(master);
      const isDifferent =
        next.length !== members.length || next.some((name) => !members.includes(name));
      const isLost = members.some((member) => fresh.includes(member) || lost.includes(member));
      return decides === null && next.length > 0 && (isDifferent || isLost);
    },

    /**
     * During a round, before its release: true if a participant is silent or has lost its state.
     */
    mustRestartRound(master: RepairedMaster): boolean {
      const { decides, taking, lost } = master;
      const isMissing = (member: NodeId) => lost.includes(member) || isSilent(master, member);
      return decides === null && taking.some(isMissing);
    },

    /** Reports the members that are dropped. */
    drops(master: RepairedMaster): readonly Fact[] {
      const knownMembers = [...new Set([...master.members, ...master.taking])];
      const silent = knownMembers.filter((member) => isSilent(master, member));
      return silent.map((member) => ({ fact: 'noticed', about: 'silence', value: member }));
    },

    begin(master: RepairedMaster): Partial<RepairedMaster> {
      const next = getTargetList(master);
      const old = master.members.filter((name) => !next.includes(name) && !isSilent(master, name));
      return { decides: 'begin', next, taking: [...next, ...old] };
    },

    /**
     * True if every participant has replied, lost its state or gone silent. A silent member is
     * dropped in the next round (rule 8).
     */
    haveAllResumed(master: RepairedMaster): boolean {
      const { decides, taking, heard, lost } = master;
      const isDone = (member: NodeId) =>
        heard.includes(member) || lost.includes(member) || isSilent(master, member);
      return decides === null && taking.every(isDone);
    },

    // Health checks.

    checkMembers(master: RepairedMaster): readonly Outgoing[] {
      const { members, wanted, taking, confirmed, clock, beat } = master;
      const knownMembers = [...new Set([...members, ...wanted, ...taking])];
      const checked = flatMap(knownMembers, (member) => {
        // A dropped member gets no new lease.
        const heard = taking.includes(member) ? (confirmed[member] ?? 0) : 0;
        return publish(master, [member], { phase: 0, data: { heard, jobs: clock.jobs } });
      });
      const alive: Omit<Heartbeat, 'type'> = { beat };
      const heartbeats = masters
        .filter((name) => name !== master.self)
        .map((standby) => ({ to: address(standby, 'master'), type: 'ALIVE', payload: alive }));
      return [...checked, ...heartbeats];
    },

    tick(master: RepairedMaster): Partial<RepairedMaster> {
      const { members, wanted, taking } = master;
      const knownMembers = new Set([...members, ...wanted, ...taking]);
      const counted = [...knownMembers].map(
        (member) => [member, countMisses(master, member)] as const,
      );
      return { missed: Object.fromEntries(counted), asks: false };
    },
  };
}

/**
 * A member that replied while the Master waited for the record has not missed this check.
 * Otherwise a slow record would shorten the time that the Master allows for a lease to expire.
 */
function countMisses({ missed, said, confirmed }: RepairedMaster, member: NodeId): number {
  return said[member] === confirmed[member] ? (missed[member] ?? 0) + 1 : 0;
}

export function isCheckPending({ asks }: RepairedMaster): boolean {
  return asks;
}

/**
 * Saves the serial numbers that this health check will confirm. Later replies wait for the next
 * check, because the Master may have been replaced before they arrived.
 */
export function snapshotReplies({ said }: RepairedMaster): Partial<RepairedMaster> {
  return { confirmed: said, asks: true };
}

/** True if the Master is waiting for replies to a SYNC. */
export function isWaiting({ phase, decides }: RepairedMaster): boolean {
  return phase !== 0 && decides === null;
}

// Decisions (rule 9). Each is recorded before the Master acts on it.

export function decide({ self, next, wanted, taking }: RepairedMaster): PartCall {
  return command({ op: 'begin', master: self, members: next ?? [], wanted, taking });
}

export function decideCut({ self, epoch, syncTo }: RepairedMaster): PartCall {
  return command({ op: 'cut', master: self, epoch, sync_to: syncTo });
}

export function decideRelease({ self, epoch }: RepairedMaster): PartCall {
  return command({ op: 'release', master: self, epoch });
}

export function checkLeadership({ self }: RepairedMaster): PartCall {
  return command({ op: 'check', master: self });
}

export function takeOver({ self, beat }: RepairedMaster): PartCall {
  return command({ op: 'take over', master: self, beat });
}

export function isTakingOver(master: RepairedMaster): boolean {
  return master.decides === 'take over';
}

/** A standby may ask again once the record has rejected its request to take over. */
export function endTakeOver(_master: RepairedMaster, decision: Decision): Partial<RepairedMaster> {
  return decision.command.op === 'take over' ? { decides: null } : {};
}

export function decides(op: RecordCommand['op']) {
  return (): Partial<RepairedMaster> => ({ decides: op });
}

function command(recordCommand: RecordCommand): PartCall {
  return { part: 'client', type: 'command', payload: { command: recordCommand } };
}

export function isAccepted(op: RecordCommand['op']) {
  return (_master: RepairedMaster, { command: recordCommand, response }: Decision): boolean =>
    recordCommand.op === op && response.accepted;
}

export function isRejected(_master: RepairedMaster, { response }: Decision): boolean {
  return !response.accepted;
}

/** Replaces this Master's view of the round with the record's. */
export function syncWithRecord(
  master: RepairedMaster,
  { response }: Decision,
): Partial<RepairedMaster> {
  const { term, epoch, phase, of, since, wanted, taking, members, sync_to, beat, jobs } =
    response.record;
  return {
    term,
    epoch,
    phase,
    since,
    taking,
    again: phase === 3 ? findUnfinishedJobs(response.record) : [],
    beat,
    next: members,
    syncTo: sync_to,
    wanted: master.told ? master.wanted : wanted,
    members: phase === 3 ? members : of,
    heard: [],
    decides: null,
    clock: { ...master.clock, jobs },
    ...(phase === 1 ? { syncTo: 0, lost: [] } : {}),
  };
}

export function applyCheckResponse(master: RepairedMaster, { response }: Decision) {
  const { beat, jobs, wanted } = response.record;
  const clock = jobs === master.clock.jobs ? master.clock : { ...master.clock, jobs };
  return { beat, clock, ...(master.isLive && { wanted }) };
}

export function takesOverReleased(master: RepairedMaster, decision: Decision): boolean {
  return isAccepted('take over')(master, decision) && decision.response.record.phase === 3;
}

/** A member that has not acknowledged SYNC 3 needs another round, even if the list stays. */
export function finishRound({ taking, heard, lost }: RepairedMaster): Partial<RepairedMaster> {
  const isLost = (member: NodeId) => lost.includes(member) || !heard.includes(member);
  return { phase: 0, next: null, lost: taking.filter(isLost) };
}

/**
 * Clears the health check state. A new Master has seen no replies, and counts only the missed
 * checks that it observes itself.
 */
export function resetHealthChecks(): Partial<RepairedMaster> {
  return { missed: {}, said: {}, confirmed: {}, fresh: [], lost: [], asks: false };
}

export function stepDown(): Partial<RepairedMaster> {
  return { phase: 0, next: null, decides: null };
}

export function handleHeartbeat(_master: RepairedMaster, { beat }: Delivered<Heartbeat>) {
  return { beat };
}

// Facts.

export function believesParticipants({ taking }: RepairedMaster): Fact {
  return { fact: 'believes', about: 'the participant list', value: taking };
}

export function leads({ term }: RepairedMaster): Fact {
  return { fact: 'leads', term };
}

export function resigns({ term }: RepairedMaster): Fact {
  return { fact: 'resigns', term };
}

// Notes, which tell the user of a live ring what the Master does.

export function describeRound({ next, members, taking }: RepairedMaster): string {
  const silent = members.filter((name) => !taking.includes(name));
  const without = silent.length === 0 ? '' : `It drops ${formatList(silent)} for not replying.`;
  return `A resize to ${formatMembers(next ?? [])} starts. ${without}`.trimEnd();
}

export function describeResumed({ members }: RepairedMaster): string {
  return `The ring has resumed with ${formatMembers(members)}.`;
}

export function describeTakeOver({ term }: RepairedMaster): string {
  return `Term ${term} starts with a takeover.`;
}

function formatMembers(members: readonly NodeId[]): string {
  return members.length === 0 ? 'no members' : formatList(members);
}

// Outgoing messages.

/** Sends SYNC to all participants that have not replied in this phase (rule 8). */
export function sync(master: RepairedMaster): readonly Outgoing[] {
  const { decides: undecided, taking, heard } = master;
  if (undecided !== null) return [];
  const to = taking.filter((member) => !heard.includes(member));
  return publish(master, to, SYNC_BY_PHASE[master.phase](master));
}

type SyncContent = Pick<NumberedSync, 'phase' | 'data'>;

const SYNC_BY_PHASE: Readonly<Record<Phase, (master: RepairedMaster) => SyncContent>> = {
  0: () => ({ phase: 0, data: {} }),
  1: ({ members, since }) => ({ phase: 1, data: { of: members, since } }),
  2: ({ syncTo, next }) => ({ phase: 2, data: { sync_to: syncTo, members: next ?? [] } }),
  3: ({ syncTo, next, again }) => ({
    phase: 3,
    data: { sync_to: syncTo, members: next ?? [], again },
  }),
};

function publish(
  { self, epoch, subscribers }: RepairedMaster,
  to: readonly NodeId[],
  message: SyncContent,
): readonly Outgoing[] {
  return to
    .filter((member) => subscribers.includes(member))
    .map((member) => ({
      to: address(member, 'member'),
      type: 'SYNC',
      payload: { name: self, epoch, ...message },
    }));
}

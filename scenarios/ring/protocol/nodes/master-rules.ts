/**
 * Master rules, phase by phase, as the document describes them. Each variant is a separate rule.
 */
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { findAffectedMembers, type Clock } from './clock.ts';
import { jobName, epochField } from './messages.ts';
import type {
  Delivered,
  LinkChange,
  MasterSync,
  MemberSync,
  Phase,
  JobSubmission,
  Subscribe,
} from './messages.ts';

export type Master = {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly phase: Phase;
  /** The round number, or 0 if rounds are not numbered. */
  readonly epoch: number;
  /** The current member list. */
  readonly members: readonly NodeId[];
  /** The new list during a resize. */
  readonly next: readonly NodeId[] | null;
  /** The cut. The old list assigns the jobs up to it, and the new list assigns later jobs. */
  readonly syncTo: number;
  /** The highest `current_job` reported so far, or the lowest if `cut` is `least`. */
  readonly reached: number | null;
  /** Members that have replied in this phase. */
  readonly heard: readonly NodeId[];
  readonly subscribers: readonly NodeId[];
  /** The other Master, if there is a standby, and whether this node is the standby. */
  readonly other: NodeId | null;
  readonly standsBy: boolean;
  /** True if the operator has asked the standby to resize the ring. */
  readonly told: boolean;
};

/** Settings that distinguish the variants. */
export interface MasterSettings {
  /** The target member list. */
  readonly to: readonly NodeId[];
  /** Phases in which the Master waits for all replies. */
  readonly waitsIn: readonly Phase[];
  /**
   * `names` counts each member once, and only replies to this phase. `anything` counts all replies.
   */
  readonly counts: 'names' | 'anything';
  /** True if rounds are numbered and replies from other rounds are ignored. */
  readonly numbersRounds: boolean;
  /**
   * Position of the cut. `most` is the last job that any member has completed, and `least` is the
   * last job that all members have passed.
   */
  readonly cut: 'most' | 'least';
  /** Members that must stop: all, or only those that lose or gain jobs. */
  readonly stops: 'all' | 'those concerned';
  /** True if the Master times out, resumes all members and retries later. */
  readonly givesUp: boolean;
  /** True if the resize starts only when all participants have subscribed. */
  readonly gathers: boolean;
  /** True if the Master's single thread handles nothing else during a resize. */
  readonly hasOneThread: boolean;
  /** True if a second Master takes over when heartbeats stop. */
  readonly standby: boolean;
}

type SyncReply = Delivered<MemberSync>;

/** Initial state. */
export type MasterStart = Pick<Master, 'clock' | 'members' | 'subscribers' | 'other' | 'standsBy'>;

export function initialMaster(self: NodeId, start: MasterStart): Master {
  const idle = { phase: 0, next: null, syncTo: 0, reached: null, heard: [] } as const;
  return { self, ...start, told: false, epoch: 0, ...idle };
}

export function subscribe(
  { subscribers }: Master,
  { from }: Delivered<Subscribe>,
): Partial<Master> {
  return subscribers.includes(from) ? {} : { subscribers: [...subscribers, from] };
}

export function unsubscribe(
  { subscribers }: Master,
  { peer }: LinkChange<'link.down'>,
): Partial<Master> {
  return { subscribers: subscribers.filter((name) => name !== peer) };
}

export function masterRules({ to, counts, numbersRounds, cut, stops }: MasterSettings) {
  /**
   * Returns the members that take part in the round. Both lists count: a leaving member must finish
   * its jobs, and a joining member must stop.
   */
  function getParticipants({ members, next, clock }: Master): readonly NodeId[] {
    if (next === null) return members;
    if (stops === 'those concerned') return findAffectedMembers(members, next, clock);
    return union(members, next);
  }

  return {
    // Phase 1: "Initialize a ring resizing".
    begin({ epoch }: Master): Partial<Master> {
      const round = numbersRounds ? { epoch: epoch + 1 } : {};
      return { phase: 1, next: to, heard: [], reached: null, ...round };
    },

    haveAllSubscribed({ subscribers }: Master): boolean {
      return to.every((member) => subscribers.includes(member));
    },

    stop(master: Master): readonly Outgoing[] {
      return publish(master, getParticipants(master), { phase: 1, data: {} });
    },

    // Any phase: "it waits for all the members to respond".
    isExpectedReply({ phase, epoch, heard }: Master, reply: SyncReply): boolean {
      if (counts === 'anything') return true;
      const isOfThisRound = (reply.epoch ?? 0) === epoch;
      return isOfThisRound && reply.phase === phase && !heard.includes(reply.from);
    },

    count(master: Master, { from, data }: SyncReply): Partial<Master> {
      const { heard, reached, members } = master;
      const counted = { heard: [...heard, from] };
      const { current_job: job } = data;
      if (master.phase !== 1 || job === undefined) return counted;
      // A new member has run no jobs, so it must not lower the cut.
      if (cut === 'least' && !members.includes(from)) return counted;
      const pick = cut === 'most' ? Math.max : Math.min;
      return { ...counted, reached: reached === null ? job : pick(reached, job) };
    },

    haveAllReplied(master: Master): boolean {
      const { heard } = master;
      const participants = getParticipants(master);
      if (counts === 'anything') return participants.length <= heard.length;
      return participants.every((member) => heard.includes(member));
    },

    // Phase 2: "Normalize the cluster to a Synchronized State".
    cut({ reached }: Master): Partial<Master> {
      return { phase: 2, heard: [], syncTo: reached ?? 0 };
    },

    synchronise(master: Master): readonly Outgoing[] {
      return publish(master, getParticipants(master), newList(master));
    },

    // Phase 3: "Notify Servers to return to phase 0".
    release(): Partial<Master> {
      return { phase: 3, heard: [] };
    },

    /** Tells all members to resume. Members that were not stopped receive the new list only now. */
    resume(master: Master): readonly Outgoing[] {
      const stopped = getParticipants(master);
      const others = union(master.members, master.next ?? []).filter(
        (name) => !stopped.includes(name),
      );
      return [
        ...publish(master, others, newList(master)),
        ...publish(master, [...stopped, ...others], { phase: 3, data: {} }),
      ];
    },
  };
}

export function abortRound(): Partial<Master> {
  return { phase: 0, next: null };
}

export function finishRound({ next, members }: Master): Partial<Master> {
  return { phase: 0, members: next ?? members, next: null };
}

// Beliefs that the Master reports at each phase change.

export function believesStopped(): Fact {
  return { fact: 'believes', about: 'the ring', value: 'has stopped' };
}

export function syncTo({ syncTo: value }: Pick<Master, 'syncTo'>): Fact {
  return { fact: 'believes', about: 'sync_to', value };
}

export function believesSynchronised(): Fact {
  return { fact: 'believes', about: 'the ring', value: 'is synchronised' };
}

export function believesRunning(): Fact {
  return { fact: 'believes', about: 'the ring', value: 'is at work' };
}

// New jobs.

export function recordJobCount({ clock }: Master, { jobs }: JobSubmission): Partial<Master> {
  return { clock: { ...clock, jobs } };
}

/** Announces a job to all members, one of which owns it. */
export function announce({ subscribers, clock }: Master): readonly Outgoing[] {
  return subscribers.map((member) => ({
    to: address(member, 'member'),
    type: 'JOB',
    payload: { job: clock.jobs },
    request: jobName(clock.jobs),
  }));
}

/** During a round, the thread accepts all inputs for this part and none for other parts. */
export function acceptsAnyInput(): boolean {
  return true;
}

// Simple standby.

export function isStandby({ standsBy }: Master): boolean {
  return standsBy;
}

export function sendHeartbeat({ other }: Master): readonly Outgoing[] {
  return other === null
    ? []
    : [{ to: address(other, 'master'), type: 'ALIVE', payload: { beat: 0 } }];
}

export function recordResizeRequest(): Partial<Master> {
  return { told: true };
}

export function mustResize({ told }: Master): boolean {
  return told;
}

/** Both Masters use the same term, so members cannot tell them apart. */
export function leads(): Fact {
  return { fact: 'leads', term: 1 };
}

function newList({ syncTo, next }: Master): Pick<MasterSync, 'phase' | 'data'> {
  return { phase: 2, data: { sync_to: syncTo, members: next ?? [] } };
}

/** Sends SYNC to those recipients that have subscribed. The Master does not learn who missed it. */
function publish(
  { self, epoch, subscribers }: Master,
  to: readonly NodeId[],
  message: Pick<MasterSync, 'phase' | 'data'>,
): readonly Outgoing[] {
  return to
    .filter((member) => subscribers.includes(member))
    .map((member) => ({
      to: address(member, 'member'),
      type: 'SYNC',
      payload: { name: self, ...message, ...epochField(epoch) },
    }));
}

function union(first: readonly NodeId[], others: readonly NodeId[]): readonly NodeId[] {
  return [...first, ...others.filter((name) => !first.includes(name))];
}

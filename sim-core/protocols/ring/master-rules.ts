/**
 * What the MasterServer does, phase by phase, as the document describes it; and what its variants
 * do differently, each as a rule of its own.
 */
import { address, type NodeId } from '../../base/names.ts';
import type { Outgoing } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { whoseHoursChange, type Clock } from './clock.ts';
import { jobName, numbered } from './messages.ts';
import type {
  Delivered,
  LinkChange,
  MasterSync,
  MemberSync,
  Phase,
  Submitted,
  Subscribe,
} from './messages.ts';

export type Master = {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly phase: Phase;
  /** The number of this round; 0 where rounds have none. */
  readonly epoch: number;
  /** The list in force. */
  readonly members: readonly NodeId[];
  /** The new list, while the ring is resized. */
  readonly next: readonly NodeId[] | null;
  /** The cut: jobs up to it are shared out by the old list, later ones by the new. */
  readonly syncTo: number;
  /** The foremost `current_job` so far, or the hindmost if it cuts at the least. */
  readonly reached: number | null;
  /** Who has answered in this phase. */
  readonly heard: readonly NodeId[];
  readonly subscribers: readonly NodeId[];
  /** The other Master, if there is a standby; and whether this is the standby. */
  readonly other: NodeId | null;
  readonly standsBy: boolean;
  /** The operator has told the standby to resize the ring. */
  readonly told: boolean;
};

/** What the variants do differently. */
export interface MasterSettings {
  /** What the ring is to be. */
  readonly to: readonly NodeId[];
  /** Phases in which it waits until all have answered. */
  readonly waitsIn: readonly Phase[];
  /** It counts each name once, and answers to this phase only; or whatever comes. */
  readonly counts: 'names' | 'anything';
  /** Each round has a number, and an answer to another one does not count. */
  readonly numbersRounds: boolean;
  /** Where it cuts: at the last job that any has done, or at the last that all have. */
  readonly cut: 'most' | 'least';
  /** Who has to stand still: all members, or those that give jobs or take them. */
  readonly stops: 'all' | 'those concerned';
  /** After some time without all answers it releases all, and begins again later. */
  readonly givesUp: boolean;
  /** It begins when all that are to take part have subscribed, or at once. */
  readonly gathers: boolean;
  /** While it resizes the ring, its one thread takes nothing else. */
  readonly hasOneThread: boolean;
  /** There is another Master, which takes over when it hears nothing. */
  readonly standby: boolean;
}

type Answer = Delivered<MemberSync>;

/** What it knows at the start. */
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
  return { subscribers: subscribers.filter((one) => one !== peer) };
}

export function masterRules({ to, counts, numbersRounds, cut, stops }: MasterSettings) {
  /** Old members and new ones: who leaves has to finish its part, who comes stands still. */
  function concerned({ members, next, clock }: Master): readonly NodeId[] {
    if (next === null) return members;
    if (stops === 'those concerned') return whoseHoursChange(members, next, clock);
    return union(members, next);
  }

  return {
    // Phase 1: "Initialize a ring resizing".
    begin({ epoch }: Master): Partial<Master> {
      const round = numbersRounds ? { epoch: epoch + 1 } : {};
      return { phase: 1, next: to, heard: [], reached: null, ...round };
    },

    doAllListen({ subscribers }: Master): boolean {
      return to.every((member) => subscribers.includes(member));
    },

    stop(master: Master): readonly Outgoing[] {
      return publish(master, concerned(master), { phase: 1, data: {} });
    },

    // Any phase: "it waits for all the members to respond".
    isAnswer({ phase, epoch, heard }: Master, answer: Answer): boolean {
      if (counts === 'anything') return true;
      const isOfThisRound = (answer.epoch ?? 0) === epoch;
      return isOfThisRound && answer.phase === phase && !heard.includes(answer.from);
    },

    count(master: Master, { from, data }: Answer): Partial<Master> {
      const { heard, reached, members } = master;
      const counted = { heard: [...heard, from] };
      const { current_job: job } = data;
      if (master.phase !== 1 || job === undefined) return counted;
      // A newcomer has done nothing, and that holds up no member.
      if (cut === 'least' && !members.includes(from)) return counted;
      const outermost = cut === 'most' ? Math.max : Math.min;
      return { ...counted, reached: reached === null ? job : outermost(reached, job) };
    },

    haveAllAnswered(master: Master): boolean {
      const { heard } = master;
      const all = concerned(master);
      if (counts === 'anything') return all.length <= heard.length;
      return all.every((member) => heard.includes(member));
    },

    // Phase 2: "Normalize the cluster to a Synchronized State".
    cut({ reached }: Master): Partial<Master> {
      return { phase: 2, heard: [], syncTo: reached ?? 0 };
    },

    synchronise(master: Master): readonly Outgoing[] {
      return publish(master, concerned(master), newList(master));
    },

    // Phase 3: "Notify Servers to return to phase 0".
    release(): Partial<Master> {
      return { phase: 3, heard: [] };
    },

    /** Who did not stand still hears of the new list only now. */
    resume(master: Master): readonly Outgoing[] {
      const stood = concerned(master);
      const others = union(master.members, master.next ?? []).filter((one) => !stood.includes(one));
      return [
        ...publish(master, others, newList(master)),
        ...publish(master, [...stood, ...others], { phase: 3, data: {} }),
      ];
    },
  };
}

export function giveUp(): Partial<Master> {
  return { phase: 0, next: null };
}

export function end({ next, members }: Master): Partial<Master> {
  return { phase: 0, members: next ?? members, next: null };
}

// What the Master takes for true when it goes on to the next phase.

export function hasStopped(): Fact {
  return { fact: 'believes', about: 'the ring', value: 'has stopped' };
}

export function syncTo({ syncTo: value }: Pick<Master, 'syncTo'>): Fact {
  return { fact: 'believes', about: 'sync_to', value };
}

export function isSynchronised(): Fact {
  return { fact: 'believes', about: 'the ring', value: 'is synchronised' };
}

export function isAtWork(): Fact {
  return { fact: 'believes', about: 'the ring', value: 'is at work' };
}

// New jobs.

export function learnOf({ clock }: Master, { jobs }: Submitted): Partial<Master> {
  return { clock: { ...clock, jobs } };
}

/** All hear of it, and one of them owns it. */
export function announce({ subscribers, clock }: Master): readonly Outgoing[] {
  return subscribers.map((member) => ({
    to: address(member, 'member'),
    type: 'JOB',
    payload: { job: clock.jobs },
    request: jobName(clock.jobs),
  }));
}

/** A thread that is busy with the round takes all that comes for this part, and no other. */
export function isForTheMaster(): boolean {
  return true;
}

// A plain standby.

export function isStandby({ standsBy }: Master): boolean {
  return standsBy;
}

export function alive({ other }: Master): readonly Outgoing[] {
  return other === null
    ? []
    : [{ to: address(other, 'master'), type: 'ALIVE', payload: { beat: 0 } }];
}

export function noteResize(): Partial<Master> {
  return { told: true };
}

export function mustResize({ told }: Master): boolean {
  return told;
}

/** Neither has a number that the other has not. */
export function leads(): Fact {
  return { fact: 'leads', term: 1 };
}

function newList({ syncTo, next }: Master): Pick<MasterSync, 'phase' | 'data'> {
  return { phase: 2, data: { sync_to: syncTo, members: next ?? [] } };
}

/** Only subscribers hear of it, and it is not told who they are. */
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
      payload: { name: self, ...message, ...numbered(epoch) },
    }));
}

function union(some: readonly NodeId[], others: readonly NodeId[]): readonly NodeId[] {
  return [...some, ...others.filter((one) => !some.includes(one))];
}

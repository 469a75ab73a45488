/** State and settings of the repaired Master and its standbys. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type { Clock } from './clock.ts';
import type { Phase } from './messages.ts';
import type { RecordCommand } from './record.ts';

type MemberCounts = { readonly [member: NodeId]: number };

export type RepairedMaster = {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly phase: Phase;
  /** The round number. */
  readonly epoch: number;
  /** The current list, and the round that released it. */
  readonly members: readonly NodeId[];
  readonly since: number;
  /** The new list during a resize. */
  readonly next: readonly NodeId[] | null;
  /** The list that the operator wants, and whether this Master received that request directly. */
  readonly wanted: readonly NodeId[];
  readonly told: boolean;
  /** Participants of this round: old and new members, except the silent ones. */
  readonly taking: readonly NodeId[];
  readonly syncTo: number;
  readonly again: readonly number[];
  /** Members that have replied in this phase. */
  readonly heard: readonly NodeId[];
  /** Members without a list, because they have restarted or are new. */
  readonly fresh: readonly NodeId[];
  /** Members that have lost their state since they stopped for this round, or missed its end. */
  readonly lost: readonly NodeId[];
  readonly subscribers: readonly NodeId[];
  /** Number of health checks since each member last replied. */
  readonly missed: MemberCounts;
  /** Serial number of the last reply from each member. */
  readonly said: MemberCounts;
  /** Snapshot of `said` from the start of the pending health check. */
  readonly confirmed: MemberCounts;
  /** True while the Master waits for the record before it sends a health check. */
  readonly asks: boolean;
  /** A decision that is not recorded yet. */
  readonly decides: RecordCommand['op'] | null;
  /** Number of Masters so far. */
  readonly term: number;
  /** True if the node starts as the Master, not as a standby. */
  readonly acts: boolean;
  /** The Master's count of leadership checks in its last heartbeat to this standby. */
  readonly beat: number;
  /** True if only the record receives the operator's requests. */
  readonly isLive?: true;
};

export interface RepairedSettings {
  /** The target member list, which applies once the operator requests it. */
  readonly to: readonly NodeId[];
  /** The list of the second resize, or null if there is none. */
  readonly secondList: readonly NodeId[] | null;
  /** The Master and its standbys. */
  readonly masters: readonly NodeId[];
  /** Number of consecutive missed health checks after which a member is dropped. */
  readonly checks: number;
  /** True if the Master resends an unacknowledged SYNC. */
  readonly resends: boolean;
}

export type RepairedStart = Pick<
  RepairedMaster,
  'clock' | 'members' | 'subscribers' | 'acts' | 'isLive'
>;

export function initialMaster(
  { self, lives = 0 }: PartInput,
  start: RepairedStart,
): RepairedMaster {
  const { members } = start;
  const numbers = { phase: 0, term: 1, epoch: 0, since: 0, syncTo: 0, beat: 0 } as const;
  const lists = { again: [], heard: [], fresh: [], lost: [] };
  const memberCounts = { missed: {}, said: {}, confirmed: {} };
  const idle = { told: false, next: null, decides: null, asks: false };
  // A restarted Master may have been replaced in the meantime.
  const acts = start.acts && lives === 0;
  return {
    self: self.node,
    ...start,
    acts,
    wanted: members,
    taking: members,
    ...numbers,
    ...lists,
    ...memberCounts,
    ...idle,
  };
}

/**
 * Ring messages. SYNC carries both the Master's commands and the members' replies, as in the source
 * document's diagram. The document omits subscriptions and results, so we added them.
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';

/** Name of the MasterServer's node, which is also its name in SYNC. */
export const MASTER = 'Master';

/** Value of the `believes` fact that a member emits when it stops for a resize. */
export const RING_STOPPED = 'stands still';

/** "0: The server is running normally", and the three phases of a resize. */
export type Phase = 0 | 1 | 2 | 3;

/** From the Master: stop, finish your jobs up to `sync_to`, or resume. */
export interface MasterSync {
  readonly type: 'SYNC';
  /** The sender's name. */
  readonly name: NodeId;
  readonly phase: Phase;
  /** The round number. The original protocol has none. */
  readonly epoch?: number;
  /** Empty except in phase 2. */
  readonly data: { readonly sync_to?: number; readonly members?: readonly NodeId[] };
}

/** From a member ("Client" in the diagram): its progress in phase 1, and `ok` in later phases. */
export interface MemberSync {
  readonly type: 'SYNC';
  readonly name: NodeId;
  readonly phase: Phase;
  /** Epoch of the SYNC that this message replies to. */
  readonly epoch?: number;
  readonly data: { readonly current_job?: number; readonly ack?: 'ok' };
}

/** SYNC of the repaired ring. Phase 0 is a health check. */
export interface NumberedSync extends Omit<MasterSync, 'data'> {
  /** The round number. */
  readonly epoch: number;
  readonly data: {
    /**
     * Phase 0: the serial number of the member's last reply that the Master saw, and the last job.
     */
    readonly heard?: number;
    readonly jobs?: number;
    /** Phase 1: the current list, and the round that released it. */
    readonly of?: readonly NodeId[];
    readonly since?: number;
    /** Phases 2 and 3. */
    readonly sync_to?: number;
    readonly members?: readonly NodeId[];
    /** Phase 3: the jobs up to the cut that have no result. */
    readonly again?: readonly number[];
  };
}

/**
 * Serial numbers reserved for each restart. This exceeds the number of replies that a member sends
 * between restarts.
 */
export const SERIALS_PER_INCARNATION = 1_000_000;

export interface NumberedReply extends MemberSync {
  readonly epoch: number;
  /** Serial number of the reply. */
  readonly said: number;
  /** True if the member has no list because it is new, has restarted or was dropped. */
  readonly fresh: boolean;
}

/** Heartbeat from the Master to its standbys. */
export interface Heartbeat {
  readonly type: 'ALIVE';
  /** Number of times the Master has confirmed its leadership with the record. */
  readonly beat: number;
}

/** A response from the record, passed on by the node's client part. */
export interface RecordResponse<Command, Response> {
  readonly type: 'answered';
  readonly command: Command;
  readonly response: Response;
}

/**
 * A member's subscription. Until it arrives, the member receives no SYNC. This is our
 * interpretation of "Publisher and Subscriber", on which the MasterServer depends.
 */
export interface Subscribe {
  readonly type: 'SUBSCRIBE';
}

/** A member reports a finished job. The document does not say where results go. */
export interface JobResult {
  readonly type: 'RESULT';
  readonly job: number;
}

/** Announces a new job to the members. */
export interface NewJob {
  readonly type: 'JOB';
  readonly job: number;
}

/** Call from the record part to the Master on the same node: a client has submitted a job. */
export interface JobSubmission {
  readonly type: 'submitted';
  readonly jobs: number;
}

/** A connection breaks or reconnects. */
export interface LinkChange<Type extends 'link.down' | 'link.up'> {
  readonly type: Type;
  readonly peer: NodeId;
}

/** A message as delivered, with its sender. */
export type Delivered<M> = M & { readonly from: NodeId };

/** Returns the `epoch` field of a SYNC, which is omitted if rounds are not numbered. */
export function epochField(epoch: number): Pick<MasterSync, 'epoch'> {
  return epoch === 0 ? {} : { epoch };
}

/** Returns a job's name in facts and messages, such as `job 14`. */
export function jobName(job: number): string {
  return `job ${job}`;
}

/** Returns the number in a job name, or 0 for any other request. */
export function jobNumber(request = ''): number {
  return request.startsWith('job ') ? Number(request.slice(4)) : 0;
}

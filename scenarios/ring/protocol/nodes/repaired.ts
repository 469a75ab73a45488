/**
 * The repaired ring resize. The author calls a member that crashes during a resize "one glaring
 * issue that I didnt have time to engineer a solution to". Fixing it takes more than health checks.
 * Each rule below has a run that fails without it, and is listed with the function that implements
 * it.
 *
 *  1. A member compares (epoch, phase), and handles only the next step.        `isNext`
 *  2. The new list stays pending until SYNC 3.                                 `handleCut`
 *  3. A repeated SYNC 2 does not restart the catch-up.                         `isNext`
 *  4. A member replies to health checks between jobs, even while catching up.  `replyToCheck`
 *  5. Every job up to the cut without a recorded result is reassigned.         `findUnfinishedJobs`
 *  6. A dropped member's results are rejected. It rejoins as a new member.     `resetMembership`
 *  7. Lease: a member stops if the Master has not heard from it recently.      `endsLease`
 *  8. SYNC 3 is never rolled back. It is resent until all members reply.       `haveAllResumed`
 *  9. The Master acts on a decision only after it is recorded.                 `decide`
 * 10. The record writes each command to disk before it replies.                `singleServerRecord`
 * 11. A member that has restarted rejoins in a new round.                      `hasLostRound`
 *
 * Limitation: the current job of a member that crashes or is dropped may run twice. Only its result
 * is unique.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { exactly } from '../../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../../sim-core/kernel/parts/part.ts';
import { raftLibrary, raftServer, type StateMachine } from '../../../raft/protocol/index.ts';
import type { RingConfig } from './as-written.ts';
import { liveRecord } from './live-record.ts';
import type { MemberStart } from './member-rules.ts';
import { MASTER } from './messages.ts';
import { createRecordMachine } from './record.machine.ts';
import { ringRecord } from './record.ts';
import { createRepairedMasterMachine } from './repaired-master.machine.ts';
import { createRepairedMemberMachine } from './repaired-member.machine.ts';

export interface Repairs {
  /** Servers that store decisions and results. Several servers use Raft. Defaults to `Record`. */
  readonly record?: readonly NodeId[];
  /** Standby Masters. Defaults to none. */
  readonly deputies?: readonly NodeId[];
  /** Health check interval. Defaults to 200 ms. */
  readonly check?: Micros;
  /** Consecutive missed checks after which a member is dropped. Defaults to 6, or one second. */
  readonly checks?: number;
  /**
   * Rule 7: time that a member works without confirmation. Defaults to 600 ms. Null means forever.
   */
  readonly lease?: Micros | null;
  /** True if the record rejects the results of dropped members (rule 6). Defaults to true. */
  readonly refuses?: boolean;
  /**
   * True if replies have serial numbers, which the lease needs. The Master then ignores an
   * overtaken reply, so it rarely needs the epoch to detect a stale reply. Defaults to true.
   */
  readonly serialNumbers?: boolean;
  /**
   * A second list, and how long after the first resize the operator requests it. Defaults to none.
   */
  readonly secondResize?: { readonly to: readonly NodeId[]; readonly after: Micros };
  /** Time without a heartbeat after which a standby tries to take over. Defaults to 300 ms. */
  readonly failover?: Micros;
  /** True if the Master resends an unacknowledged SYNC (rule 8). Defaults to true. */
  readonly resends?: boolean;
  /** True if a single-server record recognises a retried submission. Defaults to true. */
  readonly jobKeys?: boolean;
  /**
   * True if clients change the wanted list in the record (`live-record.ts`). The Master reads it at
   * each health check, and ignores `to` and `resize`. Defaults to false.
   */
  readonly isLive?: boolean;
}

/** Interval for resending an unacknowledged SYNC. */
const RESEND_INTERVAL = ms(100);
/** Time that a client of the record waits before it tries another server. */
const RECORD_TIMEOUT = ms(100);

export function repairedMasters(ring: RingConfig, repairs: Repairs): readonly NodeSpec[] {
  const { deputies = [], check = ms(200), checks = 6, secondResize } = repairs;
  const { failover = ms(300), resends = true, isLive = false } = repairs;
  const { clock, members, subscribers, to, resize } = ring;
  const masters = [MASTER, ...deputies];
  const settings = { to, checks, masters, resends, secondList: secondResize?.to ?? null };
  return masters.map((name) => {
    const acts = name === MASTER;
    const start = { clock, members, subscribers, acts, ...(isLive && { isLive }) };
    const machine = createRepairedMasterMachine(settings, start);
    const timers = {
      resize,
      check: exactly(check),
      again: exactly(RESEND_INTERVAL),
      silence: exactly(failover),
      ...(secondResize ? { secondResize: exactly(secondResize.after) } : {}),
    };
    const part = definePart({ name: 'master', machine, timers, durable: [] });
    return defineNode(name, 'master', [part, recordLibrary(repairs)]);
  });
}

/** Returns a function that creates a member's parts. The caller sets the job duration. */
export function repairedMember({
  lease = ms(600),
  serialNumbers = true,
  isLive = false,
  ...repairs
}: Repairs): (start: MemberStart) => readonly Part[] {
  assert(serialNumbers || lease === null, 'a lease needs replies with serial numbers');
  const part = definePart({
    name: 'member',
    machine: createRepairedMemberMachine({ lease: lease !== null, serialNumbers }),
    timers: { work: exactly(0), subscribe: exactly(0), lease: exactly(lease ?? 0) },
    durable: [],
    ...(isLive && { ghost: 'history' }),
  });
  // A separate thread records results while the member runs its next job.
  const library = { ...recordLibrary(repairs), thread: 'record' };
  return (start) => [{ ...part, options: isLive ? { ...start, history: [] } : start }, library];
}

/** A single server keeps the record on its disk. Several servers replicate it with Raft. */
export function recordServers(ring: RingConfig, repairs: Repairs): readonly NodeSpec[] {
  const { record = [RECORD], refuses = true, jobKeys = true, isLive } = repairs;
  const { clock, members } = ring;
  const machine = (isLive ? liveRecord : ringRecord)({ clock, members, master: MASTER, refuses });
  if (record.length === 1)
    return record.map((name) => defineNode(name, 'record', [singleServerRecord(machine, jobKeys)]));
  const times = { electionTimeout: { low: ms(150), high: ms(300) }, heartbeat: ms(50) };
  return record.map((name) => raftServer(name, { servers: record, machine, ...times }));
}

const RECORD = 'Record';

function singleServerRecord(machine: StateMachine, jobKeys: boolean): Part {
  const settings = { keys: true, jobKeys, announces: false, isDurable: true };
  const durable = ['state', 'sessions', 'entries'];
  return definePart({
    name: 'record',
    machine: createRecordMachine(machine, settings),
    timers: {},
    durable,
    records: [durable],
  });
}

function recordLibrary({ record = [RECORD] }: Repairs): Part {
  const part = record.length === 1 ? 'record' : 'raft';
  return raftLibrary({ servers: record, patience: RECORD_TIMEOUT, part });
}

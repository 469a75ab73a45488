/**
 * The ring resize, repaired. What the author calls "one glaring issue that I didnt have time to
 * engineer a solution to", a member that dies meanwhile, takes more than health checks. Each of
 * these rules has a run that breaks without it; behind it stands the function that keeps it.
 *
 *  1. A member compares (epoch, phase), and heeds only what comes next.             `isNext`
 *  2. The new list is kept aside until SYNC 3.                                      `heedCut`
 *  3. A repeated SYNC 2 does not restart the catching up.                           `isNext`
 *  4. A member answers health checks between two jobs, also while it catches up.    `answerCheck`
 *  5. What a dropped member has left goes out again, less what is on record.        `cut`
 *  6. Results of a dropped member are refused. It comes back as a newcomer.         `forget`
 *  7. A lease: it stops by itself if the Master has not heard from it lately.       `endsLease`
 *  8. After SYNC 3 there is no way back: it is said until all have answered.       `haveAllResumed`
 *  9. The Master acts on a decision once it is on record.                           `decide`
 *
 * The limit: a job in the hands of a member that dies, or is dropped, may be run twice. Only its
 * result is single.
 */
import { assert } from '../../base/assert.ts';
import type { Range } from '../../base/integers.ts';
import type { NodeId } from '../../base/names.ts';
import { ms, type Micros } from '../../base/time.ts';
import { defineNode, definePart, type NodeSpec, type Part } from '../../kernel/part.ts';
import { raftLibrary, raftServer, type StateMachine } from '../raft/index.ts';
import type { Ring } from './as-written.ts';
import type { MemberStart } from './member-rules.ts';
import { MASTER } from './messages.ts';
import { recordChart } from './record.machine.ts';
import { ringRecord } from './record.ts';
import { repairedMasterChart } from './repaired-master.machine.ts';
import { repairedMemberChart } from './repaired-member.machine.ts';

export interface Repairs {
  /** Where decisions and results are on record: a Raft server, or several. Usual: `Record`. */
  readonly record?: readonly NodeId[];
  /** Masters that can take over. Usual: none. */
  readonly deputies?: readonly NodeId[];
  /** Between two health checks. Usual: 200 ms. */
  readonly check?: Micros;
  /** A member that has not answered so many in a row is dropped. Usual: 6, so after a second. */
  readonly checks?: number;
  /** Rule 7: how long a member works without the Master's word. Usual: 600 ms; null: for ever. */
  readonly lease?: Micros | null;
  /** Rule 6. Usual: true. */
  readonly refuses?: boolean;
  /**
   * Answers have serial numbers, which the lease needs. The Master ignores an answer that a later
   * one has overtaken, so it rarely needs the epoch to recognise an old one. Default: true.
   */
  readonly serialNumbers?: boolean;
  /** The operator asks for another list, this long after the first resize. Default: none. */
  readonly secondResize?: { readonly to: readonly NodeId[]; readonly after: Micros };
}

/** Between repetitions of what is not answered. */
const AGAIN = ms(100);
/** So long a deputy hears nothing from the Master before it wants to take over. */
const SILENCE = ms(300);
/** So long each waits for the record before it asks another server of it. */
const PATIENCE = ms(100);

export function repairedMasters(ring: Ring, repairs: Repairs): readonly NodeSpec[] {
  const { deputies = [], check = ms(200), checks = 6, secondResize } = repairs;
  const { clock, members, subscribers, to, resize } = ring;
  const masters = [MASTER, ...deputies];
  const settings = { to, checks, masters, secondList: secondResize?.to ?? null };
  return masters.map((name) => {
    const acts = name === MASTER;
    const machine = repairedMasterChart(settings, { clock, members, subscribers, acts });
    const timers = {
      resize,
      check: exactly(check),
      again: exactly(AGAIN),
      silence: exactly(SILENCE),
      ...(secondResize ? { secondResize: exactly(secondResize.after) } : {}),
    };
    const part = definePart({ name: 'master', machine, timers, durable: [] });
    return defineNode(name, 'master', [part, recordLibrary(repairs)]);
  });
}

/** What a member's node is made of, but for how long it works. */
export function repairedMember({
  lease = ms(600),
  serialNumbers = true,
  ...repairs
}: Repairs): (start: MemberStart) => readonly Part[] {
  assert(serialNumbers || lease === null, 'a lease needs answers with serial numbers');
  const part = definePart({
    name: 'member',
    machine: repairedMemberChart({ lease: lease !== null, serialNumbers }),
    timers: { work: exactly(0), subscribe: exactly(0), lease: exactly(lease ?? 0) },
    durable: [],
  });
  // Its results go on record while it works on the next job.
  const library = { ...recordLibrary(repairs), thread: 'record' };
  return (start) => [{ ...part, options: start }, library];
}

/** One server keeps it in its memory; several keep it by Raft. */
export function recordServers(ring: Ring, repairs: Repairs): readonly NodeSpec[] {
  const { record = [RECORD], refuses = true } = repairs;
  const { clock, members } = ring;
  const machine = ringRecord({ clock, members, master: MASTER, refuses });
  if (record.length === 1) return record.map((name) => defineNode(name, 'record', [sole(machine)]));
  const times = { electionTimeout: { low: ms(150), high: ms(300) }, heartbeat: ms(50) };
  return record.map((name) => raftServer(name, { servers: record, machine, ...times }));
}

const RECORD = 'Record';

function sole(machine: StateMachine): Part {
  const chart = recordChart(machine, { keys: true, announces: false });
  return definePart({ name: 'record', machine: chart, timers: {}, durable: [] });
}

function recordLibrary({ record = [RECORD] }: Repairs): Part {
  const part = record.length === 1 ? 'record' : 'raft';
  return raftLibrary({ servers: record, patience: PATIENCE, part });
}

function exactly(time: Micros): Range {
  return { low: time, high: time };
}

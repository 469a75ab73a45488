/**
 * Ring resize protocol of the MasterServer: a Master and members that run jobs. It follows the
 * document by default, and every deviation is an option.
 */
import type { Range } from '../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { defineNode, type NodeSpec, type Part } from '../../../sim-core/kernel/parts/part.ts';
import {
  originalMasters,
  originalMember,
  type OriginalRingOptions,
  type RingConfig,
} from './nodes/as-written.ts';
import { TWELVE_HOURS, type Clock, type Dial } from './nodes/clock.ts';
import { raftLibrary } from '../../raft/protocol/index.ts';
import { MASTER } from './nodes/messages.ts';
import type { MemberStart } from './nodes/member-rules.ts';
import { threadedMember, type ThreadOptions } from './nodes/threaded.ts';
import { recordServers, repairedMasters, repairedMember, type Repairs } from './nodes/repaired.ts';

export { MASTER } from './nodes/messages.ts';
export { submitJobs } from './programs/submit-jobs.ts';
export { ringRecord } from './nodes/record.ts';
export { TWELVE_HOURS } from './nodes/clock.ts';

export interface RingOptions extends OriginalRingOptions {
  /** Member positions. Defaults to the twelve-hour clock. */
  readonly clock?: Dial;
  /** Number of jobs that exist at the start, numbered from 1. */
  readonly jobs: number;
  /** The initial member list. */
  readonly members: readonly NodeId[];
  /** The target member list, and the time at which the operator requests it. */
  readonly to: readonly NodeId[];
  readonly resize: Range;
  /** Time that each member takes per job. Only the members named here become nodes. */
  readonly work: { readonly [member: NodeId]: Range };
  /** Time at which a member subscribes. By default it is subscribed from the start. */
  readonly listens?: { readonly [member: NodeId]: Range };
  /** Members with separate threads for SYNC and jobs (`threaded.ts`). The default is one thread. */
  readonly threaded?: { readonly [member: NodeId]: ThreadOptions };
  /** Selects the repaired ring (`repaired.ts`) instead of the original. */
  readonly repairs?: Repairs;
}

/** Creates the Master and its members. A repaired ring also gets standbys and record servers. */
export function ring(options: RingOptions): readonly NodeSpec[] {
  const { work, members, to, resize, listens = {}, repairs } = options;
  const clock: Clock = { ...(options.clock ?? TWELVE_HOURS), jobs: options.jobs };
  const subscribers = Object.keys(work).filter((name) => !(name in listens));
  const config: RingConfig = { clock, members, to, resize, subscribers };
  const masters = repairs ? repairedMasters(config, repairs) : originalMasters(config, options);
  const createParts = repairs ? repairedMember(repairs) : originalMember;
  const { threaded = {} } = options;
  const nodes = Object.entries(work).map(([name, range]) => {
    const start: MemberStart = {
      clock,
      members,
      masters: masters.map((master) => master.name),
      listens: subscribers.includes(name),
    };
    const threads = threaded[name];
    if (threads) return defineNode(name, 'members', threadedMember(start, threads, range));
    return defineNode(name, 'members', createParts(start).map(withTimings(range, listens[name])));
  });
  return [...masters, ...nodes, ...(repairs ? recordServers(config, repairs) : [])];
}

export interface RingClient {
  /** Servers to submit jobs to. Defaults to the Master. */
  readonly record?: readonly NodeId[];
  readonly program: Part;
}

/**
 * Creates a client that retries like the ZeroMQ guide's Lazy Pirate: a 2.5 s timeout and three
 * attempts. Each submitted job has its own key.
 */
export function ringClient(name: NodeId, { record = [MASTER], program }: RingClient): NodeSpec {
  const part = record.length === 1 ? 'record' : 'raft';
  const pirate = { patience: ms(2500), attempts: 3 };
  const library = raftLibrary({ servers: record, part, ...pirate, key: 'ring' });
  return defineNode(name, 'clients', [program, library]);
}

/** Sets a member's job duration and subscription time. */
function withTimings(work: Range, subscribe: Range = { low: 0, high: 0 }) {
  return (part: Part): Part =>
    part.name === 'member'
      ? { ...part, service: { work }, timers: { ...part.timers, subscribe } }
      : part;
}

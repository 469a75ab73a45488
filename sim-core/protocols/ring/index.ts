/**
 * The MasterServer's ring resize: a Master, and members that run jobs. As the document describes
 * it; what differs is an option, and off unless asked for.
 */
import type { Range } from '../../base/integers.ts';
import type { NodeId } from '../../base/names.ts';
import { ms } from '../../base/time.ts';
import { defineNode, type NodeSpec, type Part } from '../../kernel/part.ts';
import { writtenMasters, writtenMember, type AsWritten, type Ring } from './as-written.ts';
import { TWELVE_HOURS, type Clock, type Dial } from './clock.ts';
import { raftLibrary } from '../raft/index.ts';
import { MASTER } from './messages.ts';
import type { MemberStart } from './member-rules.ts';
import { threadedMember, type Threaded } from './threaded.ts';
import { recordServers, repairedMasters, repairedMember, type Repairs } from './repaired.ts';

export { MASTER } from './messages.ts';
export { handIn } from './programs/hand-in.ts';
export { ringRecord } from './record.ts';
export { TWELVE_HOURS } from './clock.ts';

export interface RingOptions extends AsWritten {
  /** Where members stand. Usual: the clock of twelve hours. */
  readonly clock?: Dial;
  /** Ready from the start, numbered from 1. */
  readonly jobs: number;
  /** In force at the start. */
  readonly members: readonly NodeId[];
  /** What the ring is to be, and when the operator says so. */
  readonly to: readonly NodeId[];
  readonly resize: Range;
  /** How long each member takes for a job. Who is not named here is no node of the run. */
  readonly work: { readonly [member: NodeId]: Range };
  /** When a member begins to listen. Usual: it has from the start. */
  readonly listens?: { readonly [member: NodeId]: Range };
  /** Members with a thread for SYNC and one for jobs (`threaded.ts`). Usual: each has one. */
  readonly threaded?: { readonly [member: NodeId]: Threaded };
  /** The repaired ring (`repaired.ts`), and not the one that is written. */
  readonly repairs?: Repairs;
}

/** The Master, called so, and its members; of a repaired ring also deputies and the record. */
export function ring(options: RingOptions): readonly NodeSpec[] {
  const { work, members, to, resize, listens = {}, repairs } = options;
  const clock: Clock = { ...(options.clock ?? TWELVE_HOURS), jobs: options.jobs };
  const subscribers = Object.keys(work).filter((name) => !(name in listens));
  const described: Ring = { clock, members, to, resize, subscribers };
  const masters = repairs
    ? repairedMasters(described, repairs)
    : writtenMasters(described, options);
  const partsOf = repairs ? repairedMember(repairs) : writtenMember;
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
    return defineNode(name, 'members', partsOf(start).map(lasting(range, listens[name])));
  });
  return [...masters, ...nodes, ...(repairs ? recordServers(described, repairs) : [])];
}

export interface RingClient {
  /** Where jobs are handed in. Usual: at the Master. */
  readonly record?: readonly NodeId[];
  readonly program: Part;
}

/**
 * A client, as patient as the guide's Lazy Pirate: it waits 2.5 s for an answer, and asks three
 * times. Each job that it hands in has a key of its own.
 */
export function ringClient(name: NodeId, { record = [MASTER], program }: RingClient): NodeSpec {
  const part = record.length === 1 ? 'record' : 'raft';
  const pirate = { patience: ms(2500), attempts: 3 };
  const library = raftLibrary({ servers: record, part, ...pirate, key: 'ring' });
  return defineNode(name, 'clients', [program, library]);
}

/** How long a member works on a job, and when it subscribes. */
function lasting(work: Range, subscribe: Range = { low: 0, high: 0 }) {
  return (part: Part): Part =>
    part.name === 'member'
      ? { ...part, service: { work }, timers: { ...part.timers, subscribe } }
      : part;
}

/**
 * A hive: several `wrpmed` on one ring, and clients that find their way to the right one. Each node
 * has two parts: its `ring` knows who is next to it, its `store` keeps the entries.
 */
import { assert } from '../../base/assert.ts';
import { idOf, type Peer } from '../../base/circle.ts';
import type { Range } from '../../base/integers.ts';
import type { NodeId } from '../../base/names.ts';
import { seconds, type Micros } from '../../base/time.ts';
import { defineNode, definePart, type NodeSpec, type Part } from '../../kernel/part.ts';
import { TIMEOUT } from './client.machine.ts';
import { hiveClientChart } from './hive-client.machine.ts';
import type { ReadsReplicas } from './hive-server.ts';
import { ringChart } from './ring.machine.ts';
import { entriesOf, serverChart } from './server.machine.ts';

/**
 * In which order a newcomer joins and gets its entries.
 *
 * - `join, then pull`: version 0.7. Until an entry has come, the newcomer does not find it.
 * - `copy, then join`: it downloads first. What changes in the meantime is lost.
 * - `copy, hand over, join`: as the manual of version 2 has it. What has changed comes after it has
 *   joined, and until then it says *try again*.
 * - `join, refuse, pull`: as 0.7, but it says *try again* until everything has come. Since 2.0
 *   (2014) the manual has writes refused as "unavailable" while entries move.
 */
export type Migration =
  | 'join, then pull'
  | 'copy, then join'
  | 'copy, hand over, join'
  | 'join, refuse, pull';

export interface HiveOptions {
  /** Nodes that are a ring when the run begins. */
  readonly founders: readonly NodeId[];
  /** Places on the ring, from 0 to 65 535. A node that is not here has that of its name. */
  readonly ids?: Readonly<Record<NodeId, number>>;
  /** Nodes that are stopped for good: how long after their start. */
  readonly leaves?: Readonly<Record<NodeId, Range>>;
  /** What the entries of the hive hold when the run begins, by alias. */
  readonly contents: Readonly<Record<string, string>>;
  /** How long a node waits between checks: the least while things change, the most when calm. */
  readonly stabilization?: { readonly least: Micros; readonly most: Micros };
  readonly migration?: Migration;
  /** How many nodes have an entry: 1 to 4. Usual: 1, that is, there are no replicas. */
  readonly replication?: number;
  /** Not in the product: every node has every entry, and a write needs more than half of them. */
  readonly byMajority?: boolean;
  /** Whether a node answers a `get` for which it has only a replica. Usual: never. */
  readonly readsReplicas?: ReadsReplicas;
}

/** A node that is not a founder joins the ring by one that is in it. */
export interface Newcomer {
  readonly contact: NodeId;
  /** When it is started. */
  readonly joins: Range;
}

export interface HiveClientOptions {
  /** Nodes whose addresses it was given: one that is in the ring is enough. */
  readonly nodes: readonly NodeId[];
  /** How long it waits for an answer. Usual: "one minute". */
  readonly timeout?: Micros;
  /** After so many failures in a row the program is told. Usual: 3. */
  readonly attempts?: number;
  /** How long it rests between two attempts. Usual: not at all. */
  readonly backoff?: Range;
  /** Its gets go to the nodes with the entry in turn: so many have it. Usual: 1, its own. */
  readonly replicas?: number;
}

/** "Between 1 second and 2 minutes." */
const STABILIZATION = { least: seconds(1), most: seconds(120) };

/** A `wrpmed`, with its parts `ring` and `store`. */
export function hiveNode(name: NodeId, options: HiveOptions, newcomer?: Newcomer): NodeSpec {
  const {
    founders,
    contents,
    ids = {},
    leaves = {},
    stabilization = STABILIZATION,
    byMajority = false,
  } = options;
  const { replication = byMajority ? founders.length : 1, readsReplicas = 'never' } = options;
  const isFounder = founders.includes(name);
  assert(isFounder === (newcomer === undefined), `${name} is a founder, or joins`);
  assert(1 <= replication && replication <= 4, 'an entry is on one node, and on four at most');
  const peer = (node: NodeId): Peer => ({ node, id: ids[node] ?? idOf(node) });
  const peers = founders.map(peer);
  const ways = WAYS[options.migration ?? 'join, then pull'];
  const settings = { ...ways, founders: peers, replication, byMajority, readsReplicas };
  const { id } = peer(name);
  const ring = definePart({
    name: 'ring',
    machine: ringChart({
      ...settings,
      id,
      contact: newcomer?.contact ?? null,
      leaves: leaves[name] !== undefined,
    }),
    timers: {
      check: ({ calm }) => checks(stabilization, Number(calm)),
      search: { low: stabilization.most, high: stabilization.most },
      ...(newcomer ? { join: newcomer.joins } : {}),
      ...(leaves[name] ? { leave: leaves[name] } : {}),
    },
    durable: [],
  });
  const store = definePart({
    name: 'store',
    machine: serverChart(contents, {}, settings),
    timers: {},
    durable: ['entries', 'versions', 'copies'],
    locks: entriesOf,
  });
  return defineNode(name, 'servers', [ring, store]);
}

const WAYS = {
  'join, then pull': { copiesFirst: false, refusesMeanwhile: false, forgetsChanges: false },
  'copy, then join': { copiesFirst: true, refusesMeanwhile: false, forgetsChanges: true },
  'copy, hand over, join': { copiesFirst: true, refusesMeanwhile: true, forgetsChanges: false },
  'join, refuse, pull': { copiesFirst: false, refusesMeanwhile: true, forgetsChanges: false },
} as const;

/** Twice as long each time that nothing has changed; up to a quarter more, so that nodes differ. */
function checks({ least, most }: { least: Micros; most: Micros }, calm: number): Range {
  let low = least;
  for (let check = 1; check < calm && low < most; check++) low *= 2;
  low = Math.min(low, most);
  return { low, high: low + Math.floor(low / 4) };
}

/** @param program what it does, over the client library */
export function hiveClient(name: NodeId, program: Part, options: HiveClientOptions): NodeSpec {
  const { nodes, timeout = TIMEOUT, attempts = 3, backoff, replicas = 1 } = options;
  const library = definePart({
    name: 'store',
    machine: hiveClientChart({ nodes, attempts, replicas, rests: backoff !== undefined }),
    timers: { timeout: { low: timeout, high: timeout }, ...(backoff ? { backoff } : {}) },
    durable: [],
  });
  return defineNode(name, 'clients', [program, library]);
}

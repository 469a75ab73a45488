/**
 * A hive, wrpme's term for a cluster: several `wrpmed` daemons on one ring, and clients that locate
 * the daemon that owns an entry. Each node has two parts. Its `ring` tracks its neighbours, and its
 * `store` holds the entries.
 *
 * Not modelled: a ring that overrides a new node's settings, and the client of version 2, which
 * reconnects once and waits a limited time for a stable ring.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { hashToId, type Peer } from '../../../shared/circle.ts';
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { seconds, type Micros } from '../../../../sim-core/base/time.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../../sim-core/kernel/parts/part.ts';
import { TIMEOUT } from './client.machine.ts';
import { hiveClientMachine } from './hive-client.machine.ts';
import type { ReadsReplicas } from './hive-server.ts';
import { ringMachine } from './ring.machine.ts';
import { getLockedEntries, serverMachine } from './server.machine.ts';

/**
 * The order in which a new node joins and fetches its entries.
 *
 * - `join, then pull`: version 0.7. The new node does not find an entry until it has arrived.
 * - `copy, then join`: the node downloads first. Changes in the meantime are lost.
 * - `copy, hand over, join`: as in the manual of version 2. The changes arrive after the node has
 *   joined, and it replies `try_again` until then.
 * - `join, refuse, pull`: like 0.7, but the node replies `try_again` until all entries have
 *   arrived. Since 2.0 (2014) the manual says that writes are rejected as "unavailable" during
 *   migration.
 */
export type Migration =
  | 'join, then pull'
  | 'copy, then join'
  | 'copy, hand over, join'
  | 'join, refuse, pull';

export interface HiveOptions {
  /** Nodes that form the ring at the start of the run. */
  readonly founders: readonly NodeId[];
  /** Ring positions, from 0 to 65,535. A node that is not listed gets the hash of its name. */
  readonly ids?: Readonly<Record<NodeId, number>>;
  /** Nodes that are stopped permanently, each with the delay from its start until it stops. */
  readonly leaves?: Readonly<Record<NodeId, Range>>;
  /** Initial values of the entries, by alias. */
  readonly contents: Readonly<Record<string, string>>;
  /**
   * Interval between neighbour checks: `least` while the ring changes, `most` when it is stable.
   */
  readonly stabilization?: { readonly least: Micros; readonly most: Micros };
  readonly migration?: Migration;
  /** Number of copies of each entry, 1 to 4. The default is 1, which means no replicas. */
  readonly replication?: number;
  /**
   * True if writes need a majority, which wrpme does not support. Every node then holds every
   * entry.
   */
  readonly byMajority?: boolean;
  /** True if votes are kept only in memory, so that a restarted node can vote twice. */
  readonly forgetsVotes?: boolean;
  /** Policy for serving a `get` from a replica. The default is `never`. */
  readonly readsReplicas?: ReadsReplicas;
}

/** A node that is not a founder. It joins through a contact in the ring. */
export interface Newcomer {
  readonly contact: NodeId;
  /** Start time. */
  readonly joins: Range;
}

export interface HiveClientOptions {
  /** The node addresses that the client starts with. One node in the ring is enough. */
  readonly nodes: readonly NodeId[];
  /** Request timeout. The default is "one minute". */
  readonly timeout?: Micros;
  /** Number of consecutive failures after which the program gets the error. The default is 3. */
  readonly attempts?: number;
  /** Delay between attempts. The default is none. */
  readonly backoff?: Range;
  /** Number of nodes across which `get` calls rotate. The default is 1, the entry's owner. */
  readonly replicas?: number;
}

/** "Between 1 second and 2 minutes." */
const STABILIZATION = { least: seconds(1), most: seconds(120) };

const DURABLE = ['entries', 'versions', 'copies', 'custody'];

/** Creates a `wrpmed` node with its `ring` and `store` parts. */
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
  assert(isFounder === (newcomer === undefined), `${name} must either be a founder or join`);
  assert(1 <= replication && replication <= 4, 'replication must be between 1 and 4');
  const peer = (node: NodeId): Peer => ({ node, id: ids[node] ?? hashToId(node) });
  const peers = founders.map(peer);
  const migration = MIGRATION_SETTINGS[options.migration ?? 'join, then pull'];
  const tracksCustody = migration.refusesMeanwhile && replication === 1;
  const settings = {
    ...migration,
    founders: peers,
    replication,
    byMajority,
    readsReplicas,
    tracksCustody,
  };
  const { id } = peer(name);
  const ring = definePart({
    name: 'ring',
    machine: ringMachine({
      ...settings,
      id,
      contact: newcomer?.contact ?? null,
      leaves: leaves[name] !== undefined,
    }),
    timers: {
      check: ({ calm }) => checkInterval(stabilization, Number(calm)),
      search: { low: stabilization.most, high: stabilization.most },
      ...(newcomer ? { join: newcomer.joins } : {}),
      ...(leaves[name] ? { leave: leaves[name] } : {}),
    },
    durable: [],
  });
  const durable = options.forgetsVotes ? DURABLE : [...DURABLE, 'voting'];
  const store = definePart({
    name: 'store',
    machine: serverMachine(contents, {}, settings),
    timers: {},
    durable,
    records: [durable],
    locks: getLockedEntries,
  });
  return defineNode(name, 'servers', [ring, store]);
}

const MIGRATION_SETTINGS = {
  'join, then pull': { copiesFirst: false, refusesMeanwhile: false, forgetsChanges: false },
  'copy, then join': { copiesFirst: true, refusesMeanwhile: false, forgetsChanges: true },
  'copy, hand over, join': { copiesFirst: true, refusesMeanwhile: true, forgetsChanges: false },
  'join, refuse, pull': { copiesFirst: false, refusesMeanwhile: true, forgetsChanges: false },
} as const;

/** Doubles the interval after each check without a change, and adds up to 25% jitter. */
function checkInterval({ least, most }: { least: Micros; most: Micros }, calm: number): Range {
  let low = least;
  for (let check = 1; check < calm && low < most; check++) low *= 2;
  low = Math.min(low, most);
  return { low, high: low + Math.floor(low / 4) };
}

/** @param program the application, which calls the client library */
export function hiveClient(name: NodeId, program: Part, options: HiveClientOptions): NodeSpec {
  const { nodes, timeout = TIMEOUT, attempts = 3, backoff, replicas = 1 } = options;
  const library = definePart({
    name: 'store',
    machine: hiveClientMachine({ nodes, attempts, replicas, hasBackoff: backoff !== undefined }),
    timers: { timeout: { low: timeout, high: timeout }, ...(backoff ? { backoff } : {}) },
    durable: [],
  });
  return defineNode(name, 'clients', [program, library]);
}

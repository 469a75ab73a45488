/**
 * Entries of wrpme's key-value store, with their nodes and versions. In a cluster (hive), an entry
 * belongs to the node that owns its hash range. During a migration, the entry may still be on
 * another node, or on two nodes.
 */
import { hashToId, isOnArc, type Arc } from '../../../../scenarios/shared/circle.ts';
import { canonical, type Json } from '../../../../sim-core/base/json.ts';
import { compareNames } from '../../../../sim-core/base/names.ts';
import type { NodeMoment } from '../../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { Shard } from '../../../../scenarios/store/protocol/shown-data.ts';
import { commitsUpTo, type CommitFact } from '../../../model/trace-index/store-facts.ts';
import { read, type Shape } from '../../../model/shapes/shape.ts';
import { readPart, type StoreNode, type StoreStep } from '../shared/store-step.ts';

export interface EntryRow extends HeldEntry {
  /** Every write to this key (alias), including overwritten and lost writes. */
  readonly writes: readonly CommitFact[];
  /** The event that wrote this version, or null for an initial entry. */
  readonly written: number | null;
  /** True if the step at the playhead stored this version on this node. */
  readonly changed: boolean;
  readonly isDown: boolean;
  /** Null if the entry is on its owner. Otherwise the owner's name, or '' if it has no owner. */
  readonly strayFrom: string | null;
  readonly replicas: readonly ReplicaCell[];
}

/** An entry as stored on one node. */
interface HeldEntry {
  readonly alias: string;
  /** '' if the entry is lost. */
  readonly node: string;
  /** Null if the entry is removed or lost. */
  readonly content: Json;
  readonly version: number;
}

/** A replica that another node holds for failover. */
export interface ReplicaCell extends HeldEntry {
  /** True if the entry has a newer version. */
  readonly isOld: boolean;
  readonly changed: boolean;
}

/** Returns rows sorted by alias. An entry that is on several nodes has a row for each. */
export function computeEntries(trace: Trace, { stores, last }: StoreStep): readonly EntryRow[] {
  const commits = commitsUpTo(trace, last);
  const holdings = stores.flatMap(listHoldings);
  const replicas = holdings.filter(({ of }) => of !== null);
  // A node that migrated an entry still knows its version. The entry counts as removed only if no
  // node has it.
  const stored = holdings.filter(({ of, content, alias }) => {
    return of === null && (content !== null || !holdings.some((one) => isEntryOf(one, alias)));
  });
  const entries = [...stored, ...findLost(commits, stored)].sort(byAlias);
  const findRow = ({ alias, of }: Holding) =>
    entries.find((entry) => entry.alias === alias && entry.node === of) ??
    entries.find((entry) => entry.alias === alias);
  return entries.map((entry) => {
    const writes = commits.filter(({ key }) => key === entry.alias);
    return {
      ...entry,
      writes,
      written: writes.findLast((write) => isWriteOf(write, entry))?.event ?? null,
      strayFrom: strayFrom(stores, entry),
      replicas: replicas
        .filter((replica) => findRow(replica) === entry)
        .map((replica) => ({ ...replica, isOld: replica.version < entry.version })),
    };
  });
}

/** Returns entries that were written and never removed, but are in no node's memory or disk. */
function findLost(
  commits: readonly CommitFact[],
  stored: readonly HeldEntry[],
): readonly Holding[] {
  const last = new Map(commits.map((commit) => [commit.key, commit]));
  return [...last.values()]
    .filter(({ key, value }) => value !== null && !stored.some(({ alias }) => alias === key))
    .map(({ key: alias, version }) => {
      return { alias, node: '', content: null, version, of: null, isDown: false, changed: false };
    });
}

interface Holding extends HeldEntry {
  /** For a replica, the node that holds the primary entry. Null for a primary entry. */
  readonly of: string | null;
  readonly isDown: boolean;
  readonly changed: boolean;
}

/** Returns a node's entries and replicas, marking those that the step at the playhead changed. */
function listHoldings({ part, now, before }: StoreNode): readonly Holding[] {
  const old = before && new Set(readEntries(before, part).map(toKey));
  return readEntries(now, part).map((held) => {
    return { ...held, isDown: now.down, changed: old !== null && !old.has(toKey(held)) };
  });
}

/** Returns a key for detecting changes. */
function toKey({ alias, content, version, of }: StoredEntry): string {
  return canonical([alias, content, version, of]);
}

type StoredEntry = Pick<Holding, keyof HeldEntry | 'of'>;

const SHARD = {
  entries: { '*': { content: 'json', version: 'number' } },
  copies: { '*': { content: 'json', version: 'number', of: 'string' } },
  versions: { '*': 'number' },
} satisfies Shape<Shard>;

function readEntries(node: NodeMoment, part: string): readonly StoredEntry[] {
  const { entries, copies, versions } = readPart(SHARD, node, part);
  const removed = Object.entries(versions).filter(([alias]) => !Object.hasOwn(entries, alias));
  return [
    ...Object.entries(entries).map(([alias, entry]) => ({ ...entry, alias, of: null })),
    ...removed.map(([alias, version]) => ({ alias, version, content: null, of: null })),
    ...Object.entries(copies).map(([alias, copy]) => ({ ...copy, alias })),
  ].map((entry) => ({ ...entry, node: node.name }));
}

/**
 * Computes `EntryRow.strayFrom`. A single server and a crashed node's disk have no range, so their
 * entries are never stray.
 */
function strayFrom(stores: readonly StoreNode[], { alias, node }: HeldEntry): string | null {
  const holder = stores.find(({ now }) => now.name === node);
  if (!holder || getRange(holder) === undefined) return null;
  const owners = stores.filter((store) => {
    const range = getRange(store);
    return range && isOnArc(range, hashToId(alias));
  });
  if (owners.includes(holder)) return null;
  return owners[0]?.now.name ?? '';
}

/** Returns the range that a hive node believes it owns, or null until it has joined the ring. */
export function getRange({ now, part }: StoreNode): Arc | null | undefined {
  const { owns } = readPart({ owns: 'json?' } satisfies Shape<Shard>, now, part);
  return owns === undefined || owns === null
    ? owns
    : read({ after: 'number', upto: 'number' }, owns);
}

/**
 * True if a write produced this entry. Compares the contents too, because two nodes may have
 * written the same version number.
 */
function isWriteOf({ version, value }: CommitFact, held: HeldEntry): boolean {
  return version === held.version && canonical(value) === canonical(held.content);
}

function isEntryOf({ of, content, alias }: Holding, wanted: string): boolean {
  return of === null && content !== null && alias === wanted;
}

function byAlias(a: HeldEntry, b: HeldEntry): number {
  return compareNames(a.alias, b.alias);
}

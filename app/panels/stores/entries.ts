/**
 * Entries of wrpme's store, with their nodes and versions. In a hive, an entry belongs to the node
 * that owns its range. During a migration, another node may still hold the entry, or two nodes may.
 */
import { idOf, isOn, type Arc } from '../../../sim-core/base/circle.ts';
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import { compareNames } from '../../../sim-core/base/names.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { fieldsOf, type DataFields } from '../../words/words.ts';
import { commitsUpTo, type CommitFact } from '../../survey/store-facts.ts';
import { fieldsIn, type Keeper, type Turn } from './turn.ts';

export interface EntryRow extends HeldEntry {
  /** Every write to this alias, including overwritten and lost ones. */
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
export function entriesAt(trace: Trace, { keepers, last }: Turn): readonly EntryRow[] {
  const commits = commitsUpTo(trace, last);
  const holdings = keepers.flatMap(holdingsOf);
  const replicas = holdings.filter(({ of }) => of !== null);
  // A node that migrated an entry still knows its version. The entry counts as removed only if no
  // node has it.
  const kept = holdings.filter(({ of, content, alias }) => {
    return of === null && (content !== null || !holdings.some((one) => isEntryOf(one, alias)));
  });
  const entries = [...kept, ...lostFrom(commits, kept)].sort(byAlias);
  const rowOf = ({ alias, of }: Holding) =>
    entries.find((entry) => entry.alias === alias && entry.node === of) ??
    entries.find((entry) => entry.alias === alias);
  return entries.map((entry) => {
    const writes = commits.filter(({ key }) => key === entry.alias);
    return {
      ...entry,
      writes,
      written: writes.findLast((write) => isOf(write, entry))?.event ?? null,
      strayFrom: strayFrom(keepers, entry),
      replicas: replicas
        .filter((replica) => rowOf(replica) === entry)
        .map((replica) => ({ ...replica, isOld: replica.version < entry.version })),
    };
  });
}

/** Returns entries that were written and never removed, but are in no node's memory or disk. */
function lostFrom(commits: readonly CommitFact[], kept: readonly HeldEntry[]): readonly Holding[] {
  const last = new Map(commits.map((commit) => [commit.key, commit]));
  return [...last.values()]
    .filter(({ key, value }) => value !== null && !kept.some(({ alias }) => alias === key))
    .map(({ key: alias, version }) => {
      return { alias, node: '', content: null, version, of: null, isDown: false, changed: false };
    });
}

interface Holding extends HeldEntry {
  /** The node that this is a replica of, or null for a primary entry. */
  readonly of: string | null;
  readonly isDown: boolean;
  readonly changed: boolean;
}

/** Returns a node's entries and replicas, marking those that the step at the playhead changed. */
function holdingsOf({ part, now, before }: Keeper): readonly Holding[] {
  const old = before && new Set(heldBy(before, part).map(textOf));
  return heldBy(now, part).map((held) => {
    return { ...held, isDown: now.down, changed: old !== null && !old.has(textOf(held)) };
  });
}

/** Returns a key for detecting changes. */
function textOf({ alias, content, version, of }: Kept): string {
  return canonical([alias, content, version, of]);
}

type Kept = Pick<Holding, keyof HeldEntry | 'of'>;

function heldBy(node: NodeMoment, part: string): readonly Kept[] {
  const { entries = {}, copies = {}, versions = {} } = fieldsIn(node, part);
  const kept = (alias: string, fields: DataFields, of: string | null): Kept => {
    const { content = null, version } = fields;
    return { alias, node: node.name, content, version: Number(version), of };
  };
  const removed = Object.entries(fieldsOf(versions)).filter(
    ([alias]) => !Object.hasOwn(fieldsOf(entries), alias),
  );
  return [
    ...Object.entries(fieldsOf(entries)).map(([alias, one]) => kept(alias, fieldsOf(one), null)),
    ...removed.map(([alias, version]) => kept(alias, { version }, null)),
    ...Object.entries(fieldsOf(copies)).map(([alias, one]) => {
      const { of = null, ...fields } = fieldsOf(one);
      return kept(alias, fields, String(of));
    }),
  ];
}

/**
 * A single server has no range, and neither has a crashed node's disk, so their entries are never
 * stray.
 */
function strayFrom(keepers: readonly Keeper[], { alias, node }: HeldEntry): string | null {
  const holder = keepers.find(({ now }) => now.name === node);
  if (!holder || rangeOf(holder) === undefined) return null;
  const owners = keepers.filter((keeper) => {
    const range = rangeOf(keeper);
    return range !== undefined && range !== null && isOn(range, idOf(alias));
  });
  if (owners.includes(holder)) return null;
  return owners[0]?.now.name ?? '';
}

/** Returns the range that a hive node believes it owns, or null until it has joined the ring. */
export function rangeOf({ now, part }: Pick<Keeper, 'now' | 'part'>): Arc | null | undefined {
  // The part's state machine guarantees this shape.
  return fieldsIn(now, part)['owns'] as Arc | null | undefined;
}

/** Compares contents too, because two nodes may have written the same version number. */
function isOf({ version, value }: CommitFact, held: HeldEntry): boolean {
  return version === held.version && canonical(value) === canonical(held.content);
}

function isEntryOf({ of, content, alias }: Holding, wanted: string): boolean {
  return of === null && content !== null && alias === wanted;
}

function byAlias(a: HeldEntry, b: HeldEntry): number {
  return compareNames(a.alias, b.alias);
}

/**
 * The entries of wrpme's store: who has which, in what version. In a hive an entry belongs to the
 * node whose range it is in; while entries move, another one may still have it, or two.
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
  /** Every write under this alias, whatever became of it. */
  readonly writes: readonly CommitFact[];
  /** The event of the one that this is; null for what was there from the beginning. */
  readonly written: number | null;
  /** Whether the step to the playhead brought this version here. */
  readonly changed: boolean;
  readonly isDown: boolean;
  /** The owner, if another node has it; '' if it has no owner. Null where it belongs. */
  readonly strayFrom: string | null;
  readonly replicas: readonly ReplicaCell[];
}

/** An entry, as a node has it. */
interface HeldEntry {
  readonly alias: string;
  /** '' for none: it is lost. */
  readonly node: string;
  /** Null: removed, or lost. */
  readonly content: Json;
  readonly version: number;
}

/** What another node keeps, to take over one day. */
export interface ReplicaCell extends HeldEntry {
  /** Whether the entry has a newer version. */
  readonly isOld: boolean;
  readonly changed: boolean;
}

/** By alias; of one that several nodes have, a row for each. */
export function entriesAt(trace: Trace, { keepers, last }: Turn): readonly EntryRow[] {
  const commits = commitsUpTo(trace, last);
  const holdings = keepers.flatMap(holdingsOf);
  const replicas = holdings.filter(({ of }) => of !== null);
  // A node that gave an entry away knows its version; it is gone only if no node has it.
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

/** What was written, and not removed, and is in no memory and on no disk. */
function lostFrom(commits: readonly CommitFact[], kept: readonly HeldEntry[]): readonly Holding[] {
  const last = new Map(commits.map((commit) => [commit.key, commit]));
  return [...last.values()]
    .filter(({ key, value }) => value !== null && !kept.some(({ alias }) => alias === key))
    .map(({ key: alias, version }) => {
      return { alias, node: '', content: null, version, of: null, isDown: false, changed: false };
    });
}

interface Holding extends HeldEntry {
  /** Whose replica it is; null for an entry. */
  readonly of: string | null;
  readonly isDown: boolean;
  readonly changed: boolean;
}

/** All that a node has, with what the step to the playhead changed in it. */
function holdingsOf({ part, now, before }: Keeper): readonly Holding[] {
  const old = before && new Set(heldBy(before, part).map(textOf));
  return heldBy(now, part).map((held) => {
    return { ...held, isDown: now.down, changed: old !== null && !old.has(textOf(held)) };
  });
}

/** What has the same text is as it was. */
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

/** One server has no range, nor has the disk of a node that is down: what they have is theirs. */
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

/** What a node of a hive takes for its own, null while it has no place. */
export function rangeOf({ now, part }: Pick<Keeper, 'now' | 'part'>): Arc | null | undefined {
  // The state of a part is what its chart made of it.
  return fieldsIn(now, part)['owns'] as Arc | null | undefined;
}

/** Two nodes may have made the same version of different contents. */
function isOf({ version, value }: CommitFact, held: HeldEntry): boolean {
  return version === held.version && canonical(value) === canonical(held.content);
}

function isEntryOf({ of, content, alias }: Holding, wanted: string): boolean {
  return of === null && content !== null && alias === wanted;
}

function byAlias(a: HeldEntry, b: HeldEntry): number {
  return compareNames(a.alias, b.alias);
}

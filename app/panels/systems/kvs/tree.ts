/**
 * Hash tree on one node (rank) of Flux's key-value store. A version shares all objects with the
 * previous version, except those on the path from the root to a change.
 *
 *     version 3   . 824d ── lwj 51be ── next-id "6"
 *                                 └──── 7 f0a4 ── state "running"
 *     version 4   . a934 ── lwj c28c ── next-id "7"                 three items are new,
 *                                 └──── 7 f0a4 ── state "running"   and two are shared
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { compareNames } from '../../../../sim-core/base/names.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { DataFields } from '../../../model/text/format-data.ts';
import { shortHash } from '../../../../sim-core/trace/display-message.ts';
import { commitsUpTo, type CommitFact } from '../../../model/trace-index/store-facts.ts';
import { read } from '../../../model/shapes/shape.ts';
import { PRIMARY, TREE_OBJECT, DIRECTORY, readRank } from './kvs-state.ts';
import type { StoreNode } from '../shared/store-step.ts';

export interface KvsTreeRow {
  /** The full key, such as `lwj.next-id`, or `.` for the root. */
  readonly key: string;
  readonly name: string;
  /** 0 for the root. */
  readonly level: number;
  /** Prefix of the object's hash, or '' for a value stored inline in its directory. */
  readonly ref: string;
  /** Null for a directory. An appended value has one string per piece. */
  readonly value: readonly string[] | null;
  /** True if this rank has cached the object, false if the rank would have to fetch it. */
  readonly isHere: boolean;
  /** The effect of this version's commits. */
  readonly became: 'same' | 'changed' | 'removed';
  /** The event that wrote the value, or null for a directory or an initial value. */
  readonly written: number | null;
}

/** More rows would not be readable. */
export const MAX_ROWS = 200;

/** Returns no rows if the rank has no root. */
export function computeTree(
  trace: Trace,
  { now, part }: Pick<StoreNode, 'now' | 'part'>,
  until: number,
): readonly KvsTreeRow[] {
  const { rootref, rootseq, cache } = readRank(now, part);
  if (rootref === '') return [];
  const commits = commitsUpTo(trace, until)
    .filter(({ store, version }) => store === PRIMARY && version <= Number(rootseq))
    .map((commit) => ({ ...commit, isLast: commit.version === rootseq }));
  const root: TreePosition = { key: '.', name: '.', level: 0 };
  return buildRows(root, { type: 'dirref', data: [rootref] }, { cache, commits }).slice(
    0,
    MAX_ROWS,
  );
}

interface TreeSource {
  /** Objects by hash. */
  readonly cache: DataFields;
  /** Commits up to this version, in order. */
  readonly commits: readonly (CommitFact & { readonly isLast: boolean })[];
}

type TreePosition = Pick<KvsTreeRow, 'key' | 'name' | 'level'>;

/** Returns the rows of a directory entry and its descendants. */
function buildRows(place: TreePosition, entry: Json, source: TreeSource): readonly KvsTreeRow[] {
  const { type, data } = read(TREE_OBJECT, entry);
  const refs = read(['string'], data);
  const objects = refs.map((ref) => read(TREE_OBJECT, source.cache[ref]));
  const row = {
    ...place,
    ref: refs.length === 1 ? shortHash(refs[0] ?? '') : '',
    isHere: objects.every((object) => object.type !== ''),
  };
  if (type === 'val') return [{ ...row, value: [String(data)], ...findWrite(place, source) }];
  if (type === 'valref') {
    const value = objects.map((object) => String(object.data ?? '…'));
    return [{ ...row, value, ...findWrite(place, source) }];
  }
  const isNew = source.commits.some(
    ({ isLast, key }) => isLast && (isWithin(key, place.key) || isWithin(place.key, key)),
  );
  const became = isNew ? 'changed' : 'same';
  const directory: KvsTreeRow = { ...row, value: null, written: null, became };
  const entries = read(DIRECTORY, type === 'dir' ? entry : objects[0]).data;
  return [directory, ...buildChildRows(place, entries, source)];
}

/** Returns a directory's children by name, including those that this version removed. */
function buildChildRows(
  parent: TreePosition,
  entries: DataFields,
  source: TreeSource,
): readonly KvsTreeRow[] {
  const level = parent.level + 1;
  const gone = source.commits
    .filter(({ isLast, value, key }) => isLast && value === null && isWithin(key, parent.key))
    .map(({ key }) => nameBelow(parent.key, key))
    .filter((name) => !name.includes('.') && !Object.hasOwn(entries, name));
  const names = [...new Set([...Object.keys(entries), ...gone])].sort(compareNames);
  return names.flatMap((name): readonly KvsTreeRow[] => {
    const place = { key: parent.key === '.' ? name : `${parent.key}.${name}`, name, level };
    const entry = entries[name];
    if (entry !== undefined) return buildRows(place, entry, source);
    const { written } = findWrite(place, source);
    return [{ ...place, ref: '', value: [], isHere: true, became: 'removed', written }];
  });
}

/**
 * Finds the last commit to the key or to a parent directory. A commit to a directory replaces all
 * of the directory's contents.
 */
function findWrite(
  { key }: TreePosition,
  { commits }: TreeSource,
): Pick<KvsTreeRow, 'became' | 'written'> {
  const last = commits.findLast((commit) => isWithin(key, commit.key));
  return { became: last?.isLast ? 'changed' : 'same', written: last?.event ?? null };
}

/** True if `key` equals `other` or is below it. */
function isWithin(key: string, other: string): boolean {
  return other === '.' || key === other || key.startsWith(`${other}.`);
}

function nameBelow(directory: string, key: string): string {
  return directory === '.' ? key : key.slice(directory.length + 1);
}

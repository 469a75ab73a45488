/**
 * Hash tree of a rank in Flux's KVS. A version shares all objects with the previous one, except
 * those on the path from the root to a change.
 *
 *     version 3   . 824d ── lwj 51be ── next-id "6"
 *                                 └──── 7 f0a4 ── state "running"
 *     version 4   . a934 ── lwj c28c ── next-id "7"                 three items are new,
 *                                 └──── 7 f0a4 ── state "running"   and two are shared
 */
import type { Json } from '../../../sim-core/base/json.ts';
import { compareNames } from '../../../sim-core/base/names.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { fieldsOf, type DataFields } from '../../words/words.ts';
import { shortHash } from '../../../sim-core/trace/plain-words.ts';
import { commitsUpTo, type CommitFact } from '../../survey/store-facts.ts';
import { PRIMARY, rootOf } from './ranks.ts';
import { fieldsIn, type Keeper } from './turn.ts';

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
  /** True if this rank has cached the object. Otherwise it must fetch it. */
  readonly isHere: boolean;
  /** The effect of this version's commits. */
  readonly became: 'same' | 'changed' | 'removed';
  /** The event that wrote the value, or null for a directory or an initial value. */
  readonly written: number | null;
}

/** More rows would not be readable. */
const MOST_ROWS = 200;

/** Returns no rows if the rank has no root. */
export function treeOf(trace: Trace, { now, part }: Keeper, until: number): readonly KvsTreeRow[] {
  const { rootref, rootseq } = rootOf(now, part);
  if (typeof rootref !== 'string') return [];
  const commits = commitsUpTo(trace, until)
    .filter(({ store, version }) => store === PRIMARY && version <= Number(rootseq))
    .map((commit) => ({ ...commit, isLast: commit.version === rootseq }));
  const cache = fieldsOf(fieldsIn(now, part)['cache'] ?? null);
  const root: Place = { key: '.', name: '.', level: 0 };
  return rowsOf(root, { type: 'dirref', data: [rootref] }, { cache, commits }).slice(0, MOST_ROWS);
}

interface Known {
  /** Objects by hash. */
  readonly cache: DataFields;
  /** Commits up to this version, in order. */
  readonly commits: readonly (CommitFact & { readonly isLast: boolean })[];
}

type Place = Pick<KvsTreeRow, 'key' | 'name' | 'level'>;

/** Returns the rows of a directory entry and its descendants. */
function rowsOf(place: Place, entry: Json, known: Known): readonly KvsTreeRow[] {
  const { type, data } = fieldsOf(entry);
  const refs = Array.isArray(data) ? data.map(String) : [];
  const objects = refs.map((ref) => fieldsOf(known.cache[ref] ?? null));
  const row = {
    ...place,
    ref: refs.length === 1 ? shortHash(refs[0] ?? '') : '',
    isHere: objects.every((object) => object['type'] !== undefined),
  };
  if (type === 'val') return [{ ...row, value: [String(data)], ...writtenBy(place, known) }];
  if (type === 'valref') {
    const value = objects.map((object) => String(object['data'] ?? '…'));
    return [{ ...row, value, ...writtenBy(place, known) }];
  }
  const isNew = known.commits.some(
    ({ isLast, key }) => isLast && (isWithin(key, place.key) || isWithin(place.key, key)),
  );
  const became = isNew ? 'changed' : 'same';
  const directory: KvsTreeRow = { ...row, value: null, written: null, became };
  const entries = fieldsOf(type === 'dir' ? (data ?? null) : (objects[0]?.['data'] ?? null));
  return [directory, ...below(place, entries, known)];
}

/** Returns a directory's children by name, including those that this version removed. */
function below(parent: Place, entries: DataFields, known: Known): readonly KvsTreeRow[] {
  const level = parent.level + 1;
  const gone = known.commits
    .filter(({ isLast, value, key }) => isLast && value === null && isWithin(key, parent.key))
    .map(({ key }) => nameBelow(parent.key, key))
    .filter((name) => !name.includes('.') && !Object.hasOwn(entries, name));
  const names = [...new Set([...Object.keys(entries), ...gone])].sort(compareNames);
  return names.flatMap((name): readonly KvsTreeRow[] => {
    const place = { key: parent.key === '.' ? name : `${parent.key}.${name}`, name, level };
    const entry = entries[name];
    if (entry !== undefined) return rowsOf(place, entry, known);
    const { written } = writtenBy(place, known);
    return [{ ...place, ref: '', value: [], isHere: true, became: 'removed', written }];
  });
}

/** Finds the last commit to the key or to a parent directory, which replaces all its contents. */
function writtenBy({ key }: Place, { commits }: Known): Pick<KvsTreeRow, 'became' | 'written'> {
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

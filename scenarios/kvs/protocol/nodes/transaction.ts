/**
 * Transaction processing on the tree (`kvstxn.c`). The leader's state machine calls these steps. It
 * merges the ready queue, applies the operations to a copy of the root, and stores the copy object
 * by object up to a new root.
 */
import { ERRNO } from '../flux/index.ts';
import {
  computeBlobref,
  getCachedDir,
  EMPTY_DIR,
  findEntry,
  normalizeKey,
  splitKey,
  getRef,
  type Blobref,
  type Cache,
  type Dir,
  type TreeObj,
  type Val,
} from './treeobj.ts';
import { assert, unreachable } from '../../../../sim-core/base/assert.ts';

/** An operation sets a key to `dirent`, or removes the key if that is null. */
export type Op = {
  readonly key: string;
  readonly flags: readonly 'APPEND'[];
  readonly dirent: TreeObj | null;
};

export type CommitFlag = 'NO_MERGE' | 'SYNC';

/** A transaction queued at rank 0, to be applied atomically. */
export type Transaction = {
  /** `transaction_req.<rank>.<counter>`, which identifies the waiting client's request. */
  readonly name: string;
  readonly ops: readonly Op[];
  readonly flags: readonly CommitFlag[];
  /** The client's request, for the trace. */
  readonly request: string;
};

/**
 * Returns how many leading transactions can be merged (`kvstxn_mgr_merge_ready_transactions`). They
 * must be adjacent, have the same flags and allow merging. Merging the first and third around the
 * second would apply the second's value after theirs.
 */
export function countMergeable([first, ...others]: readonly Transaction[]): number {
  if (!first) return 0;
  if (wantsNoMerge(first)) return 1;
  const end = others.findIndex((other) => wantsNoMerge(other));
  return 1 + (end < 0 ? others.length : end);
}

/**
 * True if the transaction has any flag. `SYNC` implies `NO_MERGE`, because its checkpoint must be
 * of exactly this commit.
 */
function wantsNoMerge({ flags }: Transaction): boolean {
  return flags.length > 0;
}

export type ApplyResult = { readonly errnum: number } | AppliedOps;

export type AppliedOps = {
  readonly rootcpy: Dir;
  /** Value chunks to store with the root. */
  readonly blobs: readonly Val[];
  /** The key's entry after each operation, or null if there is none. */
  readonly entries: readonly (TreeObj | null)[];
};

/**
 * APPLY_OPS: applies all operations in order, or none. Directories on their paths stay inline in
 * the copy until it is stored.
 */
export function applyOps(cache: Cache, root: Dir, ops: readonly Op[]): ApplyResult {
  const blobs: Val[] = [];
  const entries: (TreeObj | null)[] = [];
  let rootcpy = root;
  for (const op of ops) {
    const path = splitKey(op.key);
    const linked = link(cache, rootcpy, { op, path, blobs });
    if (typeof linked === 'number') return { errnum: linked };
    rootcpy = linked;
    entries.push(entryAt(rootcpy, path));
  }
  return { rootcpy, blobs, entries };
}

/**
 * Returns the entry at a changed key's path. Needs no cache, because every directory on that path
 * is inline in the copy.
 */
function entryAt(dir: Dir, [name = '', ...rest]: readonly string[]): TreeObj | null {
  const entry = findEntry(dir, name) ?? null;
  if (rest.length === 0) return entry;
  return entry?.type === 'dir' ? entryAt(entry, rest) : null;
}

interface LinkArgs {
  readonly op: Op;
  /** Remaining components of the key. */
  readonly path: readonly string[];
  /** Collects the value chunks that have to be stored. */
  readonly blobs: Val[];
}

/** Returns the directory with the operation applied, or an error number (`kvstxn_link_dirent`). */
function link(cache: Cache, dir: Dir, { op, path, blobs }: LinkArgs): Dir | number {
  const [name, ...rest] = path;
  if (name === undefined) return ERRNO.EINVAL; // The root itself cannot be replaced.
  const entry = findEntry(dir, name);
  if (rest.length === 0) return change(dir, name, { op, entry, blobs });
  const subdir = asDir(cache, entry);
  if (subdir === null && op.dirent === null) return dir; // Nothing to remove.
  const linked = link(cache, subdir ?? EMPTY_DIR, { op, path: rest, blobs });
  return typeof linked === 'number' ? linked : insert(dir, name, linked);
}

/**
 * Returns an entry's directory, or null if the entry is missing or is a value. The caller then
 * creates a directory in its place.
 */
function asDir(cache: Cache, entry: TreeObj | undefined): Dir | null {
  if (entry?.type === 'dir') return entry;
  if (entry?.type !== 'dirref') return null;
  const found = getCachedDir(cache, getRef(entry));
  assert(found !== undefined, 'rank 0 has every object');
  return found;
}

interface ChangeArgs {
  readonly op: Op;
  readonly entry: TreeObj | undefined;
  readonly blobs: Val[];
}

function change(dir: Dir, name: string, { op, entry, blobs }: ChangeArgs): Dir | number {
  const { dirent, flags } = op;
  if (dirent === null) return remove(dir, name);
  if (!flags.includes('APPEND')) return insert(dir, name, dirent);
  const appended = append(entry, dirent, blobs);
  return typeof appended === 'number' ? appended : insert(dir, name, appended);
}

/**
 * Appends one chunk (`kvstxn_append`). There is no read-modify-write, so no other write can
 * interleave.
 */
function append(entry: TreeObj | undefined, dirent: TreeObj, blobs: Val[]): TreeObj | number {
  if (dirent.type !== 'val') return ERRNO.EPROTO;
  switch (entry?.type) {
    case undefined:
      return dirent;
    case 'val':
      blobs.push(entry, dirent);
      return { type: 'valref', data: [computeBlobref(entry), computeBlobref(dirent)] };
    case 'valref':
      blobs.push(dirent);
      return { type: 'valref', data: [...entry.data, computeBlobref(dirent)] };
    case 'dir':
    case 'dirref':
      return ERRNO.EISDIR;
    default:
      return unreachable(entry);
  }
}

function insert({ data }: Dir, name: string, entry: TreeObj): Dir {
  return { type: 'dir', data: { ...data, [name]: entry } };
}

function remove({ data }: Dir, name: string): Dir {
  const { [name]: _removed, ...others } = data;
  return { type: 'dir', data: others };
}

/**
 * Maximum length of an inline value. A value of this length is as long in base64 as a reference.
 */
const MAX_INLINE_LENGTH = 54;

/**
 * STORE: turns every directory and long value into its own object, deepest first (`kvstxn_unroll`).
 * Unchanged objects keep their hashes and are already stored.
 */
export function unroll(rootcpy: Dir, blobs: readonly Val[]): { newroot: Blobref; stored: Cache } {
  const stored: Record<Blobref, Dir | Val> = {};
  const store = (object: Dir | Val): Blobref => {
    const ref = computeBlobref(object);
    stored[ref] = object;
    return ref;
  };
  const flatten = (dir: Dir): Dir => {
    const entries = Object.entries(dir.data).map(([name, entry]) => [name, storeEntry(entry)]);
    return { type: 'dir', data: Object.fromEntries(entries) as Dir['data'] };
  };
  const storeEntry = (entry: TreeObj): TreeObj => {
    if (entry.type === 'dir') return { type: 'dirref', data: [store(flatten(entry))] };
    const isLong = entry.type === 'val' && entry.data.length > MAX_INLINE_LENGTH;
    return isLong ? { type: 'valref', data: [store(entry)] } : entry;
  };
  blobs.forEach(store);
  return { newroot: store(flatten(rootcpy)), stored };
}

/**
 * GENERATE_KEYS: returns the normalised keys that the operations named. Keys that changed
 * indirectly, such as the entries of a replaced directory, are not included.
 */
export function listKeys(ops: readonly Op[]): readonly string[] {
  return [...new Set(ops.map(({ key }) => normalizeKey(key)))];
}

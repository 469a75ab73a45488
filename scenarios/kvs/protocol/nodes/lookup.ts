/**
 * Key lookup in a snapshot (`lookup.c`), object by object from the root. Objects are named by their
 * hashes, so a rank can fetch a missing one and get the right data even if the key has changed
 * since.
 */
import { unreachable } from '../../../../sim-core/base/assert.ts';
import { ERRNO } from '../flux/index.ts';
import {
  getCached,
  getCachedDir,
  findEntry,
  splitKey,
  getRef,
  val,
  type Blobref,
  type Cache,
  type TreeObj,
} from './treeobj.ts';

export type LookupResult =
  /** The key's object, or null if it does not exist. The caller decides if that is an error. */
  | { readonly is: 'found'; readonly val: TreeObj | null }
  | { readonly is: 'error'; readonly errnum: number }
  /** `LOOKUP_PROCESS_LOAD_MISSING_REFS`: these objects are not in the cache. */
  | { readonly is: 'missing'; readonly refs: readonly Blobref[] };

export interface LookupQuery {
  readonly key: string;
  /** Flags of `flux_kvs_lookup` that select the result: `READDIR`, `READLINK`, `TREEOBJ`. */
  readonly flags: readonly string[];
  /** Root of the snapshot. It stays fixed even if the key changes while objects are fetched. */
  readonly rootref: Blobref;
}

export function lookup(cache: Cache, { key, flags, rootref }: LookupQuery): LookupResult {
  const walked = walk(cache, rootref, splitKey(key));
  if (walked.is !== 'found' || walked.val === null) return walked;
  return flags.includes('TREEOBJ') ? walked : resolveValue(cache, walked.val, flags);
}

/** WALK: follows the path one directory at a time. */
function walk(cache: Cache, rootref: Blobref, path: readonly string[]): LookupResult {
  let entry: TreeObj | undefined = { type: 'dirref', data: [rootref] };
  for (const name of path) {
    if (entry.type !== 'dirref') return NOT_FOUND; // A value has no children.
    const ref = getRef(entry);
    const dir = getCachedDir(cache, ref);
    if (!dir) return { is: 'missing', refs: [ref] };
    entry = findEntry(dir, name);
    if (!entry) return NOT_FOUND;
  }
  return { is: 'found', val: entry };
}

const NOT_FOUND: LookupResult = { is: 'found', val: null };

/** VALUE: resolves an entry's references. */
export function resolveValue(cache: Cache, entry: TreeObj, flags: readonly string[]): LookupResult {
  // Symlinks are not supported.
  if (flags.includes('READLINK')) return { is: 'error', errnum: ERRNO.EINVAL };
  const wantsDir = flags.includes('READDIR');
  switch (entry.type) {
    case 'dir':
      return wantsDir ? { is: 'found', val: entry } : { is: 'error', errnum: ERRNO.EISDIR };
    case 'dirref': {
      if (!wantsDir) return { is: 'error', errnum: ERRNO.EISDIR };
      const dir = getCachedDir(cache, getRef(entry));
      return dir ? { is: 'found', val: dir } : { is: 'missing', refs: entry.data };
    }
    case 'val':
      return wantsDir ? { is: 'error', errnum: ERRNO.ENOTDIR } : { is: 'found', val: entry };
    case 'valref':
      if (wantsDir) return { is: 'error', errnum: ERRNO.ENOTDIR };
      return joinChunks(cache, entry.data);
    default:
      return unreachable(entry);
  }
}

/** Concatenates the chunks of a `valref`. */
function joinChunks(cache: Cache, refs: readonly Blobref[]): LookupResult {
  const missing = refs.filter((ref) => !getCached(cache, ref));
  if (missing.length > 0) return { is: 'missing', refs: [...new Set(missing)] };
  return { is: 'found', val: val(refs.map((ref) => getChunkText(cache, ref)).join('')) };
}

/** Returns a chunk's text, or '' if the object is missing or is not a value. */
function getChunkText(cache: Cache, ref: Blobref): string {
  const chunk = getCached(cache, ref);
  return chunk?.type === 'val' ? chunk.data : '';
}

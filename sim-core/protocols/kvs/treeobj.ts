/**
 * Tree objects (Flux RFC 11), and the content-addressed store that they are in (RFC 10): a hash
 * tree. A directory names its entries; what is too big for it, other directories first of all, is
 * an object of its own and is named by its hash. Any change makes new objects up to a new root, so
 * a root is a snapshot that never changes.
 *
 *     root  dir { lwj: dirref --> dir { next-id: val "7", log: valref --> "a", "b" } }
 *
 * Contents are texts here, and base64 there.
 */
import { assert } from '../../base/assert.ts';
import { Hash64 } from '../../base/hash.ts';
import { canonical } from '../../base/json.ts';

/** `<hash>-<hex>`. The hash is ours, of 64 bits; the original takes SHA-1. */
export type Blobref = string;

/** `symlink` is specified as well, and refused here by name: see `docs/flux.md`. */
export type TreeObj = Val | Valref | Dir | Dirref;

export type Val = { readonly type: 'val'; readonly data: string };

/** Contents in pieces, one after the other: every append adds one. */
type Valref = { readonly type: 'valref'; readonly data: readonly Blobref[] };

export type Dir = { readonly type: 'dir'; readonly data: Entries };
type Entries = { readonly [name: string]: TreeObj };

/** A list of one. */
export type Dirref = { readonly type: 'dirref'; readonly data: readonly Blobref[] };

/** Objects by their hashes: directories, and the pieces of contents. */
export type Cache = { readonly [ref: Blobref]: Dir | Val };

export const EMPTY: Dir = { type: 'dir', data: {} };

export function val(data: string): Val {
  return { type: 'val', data };
}

export function blobrefOf(object: Dir | Val): Blobref {
  const hash = new Hash64();
  hash.text(canonical(object));
  return `hash64-${hash.digest()}`;
}

/** The object, if it is in the cache. */
export function cached(cache: Cache, ref: Blobref): Dir | Val | undefined {
  return Object.hasOwn(cache, ref) ? cache[ref] : undefined;
}

/** The directory of this hash, if it is in the cache. */
export function cachedDir(cache: Cache, ref: Blobref): Dir | undefined {
  const found = cached(cache, ref);
  assert(found?.type !== 'val', 'a reference to a directory leads to one');
  return found;
}

export function entryOf({ data }: Dir, name: string): TreeObj | undefined {
  return Object.hasOwn(data, name) ? data[name] : undefined;
}

/** The only reference of a `dirref`. */
export function refOf({ data }: Dirref): Blobref {
  const [ref] = data;
  assert(ref !== undefined && data.length === 1, 'a dirref has one reference');
  return ref;
}

/**
 * The steps of a key: `a..b.` is `a.b` (`kvs_util_normalize_key`). None for the root, which is `.`.
 */
export function pathOf(key: string): readonly string[] {
  return key.split('.').filter((name) => name !== '');
}

export function normalized(key: string): string {
  return pathOf(key).join('.') || '.';
}

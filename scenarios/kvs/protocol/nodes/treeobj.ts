/**
 * Tree objects (Flux RFC 11) in a content-addressed store (RFC 10), which form a hash tree. A
 * directory lists its entries. Subdirectories and large values are separate objects, named by their
 * hashes. Every change creates new objects up to a new root, so a root is an immutable snapshot.
 *
 *     root  dir { lwj: dirref --> dir { next-id: val "7", log: valref --> "a", "b" } }
 *
 * Contents are plain text here, and base64 in Flux.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { Hash64 } from '../../../../sim-core/base/hash.ts';
import { canonical } from '../../../../sim-core/base/json.ts';

/** `<hash>-<hex>`. This model uses its own 64-bit hash, where Flux uses SHA-1. */
export type Blobref = string;

/**
 * RFC 11 also specifies `symlink`, which is explicitly rejected here. See `docs/systems/flux.md`.
 */
export type TreeObj = Val | Valref | Dir | Dirref;

export type Val = { readonly type: 'val'; readonly data: string };

/** A value stored as a sequence of chunks. Every append adds one. */
type Valref = { readonly type: 'valref'; readonly data: readonly Blobref[] };

export type Dir = { readonly type: 'dir'; readonly data: Entries };
type Entries = { readonly [name: string]: TreeObj };

/** `data` has exactly one reference. */
export type Dirref = { readonly type: 'dirref'; readonly data: readonly Blobref[] };

/** Directories and value chunks, by hash. */
export type Cache = { readonly [ref: Blobref]: Dir | Val };

export const EMPTY_DIR: Dir = { type: 'dir', data: {} };

export function val(data: string): Val {
  return { type: 'val', data };
}

export function computeBlobref(object: Dir | Val): Blobref {
  const hash = new Hash64();
  hash.text(canonical(object));
  return `hash64-${hash.digest()}`;
}

/** Returns the object if it is cached. */
export function getCached(cache: Cache, ref: Blobref): Dir | Val | undefined {
  return Object.hasOwn(cache, ref) ? cache[ref] : undefined;
}

/** Returns the directory with this hash if it is cached. */
export function getCachedDir(cache: Cache, ref: Blobref): Dir | undefined {
  const found = getCached(cache, ref);
  assert(found?.type !== 'val', 'a directory reference resolves to a directory');
  return found;
}

export function findEntry({ data }: Dir, name: string): TreeObj | undefined {
  return Object.hasOwn(data, name) ? data[name] : undefined;
}

/** Returns the only reference of a `dirref`. */
export function getRef({ data }: Dirref): Blobref {
  const [ref] = data;
  assert(ref !== undefined && data.length === 1, 'a dirref has one reference');
  return ref;
}

/**
 * Splits a key into components, so `a..b.` is `a.b` (`kvs_util_normalize_key`). The root, `.`, has
 * none.
 */
export function splitKey(key: string): readonly string[] {
  return key.split('.').filter((name) => name !== '');
}

export function normalizeKey(key: string): string {
  return splitKey(key).join('.') || '.';
}

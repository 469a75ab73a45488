/**
 * Object fetching and lookups on every rank. A lookup reads one snapshot from start to finish, even
 * if the root changes while its objects are fetched.
 */
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { ERRNO, respond, type Response } from '../flux/index.ts';
import { lookup, type LookupResult } from './lookup.ts';
import type { Load, LoadResponse, Lookup, LookupFields, LookupPlus, Version } from './messages.ts';
import { saveInput, fetchUpstream, stall, getRootVersion, type Kvs } from './rules.ts';
import { computeBlobref, getCached, normalizeKey, getRef, type Blobref } from './treeobj.ts';

type AnyLookup = Lookup | LookupPlus;

/** CHECK_NAMESPACE: returns the root that the caller names, or else this rank's current root. */
function selectRoot(kvs: Kvs, { namespace = '', rootdir, rootseq = -1 }: LookupFields): Version {
  return rootdir ? { rootref: getRef(rootdir), rootseq } : getRootVersion(kvs, namespace);
}

function find(kvs: Kvs, request: AnyLookup): LookupResult {
  const { key, flags } = request;
  return lookup(kvs.cache, { key, flags, rootref: selectRoot(kvs, request).rootref });
}

export function lacksObjects(kvs: Kvs, request: AnyLookup | Load): boolean {
  return findMissing(kvs, request).length > 0;
}

function findMissing(kvs: Kvs, request: AnyLookup | Load): readonly Blobref[] {
  if (request.type === 'kvs.load') return getCached(kvs.cache, request.ref) ? [] : [request.ref];
  const result = find(kvs, request);
  return result.is === 'missing' ? result.refs : [];
}

export function load(kvs: Kvs, request: AnyLookup | Load): PartCall[] {
  const refs = findMissing(kvs, request);
  return fetchUpstream(kvs, refs, (ref) => ({ topic: 'kvs.load', payload: { ref } }));
}

export function awaitObjects(kvs: Kvs, request: AnyLookup | Load): Partial<Kvs> {
  const pinned = request.type === 'kvs.load' ? request : withRootdir(kvs, request);
  return stall(kvs, findMissing(kvs, request), saveInput(pinned));
}

/** Pins a lookup to its root before it stalls. */
function withRootdir(kvs: Kvs, request: AnyLookup): AnyLookup {
  const { rootref, rootseq } = selectRoot(kvs, request);
  return { ...request, rootdir: { type: 'dirref', data: [rootref] }, rootseq };
}

export function respondToLookup(kvs: Kvs, request: Lookup): PartCall {
  const result = find(kvs, request);
  if (result.is !== 'found') return respond(request.msg, { errnum: getErrnum(result) });
  const { val } = result;
  return respond(request.msg, val ? { payload: { val } } : { errnum: ERRNO.ENOENT });
}

/** Responds with the version read, even if the key does not exist. */
export function respondToLookupPlus(kvs: Kvs, request: LookupPlus): PartCall {
  const result = find(kvs, request);
  if (result.is !== 'found') return respond(request.msg, { errnum: getErrnum(result) });
  const read = result.val ? { val: result.val } : { errno: ERRNO.ENOENT };
  return respond(request.msg, { payload: { ...read, ...selectRoot(kvs, request) } });
}

function getErrnum(result: LookupResult): number {
  return result.is === 'error' ? result.errnum : ERRNO.EPROTO;
}

/**
 * Reports a read. Reports nothing if the root has no sequence number, since its age is then
 * unknown.
 */
export function reportRead(kvs: Kvs, request: Lookup): Fact[] {
  const { rootseq } = selectRoot(kvs, request);
  if (rootseq < 0) return [];
  const { key, namespace, msg } = request;
  const read = {
    fact: 'read',
    key: normalizeKey(key),
    version: rootseq,
    for: msg.request,
  } as const;
  return [namespace === undefined ? read : { ...read, store: namespace }];
}

/** Rank 0 has every object, so an object that is missing here does not exist. */
export function rejectMissing(_kvs: Kvs, { msg }: AnyLookup | Load): PartCall {
  return respond(msg, { errnum: ERRNO.ENOENT });
}

// kvs.load

export function respondToLoad({ cache }: Kvs, { msg, ref }: Load): PartCall {
  const object = getCached(cache, ref) ?? null;
  return respond(msg, { payload: { object } });
}

export function isObject(_kvs: Kvs, { topic }: Response): boolean {
  return topic === 'kvs.load';
}

/** Caches a fetched object under its content hash. */
export function cacheObject({ cache }: Kvs, { payload }: Response): Partial<Kvs> {
  const { object } = payload as unknown as LoadResponse;
  return { cache: { ...cache, [computeBlobref(object)]: object } };
}

// Handles `kvs.dropcache`. Rank 0 keeps its objects.

export function dropCache({ rank }: Kvs): Partial<Kvs> {
  return rank === 0 ? {} : { cache: {} };
}

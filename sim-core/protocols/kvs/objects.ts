/**
 * Object fetching and lookups on every rank. A lookup reads one snapshot from start to finish, even
 * if the root changes while its objects are fetched.
 */
import type { PartCall } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { ERRNO, respond, type Response } from '../flux/index.ts';
import { lookup, type LookupResult } from './lookup.ts';
import type { Load, Loaded, Lookup, LookupFields, LookupPlus, Version } from './messages.ts';
import { again, ask, stall, versionOf, type Kvs } from './rules.ts';
import { blobrefOf, cached, normalized, refOf, type Blobref } from './treeobj.ts';

type AnyLookup = Lookup | LookupPlus;

/** CHECK_NAMESPACE: returns the root that the caller names, or else this rank's current root. */
function rootFor(kvs: Kvs, { namespace = '', rootdir, rootseq = -1 }: LookupFields): Version {
  return rootdir ? { rootref: refOf(rootdir), rootseq } : versionOf(kvs, namespace);
}

function find(kvs: Kvs, request: AnyLookup): LookupResult {
  const { key, flags } = request;
  return lookup(kvs.cache, { key, flags, rootref: rootFor(kvs, request).rootref });
}

export function lacksObjects(kvs: Kvs, request: AnyLookup | Load): boolean {
  return missing(kvs, request).length > 0;
}

function missing(kvs: Kvs, request: AnyLookup | Load): readonly Blobref[] {
  if (request.type === 'kvs.load') return cached(kvs.cache, request.ref) ? [] : [request.ref];
  const found = find(kvs, request);
  return found.is === 'missing' ? found.refs : [];
}

export function load(kvs: Kvs, request: AnyLookup | Load): PartCall[] {
  const refs = missing(kvs, request);
  return ask(kvs, refs, (ref) => ({ topic: 'kvs.load', payload: { ref } }));
}

export function awaitObjects(kvs: Kvs, request: AnyLookup | Load): Partial<Kvs> {
  const pinned = request.type === 'kvs.load' ? request : withRootdir(kvs, request);
  return stall(kvs, missing(kvs, request), again(pinned));
}

/** Pins a lookup to its root before it stalls. */
function withRootdir(kvs: Kvs, request: AnyLookup): AnyLookup {
  const { rootref, rootseq } = rootFor(kvs, request);
  return { ...request, rootdir: { type: 'dirref', data: [rootref] }, rootseq };
}

export function answerLookup(kvs: Kvs, request: Lookup): PartCall {
  const found = find(kvs, request);
  if (found.is !== 'found') return respond(request.msg, { errnum: errnumOf(found) });
  const { val } = found;
  return respond(request.msg, val ? { payload: { val } } : { errnum: ERRNO.ENOENT });
}

/** Responds with the version read, even if the key does not exist. */
export function answerLookupPlus(kvs: Kvs, request: LookupPlus): PartCall {
  const found = find(kvs, request);
  if (found.is !== 'found') return respond(request.msg, { errnum: errnumOf(found) });
  const read = found.val ? { val: found.val } : { errno: ERRNO.ENOENT };
  return respond(request.msg, { payload: { ...read, ...rootFor(kvs, request) } });
}

function errnumOf(found: LookupResult): number {
  return found.is === 'error' ? found.errnum : ERRNO.EPROTO;
}

/** Reports a read, unless the root has no sequence number and so its age is unknown. */
export function reads(kvs: Kvs, request: Lookup): Fact[] {
  const { rootseq } = rootFor(kvs, request);
  if (rootseq < 0) return [];
  const { key, namespace, msg } = request;
  const read = { fact: 'read', key: normalized(key), version: rootseq, for: msg.request } as const;
  return [namespace === undefined ? read : { ...read, store: namespace }];
}

/** Rank 0 has every object, so an object that is missing here does not exist. */
export function refuseAbsent(_kvs: Kvs, { msg }: AnyLookup | Load): PartCall {
  return respond(msg, { errnum: ERRNO.ENOENT });
}

// kvs.load

export function answerLoad({ cache }: Kvs, { msg, ref }: Load): PartCall {
  const object = cached(cache, ref) ?? null;
  return respond(msg, { payload: { object } });
}

export function isObject(_kvs: Kvs, { topic }: Response): boolean {
  return topic === 'kvs.load';
}

/** Caches a fetched object under its content hash. */
export function keep({ cache }: Kvs, { payload }: Response): Partial<Kvs> {
  const { object } = payload as unknown as Loaded;
  return { cache: { ...cache, [blobrefOf(object)]: object } };
}

// kvs.dropcache

export function dropCache({ rank }: Kvs): Partial<Kvs> {
  return rank === 0 ? {} : { cache: {} };
}

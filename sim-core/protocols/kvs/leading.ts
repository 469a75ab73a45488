/**
 * Leader rules. Rank 0 orders all commits of a namespace, creates new roots from them and announces
 * these to all ranks. The transaction states (`kvstxn.c`) are in the leader's state machine.
 */
import { assert } from '../../base/assert.ts';
import type { Json } from '../../base/json.ts';
import type { PartCall } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { ERRNO, publish, respond } from '../flux/index.ts';
import { valueOf } from './lookup.ts';
import {
  PRIMARY,
  type Commit,
  type InNamespace,
  type NamespaceCreate,
  type NamespaceRemove,
  type Relaycommit,
  type Version,
} from './messages.ts';
import { forgetWoken as forgetWokenIn, wake as wakeIn } from './wait-version.ts';
import { nameOf, newRoot, rootOf, versionOf, withRoot } from './rules.ts';
import type { CommitsInProgress, Kvs } from './rules.ts';
import { applyOps, keysOf, mergeable, unroll } from './transaction.ts';
import type { Op, Transaction, TransactionRequest } from './transaction.ts';
import { blobrefOf, cachedDir, EMPTY, normalized, type TreeObj } from './treeobj.ts';

// The ready queue.

/**
 * Returns the error that prevents queuing a commit, or 0. Rank 0 knows all namespaces and the size
 * of each fence.
 */
function faultIn(kvs: Kvs, { namespace, fence }: Commit | Relaycommit): number {
  const root = rootOf(kvs, namespace);
  if (!root) return ERRNO.EOPNOTSUPP;
  const begun = root.fences?.find(({ name }) => name === fence?.name);
  return begun && begun.nprocs !== fence?.nprocs ? ERRNO.EINVAL : 0;
}

export function isFaulty(kvs: Kvs, commit: Commit | Relaycommit): boolean {
  return faultIn(kvs, commit) !== 0;
}

export function refuseOwn(kvs: Kvs, commit: Commit): PartCall {
  return respond(commit.msg, { errnum: faultIn(kvs, commit) });
}

/** A relayed commit has no response, so its error is published like any other commit error. */
export function refuseRelayed(kvs: Kvs, commit: Relaycommit): PartCall {
  return tellError(commit.namespace, [commit.name], faultIn(kvs, commit));
}

/** Queues a local client's commit, with the name under which it will be parked. */
export function queueOwn(kvs: Kvs, commit: Commit): Partial<Kvs> {
  return queue(kvs, { ...commit, type: 'kvs.relaycommit', name: nameOf(kvs) });
}

/** Queues a commit. A fence is held aside until its last request has arrived. */
export function queue(kvs: Kvs, commit: Relaycommit): Partial<Kvs> {
  const { namespace, name, ops, flags, fence, msg } = commit;
  const { ready = [], fences = [] } = rootOf(kvs, namespace) ?? {};
  const begun = fences.find((one) => one.name === fence?.name);
  const others = fences.filter((one) => one !== begun);
  const requests = [...(begun?.requests ?? []), { name, ops, request: msg.request }];
  if (fence && requests.length < fence.nprocs) {
    return withRoot(kvs, namespace, { fences: [...others, { ...fence, requests, flags }] });
  }
  const queued = { ready: [...ready, { requests, flags }] };
  return withRoot(kvs, namespace, begun ? { ...queued, fences: others } : queued);
}

/** Returns the namespaces that have queued transactions. */
function withWork({ namespaces }: Kvs): readonly string[] {
  const found = Object.entries(namespaces).filter(([, { ready }]) => ready.length > 0);
  return found.map(([name]) => name).sort();
}

export function hasWork(kvs: Kvs): boolean {
  return withWork(kvs).length > 0;
}

// Transaction processing, state by state.

export function takeUp(kvs: Kvs): Partial<Kvs> {
  return takeForemost(kvs, () => 1);
}

export function takeUpMerged(kvs: Kvs): Partial<Kvs> {
  return takeForemost(kvs, mergeable);
}

/**
 * Starts the next batch. Namespaces are served round-robin, so a busy one cannot starve the others.
 */
function takeForemost(kvs: Kvs, countOf: (ready: readonly Transaction[]) => number): Partial<Kvs> {
  const { turn = '' } = kvs;
  const all = withWork(kvs);
  const namespace = all.find((name) => name > turn) ?? all[0] ?? '';
  const root = rootOf(kvs, namespace);
  assert(root !== undefined, 'a transaction is queued');
  const unchanged = { errnum: 0, rootcpy: null, blobs: [], entries: [], newroot: root.rootref };
  const txn: CommitsInProgress = { namespace, merged: countOf(root.ready), ...unchanged };
  return all.length === 1 ? { txn } : { txn, turn: namespace };
}

function inHand({ txn }: Kvs): CommitsInProgress {
  assert(txn !== null, 'a transaction is in progress');
  return txn;
}

function transactionsOf(kvs: Kvs): readonly Transaction[] {
  const { namespace, merged } = inHand(kvs);
  return (rootOf(kvs, namespace)?.ready ?? []).slice(0, merged);
}

function requestsOf(kvs: Kvs): readonly TransactionRequest[] {
  return transactionsOf(kvs).flatMap(({ requests }) => requests);
}

/** Returns the batch's operations, each with its request. */
function opsOf(kvs: Kvs): readonly (Op & Pick<TransactionRequest, 'request'>)[] {
  return requestsOf(kvs).flatMap(({ ops, request }) => ops.map((op) => ({ ...op, request })));
}

export function wantsCheckpoint(kvs: Kvs): boolean {
  return transactionsOf(kvs).some(({ flags }) => flags.includes('SYNC'));
}

/** Only the primary namespace has checkpoints. */
export function isRefused(kvs: Kvs): boolean {
  return wantsCheckpoint(kvs) && inHand(kvs).namespace !== PRIMARY;
}

export function refuse(kvs: Kvs): Partial<Kvs> {
  return { txn: { ...inHand(kvs), errnum: ERRNO.EINVAL } };
}

export function hasOps(kvs: Kvs): boolean {
  return opsOf(kvs).length > 0;
}

export function loadRoot(kvs: Kvs): Partial<Kvs> {
  const txn = inHand(kvs);
  const rootcpy = cachedDir(kvs.cache, txn.newroot);
  assert(rootcpy !== undefined, 'rank 0 has every object');
  return { txn: { ...txn, rootcpy } };
}

/** Applies all operations atomically. */
export function apply(kvs: Kvs): Partial<Kvs> {
  const txn = inHand(kvs);
  return { txn: { ...txn, ...applyOps(kvs.cache, txn.rootcpy ?? EMPTY, opsOf(kvs)) } };
}

export function hasFailed(kvs: Kvs): boolean {
  return inHand(kvs).errnum !== 0;
}

export function store(kvs: Kvs): Partial<Kvs> {
  const txn = inHand(kvs);
  const { newroot, stored } = unroll(txn.rootcpy ?? EMPTY, txn.blobs);
  return {
    txn: { ...txn, rootcpy: null, blobs: [], newroot },
    cache: { ...kvs.cache, ...stored },
  };
}

/** True if the batch's namespace was removed. Its clients have already received an error. */
export function isDropped({ txn }: Kvs): boolean {
  return txn === null;
}

/** Returns the new version, which has one number however many transactions it contains. */
function made(kvs: Kvs): InNamespace & Version {
  const { namespace, newroot } = inHand(kvs);
  return { namespace, rootseq: versionOf(kvs, namespace).rootseq + 1, rootref: newroot };
}

/**
 * Reports the executed requests and their writes, in order. Must run before the root is adopted.
 */
export function commits(kvs: Kvs): Fact[] {
  const { namespace: store, rootseq: version } = made(kvs);
  const { entries } = inHand(kvs);
  const done = requestsOf(kvs).map(({ request }): Fact => ({ fact: 'executed', request }));
  const changes = opsOf(kvs).map(({ key, request }, place): Fact => {
    const value = contentsOf(kvs, entries[place] ?? null);
    return { fact: 'committed', store, key: normalized(key), version, value, for: request };
  });
  return [...done, ...changes];
}

/** Returns a value as text, or a directory as its object. */
function contentsOf({ cache }: Kvs, entry: TreeObj | null): Json {
  const found = entry && valueOf(cache, entry, []);
  return found?.is === 'found' && found.val?.type === 'val' ? found.val.data : entry;
}

export function adopts(kvs: Kvs): Fact {
  const { namespace, rootseq } = made(kvs);
  return { fact: 'adopted', store: namespace, version: rootseq };
}

export function adopt(kvs: Kvs): Partial<Kvs> {
  const { namespace, ...version } = made(kvs);
  return withRoot(kvs, namespace, version);
}

export function wake(kvs: Kvs): PartCall[] {
  return wakeIn(kvs, inHand(kvs));
}

export function forgetWoken(kvs: Kvs): Partial<Kvs> {
  return forgetWokenIn(kvs, inHand(kvs));
}

// Announcements.

/** Publishes the setroot. It is small, since it lists only the commit names and their keys. */
export function announce(kvs: Kvs): PartCall {
  const { namespace } = inHand(kvs);
  const names = requestsOf(kvs).map(({ name }) => name);
  const payload = { namespace, ...versionOf(kvs, namespace), names, keys: keysOf(opsOf(kvs)) };
  return publish({ topic: `kvs.namespace-${namespace}-setroot`, payload });
}

export function announceError(kvs: Kvs): PartCall {
  const { namespace, errnum } = inHand(kvs);
  const names = requestsOf(kvs).map(({ name }) => name);
  return tellError(namespace, names, errnum);
}

function tellError(namespace: string, names: readonly string[], errnum: number): PartCall {
  return publish({
    topic: `kvs.namespace-${namespace}-error`,
    payload: { namespace, names, errnum },
  });
}

export function finish(kvs: Kvs): Partial<Kvs> {
  const { namespace, merged } = inHand(kvs);
  const ready = (rootOf(kvs, namespace)?.ready ?? []).slice(merged);
  return { txn: null, ...withRoot(kvs, namespace, { ready }) };
}

/**
 * True for a merged batch. If it fails, its transactions are retried one by one so that the valid
 * ones succeed.
 */
export function isMerged(kvs: Kvs): boolean {
  return inHand(kvs).merged > 1;
}

export function part(kvs: Kvs): Partial<Kvs> {
  const { namespace, merged } = inHand(kvs);
  const ready = (rootOf(kvs, namespace)?.ready ?? []).map((one, place) =>
    place < merged ? { ...one, flags: [...one.flags, 'NO_MERGE' as const] } : one,
  );
  return { txn: null, ...withRoot(kvs, namespace, { ready }) };
}

// Namespaces.

export function exists(kvs: Kvs, { namespace }: InNamespace): boolean {
  return rootOf(kvs, namespace) !== undefined;
}

export function refuseDuplicate(_kvs: Kvs, { msg }: NamespaceCreate): PartCall {
  return respond(msg, { errnum: ERRNO.EEXIST });
}

export function create({ namespaces, cache }: Kvs, { namespace }: NamespaceCreate): Partial<Kvs> {
  const rootref = blobrefOf(EMPTY);
  return {
    namespaces: { ...namespaces, [namespace]: newRoot({ rootseq: 0, rootref }) },
    cache: { ...cache, [rootref]: EMPTY },
  };
}

export function announceCreated(kvs: Kvs, { namespace }: NamespaceCreate): PartCall {
  const payload = { namespace, ...versionOf(kvs, namespace) };
  return publish({ topic: `kvs.namespace-${namespace}-created`, payload });
}

export function isPrimary(_kvs: Kvs, { namespace }: NamespaceRemove): boolean {
  return namespace === PRIMARY;
}

export function refusePrimary(_kvs: Kvs, { msg }: NamespaceRemove): PartCall {
  return respond(msg, { errnum: ERRNO.EOPNOTSUPP });
}

/** Publishes nothing if the namespace does not exist. */
export function announceRemoved(kvs: Kvs, { namespace }: NamespaceRemove): PartCall[] {
  const removed = { topic: `kvs.namespace-${namespace}-removed`, payload: { namespace } };
  return rootOf(kvs, namespace) ? [publish(removed)] : [];
}

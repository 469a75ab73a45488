/**
 * Leader rules. The root broker (rank 0) orders all commits of a namespace, creates new roots from
 * them and announces each root to all ranks. The transaction states (`kvstxn.c`) are in the
 * leader's state machine.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { ERRNO, publish, respond } from '../flux/index.ts';
import { resolveValue } from './lookup.ts';
import {
  PRIMARY,
  type Commit,
  type InNamespace,
  type NamespaceCreate,
  type NamespaceRemove,
  type Relaycommit,
  type Version,
} from './messages.ts';
import { removeWoken as forgetWokenIn, wake as wakeIn } from './wait-version.ts';
import {
  getCommitName,
  newRoot,
  findRoot,
  getRootVersion,
  withRoot,
  type CommitsInProgress,
  type Kvs,
} from './rules.ts';
import {
  applyOps,
  listKeys,
  countMergeable,
  unroll,
  type Op,
  type Transaction,
} from './transaction.ts';
import { computeBlobref, getCachedDir, EMPTY_DIR, normalizeKey, type TreeObj } from './treeobj.ts';

// The ready queue.

/** Rank 0 knows all namespaces, so it refuses a commit to any other. */
export function isInvalid(kvs: Kvs, { namespace }: Commit | Relaycommit): boolean {
  return !findRoot(kvs, namespace);
}

export function rejectLocal(_kvs: Kvs, commit: Commit): PartCall {
  return respond(commit.msg, { errnum: ERRNO.EOPNOTSUPP });
}

/** A relayed commit has no response, so its error is published like any other commit error. */
export function rejectRelayed(_kvs: Kvs, commit: Relaycommit): PartCall {
  return publishError(commit.namespace, [commit.name], ERRNO.EOPNOTSUPP);
}

/** Queues a local client's commit, under the name that later identifies its waiting request. */
export function queueLocal(kvs: Kvs, commit: Commit): Partial<Kvs> {
  return queue(kvs, { ...commit, type: 'kvs.relaycommit', name: getCommitName(kvs) });
}

export function queue(kvs: Kvs, { namespace, name, ops, flags, msg }: Relaycommit): Partial<Kvs> {
  const { ready = [] } = findRoot(kvs, namespace) ?? {};
  return withRoot(kvs, namespace, {
    ready: [...ready, { name, ops, request: msg.request, flags }],
  });
}

/** Returns the namespaces that have queued transactions. */
function findBusyNamespaces({ namespaces }: Kvs): readonly string[] {
  const found = Object.entries(namespaces).filter(([, { ready }]) => ready.length > 0);
  return found.map(([name]) => name).sort();
}

export function hasWork(kvs: Kvs): boolean {
  return findBusyNamespaces(kvs).length > 0;
}

// Transaction processing, state by state.

export function startOne(kvs: Kvs): Partial<Kvs> {
  return startBatch(kvs, () => 1);
}

export function startMerged(kvs: Kvs): Partial<Kvs> {
  return startBatch(kvs, countMergeable);
}

/**
 * Starts the next batch. Namespaces are served round-robin, so a busy one cannot starve the others.
 */
function startBatch(
  kvs: Kvs,
  getBatchSize: (ready: readonly Transaction[]) => number,
): Partial<Kvs> {
  const { turn = '' } = kvs;
  const busyNamespaces = findBusyNamespaces(kvs);
  const namespace = busyNamespaces.find((name) => name > turn) ?? busyNamespaces[0] ?? '';
  const root = findRoot(kvs, namespace);
  assert(root !== undefined, 'a transaction is queued');
  const unchanged = { errnum: 0, rootcpy: null, blobs: [], entries: [], newroot: root.rootref };
  const txn: CommitsInProgress = { namespace, merged: getBatchSize(root.ready), ...unchanged };
  return busyNamespaces.length === 1 ? { txn } : { txn, turn: namespace };
}

function getCurrentTxn({ txn }: Kvs): CommitsInProgress {
  assert(txn !== null, 'a transaction is in progress');
  return txn;
}

function getTransactions(kvs: Kvs): readonly Transaction[] {
  const { namespace, merged } = getCurrentTxn(kvs);
  return (findRoot(kvs, namespace)?.ready ?? []).slice(0, merged);
}

/** Returns the batch's operations, each with its request. */
function getOps(kvs: Kvs): readonly (Op & Pick<Transaction, 'request'>)[] {
  return getTransactions(kvs).flatMap(({ ops, request }) => ops.map((op) => ({ ...op, request })));
}

export function wantsCheckpoint(kvs: Kvs): boolean {
  return getTransactions(kvs).some(({ flags }) => flags.includes('SYNC'));
}

/** Only the primary namespace has checkpoints. */
export function isInvalidSync(kvs: Kvs): boolean {
  return wantsCheckpoint(kvs) && getCurrentTxn(kvs).namespace !== PRIMARY;
}

export function rejectSync(kvs: Kvs): Partial<Kvs> {
  return { txn: { ...getCurrentTxn(kvs), errnum: ERRNO.EINVAL } };
}

export function hasOps(kvs: Kvs): boolean {
  return getOps(kvs).length > 0;
}

export function loadRoot(kvs: Kvs): Partial<Kvs> {
  const txn = getCurrentTxn(kvs);
  const rootcpy = getCachedDir(kvs.cache, txn.newroot);
  assert(rootcpy !== undefined, 'rank 0 has every object');
  return { txn: { ...txn, rootcpy } };
}

/** Applies all operations atomically. */
export function apply(kvs: Kvs): Partial<Kvs> {
  const txn = getCurrentTxn(kvs);
  return { txn: { ...txn, ...applyOps(kvs.cache, txn.rootcpy ?? EMPTY_DIR, getOps(kvs)) } };
}

export function hasFailed(kvs: Kvs): boolean {
  return getCurrentTxn(kvs).errnum !== 0;
}

export function store(kvs: Kvs): Partial<Kvs> {
  const txn = getCurrentTxn(kvs);
  const { newroot, stored } = unroll(txn.rootcpy ?? EMPTY_DIR, txn.blobs);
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
function getNextVersion(kvs: Kvs): InNamespace & Version {
  const { namespace, newroot } = getCurrentTxn(kvs);
  return { namespace, rootseq: getRootVersion(kvs, namespace).rootseq + 1, rootref: newroot };
}

/**
 * Reports the executed requests and their writes, in order. Must run before the root is adopted.
 */
export function reportCommits(kvs: Kvs): Fact[] {
  const { namespace: store, rootseq: version } = getNextVersion(kvs);
  const { entries } = getCurrentTxn(kvs);
  const done = getTransactions(kvs).map(({ request }): Fact => ({ fact: 'executed', request }));
  const changes = getOps(kvs).map(({ key, request }, index): Fact => {
    const value = getContents(kvs, entries[index] ?? null);
    return { fact: 'committed', store, key: normalizeKey(key), version, value, for: request };
  });
  return [...done, ...changes];
}

/** Returns a value as text, or a directory as its object. */
function getContents({ cache }: Kvs, entry: TreeObj | null): Json {
  const found = entry && resolveValue(cache, entry, []);
  return found?.is === 'found' && found.val?.type === 'val' ? found.val.data : entry;
}

export function reportAdopted(kvs: Kvs): Fact {
  const { namespace, rootseq } = getNextVersion(kvs);
  return { fact: 'adopted', store: namespace, version: rootseq };
}

export function adopt(kvs: Kvs): Partial<Kvs> {
  const { namespace, ...version } = getNextVersion(kvs);
  return withRoot(kvs, namespace, version);
}

export function wake(kvs: Kvs): PartCall[] {
  return wakeIn(kvs, getCurrentTxn(kvs));
}

export function removeWoken(kvs: Kvs): Partial<Kvs> {
  return forgetWokenIn(kvs, getCurrentTxn(kvs));
}

// Announcements.

/** Publishes the setroot. It is small, since it lists only the commit names and their keys. */
export function announce(kvs: Kvs): PartCall {
  const { namespace } = getCurrentTxn(kvs);
  const names = getTransactions(kvs).map(({ name }) => name);
  const payload = {
    namespace,
    ...getRootVersion(kvs, namespace),
    names,
    keys: listKeys(getOps(kvs)),
  };
  return publish({ topic: `kvs.namespace-${namespace}-setroot`, payload });
}

export function announceError(kvs: Kvs): PartCall {
  const { namespace, errnum } = getCurrentTxn(kvs);
  const names = getTransactions(kvs).map(({ name }) => name);
  return publishError(namespace, names, errnum);
}

function publishError(namespace: string, names: readonly string[], errnum: number): PartCall {
  return publish({
    topic: `kvs.namespace-${namespace}-error`,
    payload: { namespace, names, errnum },
  });
}

export function finish(kvs: Kvs): Partial<Kvs> {
  const { namespace, merged } = getCurrentTxn(kvs);
  const ready = (findRoot(kvs, namespace)?.ready ?? []).slice(merged);
  return { txn: null, ...withRoot(kvs, namespace, { ready }) };
}

/**
 * True for a merged batch. If it fails, its transactions are retried one by one so that the valid
 * ones succeed.
 */
export function isMerged(kvs: Kvs): boolean {
  return getCurrentTxn(kvs).merged > 1;
}

export function splitBatch(kvs: Kvs): Partial<Kvs> {
  const { namespace, merged } = getCurrentTxn(kvs);
  const ready = (findRoot(kvs, namespace)?.ready ?? []).map((entry, index) =>
    index < merged ? { ...entry, flags: [...entry.flags, 'NO_MERGE' as const] } : entry,
  );
  return { txn: null, ...withRoot(kvs, namespace, { ready }) };
}

// Namespaces.

export function exists(kvs: Kvs, { namespace }: InNamespace): boolean {
  return findRoot(kvs, namespace) !== undefined;
}

export function rejectDuplicate(_kvs: Kvs, { msg }: NamespaceCreate): PartCall {
  return respond(msg, { errnum: ERRNO.EEXIST });
}

export function create({ namespaces, cache }: Kvs, { namespace }: NamespaceCreate): Partial<Kvs> {
  const rootref = computeBlobref(EMPTY_DIR);
  return {
    namespaces: { ...namespaces, [namespace]: newRoot({ rootseq: 0, rootref }) },
    cache: { ...cache, [rootref]: EMPTY_DIR },
  };
}

export function announceCreated(kvs: Kvs, { namespace }: NamespaceCreate): PartCall {
  const payload = { namespace, ...getRootVersion(kvs, namespace) };
  return publish({ topic: `kvs.namespace-${namespace}-created`, payload });
}

export function isPrimary(_kvs: Kvs, { namespace }: NamespaceRemove): boolean {
  return namespace === PRIMARY;
}

export function rejectPrimary(_kvs: Kvs, { msg }: NamespaceRemove): PartCall {
  return respond(msg, { errnum: ERRNO.EOPNOTSUPP });
}

/** Publishes nothing if the namespace does not exist. */
export function announceRemoved(kvs: Kvs, { namespace }: NamespaceRemove): PartCall[] {
  const removed = { topic: `kvs.namespace-${namespace}-removed`, payload: { namespace } };
  return findRoot(kvs, namespace) ? [publish(removed)] : [];
}

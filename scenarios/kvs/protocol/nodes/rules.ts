/**
 * Rules of the `kvs` module on every broker (rank), in the order of `kvs.c`. Rank 0 is the leader,
 * and the other ranks are caches whose roots are updated by events. A request that needs missing
 * data is saved unchanged and replayed when the data arrives. See `objects.ts` for objects,
 * `wait-version.ts` for version waits and `leader.ts` for the rules of rank 0.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import type { KeyedTimer, PartCall, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { ERRNO, respond, rpc, subscribe, type Msg, type Response } from '../flux/index.ts';
import type {
  Commit,
  CommitError,
  Getroot,
  InNamespace,
  KvsRequest,
  NamespaceList,
  NamespaceRemoved,
  Setroot,
  Subscribed,
  Version,
} from './messages.ts';
import type { AppliedOps, Transaction } from './transaction.ts';
import type { Blobref, Cache, Dir, TreeObj } from './treeobj.ts';

export type Kvs = {
  readonly rank: number;
  readonly namespaces: { readonly [name: string]: Root };
  /** Objects by hash. Rank 0 has every object ever stored. */
  readonly cache: Cache;
  /** Number of commits by this rank's clients so far. */
  readonly seq: number;
  /** Number of upstream RPCs so far. */
  readonly matchtag: number;
  /**
   * By matchtag: what each pending RPC fetches, which is an object's hash or a namespace's name.
   */
  readonly asked: { readonly [matchtag: string]: string };
  readonly stalled: readonly ObjectWait[];
  /** Rank 0: the batch in progress. */
  readonly txn: CommitsInProgress | null;
  /** Roots received in getroot responses, by matchtag. Default: none. */
  readonly roots?: { readonly [matchtag: string]: FetchedRoot };
  /** The namespace served last when several had work. */
  readonly turn?: string;
};

/** This rank's state of a namespace (`struct kvsroot`). */
export type Root = Version & {
  /** Local commits that are waiting for their setroot, by name. */
  readonly transaction_requests: { readonly [name: string]: Msg };
  readonly wait_version_list: readonly VersionWait[];
  /** Rank 0: queued transactions, in order. */
  readonly ready: readonly Transaction[];
};

/** A request that waits for an object, or for a namespace's root. */
type ObjectWait = { readonly until: string; readonly again: SavedInput };

/** A request that waits for a version. */
type VersionWait = { readonly rootseq: number; readonly again: SavedInput };

/** An input saved for replay. */
export type SavedInput = { readonly type: string; readonly payload: Payload };

/** The batch of transactions that the leader's state machine is processing. */
export type CommitsInProgress = {
  readonly namespace: string;
  /** Number of transactions in the batch. */
  readonly merged: number;
  readonly errnum: number;
  /** Working copy of the root, until it is stored. */
  readonly rootcpy: Dir | null;
  readonly newroot: Blobref;
} & Pick<AppliedOps, 'blobs' | 'entries'>;

// Roots.

export function findRoot({ namespaces }: Kvs, namespace: string): Root | undefined {
  return Object.hasOwn(namespaces, namespace) ? namespaces[namespace] : undefined;
}

export function newRoot(version: Version): Root {
  const noRequests = { transaction_requests: {}, wait_version_list: [] };
  return { ...version, ...noRequests, ready: [] };
}

export function withRoot(kvs: Kvs, namespace: string, change: Partial<Root>): Partial<Kvs> {
  const root = findRoot(kvs, namespace);
  if (!root) return {};
  return { namespaces: { ...kvs.namespaces, [namespace]: { ...root, ...change } } };
}

/** True if the request's namespace is unknown. A lookup at an explicit root needs no namespace. */
export function isUnknown(kvs: Kvs, request: Partial<InNamespace>): boolean {
  const isPinned = 'rootdir' in request;
  return !isPinned && findRoot(kvs, request.namespace ?? '') === undefined;
}

/** Rank 0 knows every namespace, so an unknown one does not exist. */
export function rejectUnknown(_kvs: Kvs, { msg }: KvsRequest): PartCall {
  return respond(msg, { errnum: ERRNO.EOPNOTSUPP });
}

export function requestRoot(kvs: Kvs, { namespace = '' }: Partial<InNamespace>): PartCall[] {
  return fetchUpstream(kvs, [namespace], () => ({ topic: 'kvs.getroot', payload: { namespace } }));
}

export function awaitRoot(kvs: Kvs, request: KvsRequest & Partial<InNamespace>): Partial<Kvs> {
  return stall(kvs, [request.namespace ?? ''], saveInput(request));
}

/** Subscribes at startup: rank 0 to all namespaces, other ranks to those that they know. */
export function subscribeToNamespaces({ rank, namespaces }: Kvs): PartCall[] {
  const names = rank === 0 ? [''] : Object.keys(namespaces);
  return names.map((name) => subscribe(`kvs.namespace-${name}`));
}

export function getroot(kvs: Kvs, { msg, namespace }: Getroot): PartCall {
  return respond(msg, { payload: { namespace, ...getRootVersion(kvs, namespace) } });
}

/** Lists the namespaces that this rank knows. */
export function list({ namespaces }: Kvs, { msg }: NamespaceList): PartCall {
  return respond(msg, { payload: { namespaces: Object.keys(namespaces).sort() } });
}

export function getRootVersion(kvs: Kvs, namespace: string): Version {
  const { rootseq, rootref } = findRoot(kvs, namespace) ?? NO_VERSION;
  return { rootseq, rootref };
}

const NO_VERSION: Version = { rootseq: -1, rootref: '' };

export function isError(_kvs: Kvs, { errnum }: Response): boolean {
  return errnum !== 0;
}

export function isRoot(_kvs: Kvs, { topic }: Response): boolean {
  return topic === 'kvs.getroot';
}

/** A `kvs.getroot` response, kept until this rank has subscribed to the namespace's events. */
type FetchedRoot = InNamespace & Version;

export function saveRoot({ roots }: Kvs, { matchtag, payload }: Response): Partial<Kvs> {
  return { roots: { ...roots, [matchtag]: payload as unknown as FetchedRoot } };
}

/**
 * Starts the timer that models the time to subscribe. The rank misses a version published
 * meanwhile, and stays behind until the next version.
 */
export function startSubscribing(_kvs: Kvs, { matchtag }: Response): KeyedTimer {
  return { name: 'subscribed', key: String(matchtag) };
}

function getFetchedRoot({ roots = {} }: Kvs, { key }: Subscribed): FetchedRoot {
  const found = roots[key];
  assert(found !== undefined, 'a subscription follows a getroot response');
  return found;
}

/** Subscribes to the namespace's events. */
export function subscribeToNamespace(kvs: Kvs, subscribed: Subscribed): PartCall {
  return subscribe(`kvs.namespace-${getFetchedRoot(kvs, subscribed).namespace}`);
}

export function installRoot(kvs: Kvs, subscribed: Subscribed): Partial<Kvs> {
  const { namespace, ...version } = getFetchedRoot(kvs, subscribed);
  return { namespaces: { ...kvs.namespaces, [namespace]: newRoot(version) } };
}

// Stalling. A rank fetches missing data from its parent once, however many requests wait for it.

interface UpstreamRequest {
  readonly topic: string;
  readonly payload: Payload;
}

export function fetchUpstream(
  kvs: Kvs,
  items: readonly string[],
  createRequest: (entry: string) => UpstreamRequest,
): PartCall[] {
  return findUnrequested(kvs, items).map((entry, index) =>
    rpc({ ...createRequest(entry), nodeid: 'upstream', matchtag: kvs.matchtag + index + 1 }),
  );
}

/** @param request the input to replay once the last item has arrived */
export function stall(kvs: Kvs, items: readonly string[], request: SavedInput): Partial<Kvs> {
  const tags = findUnrequested(kvs, items).map((entry, index) => [kvs.matchtag + index + 1, entry]);
  return {
    matchtag: kvs.matchtag + tags.length,
    asked: { ...kvs.asked, ...(Object.fromEntries(tags) as Kvs['asked']) },
    stalled: [...kvs.stalled, { until: items.at(-1) ?? '', again: request }],
  };
}

function findUnrequested({ asked }: Kvs, items: readonly string[]): readonly string[] {
  const known = Object.values(asked);
  return items.filter((entry) => !known.includes(entry));
}

/** Replays all requests that waited for this response, ahead of any newer inputs. */
export function resume({ asked, stalled }: Kvs, response: Response | Subscribed): PartCall[] {
  const items = asked[getMatchtag(response)];
  return stalled.filter(({ until }) => until === items).map((entry) => replayInput(entry.again));
}

/**
 * Fails the stalled requests, because the namespace does not exist or no upstream rank is
 * reachable.
 */
export function failStalled({ asked, stalled }: Kvs, { matchtag, errnum }: Response): PartCall[] {
  const waiting = stalled.filter(({ until }) => until === asked[matchtag]);
  return waiting.map((entry) => respond(getMsg(entry.again), { errnum }));
}

function getMatchtag(response: Response | Subscribed): string {
  return response.type === 'subscribed' ? response.key : String(response.matchtag);
}

export function clearStalled(
  { asked, stalled }: Kvs,
  response: Response | Subscribed,
): Partial<Kvs> {
  const { [getMatchtag(response)]: items, ...others } = asked;
  return { asked: others, stalled: stalled.filter(({ until }) => until !== items) };
}

export function saveInput(input: { readonly type: string }): SavedInput {
  const { type, from: _from, ...payload } = input as { type: string; from?: string } & Payload;
  return { type, payload };
}

export function replayInput({ type, payload }: SavedInput): PartCall {
  return { part: 'kvs', type, payload };
}

function getMsg({ payload }: SavedInput): Msg {
  return payload['msg'] as Msg;
}

// kvs.commit

/** RFC 11 specifies symlinks, but they are not supported here. */
export function hasSymlink(_kvs: Kvs, { ops }: Commit): boolean {
  return ops.some(({ dirent }) => dirent !== null && containsSymlink(dirent));
}

function containsSymlink(object: TreeObj): boolean {
  if (object.type === 'dir') return Object.values(object.data).some(containsSymlink);
  return (object.type as string) === 'symlink';
}

export function rejectSymlink(_kvs: Kvs, { msg }: Commit): PartCall {
  return respond(msg, { errnum: ERRNO.EOPNOTSUPP });
}

/** Returns the name that identifies the next commit until its setroot triggers the response. */
export function getCommitName({ rank, seq }: Kvs): string {
  return `transaction_req.${rank}.${seq}`;
}

export function park(kvs: Kvs, { namespace, msg }: Commit): Partial<Kvs> {
  const requests = findRoot(kvs, namespace)?.transaction_requests;
  const transaction_requests = { ...requests, [getCommitName(kvs)]: msg };
  return { seq: kvs.seq + 1, ...withRoot(kvs, namespace, { transaction_requests }) };
}

/** @returns a request without a response, since the setroot acknowledges it */
export function relay(kvs: Kvs, { namespace, ops, flags, msg }: Commit): PartCall {
  const payload = { namespace, name: getCommitName(kvs), ops, flags };
  const oneWay = { matchtag: 0, flags: ['noresponse'] } as const;
  return rpc({ topic: 'kvs.relaycommit', nodeid: 0, payload, ...oneWay, about: msg.request });
}

// The setroot and error events.

/**
 * Responds to the local commits in this version. The response contains this rank's current root
 * (`finalize_transaction_bynames`).
 */
export function acknowledgeCommits(kvs: Kvs, { namespace, names }: Setroot): PartCall[] {
  const version = getRootVersion(kvs, namespace);
  return findParked(kvs, namespace, names).map((msg) => respond(msg, { payload: version }));
}

export function rejectCommits(kvs: Kvs, { namespace, names, errnum }: CommitError): PartCall[] {
  return findParked(kvs, namespace, names).map((msg) => respond(msg, { errnum }));
}

function findParked(kvs: Kvs, namespace: string, names: readonly string[]): Msg[] {
  const requests = findRoot(kvs, namespace)?.transaction_requests ?? {};
  return names.flatMap((name) => requests[name] ?? []);
}

export function removeCommits(kvs: Kvs, { namespace, names }: Setroot | CommitError): Partial<Kvs> {
  const requests = Object.entries(findRoot(kvs, namespace)?.transaction_requests ?? {});
  const others = requests.filter(([name]) => !names.includes(name));
  if (others.length === requests.length) return {};
  return withRoot(kvs, namespace, { transaction_requests: Object.fromEntries(others) });
}

/**
 * True if the setroot is newer than this rank's root, and so should be adopted. Each root is a
 * complete snapshot, so it makes up for any missed roots.
 */
function isNewer(kvs: Kvs, { namespace, rootseq }: Setroot): boolean {
  return getRootVersion(kvs, namespace).rootseq < rootseq;
}

/** Reports the new version. Must run before the root is adopted. */
export function reportAdopted(kvs: Kvs, setroot: Setroot): Fact[] {
  if (!isNewer(kvs, setroot)) return [];
  return [{ fact: 'adopted', store: setroot.namespace, version: setroot.rootseq }];
}

export function adopt(kvs: Kvs, setroot: Setroot): Partial<Kvs> {
  const { namespace, rootseq, rootref } = setroot;
  return isNewer(kvs, setroot) ? withRoot(kvs, namespace, { rootseq, rootref }) : {};
}

export function acknowledge(_kvs: Kvs, { msg }: { readonly msg: Msg }): PartCall {
  return respond(msg);
}

// The removed event.

/** Rejects requests that are waiting on the removed namespace. */
export function rejectWaiting(kvs: Kvs, { namespace }: NamespaceRemoved): PartCall[] {
  const root = findRoot(kvs, namespace);
  if (!root) return [];
  const commits = Object.values(root.transaction_requests);
  const others = root.wait_version_list.map((entry) => getMsg(entry.again));
  return [...commits, ...others].map((msg) => respond(msg, { errnum: ERRNO.EOPNOTSUPP }));
}

/**
 * Removes a namespace. Also drops its batch in progress, because the namespace may be recreated
 * before the batch is stored.
 */
export function removeRoot(
  { namespaces, txn }: Kvs,
  { namespace }: NamespaceRemoved,
): Partial<Kvs> {
  const { [namespace]: _removed, ...others } = namespaces;
  return { namespaces: others, ...(txn?.namespace === namespace ? { txn: null } : {}) };
}

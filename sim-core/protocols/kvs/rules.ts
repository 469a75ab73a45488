/**
 * What the module `kvs` does on every rank, in the order of `kvs.c`. Rank 0 leads; the others are
 * caches whose roots follow by events. A request that needs what is not here yet is parked as it
 * is, and taken again when that has come. Objects are in `objects.ts`, requests that wait for
 * a version in `wait-version.ts`, and what only rank 0 does in `leading.ts`.
 */
import { assert } from '../../base/assert.ts';
import type { KeyedTimer, PartCall, Payload } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { ERRNO, respond, rpc, subscribe, type Msg, type Response } from '../flux/index.ts';
import type {
  Commit,
  CommitError,
  Fence,
  Getroot,
  InNamespace,
  KvsRequest,
  NamespaceList,
  Removed,
  Setroot,
  SetrootPause,
  Subscribed,
  Version,
} from './messages.ts';
import type { Changed, Transaction } from './transaction.ts';
import type { Blobref, Cache, Dir, TreeObj } from './treeobj.ts';

export type Kvs = {
  readonly rank: number;
  readonly namespaces: { readonly [name: string]: Root };
  /** Objects by their hashes. Rank 0 has all that there ever were. */
  readonly cache: Cache;
  /** Commits of this rank's clients so far. */
  readonly seq: number;
  /** RPCs to the rank above so far. */
  readonly matchtag: number;
  /** Those that are not answered: what they are for, an object or a namespace's root. */
  readonly asked: { readonly [matchtag: string]: string };
  readonly stalled: readonly ObjectWait[];
  /** Rank 0: what it works on. */
  readonly txn: CommitsInProgress | null;
  /** Roots that it was told of, by the RPC; left out: none so far. */
  readonly roots?: { readonly [matchtag: string]: FoundRoot };
  /** The namespace that it served last, of several that had something to do. */
  readonly turn?: string;
};

/** A namespace, as this rank knows it (`struct kvsroot`). */
export type Root = Version & {
  /** Commits of this rank's clients that wait for their setroot, by name. */
  readonly transaction_requests: { readonly [name: string]: Msg };
  readonly wait_version_list: readonly VersionWait[];
  /** Setroots that are held back; null: they are not. */
  readonly setroot_queue: readonly Again[] | null;
  /** Rank 0: transactions to be done, in their order. */
  readonly ready: readonly Transaction[];
  /** Rank 0: fences that are not complete. */
  readonly fences?: readonly Gathering[];
};

/** The part of a fence that has come so far. */
type Gathering = Fence & Transaction;

/** A request that waits for an object, or for a namespace's root. */
type ObjectWait = { readonly until: string; readonly again: Again };

/** A request that waits for a version. */
type VersionWait = { readonly rootseq: number; readonly again: Again };

/** An input that is to be taken anew. */
export type Again = { readonly type: string; readonly payload: Payload };

/** The first transactions of a namespace, on their way through the leader's chart. */
export type CommitsInProgress = {
  readonly namespace: string;
  /** How many are done as one. */
  readonly merged: number;
  readonly errnum: number;
  /** The root with the changes so far, until it is stored. */
  readonly rootcpy: Dir | null;
  readonly newroot: Blobref;
} & Pick<Changed, 'blobs' | 'entries'>;

// Roots.

export function rootOf({ namespaces }: Kvs, namespace: string): Root | undefined {
  return Object.hasOwn(namespaces, namespace) ? namespaces[namespace] : undefined;
}

export function newRoot(version: Version): Root {
  const noRequests = { transaction_requests: {}, wait_version_list: [], setroot_queue: null };
  return { ...version, ...noRequests, ready: [] };
}

export function withRoot(kvs: Kvs, namespace: string, change: Partial<Root>): Partial<Kvs> {
  const root = rootOf(kvs, namespace);
  if (!root) return {};
  return { namespaces: { ...kvs.namespaces, [namespace]: { ...root, ...change } } };
}

/** A lookup at a root that it names itself needs no namespace. */
export function isUnknown(kvs: Kvs, request: Partial<InNamespace>): boolean {
  const isPinned = 'rootdir' in request;
  return !isPinned && rootOf(kvs, request.namespace ?? '') === undefined;
}

/** Rank 0 knows all that there are. */
export function refuseUnknown(_kvs: Kvs, { msg }: KvsRequest): PartCall {
  return respond(msg, { errnum: ERRNO.EOPNOTSUPP });
}

export function askForRoot(kvs: Kvs, { namespace = '' }: Partial<InNamespace>): PartCall[] {
  return ask(kvs, [namespace], () => ({ topic: 'kvs.getroot', payload: { namespace } }));
}

export function awaitRoot(kvs: Kvs, request: KvsRequest & Partial<InNamespace>): Partial<Kvs> {
  return stall(kvs, [request.namespace ?? ''], again(request));
}

/** At the start: rank 0 to the events of all namespaces, the others to those that they know. */
export function listenToAll({ rank, namespaces }: Kvs): PartCall[] {
  const names = rank === 0 ? [''] : Object.keys(namespaces);
  return names.map((name) => subscribe(`kvs.namespace-${name}`));
}

export function getroot(kvs: Kvs, { msg, namespace }: Getroot): PartCall {
  return respond(msg, { payload: { namespace, ...versionOf(kvs, namespace) } });
}

/** Those that this rank knows. */
export function list({ namespaces }: Kvs, { msg }: NamespaceList): PartCall {
  return respond(msg, { payload: { namespaces: Object.keys(namespaces).sort() } });
}

export function versionOf(kvs: Kvs, namespace: string): Version {
  const { rootseq, rootref } = rootOf(kvs, namespace) ?? NOWHERE;
  return { rootseq, rootref };
}

const NOWHERE: Version = { rootseq: -1, rootref: '' };

export function isError(_kvs: Kvs, { errnum }: Response): boolean {
  return errnum !== 0;
}

export function isRoot(_kvs: Kvs, { topic }: Response): boolean {
  return topic === 'kvs.getroot';
}

/** An answer of `kvs.getroot`, until this rank has subscribed to the namespace's events. */
type FoundRoot = InNamespace & Version;

export function keepRoot({ roots }: Kvs, { matchtag, payload }: Response): Partial<Kvs> {
  return { roots: { ...roots, [matchtag]: payload as unknown as FoundRoot } };
}

/**
 * It takes a moment. A version that passes meanwhile is missed: then this rank stays one behind
 * until the next.
 */
export function subscribing(_kvs: Kvs, { matchtag }: Response): KeyedTimer {
  return { name: 'subscribed', key: String(matchtag) };
}

function foundRoot({ roots = {} }: Kvs, { key }: Subscribed): FoundRoot {
  const found = roots[key];
  assert(found !== undefined, 'a subscription follows an answer');
  return found;
}

/** From now on its events come. */
export function listen(kvs: Kvs, subscribed: Subscribed): PartCall {
  return subscribe(`kvs.namespace-${foundRoot(kvs, subscribed).namespace}`);
}

export function learnRoot(kvs: Kvs, subscribed: Subscribed): Partial<Kvs> {
  const { namespace, ...version } = foundRoot(kvs, subscribed);
  return { namespaces: { ...kvs.namespaces, [namespace]: newRoot(version) } };
}

// Stalling. What this rank does not have it asks the one above for: once, however many requests
// wait for it.

interface Question {
  readonly topic: string;
  readonly payload: Payload;
}

export function ask(
  kvs: Kvs,
  what: readonly string[],
  question: (one: string) => Question,
): PartCall[] {
  return notYetAsked(kvs, what).map((one, index) =>
    rpc({ ...question(one), nodeid: 'upstream', matchtag: kvs.matchtag + index + 1 }),
  );
}

/** @param request as it is to be taken when the last of these has come */
export function stall(kvs: Kvs, what: readonly string[], request: Again): Partial<Kvs> {
  const tags = notYetAsked(kvs, what).map((one, index) => [kvs.matchtag + index + 1, one]);
  return {
    matchtag: kvs.matchtag + tags.length,
    asked: { ...kvs.asked, ...(Object.fromEntries(tags) as Kvs['asked']) },
    stalled: [...kvs.stalled, { until: what.at(-1) ?? '', again: request }],
  };
}

function notYetAsked({ asked }: Kvs, what: readonly string[]): readonly string[] {
  const known = Object.values(asked);
  return what.filter((one) => !known.includes(one));
}

/** Everything that the answer is for, before anything else that has arrived meanwhile. */
export function resume({ asked, stalled }: Kvs, answer: Response | Subscribed): PartCall[] {
  const what = asked[tagOf(answer)];
  return stalled.filter(({ until }) => until === what).map((one) => anew(one.again));
}

/** There is no such namespace, or no rank above can be reached. */
export function fail({ asked, stalled }: Kvs, { matchtag, errnum }: Response): PartCall[] {
  const waiting = stalled.filter(({ until }) => until === asked[matchtag]);
  return waiting.map((one) => respond(msgOf(one.again), { errnum }));
}

function tagOf(answer: Response | Subscribed): string {
  return answer.type === 'subscribed' ? answer.key : String(answer.matchtag);
}

export function forget({ asked, stalled }: Kvs, answer: Response | Subscribed): Partial<Kvs> {
  const { [tagOf(answer)]: what, ...others } = asked;
  return { asked: others, stalled: stalled.filter(({ until }) => until !== what) };
}

export function again(input: { readonly type: string }): Again {
  const { type, from: _from, ...payload } = input as { type: string; from?: string } & Payload;
  return { type, payload };
}

export function anew({ type, payload }: Again): PartCall {
  return { part: 'kvs', type, payload };
}

function msgOf({ payload }: Again): Msg {
  return payload['msg'] as Msg;
}

// kvs.commit

/** Specified (RFC 11), and not here. */
export function hasSymlink(_kvs: Kvs, { ops }: Commit): boolean {
  return ops.some(({ dirent }) => dirent !== null && leadsElsewhere(dirent));
}

function leadsElsewhere(object: TreeObj): boolean {
  if (object.type === 'dir') return Object.values(object.data).some(leadsElsewhere);
  return (object.type as string) === 'symlink';
}

export function refuseSymlink(_kvs: Kvs, { msg }: Commit): PartCall {
  return respond(msg, { errnum: ERRNO.EOPNOTSUPP });
}

/** Known by this name until its setroot comes: that is when the client is answered. */
export function nameOf({ rank, seq }: Kvs): string {
  return `transaction_req.${rank}.${seq}`;
}

export function park(kvs: Kvs, { namespace, msg }: Commit): Partial<Kvs> {
  const requests = rootOf(kvs, namespace)?.transaction_requests;
  const transaction_requests = { ...requests, [nameOf(kvs)]: msg };
  return { seq: kvs.seq + 1, ...withRoot(kvs, namespace, { transaction_requests }) };
}

/** @returns a request without a response: the answer is the setroot */
export function relay(kvs: Kvs, { namespace, ops, flags, fence, msg }: Commit): PartCall {
  const payload = { namespace, name: nameOf(kvs), ops, flags, ...(fence ? { fence } : {}) };
  const topic = fence ? 'kvs.relayfence' : 'kvs.relaycommit';
  const unanswered = { matchtag: 0, flags: ['noresponse'] } as const;
  return rpc({ topic, nodeid: 0, payload, ...unanswered, about: msg.request });
}

// The events setroot and error.

export function isHeldBack(kvs: Kvs, { namespace }: Setroot): boolean {
  return (rootOf(kvs, namespace)?.setroot_queue ?? null) !== null;
}

export function holdBack(kvs: Kvs, setroot: Setroot): Partial<Kvs> {
  const queue = rootOf(kvs, setroot.namespace)?.setroot_queue ?? [];
  return withRoot(kvs, setroot.namespace, { setroot_queue: [...queue, again(setroot)] });
}

/**
 * Answers the clients of this rank whose commits are in this version. The answer has the root as
 * this rank has it at this moment (`finalize_transaction_bynames`).
 */
export function answerCommits(kvs: Kvs, { namespace, names }: Setroot): PartCall[] {
  const version = versionOf(kvs, namespace);
  return parkedOf(kvs, namespace, names).map((msg) => respond(msg, { payload: version }));
}

export function refuseCommits(kvs: Kvs, { namespace, names, errnum }: CommitError): PartCall[] {
  return parkedOf(kvs, namespace, names).map((msg) => respond(msg, { errnum }));
}

function parkedOf(kvs: Kvs, namespace: string, names: readonly string[]): Msg[] {
  const requests = rootOf(kvs, namespace)?.transaction_requests ?? {};
  return names.flatMap((name) => requests[name] ?? []);
}

export function forgetCommits(kvs: Kvs, { namespace, names }: Setroot | CommitError): Partial<Kvs> {
  const requests = Object.entries(rootOf(kvs, namespace)?.transaction_requests ?? {});
  const others = requests.filter(([name]) => !names.includes(name));
  if (others.length === requests.length) return {};
  return withRoot(kvs, namespace, { transaction_requests: Object.fromEntries(others) });
}

/** A snapshot is whole: a rank that missed one is right again with the next. Never back. */
function isNewer(kvs: Kvs, { namespace, rootseq }: Setroot): boolean {
  return versionOf(kvs, namespace).rootseq < rootseq;
}

/** Stated before the root is adopted. */
export function adopts(kvs: Kvs, setroot: Setroot): Fact[] {
  if (!isNewer(kvs, setroot)) return [];
  return [{ fact: 'adopted', store: setroot.namespace, version: setroot.rootseq }];
}

export function adopt(kvs: Kvs, setroot: Setroot): Partial<Kvs> {
  const { namespace, rootseq, rootref } = setroot;
  return isNewer(kvs, setroot) ? withRoot(kvs, namespace, { rootseq, rootref }) : {};
}

// kvs.setroot-pause and -unpause

/** What is held back already stays so. */
export function pause(kvs: Kvs, { namespace }: SetrootPause): Partial<Kvs> {
  const setroot_queue = rootOf(kvs, namespace)?.setroot_queue ?? [];
  return withRoot(kvs, namespace, { setroot_queue });
}

export function unpause(kvs: Kvs, { namespace }: SetrootPause): Partial<Kvs> {
  return withRoot(kvs, namespace, { setroot_queue: null });
}

/** In the order in which they came. */
export function takeHeldBack(kvs: Kvs, { namespace }: SetrootPause): PartCall[] {
  return (rootOf(kvs, namespace)?.setroot_queue ?? []).map(anew);
}

export function acknowledge(_kvs: Kvs, { msg }: { readonly msg: Msg }): PartCall {
  return respond(msg);
}

// The event removed.

/** Requests that wait for a namespace that is gone are refused. */
export function refuseWaiting(kvs: Kvs, { namespace }: Removed): PartCall[] {
  const root = rootOf(kvs, namespace);
  if (!root) return [];
  const commits = Object.values(root.transaction_requests);
  const others = root.wait_version_list.map((one) => msgOf(one.again));
  return [...commits, ...others].map((msg) => respond(msg, { errnum: ERRNO.EOPNOTSUPP }));
}

/** With what is being done in it: one of the same name may be created before that is stored. */
export function removeRoot({ namespaces, txn }: Kvs, { namespace }: Removed): Partial<Kvs> {
  const { [namespace]: _removed, ...others } = namespaces;
  return { namespaces: others, ...(txn?.namespace === namespace ? { txn: null } : {}) };
}

/**
 * Rules of one watcher (`struct watcher` in `kvs-watch.c`). It looks up its key whenever a version
 * may have changed the key, and compares the result with the previous value. Lookups return in any
 * order, some from a cache and some from far up the tree. Their results are processed in version
 * order.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { canonical, type Json } from '../../../../sim-core/base/json.ts';
import type { PartCall, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { ERRNO, respond, rpc, type Msg, type Response } from '../flux/index.ts';
import type { LoadResponse, LookupPlusResponse, Version } from './messages.ts';
import type { Blobref, TreeObj, Val } from './treeobj.ts';
import { getWatcherName, type WatcherInput, type WatchFlag } from './watch-messages.ts';

export type Watcher = {
  /** Key of this instance. */
  readonly id: string;
  readonly namespace: string;
  readonly key: string;
  readonly flags: readonly WatchFlag[];
  readonly msg: Msg;
  /** The last version looked up, or -1 before the first. */
  readonly rootseq: number;
  /** The version that served the first lookup. */
  readonly initial_rootseq: number;
  /** Number of RPCs so far. */
  readonly matchtag: number;
  /** Pending lookups, in version order. */
  readonly lookups: readonly Pending<LookupPlusResponse | RpcFailure>[];
  /** Value chunks being fetched for the client, in order. */
  readonly loads: readonly Pending<Val | RpcFailure>[];
  /** Number of chunks in the value at the last lookup, or 0 if none has been seen. */
  readonly pieces: number;
  /** The last value sent. `responses` counts the responses so far. */
  readonly prev: TreeObj | null;
  readonly responses: number;
  /** True if the initial sentinel has been sent. */
  readonly sentinel: boolean;
};

/** An RPC made for a version. `answer` is null until the response arrives. */
type Pending<Result> = {
  readonly matchtag: number;
  readonly rootseq: number;
  readonly answer: Result | null;
};

type RpcFailure = { readonly errnum: number };

function getOldestResult<Result>(pending: readonly Pending<Result>[]): Result | null {
  return pending[0]?.answer ?? null;
}

type CommitInput = Extract<WatcherInput, { readonly type: 'commit' }>;

function hasAnyFlag({ flags }: Watcher, ...any: readonly WatchFlag[]): boolean {
  return any.some((flag) => flags.includes(flag));
}

function isChunked(watcher: Watcher): boolean {
  return hasAnyFlag(watcher, 'WATCH_APPEND', 'STREAM');
}

// A new version of the namespace.

/**
 * True for the first version, for one that names the key, and for every version with `WATCH_FULL`.
 */
export function isAffected(watcher: Watcher, { rootseq, keys }: CommitInput): boolean {
  if (rootseq <= watcher.rootseq) return false;
  return watcher.rootseq < 0 || hasAnyFlag(watcher, 'WATCH_FULL') || keys.includes(watcher.key);
}

/**
 * Looks up the key. The first lookup uses the current root of `kvs` instead of this module's,
 * because otherwise a client might not see its own write.
 */
export function startLookup(watcher: Watcher, version: CommitInput): PartCall {
  return createLookup(watcher, watcher.rootseq < 0 ? null : version);
}

/**
 * Looks up the key at the root of `kvs-watch`, even the first time. flux-core did this until 2018.
 */
export function startLookupAtOwnRoot(watcher: Watcher, version: CommitInput): PartCall {
  return createLookup(watcher, version);
}

function createLookup(watcher: Watcher, version: Version | null): PartCall {
  const { key, namespace, matchtag, msg } = watcher;
  const flags = isChunked(watcher) ? [...watcher.flags, 'TREEOBJ'] : watcher.flags;
  const where = version ? pinToVersion(version) : { namespace };
  const payload = { key, flags, ...where };
  return rpc({ topic: 'kvs.lookup-plus', payload, matchtag: matchtag + 1, about: msg.request });
}

function pinToVersion({ rootref, rootseq }: Version) {
  return { rootdir: { type: 'dirref', data: [rootref] }, rootseq };
}

export function addLookup(watcher: Watcher, { rootseq }: CommitInput): Partial<Watcher> {
  const matchtag = watcher.matchtag + 1;
  return { rootseq, matchtag, lookups: [...watcher.lookups, { matchtag, rootseq, answer: null }] };
}

// Responses from `kvs`.

export function isChunk(_watcher: Watcher, { topic }: Response): boolean {
  return topic === 'kvs.load';
}

export function saveChunk({ loads }: Watcher, response: Response): Partial<Watcher> {
  const { errnum, payload } = response;
  return { loads: withResult(loads, response, errnum === 0 ? getChunk(payload) : { errnum }) };
}

function getChunk(payload: Payload): Val {
  const { object } = payload as unknown as LoadResponse;
  assert(object.type === 'val', 'every chunk of a value is a val object');
  return object;
}

export function saveLookupResult({ lookups }: Watcher, response: Response): Partial<Watcher> {
  const { errnum, payload } = response;
  const answer = errnum === 0 ? (payload as unknown as LookupPlusResponse) : { errnum };
  return { lookups: withResult(lookups, response, answer) };
}

function withResult<Result>(
  pending: readonly Pending<Result>[],
  { matchtag }: Response,
  answer: Result,
): readonly Pending<Result>[] {
  return pending.map((entry) => (entry.matchtag === matchtag ? { ...entry, answer } : entry));
}

export function isIdle({ lookups, loads }: Watcher): boolean {
  return [...lookups, ...loads].every(({ answer }) => answer !== null);
}

// Result of the oldest pending lookup, or the failure to fetch one of its chunks.

type WatchUpdate =
  /** No response yet. */
  | { readonly is: 'pending' }
  | { readonly is: 'nothing' }
  | { readonly is: 'value'; readonly val: TreeObj }
  /** Chunks that have to be fetched. */
  | { readonly is: 'pieces'; readonly refs: readonly Blobref[] }
  | { readonly is: 'end'; readonly errnum: number };

const NOTHING: WatchUpdate = { is: 'nothing' };

function computeUpdate(watcher: Watcher): WatchUpdate {
  const chunk = getOldestResult(watcher.loads);
  const answer = getOldestResult(watcher.lookups);
  if (chunk && 'errnum' in chunk) return { is: 'end', errnum: chunk.errnum };
  if (answer === null) return { is: 'pending' };
  if ('errnum' in answer) return { is: 'end', errnum: answer.errnum };
  if ('errno' in answer) {
    const shouldWait = isInitial(watcher) && hasAnyFlag(watcher, 'WAITCREATE');
    return shouldWait ? NOTHING : { is: 'end', errnum: answer.errno };
  }
  // Skips versions that the first response already included.
  if (!isInitial(watcher) && answer.rootseq <= watcher.initial_rootseq) return NOTHING;
  // As in flux-core, `WATCH_FULL` and `WATCH_UNIQ` take precedence after the first response
  // (`handle_lookup_response`). With `WATCH_APPEND`, the client then gets all references and cannot
  // read them (EINVAL).
  const compares = !isInitial(watcher) && hasAnyFlag(watcher, 'WATCH_FULL', 'WATCH_UNIQ');
  const isByChunks = isChunked(watcher) && !compares;
  return isByChunks ? diffChunks(watcher, answer.val) : diffValue(watcher, answer.val);
}

function isInitial({ initial_rootseq }: Watcher): boolean {
  return initial_rootseq < 0;
}

function diffValue(watcher: Watcher, found: TreeObj): WatchUpdate {
  const compares = hasAnyFlag(watcher, 'WATCH_FULL', 'WATCH_UNIQ');
  const isSame = compares && canonical(watcher.prev) === canonical(found);
  return isSame ? NOTHING : { is: 'value', val: found };
}

/**
 * Returns the update for the chunks added since the last lookup. Chunks are counted, not compared,
 * so a value replaced by a longer one looks like an append.
 */
function diffChunks({ pieces, flags, responses }: Watcher, found: TreeObj): WatchUpdate {
  const isDirectory = found.type === 'dir' || found.type === 'dirref';
  if (isDirectory && responses === 0) return { is: 'end', errnum: ERRNO.EISDIR };
  if (pieces === 0 && found.type === 'val') return { is: 'value', val: found };
  if (flags.includes('STREAM') && pieces > 0) return NOTHING;
  // Fewer chunks than before mean that the value was overwritten or truncated.
  const refs = found.type === 'valref' ? found.data : [];
  if (refs.length < pieces) return { is: 'end', errnum: ERRNO.EINVAL };
  return refs.length === pieces ? NOTHING : { is: 'pieces', refs: refs.slice(pieces) };
}

export function isEndUpdate(watcher: Watcher): boolean {
  return computeUpdate(watcher).is === 'end';
}

export function isValueUpdate(watcher: Watcher): boolean {
  return computeUpdate(watcher).is === 'value';
}

export function isChunksUpdate(watcher: Watcher): boolean {
  return computeUpdate(watcher).is === 'pieces';
}

export function isEmptyUpdate(watcher: Watcher): boolean {
  return computeUpdate(watcher).is === 'nothing';
}

export function popLookup(watcher: Watcher): Partial<Watcher> {
  const lookups = watcher.lookups.slice(1);
  return isInitial(watcher) ? { lookups, initial_rootseq: getLookupVersion(watcher) } : { lookups };
}

// Responses.

export function respondValue(watcher: Watcher): PartCall {
  const next = computeUpdate(watcher);
  return respond(watcher.msg, { payload: { val: next.is === 'value' ? next.val : null } });
}

export function markValueSent(watcher: Watcher): Partial<Watcher> {
  const next = computeUpdate(watcher);
  const prev = next.is === 'value' ? next.val : null;
  return { ...popLookup(watcher), prev, pieces: 1, responses: watcher.responses + 1 };
}

/** Reports the notification and, with the first response, the version at which the watch starts. */
export function reportValue(watcher: Watcher): Fact[] {
  const next = computeUpdate(watcher);
  const found = next.is === 'value' ? next.val : null;
  const value = found?.type === 'val' ? found.data : found;
  return createNotificationFacts(watcher, getLookupVersion(watcher), value);
}

/** Returns the version in the oldest lookup's response. */
function getLookupVersion({ lookups }: Watcher): number {
  const answer = getOldestResult(lookups);
  assert(answer !== null && 'rootseq' in answer, 'a lookup has a response before it is processed');
  return answer.rootseq;
}

/** A watch's first lookup counts as a read, even if the key does not exist. */
export function reportMissingKey(watcher: Watcher): Fact[] {
  const answer = getOldestResult(watcher.lookups);
  const isFirst = watcher.responses === 0 && answer !== null && 'errno' in answer;
  return isFirst ? [createReadFact(watcher, answer.rootseq)] : [];
}

function createReadFact({ key, namespace, msg }: Watcher, version: number): Fact {
  return { fact: 'read', store: namespace, key, version, for: msg.request };
}

function createNotificationFacts(watcher: Watcher, version: number, value: Json): Fact[] {
  const { key, namespace, responses, msg } = watcher;
  const name = getWatcherName(msg);
  const watches: Fact = {
    fact: 'watches',
    watcher: name,
    store: namespace,
    keys: { key },
    after: version,
    ...(isChunked(watcher) ? { pieces: true } : {}),
  };
  const observed: Fact = {
    fact: 'observed',
    watcher: name,
    key,
    version,
    value,
    response: responses + 1,
  };
  return responses === 0 ? [createReadFact(watcher, version), watches, observed] : [observed];
}

export function loadChunks(watcher: Watcher): PartCall[] {
  const { msg, matchtag } = watcher;
  const load = { topic: 'kvs.load', about: msg.request };
  return getChunkRefs(watcher).map((ref, index) =>
    rpc({ ...load, payload: { ref }, matchtag: matchtag + index + 1 }),
  );
}

function getChunkRefs(watcher: Watcher): readonly Blobref[] {
  const next = computeUpdate(watcher);
  return next.is === 'pieces' ? next.refs : [];
}

export function addLoads(watcher: Watcher): Partial<Watcher> {
  const refs = getChunkRefs(watcher);
  const { matchtag, loads, pieces } = watcher;
  const rootseq = getLookupVersion(watcher);
  const prev: TreeObj = { type: 'valref', data: refs };
  const newLoads = refs.map((_, index) => ({
    matchtag: matchtag + index + 1,
    rootseq,
    answer: null,
  }));
  return {
    ...popLookup(watcher),
    matchtag: matchtag + refs.length,
    loads: [...loads, ...newLoads],
    ...(hasAnyFlag(watcher, 'WATCH_FULL', 'WATCH_UNIQ') ? { prev } : {}),
    pieces: pieces + refs.length,
  };
}

export function hasChunk({ loads }: Watcher): boolean {
  return getOldestResult(loads) !== null;
}

export function respondChunk({ msg, loads }: Watcher): PartCall {
  return respond(msg, { payload: { val: getOldestResult(loads) } });
}

export function markChunkSent({ loads, responses }: Watcher): Partial<Watcher> {
  return { loads: loads.slice(1), responses: responses + 1 };
}

export function reportChunk(watcher: Watcher): Fact[] {
  const [chunk] = watcher.loads;
  const answer = getOldestResult(watcher.loads);
  assert(chunk !== undefined && answer !== null && 'data' in answer, 'the chunk has arrived');
  return createNotificationFacts(watcher, chunk.rootseq, answer.data);
}

/** True if the client asked for a sentinel and all initial data, if any, has been sent. */
export function isSentinelDue(watcher: Watcher): boolean {
  const { sentinel, loads, initial_rootseq } = watcher;
  const isSent = !isInitial(watcher) && loads.every(({ rootseq }) => rootseq > initial_rootseq);
  return hasAnyFlag(watcher, 'WATCH_INITIAL_SENTINEL') && !sentinel && isSent;
}

export function respondSentinel({ msg }: Watcher): PartCall {
  return respond(msg, { payload: { val: null } });
}

export function markSentinelSent(): Partial<Watcher> {
  return { sentinel: true };
}

// Ending the watch.

export function respondEnd(watcher: Watcher): PartCall {
  const next = computeUpdate(watcher);
  return respond(watcher.msg, { errnum: next.is === 'end' ? next.errnum : ERRNO.ENODATA });
}

/**
 * True if a lookup that only waits for the key to exist has got its response. No end response
 * follows.
 */
export function isWaitComplete(watcher: Watcher): boolean {
  return watcher.responses > 0 && !hasAnyFlag(watcher, 'WATCH', 'STREAM');
}

export function isStreamComplete(watcher: Watcher): boolean {
  return hasAnyFlag(watcher, 'STREAM') && watcher.responses > 0 && watcher.loads.length === 0;
}

/** Ends the watch because it was cancelled or the namespace does not exist. */
export function respondError({ msg }: Watcher, { errnum }: { readonly errnum: number }): PartCall {
  return respond(msg, { errnum });
}

export function reportEnd({ id }: Watcher): PartCall {
  return { part: 'kvs-watch', type: 'ended', payload: { watcher: id } };
}

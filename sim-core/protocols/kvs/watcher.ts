/**
 * Rules of one watcher (`struct watcher` in `kvs-watch.c`). It looks up its key whenever a version
 * may have changed it, and compares the result. Lookups return in any order, some from a cache and
 * some from far up the tree. Their results are processed in version order.
 */
import { assert } from '../../base/assert.ts';
import { canonical, type Json } from '../../base/json.ts';
import type { PartCall, Payload } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { ERRNO, respond, rpc, type Msg, type Response } from '../flux/index.ts';
import type { Loaded, LookedUp, Version } from './messages.ts';
import type { Blobref, TreeObj, Val } from './treeobj.ts';
import { watcherOf, type WatcherInput, type WatchFlag } from './watch-messages.ts';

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
  readonly lookups: readonly Pending<LookedUp | Failed>[];
  /** Value chunks being fetched for the client, in order. */
  readonly loads: readonly Pending<Val | Failed>[];
  /** Number of chunks in the value at the last lookup, or 0 if none has been seen. */
  readonly pieces: number;
  /** The last value sent. `responses` counts the responses so far. */
  readonly prev: TreeObj | null;
  readonly responses: number;
  /** True if the initial sentinel has been sent. */
  readonly sentinel: boolean;
};

/** An RPC made for a version. `answer` is null until the response arrives. */
type Pending<Answer> = {
  readonly matchtag: number;
  readonly rootseq: number;
  readonly answer: Answer | null;
};

type Failed = { readonly errnum: number };

function foremost<Answer>(pending: readonly Pending<Answer>[]): Answer | null {
  return pending[0]?.answer ?? null;
}

type CommitSeen = Extract<WatcherInput, { readonly type: 'commit' }>;

function has({ flags }: Watcher, ...any: readonly WatchFlag[]): boolean {
  return any.some((flag) => flags.includes(flag));
}

function goesByPieces(watcher: Watcher): boolean {
  return has(watcher, 'WATCH_APPEND', 'STREAM');
}

// A new version of the namespace.

/**
 * True for the first version, for one that names the key, and for every version with `WATCH_FULL`.
 */
export function isConcerned(watcher: Watcher, { rootseq, keys }: CommitSeen): boolean {
  if (rootseq <= watcher.rootseq) return false;
  return watcher.rootseq < 0 || has(watcher, 'WATCH_FULL') || keys.includes(watcher.key);
}

/**
 * Looks up the key. The first lookup uses the current root of `kvs` instead of this module's,
 * because otherwise a client might not see its own write.
 */
export function look(watcher: Watcher, version: CommitSeen): PartCall {
  return lookAt(watcher, watcher.rootseq < 0 ? null : version);
}

/** The behaviour until 2018, when each of the two modules used its own root. */
export function lookAtOwnRoot(watcher: Watcher, version: CommitSeen): PartCall {
  return lookAt(watcher, version);
}

function lookAt(watcher: Watcher, version: Version | null): PartCall {
  const { key, namespace, matchtag, msg } = watcher;
  const flags = goesByPieces(watcher) ? [...watcher.flags, 'TREEOBJ'] : watcher.flags;
  const where = version ? pinnedAt(version) : { namespace };
  const payload = { key, flags, ...where };
  return rpc({ topic: 'kvs.lookup-plus', payload, matchtag: matchtag + 1, about: msg.request });
}

function pinnedAt({ rootref, rootseq }: Version) {
  return { rootdir: { type: 'dirref', data: [rootref] }, rootseq };
}

export function looking(watcher: Watcher, { rootseq }: CommitSeen): Partial<Watcher> {
  const matchtag = watcher.matchtag + 1;
  return { rootseq, matchtag, lookups: [...watcher.lookups, { matchtag, rootseq, answer: null }] };
}

// Responses from `kvs`.

export function isPiece(_watcher: Watcher, { topic }: Response): boolean {
  return topic === 'kvs.load';
}

export function takePiece({ loads }: Watcher, response: Response): Partial<Watcher> {
  const { errnum, payload } = response;
  return { loads: withAnswer(loads, response, errnum === 0 ? pieceIn(payload) : { errnum }) };
}

function pieceIn(payload: Payload): Val {
  const { object } = payload as unknown as Loaded;
  assert(object.type === 'val', 'every chunk of a value is a val object');
  return object;
}

export function takeAnswer({ lookups }: Watcher, response: Response): Partial<Watcher> {
  const { errnum, payload } = response;
  const answer = errnum === 0 ? (payload as unknown as LookedUp) : { errnum };
  return { lookups: withAnswer(lookups, response, answer) };
}

function withAnswer<Answer>(
  pending: readonly Pending<Answer>[],
  { matchtag }: Response,
  answer: Answer,
): readonly Pending<Answer>[] {
  return pending.map((one) => (one.matchtag === matchtag ? { ...one, answer } : one));
}

export function waitsForNothing({ lookups, loads }: Watcher): boolean {
  return [...lookups, ...loads].every(({ answer }) => answer !== null);
}

// Result of the oldest pending lookup, or the failure to fetch one of its chunks.

type News =
  /** No response yet. */
  | { readonly is: 'pending' }
  | { readonly is: 'nothing' }
  | { readonly is: 'value'; readonly val: TreeObj }
  /** Chunks that have to be fetched. */
  | { readonly is: 'pieces'; readonly refs: readonly Blobref[] }
  | { readonly is: 'end'; readonly errnum: number };

const NOTHING: News = { is: 'nothing' };

function newsOf(watcher: Watcher): News {
  const [piece, answer] = [foremost(watcher.loads), foremost(watcher.lookups)];
  if (piece && 'errnum' in piece) return { is: 'end', errnum: piece.errnum };
  if (answer === null) return { is: 'pending' };
  if ('errnum' in answer) return { is: 'end', errnum: answer.errnum };
  if ('errno' in answer) {
    const forgives = isInitial(watcher) && has(watcher, 'WAITCREATE');
    return forgives ? NOTHING : { is: 'end', errnum: answer.errno };
  }
  // Skips versions that the first response already included.
  if (!isInitial(watcher) && answer.rootseq <= watcher.initial_rootseq) return NOTHING;
  // As in flux-core, these flags take precedence after the first response
  // (`handle_lookup_response`). With `WATCH_APPEND`, the client then gets all references and cannot
  // read them (EINVAL).
  const compares = !isInitial(watcher) && has(watcher, 'WATCH_FULL', 'WATCH_UNIQ');
  const isByPieces = goesByPieces(watcher) && !compares;
  return isByPieces ? appended(watcher, answer.val) : compared(watcher, answer.val);
}

function isInitial({ initial_rootseq }: Watcher): boolean {
  return initial_rootseq < 0;
}

function compared(watcher: Watcher, found: TreeObj): News {
  const compares = has(watcher, 'WATCH_FULL', 'WATCH_UNIQ');
  const isSame = compares && canonical(watcher.prev) === canonical(found);
  return isSame ? NOTHING : { is: 'value', val: found };
}

/** Chunks are counted, not compared, so a value replaced by a longer one looks like an append. */
function appended({ pieces, flags, responses }: Watcher, found: TreeObj): News {
  const isDirectory = found.type === 'dir' || found.type === 'dirref';
  if (isDirectory && responses === 0) return { is: 'end', errnum: ERRNO.EISDIR };
  if (pieces === 0 && found.type === 'val') return { is: 'value', val: found };
  if (flags.includes('STREAM') && pieces > 0) return NOTHING;
  // Overwritten or truncated.
  const refs = found.type === 'valref' ? found.data : [];
  if (refs.length < pieces) return { is: 'end', errnum: ERRNO.EINVAL };
  return refs.length === pieces ? NOTHING : { is: 'pieces', refs: refs.slice(pieces) };
}

export function bringsEnd(watcher: Watcher): boolean {
  return newsOf(watcher).is === 'end';
}

export function bringsValue(watcher: Watcher): boolean {
  return newsOf(watcher).is === 'value';
}

export function bringsPieces(watcher: Watcher): boolean {
  return newsOf(watcher).is === 'pieces';
}

export function bringsNothing(watcher: Watcher): boolean {
  return newsOf(watcher).is === 'nothing';
}

export function passes(watcher: Watcher): Partial<Watcher> {
  const lookups = watcher.lookups.slice(1);
  return isInitial(watcher) ? { lookups, initial_rootseq: versionOf(watcher) } : { lookups };
}

// Responses.

export function respondValue(watcher: Watcher): PartCall {
  const news = newsOf(watcher);
  return respond(watcher.msg, { payload: { val: news.is === 'value' ? news.val : null } });
}

export function sentValue(watcher: Watcher): Partial<Watcher> {
  const news = newsOf(watcher);
  const prev = news.is === 'value' ? news.val : null;
  return { ...passes(watcher), prev, pieces: 1, responses: watcher.responses + 1 };
}

/** Reports the notification and, with the first response, the version at which the watch starts. */
export function tellsValue(watcher: Watcher): Fact[] {
  const news = newsOf(watcher);
  const found = news.is === 'value' ? news.val : null;
  const value = found?.type === 'val' ? found.data : found;
  return tells(watcher, versionOf(watcher), value);
}

/** Returns the version in the oldest lookup's response. */
function versionOf({ lookups }: Watcher): number {
  const answer = foremost(lookups);
  assert(answer !== null && 'rootseq' in answer, 'a lookup has a response before it is processed');
  return answer.rootseq;
}

/** A watch's first lookup counts as a read, even if the key does not exist. */
export function readsNothing(watcher: Watcher): Fact[] {
  const answer = foremost(watcher.lookups);
  const isFirst = watcher.responses === 0 && answer !== null && 'errno' in answer;
  return isFirst ? [reads(watcher, answer.rootseq)] : [];
}

function reads({ key, namespace, msg }: Watcher, version: number): Fact {
  return { fact: 'read', store: namespace, key, version, for: msg.request };
}

function tells(watcher: Watcher, version: number, value: Json): Fact[] {
  const { key, namespace, responses, msg } = watcher;
  const name = watcherOf(msg);
  const watches: Fact = {
    fact: 'watches',
    watcher: name,
    store: namespace,
    keys: { key },
    after: version,
    ...(goesByPieces(watcher) ? { pieces: true } : {}),
  };
  const observed: Fact = {
    fact: 'observed',
    watcher: name,
    key,
    version,
    value,
    response: responses + 1,
  };
  return responses === 0 ? [reads(watcher, version), watches, observed] : [observed];
}

export function loadPieces(watcher: Watcher): PartCall[] {
  const { msg, matchtag } = watcher;
  const load = { topic: 'kvs.load', about: msg.request };
  return refsOf(watcher).map((ref, index) =>
    rpc({ ...load, payload: { ref }, matchtag: matchtag + index + 1 }),
  );
}

function refsOf(watcher: Watcher): readonly Blobref[] {
  const news = newsOf(watcher);
  return news.is === 'pieces' ? news.refs : [];
}

export function loading(watcher: Watcher): Partial<Watcher> {
  const refs = refsOf(watcher);
  const { matchtag, loads, pieces } = watcher;
  const rootseq = versionOf(watcher);
  const prev: TreeObj = { type: 'valref', data: refs };
  const asked = refs.map((_, index) => ({ matchtag: matchtag + index + 1, rootseq, answer: null }));
  return {
    ...passes(watcher),
    matchtag: matchtag + refs.length,
    loads: [...loads, ...asked],
    ...(has(watcher, 'WATCH_FULL', 'WATCH_UNIQ') ? { prev } : {}),
    pieces: pieces + refs.length,
  };
}

export function hasPiece({ loads }: Watcher): boolean {
  return foremost(loads) !== null;
}

export function respondPiece({ msg, loads }: Watcher): PartCall {
  return respond(msg, { payload: { val: foremost(loads) } });
}

export function sentPiece({ loads, responses }: Watcher): Partial<Watcher> {
  return { loads: loads.slice(1), responses: responses + 1 };
}

export function tellsPiece(watcher: Watcher): Fact[] {
  const [piece] = watcher.loads;
  const answer = foremost(watcher.loads);
  assert(piece !== undefined && answer !== null && 'data' in answer, 'the chunk has arrived');
  return tells(watcher, piece.rootseq, answer.data);
}

/** True if the client asked for a sentinel and all initial data, if any, has been sent. */
export function owesSentinel(watcher: Watcher): boolean {
  const { sentinel, loads, initial_rootseq } = watcher;
  const isSent = !isInitial(watcher) && loads.every(({ rootseq }) => rootseq > initial_rootseq);
  return has(watcher, 'WATCH_INITIAL_SENTINEL') && !sentinel && isSent;
}

export function respondSentinel({ msg }: Watcher): PartCall {
  return respond(msg, { payload: { val: null } });
}

export function sentSentinel(): Partial<Watcher> {
  return { sentinel: true };
}

// Ending the watch.

export function respondEnd(watcher: Watcher): PartCall {
  const news = newsOf(watcher);
  return respond(watcher.msg, { errnum: news.is === 'end' ? news.errnum : ERRNO.ENODATA });
}

/** True if a client that only waited for the key has received it. No end response follows. */
export function hasWaited(watcher: Watcher): boolean {
  return watcher.responses > 0 && !has(watcher, 'WATCH', 'STREAM');
}

export function isStreamed(watcher: Watcher): boolean {
  return has(watcher, 'STREAM') && watcher.responses > 0 && watcher.loads.length === 0;
}

/** Ends the watch because it was cancelled or the namespace does not exist. */
export function respondError({ msg }: Watcher, { errnum }: { readonly errnum: number }): PartCall {
  return respond(msg, { errnum });
}

export function reportsEnd({ id }: Watcher): PartCall {
  return { part: 'kvs-watch', type: 'ended', payload: { watcher: id } };
}

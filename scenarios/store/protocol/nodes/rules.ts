/**
 * The store's operations, in the order of `OPERATIONS`. Each rule is atomic: one input produces one
 * reply.
 */
import { assert, unreachable } from '../../../../sim-core/base/assert.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Received, Reply, StoreError, StoreRequest } from './messages.ts';
import { getStream, openStream, type StreamInfo } from './streaming.ts';

/**
 * An entry. Its version counts the writes to its alias (key). wrpme itself has no version numbers.
 */
export type Entry = { readonly content: string; readonly version: number };

/** Initial values by alias. */
export type Contents = Readonly<Record<string, string>>;

export type Server = {
  /** This node's name, used as the `store` of its facts. */
  readonly self: string;
  /** By alias. */
  readonly entries: { readonly [alias: string]: Entry };
  /** The last version of every alias ever written, including removed ones. */
  readonly versions: { readonly [alias: string]: number };
  /** The reply to the current call. It is sent once the entries are on disk. */
  readonly answer: ReplyPayload | null;
  /**
   * Aliases of the entries that are in memory, most recently used last. Only set if memory is
   * limited.
   */
  readonly resident?: readonly string[];
  /** With expiry, the lifetime given by the most recent expiring put. */
  readonly lasts?: Micros;
};

/** A call's effect: its reply, and the new content (null removes the entry, undefined keeps it). */
export interface CallEffect {
  readonly error?: StoreError;
  readonly returns?: string;
  readonly becomes?: string | null;
  readonly opens?: StreamInfo;
}

/** Computes the effect of any call on an existing or missing entry. */
function execute(entry: Entry | undefined, request: StoreRequest): CallEffect {
  switch (request.type) {
    case 'put':
      return entry ? { error: 'alias_already_exists' } : { becomes: request.content };
    case 'get':
      return entry ? { returns: entry.content } : missing;
    case 'update':
      return { becomes: request.content };
    case 'get_update':
      return entry ? { returns: entry.content, becomes: request.content } : missing;
    case 'compare_and_swap':
      return entry ? compareAndSwap(entry, request) : missing;
    case 'remove':
      return entry ? { becomes: null } : missing;
    case 'remove_if':
      return entry ? removeIf(entry, request.comparand) : missing;
    case 'get_remove':
      return entry ? { returns: entry.content, becomes: null } : missing;
    case 'open_stream':
      return entry ? openStream(entry) : missing;
    case 'get_stream':
      return entry ? getStream(entry, request) : missing;
    default:
      return unreachable(request);
  }
}

const missing: CallEffect = { error: 'alias_not_found' };

/**
 * Always returns the original content, whether or not it matches (as in the 2012 manual; later ones
 * differ). The manual has named the mismatch error since 2016. In 2012 a client detected a mismatch
 * from the returned content.
 */
function compareAndSwap(
  entry: Entry,
  { content, comparand }: { readonly content: string; readonly comparand: string },
): CallEffect {
  const original = { returns: entry.content };
  const matches = entry.content === comparand;
  return matches ? { ...original, becomes: content } : { ...original, error: 'unmatched_content' };
}

/** `remove_if`, added in version 1.0.0. Compares and removes in one atomic step. */
function removeIf(entry: Entry, comparand: string): CallEffect {
  return entry.content === comparand ? { becomes: null } : { error: 'unmatched_content' };
}

// The server's state machine handles every call with the next three rules.

/** Returns the facts about a call, before it is applied. */
export function callFacts(server: Server, request: Received<StoreRequest>): readonly Fact[] {
  const { becomes, returns, opens, error } = outcome(server, request);
  const key = request.alias;
  // A "not found" reply also counts as a read.
  const isRead = (returns ?? opens) !== undefined || error === 'alias_not_found';
  const read: Fact[] = isRead
    ? [{ fact: 'read', key, version: getVersion(server.versions, key) }]
    : [];
  const executed: Fact = { fact: 'executed', request: request.request };
  if (becomes === undefined) return [executed, ...read];
  const value: Json = becomes;
  const version = getVersion(server.versions, key) + 1;
  return [executed, ...read, { fact: 'committed', store: server.self, key, version, value }];
}

/** Applies a call to its entry and stores the reply, computed from the previous content. */
export function apply(server: Server, request: Received<StoreRequest>): Partial<Server> {
  const { becomes, error, returns, opens } = outcome(server, request);
  const opened = opens ? { opened: opens } : {};
  const answer = { error: error ?? null, content: returns ?? null, ...opened };
  if (becomes === undefined) return { answer };
  const version = getVersion(server.versions, request.alias) + 1;
  const { [request.alias]: _before, ...others } = server.entries;
  return {
    entries:
      becomes === null ? others : { ...others, [request.alias]: { content: becomes, version } },
    versions: { ...server.versions, [request.alias]: version },
    answer,
  };
}

export function sendReply(server: Server): { type: 'reply'; payload: ReplyPayload } {
  assert(server.answer !== null, 'a call must be executed before its reply is sent');
  return { type: 'reply', payload: server.answer };
}

type ReplyPayload = Omit<Reply, 'type'>;

/** True if the call writes or removes its entry. */
export function changes(server: Server, request: StoreRequest): boolean {
  return outcome(server, request).becomes !== undefined;
}

/** Computes the effect that a call would have now. */
export function outcome({ entries }: Server, request: StoreRequest): CallEffect {
  return execute(getRow(entries, request.alias), request);
}

/** Returns 0 for an alias that was never written. */
export function getVersion(versions: Server['versions'], alias: string): number {
  return getRow(versions, alias) ?? 0;
}

/** Looks up own properties only, because an alias may be named like `constructor`. */
export function getRow<Row>(
  table: { readonly [alias: string]: Row },
  alias: string,
): Row | undefined {
  return Object.hasOwn(table, alias) ? table[alias] : undefined;
}

/** Returns a copy of the table without the given rows. */
export function without<Row>(
  table: { readonly [name: string]: Row },
  names: readonly string[],
): { readonly [name: string]: Row } {
  return Object.fromEntries(Object.entries(table).filter(([name]) => !names.includes(name)));
}

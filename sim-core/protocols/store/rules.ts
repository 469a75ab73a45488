/**
 * What the store does, call by call, in the order of `OPERATIONS`.
 * Each rule is atomic: one input, one answer.
 */
import { assert, unreachable } from '../../base/assert.ts';
import type { Json } from '../../base/json.ts';
import type { Micros } from '../../base/time.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { Answerable, Reply, StoreError, StoreRequest } from './messages.ts';
import { getStream, openStream, type StreamOpened } from './streaming.ts';

/**
 * An entry. Its version counts the writes to its alias; the product has no such number, ours does.
 */
export type Entry = { readonly content: string; readonly version: number };

/** What the entries hold at first, by alias. */
export type Contents = Readonly<Record<string, string>>;

export type Server = {
  /** The node that this is: the store of its facts. */
  readonly self: string;
  /** By alias. */
  readonly entries: { readonly [alias: string]: Entry };
  /** The last version of every alias that was ever written, removed ones included. */
  readonly versions: { readonly [alias: string]: number };
  /** To the current call; it goes out when the disk has the entries. */
  readonly answer: Answer | null;
  /** Where memory is short: entries that are in it, the one that was used last at the end. */
  readonly resident?: readonly string[];
  /** Where entries expire: how long the last one that is to was given. */
  readonly lasts?: Micros;
};

/**
 * What a call does: the answer, and the entry's new content (null removes it, undefined keeps it).
 */
export interface Done {
  readonly error?: StoreError;
  readonly returns?: string;
  readonly becomes?: string | null;
  readonly opens?: StreamOpened;
}

/** One switch for all calls: what each does to an entry that is there, or is not. */
function carryOut(entry: Entry | undefined, request: StoreRequest): Done {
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

const missing: Done = { error: 'alias_not_found' };

/**
 * Always returns the original content, matched or not (the manual of 2012; later ones differ). The
 * manual names the error for a mismatch since 2016; in 2012 the content that came back said it.
 */
function compareAndSwap(
  entry: Entry,
  { content, comparand }: { readonly content: string; readonly comparand: string },
): Done {
  const original = { returns: entry.content };
  const matches = entry.content === comparand;
  return matches ? { ...original, becomes: content } : { ...original, error: 'unmatched_content' };
}

/** Since 1.0.0: one atomic step, so no other call changes the entry in between. */
function removeIf(entry: Entry, comparand: string): Done {
  return entry.content === comparand ? { becomes: null } : { error: 'unmatched_content' };
}

// The server's chart takes every call with these three.

/** States what the call does, before it is applied. */
export function stated(server: Server, request: Answerable<StoreRequest>): readonly Fact[] {
  const { becomes, returns, opens, error } = outcome(server, request);
  const key = request.alias;
  // A client that is told that there is no entry has read that, too.
  const isRead = (returns ?? opens) !== undefined || error === 'alias_not_found';
  const read: Fact[] = isRead
    ? [{ fact: 'read', key, version: versionOf(server.versions, key) }]
    : [];
  const executed: Fact = { fact: 'executed', request: request.request };
  if (becomes === undefined) return [executed, ...read];
  const value: Json = becomes;
  const version = versionOf(server.versions, key) + 1;
  return [executed, ...read, { fact: 'committed', store: server.self, key, version, value }];
}

/** Changes the entry, and keeps what is to be answered of it as it was. */
export function apply(server: Server, request: Answerable<StoreRequest>): Partial<Server> {
  const { becomes, error, returns, opens } = outcome(server, request);
  const opened = opens ? { opened: opens } : {};
  const answer = { error: error ?? null, content: returns ?? null, ...opened };
  if (becomes === undefined) return { answer };
  const version = versionOf(server.versions, request.alias) + 1;
  const { [request.alias]: _before, ...others } = server.entries;
  return {
    entries:
      becomes === null ? others : { ...others, [request.alias]: { content: becomes, version } },
    versions: { ...server.versions, [request.alias]: version },
    answer,
  };
}

export function answer(server: Server): { type: 'reply'; payload: Answer } {
  assert(server.answer !== null, 'a call is answered once it is carried out');
  return { type: 'reply', payload: server.answer };
}

type Answer = Omit<Reply, 'type'>;

/** Whether a call leaves its entry another one, or removes it. */
export function changes(server: Server, request: StoreRequest): boolean {
  return outcome(server, request).becomes !== undefined;
}

/** What a call would do, now. */
export function outcome({ entries }: Server, request: StoreRequest): Done {
  return carryOut(rowOf(entries, request.alias), request);
}

/** None: it was never written. */
export function versionOf(versions: Server['versions'], alias: string): number {
  return rowOf(versions, alias) ?? 0;
}

/** An alias may be called like something that every object has. */
export function rowOf<Row>(
  table: { readonly [alias: string]: Row },
  alias: string,
): Row | undefined {
  return Object.hasOwn(table, alias) ? table[alias] : undefined;
}

/** A table without some of its rows. */
export function without<Row>(
  table: { readonly [name: string]: Row },
  names: readonly string[],
): { readonly [name: string]: Row } {
  return Object.fromEntries(Object.entries(table).filter(([name]) => !names.includes(name)));
}

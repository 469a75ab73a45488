/**
 * Durability modes, which differ in the order of the disk sync and the reply.
 *
 *     --sync         write ......... sync, reply       acknowledged writes survive a power failure
 *     write cache    write, reply .......... sync      they may be lost
 *     --transient    write, reply                      nothing survives
 *
 * The manual describes the first two. "Persistence" says that the persistence layer has fully
 * acknowledged a put or update once it has been processed. The daemon's page says "when an user
 * requests ends, the data may or may not be persisted on the disk yet", unless the daemon was
 * started with `--sync`.
 *
 * A daemon with little memory evicts entries. "Since entries are persisted to disk as they are
 * added, an eviction cannot result in the entry being inaccessible": the entry is "paged in" on
 * demand. In transient mode "evicted entries will be lost" ("Persistence").
 */
import { compareNames } from '../../../../sim-core/base/names.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Received, StoreRequest } from './messages.ts';
import { changes, outcome, without, type Server } from './rules.ts';

/** A daemon's storage options. */
export interface StorageOptions {
  /**
   * If omitted, the daemon persists before every reply. It does so for reads too, where persisting
   * costs nothing.
   */
  readonly disk?: 'sync' | 'write cache' | 'transient';
  /**
   * Memory for aliases and contents, in bytes (`--limiter-max-bytes`). A single entry that needs
   * more is rejected: "you need to ensure you have enough free memory to allocate it at least once"
   * (C API).
   */
  readonly room?: number;
  /** True if a put can give its entry a lifetime. */
  readonly expiry?: boolean;
}

/** True for calls that need no disk write. */
export function changesNothing(server: Server, request: Received<StoreRequest>): boolean {
  return !changes(server, request);
}

/** Creates a guard that is true if the entry would not fit even after evicting all others. */
export function isTooLargeFor(room: number) {
  function isTooLarge(server: Server, request: Received<StoreRequest>): boolean {
    const { becomes } = outcome(server, request);
    return typeof becomes === 'string' && room < request.alias.length + becomes.length;
  }
  return isTooLarge;
}

/**
 * Creates a rule that keeps the current call's entry in memory and evicts other entries until it
 * fits. wrpme chooses what to evict by "statistics and probability". This model evicts the least
 * recently used entry.
 */
export function evictFrom({ room = Infinity, disk }: StorageOptions) {
  function evict(server: Server, { alias }: StoreRequest): Partial<Server> {
    const { entries, resident = Object.keys(entries).sort(compareNames) } = server;
    const others = resident.filter((name) => name !== alias);
    const used = Object.hasOwn(entries, alias) ? [...others, alias] : others;
    const stays = used.filter((_, index) => countBytes(entries, used.slice(index)) <= room);
    if (disk !== 'transient') return { resident: stays };
    const lost = used.filter((name) => !stays.includes(name));
    return {
      resident: stays,
      entries: without(entries, lost),
      versions: without(server.versions, lost),
    };
  }
  return evict;
}

function countBytes(entries: Server['entries'], aliases: readonly string[]): number {
  const sizes = aliases.map((alias) => alias.length + (entries[alias]?.content.length ?? 0));
  return sizes.reduce((sum, size) => sum + size, 0);
}

/** Records that the request was executed, although it had no effect. */
export function executedWithoutEffect(_server: Server, { request }: Received<StoreRequest>): Fact {
  return { fact: 'executed', request };
}

export function outOfMemory(): Partial<Server> {
  return { answer: { error: 'no_memory', content: null } };
}

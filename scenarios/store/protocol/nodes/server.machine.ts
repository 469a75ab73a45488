/**
 * The `wrpmed` daemon, a server that owns every entry. It receives a call, executes it and replies,
 * and is always ready for the next.
 *
 *            any call
 *   serving ----------> serving      record facts, write, reply
 *
 * A call is one step and therefore atomic, so no client sees it half done. The reply is sent once
 * the entries are on disk: "once the server replies, the request has been fully carried on"
 * (manual, "Concurrency", Guarantees). `durability.ts` describes daemons that reply earlier. While
 * it waits for the disk, the daemon serves calls for other entries (`getLockedEntries`).
 */
import {
  defineMachine,
  fact,
  persist,
  reply,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Locks, PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type { Input } from '../../../../sim-core/kernel/parts/stepper.ts';
import * as durability from './durability.ts';
import { expires, withExpiry } from './expiry.ts';
import { beforeCalls, betweenNodes, type ShardSettings } from './hive-server.ts';
import { OPERATIONS, type Received, type OperationName, type StoreRequest } from './messages.ts';
import * as rules from './rules.ts';
import * as shard from './shard.ts';

const daemon = defineMachine<rules.Server, Received<StoreRequest>>()();

/** @param hive if omitted, the server is standalone and owns every entry */
export function serverMachine(
  contents: rules.Contents,
  storage: durability.StorageOptions = {},
  hive?: ShardSettings,
) {
  const own = storage.expiry ? withExpiry(callTransitions(storage)) : callTransitions(storage);
  const first = (operation: OperationName) => (hive ? beforeCalls(hive, operation) : []);
  return daemon.createMachine({
    id: 'store',
    context: ({ input }) => ({
      ...initialServer(contents, input),
      ...(hive ? shard.initialShard(hive, contents, input) : {}),
    }),
    initial: 'serving',
    states: {
      serving: {
        on: Object.fromEntries([
          ...OPERATIONS.map((operation) => [operation, [...first(operation), ...own]]),
          ...Object.entries(storage.expiry ? expires : {}),
          ...Object.entries(hive ? { ...betweenNodes(hive), stopped: 'stopped' } : {}),
        ]),
      },
      // The node has left its hive and no longer replies.
      ...(hive ? { stopped: {} } : {}),
    },
  });
}

/**
 * Transitions shared by all calls. The rules define a call's effect, and the storage options define
 * when its reply is sent (`durability.ts`).
 */
function callTransitions(storage: durability.StorageOptions) {
  const { disk, room = Infinity } = storage;
  const evict = room === Infinity ? [] : [update(durability.evictFrom(storage))];
  const write = [fact(rules.callFacts), update(rules.apply), ...evict];
  const synced = { actions: [...write, persist(), reply(rules.sendReply)] };
  const cached = { actions: [...write, reply(rules.sendReply), persist()] };
  const transient = { actions: [...write, reply(rules.sendReply)] };
  const read = {
    guard: when(durability.changesNothing),
    actions: [...write, reply(rules.sendReply)],
  };
  const isTooLarge = durability.isTooLargeFor(room);
  const rejected = {
    guard: when(isTooLarge),
    actions: [
      fact(durability.executedWithoutEffect),
      update(durability.outOfMemory),
      reply(rules.sendReply),
    ],
  };
  const first = room === Infinity ? [] : [rejected];
  if (disk === undefined) return [...first, synced];
  return [...first, read, { sync: synced, 'write cache': cached, transient }[disk]];
}

/**
 * Returns the entries that an input locks until its writes are on disk. The daemon is "heavily
 * multithreaded" and makes "sure that requests do not conflict with each other" (manual,
 * "Concurrency", Server). An entry can have many readers or one writer at a time.
 */
export function getLockedEntries(input: Input): Locks {
  const { alias, entries, versions } = input;
  if (LOCKS_ALL_ENTRIES.includes(input.type)) return 'all';
  if (typeof alias === 'string') return [alias];
  if (input.type === 'expiry') return [String(input['key'])];
  // Replicas from other nodes, and their acknowledgements.
  return Object.keys((entries ?? versions ?? {}) as object);
}

/** Inputs of a hive node that name no entry and may write any. */
const LOCKS_ALL_ENTRIES: readonly string[] = ['remove_all', 'placed', 'migrate', 'migrated'];

/** Restores from disk, or loads `contents` on the first start or if the disk is empty. */
function initialServer(contents: rules.Contents, { self, restored }: PartInput): rules.Server {
  const disk = (restored ?? {}) as Partial<Pick<rules.Server, 'entries' | 'versions'>>;
  const loaded = Object.entries(contents).map(
    ([alias, content]) => [alias, { content, version: 1 }] as const,
  );
  return {
    self: self.node,
    entries: disk.entries ?? Object.fromEntries(loaded),
    versions: disk.versions ?? Object.fromEntries(loaded.map(([alias]) => [alias, 1])),
    answer: null,
  };
}

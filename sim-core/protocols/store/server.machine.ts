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
 * it waits for the disk, the daemon serves calls for other entries (`entriesOf`).
 */
import { chartOf, fact, persist, reply, update, when } from '../../kernel/chart.ts';
import type { Locks, PartInput } from '../../kernel/part.ts';
import type { Input } from '../../kernel/stepper.ts';
import * as durability from './durability.ts';
import { expires, expiring } from './expiry.ts';
import { beforeCalls, betweenNodes, type ShardSettings } from './hive-server.ts';
import { OPERATIONS, type Answerable, type OperationName, type StoreRequest } from './messages.ts';
import * as rules from './rules.ts';
import * as shard from './shard.ts';

const daemon = chartOf<rules.Server, Answerable<StoreRequest>>()();

/** @param hive if omitted, the server is standalone and owns every entry */
export function serverChart(
  contents: rules.Contents,
  care: durability.Care = {},
  hive?: ShardSettings,
) {
  const own = care.expiry ? expiring(carriedOut(care)) : carriedOut(care);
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
          ...Object.entries(care.expiry ? expires : {}),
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
function carriedOut(care: durability.Care) {
  const { disk, room = Infinity } = care;
  const evict = room === Infinity ? [] : [update(durability.evictFrom(care))];
  const write = [fact(rules.stated), update(rules.apply), ...evict];
  const synced = { actions: [...write, persist(), reply(rules.answer)] };
  const cached = { actions: [...write, reply(rules.answer), persist()] };
  const transient = { actions: [...write, reply(rules.answer)] };
  const read = {
    guard: when(durability.changesNothing),
    actions: [...write, reply(rules.answer)],
  };
  const isTooLarge = durability.isTooLargeFor(room);
  const refused = {
    guard: when(isTooLarge),
    actions: [fact(durability.tried), update(durability.outOfMemory), reply(rules.answer)],
  };
  const first = room === Infinity ? [] : [refused];
  if (disk === undefined) return [...first, synced];
  return [...first, read, { sync: synced, 'write cache': cached, transient }[disk]];
}

/**
 * Returns the entries that an input locks until its writes are on disk. The daemon is "heavily
 * multithreaded" and makes "sure that requests do not conflict with each other" (manual,
 * "Concurrency", Server). An entry can have many readers or one writer at a time.
 */
export function entriesOf(input: Input): Locks {
  const { alias, entries, versions } = input;
  if (OF_ALL_ENTRIES.includes(input.type)) return 'all';
  if (typeof alias === 'string') return [alias];
  if (input.type === 'expiry') return [String(input['key'])];
  // Replicas from other nodes, and their acknowledgements.
  return Object.keys((entries ?? versions ?? {}) as object);
}

/** Inputs of a hive node that name no entry and may write any. */
const OF_ALL_ENTRIES: readonly string[] = ['remove_all', 'placed', 'migrate', 'migrated'];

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

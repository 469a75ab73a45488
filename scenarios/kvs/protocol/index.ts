/**
 * Flux's key-value store: the modules `kvs` and `kvs-watch` on every rank, and the client API.
 * Follows flux-core, RFC 10 and RFC 11.
 *
 * Not modelled: `symlink` and `READLINK`, `hdir` (which Flux never creates), `TXN_COMPACT`,
 * `checkpoint-period`, `kvs.disconnect`, the owners of namespaces, and the eviction of unused
 * objects and namespaces. flux-core calls EOPNOTSUPP by its other name, ENOTSUP.
 */
import type { AnyStateMachine } from 'xstate';
import type { Range } from '../../../sim-core/base/random/integers.ts';
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import { definePart, type Part } from '../../../sim-core/kernel/parts/part.ts';
import { put } from './nodes/calls.ts';
import { createFollowerMachine, createLeaderMachine, type KvsInit } from './nodes/kvs.machine.ts';
import { PRIMARY } from './nodes/messages.ts';
import { applyOps, unroll } from './nodes/transaction.ts';
import { EMPTY_DIR, type Cache } from './nodes/treeobj.ts';
import { createKvsWatchMachine, createWatcherMachine } from './nodes/watch.machine.ts';

export * as kvs from './nodes/calls.ts';
export { diary } from './programs/diary.ts';
export { agentModule, operator, worker, type Announcement } from './programs/maintenance.ts';
export type { WatchFlag } from './nodes/watch-messages.ts';

export interface KvsOptions {
  /** Initial contents of the primary namespace, by key. Default: empty. */
  readonly contents?: Readonly<Record<string, string>>;
  /**
   * Additional namespaces that may be created. The state machines accept no events for unlisted
   * namespaces. Default: none.
   */
  readonly namespaces?: readonly string[];
  /** True if rank 0 merges adjacent transactions (`transaction-merge`). Default: true. */
  readonly merges?: boolean;
  /**
   * True if the transactions of a failed batch are retried one by one. Default: true, as in
   * flux-core.
   */
  readonly fallsBack?: boolean;
  /** Time that rank 0 takes to store a transaction or a merged batch. Default: 0. */
  readonly busy?: Range;
  /**
   * True if a rank responds to a commit before it adopts the new root, and so returns the previous
   * version. Default: true, as in flux-core.
   */
  readonly answersFirst?: boolean;
  /** True if followers start with the initial objects in their caches. Default: true. */
  readonly warm?: boolean;
  /**
   * True if a watch starts from the root cached by `kvs-watch`, as it did until 2018. Default:
   * false.
   */
  readonly watchesOwnRoot?: boolean;
  /** Delay with which `kvs-watch` receives a new root, relative to `kvs`. Default: 0. */
  readonly watchBehind?: Range;
}

/** Creates a rank's modules, for `fluxInstance`. */
export function kvsModules(rank: number, options: KvsOptions = {}): readonly Part[] {
  const { merges = true, fallsBack = true, answersFirst = true, warm = true } = options;
  const { busy, watchesOwnRoot = false, watchBehind } = options;
  const namespaces = [PRIMARY, ...(options.namespaces ?? [])];
  const { rootref, cache } = createInitialTree(options.contents ?? {});
  const storesSlowly = rank === 0 && busy !== undefined;
  const settings = {
    namespaces,
    merges,
    fallsBack,
    answersFirst,
    ...(storesSlowly ? { storesSlowly } : {}),
  };
  const machine =
    rank === 0
      ? memoizeMachine('leader', settings, createLeaderMachine)
      : memoizeMachine('follower', settings, createFollowerMachine);
  const init: KvsInit = {
    rank,
    primary: { rootseq: 0, rootref },
    cache: rank === 0 || warm ? cache : {},
  };
  const kvs = definePart({
    name: 'kvs',
    machine,
    options: init,
    timers:
      rank === 0
        ? { check: { low: 0, high: 0 }, store: busy ?? { low: 0, high: 0 } }
        : { subscribed: SUBSCRIBE_DELAY },
    durable: rank === 0 ? ['namespaces', 'cache'] : [],
  });
  const watchSettings = { namespaces, isBehind: watchBehind !== undefined };
  const watch = definePart({
    name: 'kvs-watch',
    machine: memoizeMachine('watch', watchSettings, createKvsWatchMachine),
    timers: { behind: watchBehind ?? { low: 0, high: 0 } },
    durable: [],
  });
  const watcher = definePart({
    name: 'watcher',
    machine: memoizeMachine('watcher', watchesOwnRoot, createWatcherMachine),
    instances: true,
    timers: {},
    durable: [],
  });
  return [kvs, watch, watcher];
}

/**
 * Time that a module takes to subscribe at its broker. It equals the latency of a local message.
 */
const SUBSCRIBE_DELAY: Range = { low: 100, high: 300 };

const machines = new Map<string, AnyStateMachine>();

/**
 * Memoizes a state machine by its settings. Creating a machine costs more than many simulation
 * steps, and a scenario rebuilds its nodes for every run.
 */
function memoizeMachine<Settings extends Json>(
  name: string,
  settings: Settings,
  make: (settings: Settings) => AnyStateMachine,
): AnyStateMachine {
  const key = `${name} ${canonical(settings)}`;
  const machine = machines.get(key) ?? make(settings);
  machines.set(key, machine);
  return machine;
}

function createInitialTree(contents: Readonly<Record<string, string>>) {
  const ops = Object.entries(contents).map(([key, value]) => put(key, value));
  const applied = applyOps({}, EMPTY_DIR, ops);
  const { newroot, stored } = unroll('rootcpy' in applied ? applied.rootcpy : EMPTY_DIR, []);
  return { rootref: newroot, cache: stored satisfies Cache };
}

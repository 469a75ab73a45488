/**
 * Flux's key-value store: the modules `kvs` and `kvs-watch` of every rank, and the calls of its
 * clients. After flux-core, and RFC 10 and 11.
 */
import type { AnyStateMachine } from 'xstate';
import type { Range } from '../../base/integers.ts';
import { canonical, type Json } from '../../base/json.ts';
import { definePart, type Part } from '../../kernel/part.ts';
import { put } from './calls.ts';
import { followerChart, leaderChart, type KvsPlace } from './kvs.machine.ts';
import { PRIMARY } from './messages.ts';
import { applyOps, unroll } from './transaction.ts';
import { EMPTY, type Cache } from './treeobj.ts';
import { kvsWatchChart, watcherChart } from './watch.machine.ts';

export * as kvs from './calls.ts';
export { diary } from './programs/diary.ts';
export { agentModule, operator, worker, type Announcement } from './programs/maintenance.ts';
export type { WatchFlag } from './watch-messages.ts';

export interface KvsOptions {
  /** What the primary namespace holds at first, by key. Usual: nothing. */
  readonly contents?: Readonly<Record<string, string>>;
  /**
   * Namespaces that may be created, besides the primary one: charts take no events of others.
   * Usual: none.
   */
  readonly namespaces?: readonly string[];
  /** Whether rank 0 does neighbouring transactions as one (`transaction-merge`). Usual: true. */
  readonly merges?: boolean;
  /**
   * Whether the transactions of a batch that has failed are done one by one. Usual: true, as built.
   */
  readonly fallsBack?: boolean;
  /** How long rank 0 takes to store a transaction, merged ones as one. Usual: no time. */
  readonly busy?: Range;
  /**
   * Whether a rank answers a commit before it adopts the new root, and so with the version before
   * it. Usual: true, as built.
   */
  readonly answersFirst?: boolean;
  /** Whether followers have the objects of the contents. Usual: true. */
  readonly warm?: boolean;
  /** Whether `kvs-watch` begins with its own root, as it did until 2018. Usual: false. */
  readonly watchesOwnRoot?: boolean;
  /** How much later than `kvs` the module `kvs-watch` hears of a new root. Usual: no time. */
  readonly watchBehind?: Range;
}

/** What a rank loads: for `fluxInstance`. */
export function kvsModules(rank: number, options: KvsOptions = {}): readonly Part[] {
  const { merges = true, fallsBack = true, answersFirst = true, warm = true } = options;
  const { busy, watchesOwnRoot = false, watchBehind } = options;
  const namespaces = [PRIMARY, ...(options.namespaces ?? [])];
  const { rootref, cache } = filledWith(options.contents ?? {});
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
      ? shared('leader', settings, leaderChart)
      : shared('follower', settings, followerChart);
  const place: KvsPlace = {
    rank,
    primary: { rootseq: 0, rootref },
    cache: rank === 0 || warm ? cache : {},
  };
  const kvs = definePart({
    name: 'kvs',
    machine,
    options: place,
    timers:
      rank === 0
        ? { check: { low: 0, high: 0 }, store: busy ?? { low: 0, high: 0 } }
        : { subscribed: SUBSCRIBING },
    durable: rank === 0 ? ['namespaces', 'cache'] : [],
  });
  const watchSettings = { namespaces, isBehind: watchBehind !== undefined };
  const watch = definePart({
    name: 'kvs-watch',
    machine: shared('watch', watchSettings, kvsWatchChart),
    timers: { behind: watchBehind ?? { low: 0, high: 0 } },
    durable: [],
  });
  const watcher = definePart({
    name: 'watcher',
    machine: shared('watcher', watchesOwnRoot, watcherChart),
    instances: true,
    timers: {},
    durable: [],
  });
  return [kvs, watch, watcher];
}

/** A module asks its broker for events: as quick as a message within a machine. */
const SUBSCRIBING: Range = { low: 100, high: 300 };

const charts = new Map<string, AnyStateMachine>();

/**
 * A chart, made once for each set of settings: making one costs more than many steps, and a
 * scenario makes its nodes anew for every run.
 */
function shared<Settings extends Json>(
  name: string,
  settings: Settings,
  make: (settings: Settings) => AnyStateMachine,
): AnyStateMachine {
  const key = `${name} ${canonical(settings)}`;
  const known = charts.get(key) ?? make(settings);
  charts.set(key, known);
  return known;
}

function filledWith(contents: Readonly<Record<string, string>>) {
  const ops = Object.entries(contents).map(([key, value]) => put(key, value));
  const applied = applyOps({}, EMPTY, ops);
  const { newroot, stored } = unroll('rootcpy' in applied ? applied.rootcpy : EMPTY, []);
  return { rootref: newroot, cache: stored satisfies Cache };
}

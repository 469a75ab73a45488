/**
 * State machines of the `kvs` module (`kvs.c`), which runs on every rank. It serves clients from
 * the rank's cache and fetches missing data from the parent. Commits go to rank 0 and come back as
 * an event with the new root.
 *
 * A follower has only one state. Rank 0 also processes transactions. On each reactor iteration
 * (`check`) it takes the first ones from the queue, and merges them if it can.
 *
 *   prepare --> check --> INIT --> LOAD_ROOT --> APPLY_OPS --> STORE --> GENERATE_KEYS
 *      ^                   |           |             |                     ^       |
 *      |                   |           +-- no ops ---|---------------------+       |
 *      +----- ERROR <------+-------------------------+                             v
 *      +----- FINISHED <------------------------------------------ (SYNC_CHECKPOINT)
 *
 * The names in capitals are flux-core's transaction states (`KVSTXN_STATE_…`). Rank 0 has every
 * object in memory, so no transaction waits for an object.
 */
import { call, chartOf, fact, persist, setTimer, update, when } from '../../kernel/chart.ts';
import type { PartInput } from '../../kernel/part.ts';
import * as leading from './leading.ts';
import { PRIMARY, type KvsInput, type Setroot, type Version } from './messages.ts';
import * as objects from './objects.ts';
import * as rules from './rules.ts';
import * as waiting from './wait-version.ts';
import type { Kvs } from './rules.ts';
import type { Cache } from './treeobj.ts';

/** Startup input of a rank. */
export type KvsPlace = {
  readonly rank: number;
  /** Initial version of the primary namespace. `cache` has this rank's objects of it. */
  readonly primary: Version;
  readonly cache: Cache;
};

/** Settings that are shared by all ranks and determine the state machines. */
export type KvsSettings = {
  /** All namespaces that may ever exist, since a state machine must name every event it accepts. */
  readonly namespaces: readonly string[];
  /** Rank 0: true if adjacent transactions are merged. */
  readonly merges: boolean;
  /** Rank 0: true if a failed batch is retried one transaction at a time. */
  readonly fallsBack: boolean;
  /** True if a rank responds to a commit before it adopts the new root, as in flux-core. */
  readonly answersFirst: boolean;
  /** Rank 0: true if storing a transaction's objects takes time. */
  readonly storesSlowly?: boolean;
};

const kvs = chartOf<Kvs, KvsInput>()('check', 'store');

const noSymlinks = { guard: when(rules.hasSymlink), actions: call(rules.refuseSymlink) };

export function followerChart(settings: KvsSettings) {
  const unknown = {
    guard: when(rules.isUnknown),
    actions: [call(rules.askForRoot), update(rules.awaitRoot)],
  };
  const missing = {
    guard: when(objects.lacksObjects),
    actions: [call(objects.load), update(objects.awaitObjects)],
  };
  const passOn = [unknown, noSymlinks, { actions: [call(rules.relay), update(rules.park)] }];
  return kvs.createMachine({
    id: 'kvs',
    context: ({ input }) => initialKvs(input),
    entry: call(rules.listenToAll),
    initial: 'following',
    states: { following: {} },
    on: {
      ...requests(unknown, missing),
      ...events(settings),
      'kvs.commit': passOn,
      'kvs.fence': passOn,
      response: [
        { guard: when(rules.isError), actions: [call(rules.fail), update(rules.forget)] },
        {
          guard: when(objects.isObject),
          actions: [update(objects.keep), call(rules.resume), update(rules.forget)],
        },
        {
          // Requests waiting for the root resume once the rank has subscribed
          // (`getroot_completion`).
          guard: when(rules.isRoot),
          actions: [update(rules.keepRoot), setTimer(rules.subscribing)],
        },
      ],
      subscribed: {
        actions: [
          call(rules.listen),
          update(rules.learnRoot),
          call(rules.resume),
          update(rules.forget),
        ],
      },
    },
  });
}

export function leaderChart(settings: KvsSettings) {
  const unknown = { guard: when(rules.isUnknown), actions: call(rules.refuseUnknown) };
  const missing = { guard: when(objects.lacksObjects), actions: call(objects.refuseAbsent) };
  const takeIn = [
    noSymlinks,
    { guard: when(leading.isFaulty), actions: call(leading.refuseOwn) },
    { actions: [update(leading.queueOwn), update(rules.park)] },
  ];
  const relayed = [
    { guard: when(leading.isFaulty), actions: call(leading.refuseRelayed) },
    { actions: update(leading.queue) },
  ];
  return kvs.createMachine({
    id: 'kvs',
    context: ({ input }) => initialKvs(input),
    entry: call(rules.listenToAll),
    initial: 'prepare',
    states: {
      prepare: { always: { guard: when(leading.hasWork), target: 'check' } },
      check: {
        after: {
          // The namespace and its queued transactions may have been removed meanwhile.
          check: [{ guard: when(leading.hasWork), target: 'INIT' }, { target: 'prepare' }],
        },
      },
      ...applying(settings),
      ...done,
      ERROR: kvs.createStateConfig({ always: settings.fallsBack ? [parting, failing] : failing }),
    },
    on: {
      ...requests(unknown, missing),
      ...events(settings),
      'kvs.commit': takeIn,
      'kvs.fence': takeIn,
      'kvs.relaycommit': relayed,
      'kvs.relayfence': relayed,
      ...(settings.namespaces.length > 1 ? ofNamespaces : {}),
    },
  });
}

/** Creates the states from dequeuing transactions to storing the new root. */
function applying({ merges, storesSlowly = false }: KvsSettings) {
  const stored = [
    { guard: when(leading.isDropped), target: 'prepare' },
    { target: 'GENERATE_KEYS' },
  ] as const;
  return {
    INIT: kvs.createStateConfig({
      entry: update(merges ? leading.takeUpMerged : leading.takeUp),
      always: [
        { guard: when(leading.isRefused), target: 'ERROR', actions: update(leading.refuse) },
        'LOAD_ROOT',
      ],
    }),
    LOAD_ROOT: kvs.createStateConfig({
      entry: update(leading.loadRoot),
      always: [{ guard: when(leading.hasOps), target: 'APPLY_OPS' }, 'GENERATE_KEYS'],
    }),
    APPLY_OPS: kvs.createStateConfig({
      entry: update(leading.apply),
      always: [{ guard: when(leading.hasFailed), target: 'ERROR' }, 'STORE'],
    }),
    // Only the transaction waits (`kvstxn_apply`, `stall`). Lookups are served from the old root.
    STORE: kvs.createStateConfig({
      entry: update(leading.store),
      ...(storesSlowly ? { after: { store: stored } } : { always: 'GENERATE_KEYS' }),
    }),
  };
}

/** States from the stored root to its announcement. */
const done = {
  GENERATE_KEYS: kvs.createStateConfig({
    always: [{ guard: when(leading.wantsCheckpoint), target: 'SYNC_CHECKPOINT' }, 'FINISHED'],
  }),
  // The root is persisted before it is announced to other ranks.
  SYNC_CHECKPOINT: kvs.createStateConfig({ entry: persist(), always: 'FINISHED' }),
  FINISHED: kvs.createStateConfig({
    entry: [
      fact(leading.commits),
      fact(leading.adopts),
      update(leading.adopt),
      call(leading.announce),
      call(leading.wake),
      update(leading.forgetWoken),
      update(leading.finish),
    ],
    always: 'prepare',
  }),
};

const parting = {
  guard: when(leading.isMerged),
  target: 'prepare',
  actions: update(leading.part),
};

/** No version is created, and each client in the batch gets the error. */
const failing = {
  target: 'prepare',
  actions: [call(leading.announceError), update(leading.finish)],
};

const ofNamespaces = {
  'kvs.namespace-create': [
    { guard: when(leading.exists), actions: call(leading.refuseDuplicate) },
    { actions: [update(leading.create), call(leading.announceCreated), call(rules.acknowledge)] },
  ],
  'kvs.namespace-remove': [
    { guard: when(leading.isPrimary), actions: call(leading.refusePrimary) },
    { actions: [call(leading.announceRemoved), call(rules.acknowledge)] },
  ],
};

/**
 * Request handlers of every rank. Leader and followers differ if a namespace or object is missing.
 */
function requests<Unknown, Missing>(unknown: Unknown, missing: Missing) {
  const reads = { actions: [fact(objects.reads), call(objects.answerLookup)] };
  return {
    'kvs.lookup': [unknown, missing, reads],
    'kvs.lookup-plus': [unknown, missing, { actions: call(objects.answerLookupPlus) }],
    'kvs.getroot': [unknown, { actions: [fact(waiting.readsVersion), call(rules.getroot)] }],
    'kvs.wait-version': [
      unknown,
      {
        guard: when(waiting.hasVersion),
        actions: [fact(waiting.readsVersion), call(waiting.answerVersion)],
      },
      { actions: update(waiting.awaitVersion) },
    ],
    'kvs.load': [missing, { actions: call(objects.answerLoad) }],
    'kvs.setroot-pause': [unknown, { actions: [update(rules.pause), call(rules.acknowledge)] }],
    'kvs.setroot-unpause': [
      unknown,
      { actions: [call(rules.takeHeldBack), update(rules.unpause), call(rules.acknowledge)] },
    ],
    'kvs.namespace-list': { actions: call(rules.list) },
    'kvs.dropcache': { actions: [update(objects.dropCache), call(rules.acknowledge)] },
  };
}

/** Handlers for namespace events, on every rank. */
function events({ namespaces, answersFirst }: KvsSettings) {
  const answer = call(rules.answerCommits);
  const adopt = [fact(rules.adopts), update(rules.adopt)];
  const setroot = [
    { guard: when(rules.isHeldBack), actions: update(rules.holdBack) },
    {
      actions: [
        ...(answersFirst ? [answer, ...adopt] : [...adopt, answer]),
        update(rules.forgetCommits),
        call(waiting.wake),
        update<Kvs, Setroot>(waiting.forgetWoken),
      ],
    },
  ];
  const error = { actions: [call(rules.refuseCommits), update(rules.forgetCommits)] };
  const removed = { actions: [call(rules.refuseWaiting), update(rules.removeRoot)] };
  return Object.fromEntries(
    namespaces.flatMap((name) => [
      [`kvs.namespace-${name}-setroot`, setroot],
      [`kvs.namespace-${name}-error`, error],
      [`kvs.namespace-${name}-removed`, removed],
    ]),
  );
}

/**
 * After a restart, rank 0 recovers the latest checkpoint from disk. A follower starts empty, and
 * fetches the root from its parent when a client needs it.
 */
function initialKvs({ restored, opened, lives = 0 }: PartInput): Kvs {
  const { rank, primary, cache } = opened as KvsPlace;
  const disk = (restored ?? {}) as Partial<Pick<Kvs, 'namespaces' | 'cache'>>;
  const { rootseq, rootref } = disk.namespaces?.[PRIMARY] ?? primary;
  const isForgetful = rank > 0 && restored !== null;
  return {
    rank,
    namespaces: isForgetful ? {} : { [PRIMARY]: rules.newRoot({ rootseq, rootref }) },
    cache: isForgetful ? {} : (disk.cache ?? cache),
    // The offset keeps responses from before the restart from matching new requests.
    seq: 1000 * lives,
    matchtag: 1000 * lives,
    asked: {},
    stalled: [],
    txn: null,
  };
}

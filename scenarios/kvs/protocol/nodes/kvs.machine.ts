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
import {
  call,
  defineMachine,
  fact,
  persist,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import * as leading from './leader.ts';
import { PRIMARY, type KvsInput, type Setroot, type Version } from './messages.ts';
import * as objects from './objects.ts';
import * as rules from './rules.ts';
import * as waiting from './wait-version.ts';
import type { Kvs } from './rules.ts';
import type { Cache } from './treeobj.ts';

/** Startup input of a rank. */
export type KvsInit = {
  readonly rank: number;
  /**
   * Initial version of the primary namespace. `cache` has the objects that this rank starts with.
   */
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

const kvs = defineMachine<Kvs, KvsInput>()('check', 'store');

const noSymlinks = { guard: when(rules.hasSymlink), actions: call(rules.rejectSymlink) };

export function createFollowerMachine(settings: KvsSettings) {
  const unknown = {
    guard: when(rules.isUnknown),
    actions: [call(rules.requestRoot), update(rules.awaitRoot)],
  };
  const missing = {
    guard: when(objects.lacksObjects),
    actions: [call(objects.load), update(objects.awaitObjects)],
  };
  const relayCommit = [unknown, noSymlinks, { actions: [call(rules.relay), update(rules.park)] }];
  return kvs.createMachine({
    id: 'kvs',
    context: ({ input }) => initialKvs(input),
    entry: call(rules.subscribeToNamespaces),
    initial: 'following',
    states: { following: {} },
    on: {
      ...createRequestHandlers(unknown, missing),
      ...createEventHandlers(settings),
      'kvs.commit': relayCommit,
      response: [
        {
          guard: when(rules.isError),
          actions: [call(rules.failStalled), update(rules.clearStalled)],
        },
        {
          guard: when(objects.isObject),
          actions: [update(objects.cacheObject), call(rules.resume), update(rules.clearStalled)],
        },
        {
          // Requests waiting for the root resume once the rank has subscribed
          // (`getroot_completion`).
          guard: when(rules.isRoot),
          actions: [update(rules.saveRoot), setTimer(rules.startSubscribing)],
        },
      ],
      subscribed: {
        actions: [
          call(rules.subscribeToNamespace),
          update(rules.installRoot),
          call(rules.resume),
          update(rules.clearStalled),
        ],
      },
    },
  });
}

export function createLeaderMachine(settings: KvsSettings) {
  const unknown = { guard: when(rules.isUnknown), actions: call(rules.rejectUnknown) };
  const missing = { guard: when(objects.lacksObjects), actions: call(objects.rejectMissing) };
  const acceptCommit = [
    noSymlinks,
    { guard: when(leading.isInvalid), actions: call(leading.rejectLocal) },
    { actions: [update(leading.queueLocal), update(rules.park)] },
  ];
  const relayed = [
    { guard: when(leading.isInvalid), actions: call(leading.rejectRelayed) },
    { actions: update(leading.queue) },
  ];
  return kvs.createMachine({
    id: 'kvs',
    context: ({ input }) => initialKvs(input),
    entry: call(rules.subscribeToNamespaces),
    initial: 'prepare',
    states: {
      prepare: { always: { guard: when(leading.hasWork), target: 'check' } },
      check: {
        after: {
          // The namespace and its queued transactions may have been removed meanwhile.
          check: [{ guard: when(leading.hasWork), target: 'INIT' }, { target: 'prepare' }],
        },
      },
      ...createApplyStates(settings),
      ...finishStates,
      ERROR: kvs.createStateConfig({
        always: settings.fallsBack ? [splitBatch, failBatch] : failBatch,
      }),
    },
    on: {
      ...createRequestHandlers(unknown, missing),
      ...createEventHandlers(settings),
      'kvs.commit': acceptCommit,
      'kvs.relaycommit': relayed,
      ...(settings.namespaces.length > 1 ? namespaceHandlers : {}),
    },
  });
}

/** Creates the states from dequeuing transactions to storing the new root. */
function createApplyStates({ merges, storesSlowly = false }: KvsSettings) {
  const stored = [
    { guard: when(leading.isDropped), target: 'prepare' },
    { target: 'GENERATE_KEYS' },
  ] as const;
  return {
    INIT: kvs.createStateConfig({
      entry: update(merges ? leading.startMerged : leading.startOne),
      always: [
        {
          guard: when(leading.isInvalidSync),
          target: 'ERROR',
          actions: update(leading.rejectSync),
        },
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
const finishStates = {
  GENERATE_KEYS: kvs.createStateConfig({
    always: [{ guard: when(leading.wantsCheckpoint), target: 'SYNC_CHECKPOINT' }, 'FINISHED'],
  }),
  // The root is persisted before it is announced to other ranks.
  SYNC_CHECKPOINT: kvs.createStateConfig({ entry: persist(), always: 'FINISHED' }),
  FINISHED: kvs.createStateConfig({
    entry: [
      fact(leading.reportCommits),
      fact(leading.reportAdopted),
      update(leading.adopt),
      call(leading.announce),
      call(leading.wake),
      update(leading.removeWoken),
      update(leading.finish),
    ],
    always: 'prepare',
  }),
};

const splitBatch = {
  guard: when(leading.isMerged),
  target: 'prepare',
  actions: update(leading.splitBatch),
};

/** No version is created, and each client in the batch gets the error. */
const failBatch = {
  target: 'prepare',
  actions: [call(leading.announceError), update(leading.finish)],
};

const namespaceHandlers = {
  'kvs.namespace-create': [
    { guard: when(leading.exists), actions: call(leading.rejectDuplicate) },
    { actions: [update(leading.create), call(leading.announceCreated), call(rules.acknowledge)] },
  ],
  'kvs.namespace-remove': [
    { guard: when(leading.isPrimary), actions: call(leading.rejectPrimary) },
    { actions: [call(leading.announceRemoved), call(rules.acknowledge)] },
  ],
};

/**
 * Creates the request handlers of every rank. The arguments handle an unknown namespace and a
 * missing object, where leader and followers differ.
 */
function createRequestHandlers<Unknown, Missing>(unknown: Unknown, missing: Missing) {
  const reads = { actions: [fact(objects.reportRead), call(objects.respondToLookup)] };
  return {
    'kvs.lookup': [unknown, missing, reads],
    'kvs.lookup-plus': [unknown, missing, { actions: call(objects.respondToLookupPlus) }],
    'kvs.getroot': [unknown, { actions: [fact(waiting.reportVersionRead), call(rules.getroot)] }],
    'kvs.wait-version': [
      unknown,
      {
        guard: when(waiting.hasVersion),
        actions: [fact(waiting.reportVersionRead), call(waiting.respondWithVersion)],
      },
      { actions: update(waiting.awaitVersion) },
    ],
    'kvs.load': [missing, { actions: call(objects.respondToLoad) }],
    'kvs.namespace-list': { actions: call(rules.list) },
    'kvs.dropcache': { actions: [update(objects.dropCache), call(rules.acknowledge)] },
  };
}

/** Handlers for namespace events, on every rank. */
function createEventHandlers({ namespaces, answersFirst }: KvsSettings) {
  const respondToCommits = call(rules.acknowledgeCommits);
  const adopt = [fact(rules.reportAdopted), update(rules.adopt)];
  const setroot = {
    actions: [
      ...(answersFirst ? [respondToCommits, ...adopt] : [...adopt, respondToCommits]),
      update(rules.removeCommits),
      call(waiting.wake),
      update<Kvs, Setroot>(waiting.removeWoken),
    ],
  };
  const error = { actions: [call(rules.rejectCommits), update(rules.removeCommits)] };
  const removed = { actions: [call(rules.rejectWaiting), update(rules.removeRoot)] };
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
  const { rank, primary, cache } = opened as KvsInit;
  const disk = (restored ?? {}) as Partial<Pick<Kvs, 'namespaces' | 'cache'>>;
  const { rootseq, rootref } = disk.namespaces?.[PRIMARY] ?? primary;
  const isRestartedFollower = rank > 0 && restored !== null;
  return {
    rank,
    namespaces: isRestartedFollower ? {} : { [PRIMARY]: rules.newRoot({ rootseq, rootref }) },
    cache: isRestartedFollower ? {} : (disk.cache ?? cache),
    // The offset keeps responses from before the restart from matching new requests.
    seq: 1000 * lives,
    matchtag: 1000 * lives,
    asked: {},
    stalled: [],
    txn: null,
  };
}

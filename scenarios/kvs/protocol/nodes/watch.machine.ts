/**
 * State machines of the `kvs-watch` module and its watchers. The module tracks the roots of
 * namespaces and passes each new one to their watchers. A watcher looks up its key if the version
 * may affect it, and responds if there is a result to report.
 *
 *               a version that may affect it / look up
 *   watching ---------------------------------------------> watching
 *      |      ---------------------------------------------> watching
 *      |        a lookup and all earlier ones have returned / respond, if there is a result
 *      |
 *      +--> over: failed, cancelled or complete. Waits for its pending RPCs.
 */
import {
  call,
  defineMachine,
  close,
  fact,
  open,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type { MonitorInput, WatcherInput, WatchLookup } from './watch-messages.ts';
import * as watcher from './watcher.ts';
import type { Watcher } from './watcher.ts';
import * as watching from './watching.ts';
import type { KvsWatch } from './watching.ts';

const kvsWatch = defineMachine<KvsWatch, MonitorInput>()('behind');

export interface KvsWatchSettings {
  /** All namespaces that may ever exist. */
  readonly namespaces: readonly string[];
  /** True if the module receives new roots some time after `kvs`. */
  readonly isBehind: boolean;
}

export function createKvsWatchMachine({ namespaces, isBehind }: KvsWatchSettings) {
  const setroot = {
    guard: when(watching.isNewVersion),
    actions: [call(watching.broadcastSetroot), update(watching.noteVersion)],
  };
  const late = { target: '.behind', actions: update(watching.queueSetroot) };
  const created = {
    guard: when(watching.isNewVersion),
    actions: [call(watching.broadcastCreated), update(watching.noteVersion)],
  };
  const removed = { actions: [call(watching.broadcastRemoved), update(watching.removeNamespace)] };
  const events = namespaces.flatMap((name) => [
    [`kvs.namespace-${name}-setroot`, isBehind ? late : setroot],
    [`kvs.namespace-${name}-created`, created],
    [`kvs.namespace-${name}-removed`, removed],
  ]);
  return kvsWatch.createMachine({
    id: 'kvs-watch',
    context: { namespaces: {}, opened: 0, matchtag: 0 },
    initial: 'monitoring',
    states: {
      monitoring: {},
      behind: {
        after: {
          behind: {
            target: 'monitoring',
            actions: [call(watching.catchUp), update(watching.clearQueue)],
          },
        },
      },
    },
    on: {
      ...Object.fromEntries(events),
      setroot,
      'kvs-watch.lookup': [
        { guard: when(watching.isInvalid), actions: call(watching.reject) },
        {
          actions: [
            open(watching.openWatcher),
            call(watching.startWatcher),
            update(watching.addWatcher),
          ],
        },
      ],
      'kvs-watch.cancel': { actions: call(watching.cancel) },
      'kvs-watch.disconnect': { actions: call(watching.mute) },
      response: [
        {
          guard: when(watching.isError),
          actions: [call(watching.forwardError), update(watching.removeRejected)],
        },
        {
          guard: when(watching.isFirstVersion),
          actions: [call(watching.broadcastRoot), update(watching.saveRoot)],
        },
      ],
      ended: { actions: [close(watching.closeWatcher), update(watching.removeWatcher)] },
    },
  });
}

const watcherSetup = defineMachine<Watcher, WatcherInput>()();

const onResponse = {
  response: [
    { guard: when(watcher.isChunk), actions: update(watcher.saveChunk) },
    { actions: update(watcher.saveLookupResult) },
  ],
};

/** @param hasOwnRoot true if the first lookup uses the module's own root, as it did until 2018 */
export function createWatcherMachine(hasOwnRoot: boolean) {
  return watcherSetup.createMachine({
    id: 'watcher',
    context: ({ input }) => createWatcher(input),
    initial: 'watching',
    states: {
      watching: {
        always: [
          {
            guard: when(watcher.isSentinelDue),
            actions: [call(watcher.respondSentinel), update(watcher.markSentinelSent)],
          },
          {
            guard: when(watcher.isEndUpdate),
            target: 'over',
            actions: [fact(watcher.reportMissingKey), call(watcher.respondEnd)],
          },
          {
            guard: when(watcher.isValueUpdate),
            actions: [
              fact(watcher.reportValue),
              call(watcher.respondValue),
              update(watcher.markValueSent),
            ],
          },
          {
            guard: when(watcher.isChunksUpdate),
            actions: [call(watcher.loadChunks), update(watcher.addLoads)],
          },
          { guard: when(watcher.isEmptyUpdate), actions: update(watcher.popLookup) },
          {
            guard: when(watcher.hasChunk),
            actions: [
              fact(watcher.reportChunk),
              call(watcher.respondChunk),
              update(watcher.markChunkSent),
            ],
          },
          {
            guard: when(watcher.isStreamComplete),
            target: 'over',
            actions: call(watcher.respondEnd),
          },
          { guard: when(watcher.isWaitComplete), target: 'over' },
        ],
        on: {
          ...onResponse,
          commit: {
            guard: when(watcher.isAffected),
            actions: [
              call(hasOwnRoot ? watcher.startLookupAtOwnRoot : watcher.startLookup),
              update(watcher.addLookup),
            ],
          },
          end: { target: 'over', actions: call(watcher.respondError) },
          mute: 'over',
        },
      },
      over: {
        always: { guard: when(watcher.isIdle), target: 'gone' },
        on: onResponse,
      },
      gone: { entry: call(watcher.reportEnd) },
    },
  });
}

function createWatcher({ key: id, opened }: PartInput): Watcher {
  const { msg, key, flags, namespace } = opened as unknown as WatchLookup;
  return {
    id,
    msg,
    key,
    flags,
    namespace,
    rootseq: -1,
    initial_rootseq: -1,
    matchtag: 0,
    lookups: [],
    loads: [],
    pieces: 0,
    prev: null,
    responses: 0,
    sentinel: false,
  };
}

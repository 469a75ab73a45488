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
import { call, chartOf, close, fact, open, update, when } from '../../kernel/chart.ts';
import type { PartInput } from '../../kernel/part.ts';
import type { MonitorInput, WatcherInput, WatchLookup } from './watch-messages.ts';
import * as watcher from './watcher.ts';
import type { Watcher } from './watcher.ts';
import * as watching from './watching.ts';
import type { KvsWatch } from './watching.ts';

const kvsWatch = chartOf<KvsWatch, MonitorInput>()('behind');

export interface KvsWatchSettings {
  /** All namespaces that may ever exist. */
  readonly namespaces: readonly string[];
  /** True if the module receives new roots some time after `kvs`. */
  readonly isBehind: boolean;
}

export function kvsWatchChart({ namespaces, isBehind }: KvsWatchSettings) {
  const setroot = {
    guard: when(watching.isNews),
    actions: [call(watching.tellSetroot), update(watching.noteVersion)],
  };
  const late = { target: '.behind', actions: update(watching.fallBehind) };
  const created = {
    guard: when(watching.isNews),
    actions: [call(watching.tellCreated), update(watching.noteVersion)],
  };
  const removed = { actions: [call(watching.tellRemoved), update(watching.forgetAll)] };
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
            actions: [call(watching.catchUp), update(watching.hasCaughtUp)],
          },
        },
      },
    },
    on: {
      ...Object.fromEntries(events),
      setroot,
      'kvs-watch.lookup': [
        { guard: when(watching.isMisused), actions: call(watching.refuse) },
        {
          actions: [open(watching.openWatcher), call(watching.begin), update(watching.addWatcher)],
        },
      ],
      'kvs-watch.cancel': { actions: call(watching.cancel) },
      'kvs-watch.disconnect': { actions: call(watching.mute) },
      response: [
        {
          guard: when(watching.isError),
          actions: [call(watching.passOnError), update(watching.removeRefused)],
        },
        {
          guard: when(watching.isFirstVersion),
          actions: [call(watching.tellRoot), update(watching.learnRoot)],
        },
      ],
      ended: { actions: [close(watching.closeWatcher), update(watching.removeWatcher)] },
    },
  });
}

const one = chartOf<Watcher, WatcherInput>()();

/** @param hasOwnRoot true if the first lookup uses the module's own root, as it did until 2018 */
export function watcherChart(hasOwnRoot: boolean) {
  const answers = {
    response: [
      { guard: when(watcher.isPiece), actions: update(watcher.takePiece) },
      { actions: update(watcher.takeAnswer) },
    ],
  };
  return one.createMachine({
    id: 'watcher',
    context: ({ input }) => bornFor(input),
    initial: 'watching',
    states: {
      watching: {
        always: [
          {
            guard: when(watcher.owesSentinel),
            actions: [call(watcher.respondSentinel), update(watcher.sentSentinel)],
          },
          {
            guard: when(watcher.bringsEnd),
            target: 'over',
            actions: [fact(watcher.readsNothing), call(watcher.respondEnd)],
          },
          {
            guard: when(watcher.bringsValue),
            actions: [
              fact(watcher.tellsValue),
              call(watcher.respondValue),
              update(watcher.sentValue),
            ],
          },
          {
            guard: when(watcher.bringsPieces),
            actions: [call(watcher.loadPieces), update(watcher.loading)],
          },
          { guard: when(watcher.bringsNothing), actions: update(watcher.passes) },
          {
            guard: when(watcher.hasPiece),
            actions: [
              fact(watcher.tellsPiece),
              call(watcher.respondPiece),
              update(watcher.sentPiece),
            ],
          },
          { guard: when(watcher.isStreamed), target: 'over', actions: call(watcher.respondEnd) },
          { guard: when(watcher.hasWaited), target: 'over' },
        ],
        on: {
          ...answers,
          commit: {
            guard: when(watcher.isConcerned),
            actions: [
              call(hasOwnRoot ? watcher.lookAtOwnRoot : watcher.look),
              update(watcher.looking),
            ],
          },
          end: { target: 'over', actions: call(watcher.respondError) },
          mute: 'over',
        },
      },
      over: {
        always: { guard: when(watcher.waitsForNothing), target: 'gone' },
        on: answers,
      },
      gone: { entry: call(watcher.reportsEnd) },
    },
  });
}

function bornFor({ key: id, opened }: PartInput): Watcher {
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

/**
 * Rules of the `kvs-watch` module on every rank (`kvs-watch.c`). It tracks the roots of watched
 * namespaces and passes them to each watcher. Each watcher is a separate instance.
 */
import type { Close, Open, PartCall } from '../../kernel/effects.ts';
import { ERRNO, respond, rpc, senderOf, subscribe, type Response } from '../flux/index.ts';
import type { Created, InNamespace, Removed, Setroot, Version } from './messages.ts';
import { again, type Again } from './rules.ts';
import { normalized } from './treeobj.ts';
import {
  watcherOf,
  type Cancel,
  type Disconnect,
  type WatcherEnded,
  type WatchLookup,
} from './watch-messages.ts';

export type KvsWatch = {
  readonly namespaces: { readonly [name: string]: NamespaceMonitor };
  /** Number of watchers opened so far. */
  readonly opened: number;
  /** Number of RPCs so far. */
  readonly matchtag: number;
  /** Setroots not yet processed, if the module lags behind `kvs`. */
  readonly ahead?: readonly Again[];
};

/** A watched namespace (`struct ns_monitor`). */
type NamespaceMonitor = {
  /** Matchtag of the getroot request to `kvs`. */
  readonly getroot: number;
  /** The latest version that this module knows, or null before the first. */
  readonly commit: Version | null;
  readonly watchers: readonly Watching[];
};

type Watching = {
  /** Key of the instance. `name` identifies the client's request. */
  readonly key: string;
  readonly name: string;
  /** True if the watcher also waits for the namespace to be created. */
  readonly waits: boolean;
};

function monitorOf({ namespaces }: KvsWatch, namespace: string): NamespaceMonitor | undefined {
  return Object.hasOwn(namespaces, namespace) ? namespaces[namespace] : undefined;
}

// kvs-watch.lookup

/** Returns the error number for an invalid request, or 0. */
function misuse({ msg, flags }: WatchLookup): number {
  const isStreaming = msg.flags?.includes('streaming') ?? false;
  const [watches, streams] = [flags.includes('WATCH'), flags.includes('STREAM')];
  if ((watches || streams) && !isStreaming) return ERRNO.EPROTO;
  const isAboutWatching = flags.some((flag) => flag.startsWith('WATCH_'));
  const hasSentinel = flags.includes('WATCH_INITIAL_SENTINEL') && !flags.includes('WATCH_APPEND');
  const isWrong = (watches && streams) || (isAboutWatching && !watches) || hasSentinel;
  return isWrong ? ERRNO.EINVAL : 0;
}

export function isMisused(_watch: KvsWatch, request: WatchLookup): boolean {
  return misuse(request) !== 0;
}

export function refuse(_watch: KvsWatch, request: WatchLookup): PartCall {
  return respond(request.msg, { errnum: misuse(request) });
}

export function openWatcher(watch: KvsWatch, { msg, key, flags, namespace }: WatchLookup): Open {
  const payload = { msg, key: normalized(key), flags, namespace };
  return { part: 'watcher', key: nextKey(watch), payload };
}

/** Instances have their own counter, because a restarted client may reuse its matchtags. */
function nextKey({ opened }: KvsWatch): string {
  return String(opened + 1);
}

/** Sends the current version to a new watcher, or requests it if it is not known yet. */
export function begin(watch: KvsWatch, { namespace }: WatchLookup): PartCall[] {
  const monitor = monitorOf(watch, namespace);
  if (monitor?.commit) return [tell(nextKey(watch), monitor.commit, [])];
  if (monitor) return [];
  const getroot = { topic: 'kvs.getroot', payload: { namespace }, matchtag: watch.matchtag + 1 };
  return [rpc(getroot), subscribe(`kvs.namespace-${namespace}`)];
}

export function addWatcher(watch: KvsWatch, request: WatchLookup): Partial<KvsWatch> {
  const { msg, flags, namespace } = request;
  const matchtag = watch.matchtag + 1;
  const known = monitorOf(watch, namespace);
  const monitor = known ?? { getroot: matchtag, commit: null, watchers: [] };
  const waits = flags.includes('WAITCREATE');
  const watchers = [...monitor.watchers, { key: nextKey(watch), name: watcherOf(msg), waits }];
  return {
    namespaces: { ...watch.namespaces, [namespace]: { ...monitor, watchers } },
    opened: watch.opened + 1,
    ...(known ? {} : { matchtag }),
  };
}

function tell(key: string, { rootseq, rootref }: Version, keys: readonly string[]): PartCall {
  return toWatcher(key, 'commit', { rootseq, rootref, keys });
}

function toWatcher(key: string, type: string, payload: PartCall['payload'] = {}): PartCall {
  return { part: `watcher#${key}`, type, payload };
}

// Namespace updates.

export function isFirstVersion(watch: KvsWatch, { payload }: Response): boolean {
  const { namespace } = payload as unknown as InNamespace;
  return monitorOf(watch, namespace)?.commit === null;
}

export function isError(_watch: KvsWatch, { errnum }: Response): boolean {
  return errnum !== 0;
}

/**
 * Returns the watchers that a failed getroot ends. If the namespace does not exist yet, watchers
 * with `WAITCREATE` keep waiting.
 */
function refusedWatchers({ namespaces }: KvsWatch, { matchtag, errnum }: Response) {
  const monitor = Object.values(namespaces).find(({ getroot }) => getroot === matchtag);
  if (!monitor || monitor.commit) return [];
  return monitor.watchers.filter(({ waits }) => !waits || errnum !== ERRNO.EOPNOTSUPP);
}

export function passOnError(watch: KvsWatch, response: Response): PartCall[] {
  return endAll(refusedWatchers(watch, response), response.errnum);
}

export function removeRefused(watch: KvsWatch, response: Response): Partial<KvsWatch> {
  return without(watch, refusedWatchers(watch, response));
}

function endAll(watchers: readonly Watching[], errnum: number): PartCall[] {
  return watchers.map(({ key }) => toWatcher(key, 'end', { errnum }));
}

export function tellRoot(watch: KvsWatch, { payload }: Response): PartCall[] {
  return tellAll(watch, payload as unknown as InNamespace & Version, []);
}

export function learnRoot(watch: KvsWatch, { payload }: Response): Partial<KvsWatch> {
  return learn(watch, payload as unknown as InNamespace & Version);
}

export function isNews(watch: KvsWatch, { namespace, rootseq }: Setroot | Created): boolean {
  const monitor = monitorOf(watch, namespace);
  return monitor !== undefined && rootseq > (monitor.commit?.rootseq ?? -1);
}

export function tellSetroot(watch: KvsWatch, setroot: Setroot): PartCall[] {
  return tellAll(watch, setroot, setroot.keys);
}

// Lagging behind `kvs`.

export function fallBehind({ ahead = [] }: KvsWatch, setroot: Setroot): Partial<KvsWatch> {
  return { ahead: [...ahead, again(setroot)] };
}

/** Replays the queued setroots in arrival order. */
export function catchUp({ ahead = [] }: KvsWatch): PartCall[] {
  return ahead.map(({ payload }) => ({ part: 'kvs-watch', type: 'setroot', payload }));
}

export function hasCaughtUp(): Partial<KvsWatch> {
  return { ahead: [] };
}

export function tellCreated(watch: KvsWatch, created: Created): PartCall[] {
  return tellAll(watch, created, []);
}

export function noteVersion(watch: KvsWatch, event: Setroot | Created): Partial<KvsWatch> {
  return learn(watch, event);
}

function tellAll(
  watch: KvsWatch,
  { namespace, ...version }: InNamespace & Version,
  keys: readonly string[],
): PartCall[] {
  return watchersIn(watch, namespace).map(({ key }) => tell(key, version, keys));
}

function watchersIn(watch: KvsWatch, namespace: string): readonly Watching[] {
  return monitorOf(watch, namespace)?.watchers ?? [];
}

function learn(
  watch: KvsWatch,
  { namespace, rootseq, rootref }: InNamespace & Version,
): Partial<KvsWatch> {
  const monitor = monitorOf(watch, namespace);
  if (!monitor) return {};
  const commit = { rootseq, rootref };
  return { namespaces: { ...watch.namespaces, [namespace]: { ...monitor, commit } } };
}

export function tellRemoved(watch: KvsWatch, { namespace }: Removed): PartCall[] {
  return endAll(watchersIn(watch, namespace), ERRNO.EOPNOTSUPP);
}

/** A recreated namespace starts with new versions and new watchers. */
export function forgetAll(watch: KvsWatch, { namespace }: Removed): Partial<KvsWatch> {
  return without(watch, watchersIn(watch, namespace));
}

// kvs-watch.cancel and client disconnects.

export function cancel(watch: KvsWatch, { msg, matchtag }: Cancel): PartCall[] {
  const cancelled = watcherOf({ ...msg, matchtag });
  const found = everyWatcher(watch).filter(({ name }) => name === cancelled);
  return endAll(found, ERRNO.ENODATA);
}

export function mute(watch: KvsWatch, { msg }: Disconnect): PartCall[] {
  const client = senderOf(msg);
  return everyWatcher(watch)
    .filter(({ name }) => name.slice(0, name.lastIndexOf('.')) === client)
    .map(({ key }) => toWatcher(key, 'mute'));
}

function everyWatcher({ namespaces }: KvsWatch): readonly Watching[] {
  return Object.values(namespaces).flatMap(({ watchers }) => watchers);
}

// Finished watchers.

export function closeWatcher(_watch: KvsWatch, { watcher }: WatcherEnded): Close {
  return { part: 'watcher', key: watcher };
}

export function removeWatcher(watch: KvsWatch, { watcher }: WatcherEnded): Partial<KvsWatch> {
  return without(
    watch,
    everyWatcher(watch).filter(({ key }) => key === watcher),
  );
}

/**
 * Removes watchers. A namespace without watchers is dropped, and the next watcher requests it
 * again.
 */
function without({ namespaces }: KvsWatch, gone: readonly Watching[]): Partial<KvsWatch> {
  const left = Object.entries(namespaces).flatMap(([name, monitor]) => {
    const watchers = monitor.watchers.filter((one) => !gone.includes(one));
    return watchers.length === 0 ? [] : [[name, { ...monitor, watchers }] as const];
  });
  return { namespaces: Object.fromEntries(left) };
}

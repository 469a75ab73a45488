/**
 * Rules of the `kvs-watch` module on every rank (`kvs-watch.c`). It tracks the roots of watched
 * namespaces and passes them to each watcher. Each watcher is a separate instance.
 */
import type { Close, Open, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { ERRNO, respond, rpc, getSender, subscribe, type Response } from '../flux/index.ts';
import type {
  NamespaceCreated,
  InNamespace,
  NamespaceRemoved,
  Setroot,
  Version,
} from './messages.ts';
import { saveInput, type SavedInput } from './rules.ts';
import { normalizeKey } from './treeobj.ts';
import {
  getWatcherName,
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
  readonly ahead?: readonly SavedInput[];
};

/** A watched namespace (`struct ns_monitor`). */
type NamespaceMonitor = {
  /** Matchtag of the getroot request to `kvs`. */
  readonly getroot: number;
  /** The latest version that this module knows, or null before the first. */
  readonly commit: Version | null;
  readonly watchers: readonly WatcherEntry[];
};

type WatcherEntry = {
  /** Key of the instance. `name` identifies the client's request. */
  readonly key: string;
  readonly name: string;
  /** True if the watcher also waits for the namespace to be created. */
  readonly waits: boolean;
};

function findMonitor({ namespaces }: KvsWatch, namespace: string): NamespaceMonitor | undefined {
  return Object.hasOwn(namespaces, namespace) ? namespaces[namespace] : undefined;
}

// kvs-watch.lookup

/** Returns the error number for an invalid request, or 0. */
function validateRequest({ msg, flags }: WatchLookup): number {
  const isStreaming = msg.flags?.includes('streaming') ?? false;
  const watches = flags.includes('WATCH');
  const streams = flags.includes('STREAM');
  if ((watches || streams) && !isStreaming) return ERRNO.EPROTO;
  const isAboutWatching = flags.some((flag) => flag.startsWith('WATCH_'));
  const hasSentinel = flags.includes('WATCH_INITIAL_SENTINEL') && !flags.includes('WATCH_APPEND');
  const isWrong = (watches && streams) || (isAboutWatching && !watches) || hasSentinel;
  return isWrong ? ERRNO.EINVAL : 0;
}

export function isInvalid(_watch: KvsWatch, request: WatchLookup): boolean {
  return validateRequest(request) !== 0;
}

export function reject(_watch: KvsWatch, request: WatchLookup): PartCall {
  return respond(request.msg, { errnum: validateRequest(request) });
}

export function openWatcher(watch: KvsWatch, { msg, key, flags, namespace }: WatchLookup): Open {
  const payload = { msg, key: normalizeKey(key), flags, namespace };
  return { part: 'watcher', key: nextKey(watch), payload };
}

/**
 * Returns the key of the next watcher instance. Keys come from a counter, because a restarted
 * client may reuse its matchtags.
 */
function nextKey({ opened }: KvsWatch): string {
  return String(opened + 1);
}

/** Sends the current version to a new watcher, or requests it if it is not known yet. */
export function startWatcher(watch: KvsWatch, { namespace }: WatchLookup): PartCall[] {
  const monitor = findMonitor(watch, namespace);
  if (monitor?.commit) return [sendVersion(nextKey(watch), monitor.commit, [])];
  if (monitor) return [];
  const getroot = { topic: 'kvs.getroot', payload: { namespace }, matchtag: watch.matchtag + 1 };
  return [rpc(getroot), subscribe(`kvs.namespace-${namespace}`)];
}

export function addWatcher(watch: KvsWatch, request: WatchLookup): Partial<KvsWatch> {
  const { msg, flags, namespace } = request;
  const matchtag = watch.matchtag + 1;
  const known = findMonitor(watch, namespace);
  const monitor = known ?? { getroot: matchtag, commit: null, watchers: [] };
  const waits = flags.includes('WAITCREATE');
  const watchers = [...monitor.watchers, { key: nextKey(watch), name: getWatcherName(msg), waits }];
  return {
    namespaces: { ...watch.namespaces, [namespace]: { ...monitor, watchers } },
    opened: watch.opened + 1,
    ...(known ? {} : { matchtag }),
  };
}

function sendVersion(
  key: string,
  { rootseq, rootref }: Version,
  keys: readonly string[],
): PartCall {
  return toWatcher(key, 'commit', { rootseq, rootref, keys });
}

function toWatcher(key: string, type: string, payload: PartCall['payload'] = {}): PartCall {
  return { part: `watcher#${key}`, type, payload };
}

// Namespace updates.

export function isFirstVersion(watch: KvsWatch, { payload }: Response): boolean {
  const { namespace } = payload as unknown as InNamespace;
  return findMonitor(watch, namespace)?.commit === null;
}

export function isError(_watch: KvsWatch, { errnum }: Response): boolean {
  return errnum !== 0;
}

/**
 * Returns the watchers to end because a getroot request failed. If the namespace does not exist
 * yet, watchers with `WAITCREATE` keep waiting.
 */
function findRejectedWatchers({ namespaces }: KvsWatch, { matchtag, errnum }: Response) {
  const monitor = Object.values(namespaces).find(({ getroot }) => getroot === matchtag);
  if (!monitor || monitor.commit) return [];
  return monitor.watchers.filter(({ waits }) => !waits || errnum !== ERRNO.EOPNOTSUPP);
}

export function forwardError(watch: KvsWatch, response: Response): PartCall[] {
  return endAll(findRejectedWatchers(watch, response), response.errnum);
}

export function removeRejected(watch: KvsWatch, response: Response): Partial<KvsWatch> {
  return removeWatchers(watch, findRejectedWatchers(watch, response));
}

function endAll(watchers: readonly WatcherEntry[], errnum: number): PartCall[] {
  return watchers.map(({ key }) => toWatcher(key, 'end', { errnum }));
}

export function broadcastRoot(watch: KvsWatch, { payload }: Response): PartCall[] {
  return broadcastVersion(watch, payload as unknown as InNamespace & Version, []);
}

export function saveRoot(watch: KvsWatch, { payload }: Response): Partial<KvsWatch> {
  return saveVersion(watch, payload as unknown as InNamespace & Version);
}

export function isNewVersion(
  watch: KvsWatch,
  { namespace, rootseq }: Setroot | NamespaceCreated,
): boolean {
  const monitor = findMonitor(watch, namespace);
  return monitor !== undefined && rootseq > (monitor.commit?.rootseq ?? -1);
}

export function broadcastSetroot(watch: KvsWatch, setroot: Setroot): PartCall[] {
  return broadcastVersion(watch, setroot, setroot.keys);
}

// Lagging behind `kvs`.

export function queueSetroot({ ahead = [] }: KvsWatch, setroot: Setroot): Partial<KvsWatch> {
  return { ahead: [...ahead, saveInput(setroot)] };
}

/** Replays the queued setroots in arrival order. */
export function catchUp({ ahead = [] }: KvsWatch): PartCall[] {
  return ahead.map(({ payload }) => ({ part: 'kvs-watch', type: 'setroot', payload }));
}

export function clearQueue(): Partial<KvsWatch> {
  return { ahead: [] };
}

export function broadcastCreated(watch: KvsWatch, created: NamespaceCreated): PartCall[] {
  return broadcastVersion(watch, created, []);
}

export function noteVersion(watch: KvsWatch, event: Setroot | NamespaceCreated): Partial<KvsWatch> {
  return saveVersion(watch, event);
}

function broadcastVersion(
  watch: KvsWatch,
  { namespace, ...version }: InNamespace & Version,
  keys: readonly string[],
): PartCall[] {
  return getWatchers(watch, namespace).map(({ key }) => sendVersion(key, version, keys));
}

function getWatchers(watch: KvsWatch, namespace: string): readonly WatcherEntry[] {
  return findMonitor(watch, namespace)?.watchers ?? [];
}

function saveVersion(
  watch: KvsWatch,
  { namespace, rootseq, rootref }: InNamespace & Version,
): Partial<KvsWatch> {
  const monitor = findMonitor(watch, namespace);
  if (!monitor) return {};
  const commit = { rootseq, rootref };
  return { namespaces: { ...watch.namespaces, [namespace]: { ...monitor, commit } } };
}

export function broadcastRemoved(watch: KvsWatch, { namespace }: NamespaceRemoved): PartCall[] {
  return endAll(getWatchers(watch, namespace), ERRNO.EOPNOTSUPP);
}

/** A recreated namespace starts with new versions and new watchers. */
export function removeNamespace(
  watch: KvsWatch,
  { namespace }: NamespaceRemoved,
): Partial<KvsWatch> {
  return removeWatchers(watch, getWatchers(watch, namespace));
}

// kvs-watch.cancel and client disconnects.

export function cancel(watch: KvsWatch, { msg, matchtag }: Cancel): PartCall[] {
  const cancelled = getWatcherName({ ...msg, matchtag });
  const found = listWatchers(watch).filter(({ name }) => name === cancelled);
  return endAll(found, ERRNO.ENODATA);
}

export function mute(watch: KvsWatch, { msg }: Disconnect): PartCall[] {
  const client = getSender(msg);
  return listWatchers(watch)
    .filter(({ name }) => name.slice(0, name.lastIndexOf('.')) === client)
    .map(({ key }) => toWatcher(key, 'mute'));
}

function listWatchers({ namespaces }: KvsWatch): readonly WatcherEntry[] {
  return Object.values(namespaces).flatMap(({ watchers }) => watchers);
}

// Finished watchers.

export function closeWatcher(_watch: KvsWatch, { watcher }: WatcherEnded): Close {
  return { part: 'watcher', key: watcher };
}

export function removeWatcher(watch: KvsWatch, { watcher }: WatcherEnded): Partial<KvsWatch> {
  return removeWatchers(
    watch,
    listWatchers(watch).filter(({ key }) => key === watcher),
  );
}

/**
 * Removes watchers. A namespace without watchers is dropped, and the next watcher requests it
 * again.
 */
function removeWatchers(
  { namespaces }: KvsWatch,
  removed: readonly WatcherEntry[],
): Partial<KvsWatch> {
  const remaining = Object.entries(namespaces).flatMap(([name, monitor]) => {
    const watchers = monitor.watchers.filter((watcher) => !removed.includes(watcher));
    return watchers.length === 0 ? [] : [[name, { ...monitor, watchers }] as const];
  });
  return { namespaces: Object.fromEntries(remaining) };
}

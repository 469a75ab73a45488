/**
 * Messages of the `kvs-watch` module, with the names of `kvs-watch.c`. Long-lived lookups go to
 * this module, and all others go to `kvs`.
 */
import { getSender, type ModuleRequest, type Msg, type Response } from '../flux/index.ts';
import type {
  NamespaceCreated,
  InNamespace,
  NamespaceRemoved,
  Setroot,
  Version,
} from './messages.ts';

/** Flags of `flux_kvs_lookup`. Their numbers are in `docs/systems/flux.md`. */
export type WatchFlag =
  /** Responds whenever a commit names the key. */
  | 'WATCH'
  /** Waits until the key exists. Without `WATCH` there is one response. */
  | 'WAITCREATE'
  /** Checks every commit, and responds when the value differs. */
  | 'WATCH_FULL'
  /** Responds only when the value differs. */
  | 'WATCH_UNIQ'
  /** Responds with the appended data. */
  | 'WATCH_APPEND'
  /** Sends an empty response after the initial data. */
  | 'WATCH_INITIAL_SENTINEL'
  /** Sends one response per chunk of the value, and then ends. */
  | 'STREAM'
  /** These two select the result, as in any lookup, and are passed on to `kvs`. */
  | 'READDIR'
  | 'TREEOBJ';

export type WatchLookup = ModuleRequest<
  'kvs-watch.lookup',
  InNamespace & { readonly key: string; readonly flags: readonly WatchFlag[] }
>;

/** Sent by the lookup's client, with the lookup's matchtag. */
export type Cancel = ModuleRequest<'kvs-watch.cancel', { readonly matchtag: number }>;
export type Disconnect = ModuleRequest<'kvs-watch.disconnect'>;

export type MonitorInput =
  | WatchLookup
  | Cancel
  | Disconnect
  | Setroot
  | DelayedSetroot
  | NamespaceCreated
  | NamespaceRemoved
  | Response
  | WatcherEnded;

/** A setroot that reaches the module late. */
type DelayedSetroot = Omit<Setroot, 'type'> & { readonly type: 'setroot' };

/** Inputs that `kvs-watch` sends to its watchers. */
export type WatcherInput =
  /** A new version of the namespace, with the keys that it wrote. */
  | ({ readonly type: 'commit'; readonly keys: readonly string[] } & Version)
  /** Ends the watch, because it was cancelled or the namespace does not exist. */
  | { readonly type: 'end'; readonly errnum: number }
  /** Ends the watch without a response, because its client has disconnected. */
  | { readonly type: 'mute' }
  | Response;

/** A watcher's report that it has ended. */
export type WatcherEnded = { readonly type: 'ended'; readonly watcher: string };

/** Returns a watcher's name, made of its client and the request's matchtag. */
export function getWatcherName(msg: Msg): string {
  return `${getSender(msg)}.${msg.matchtag}`;
}

/**
 * What the module `kvs-watch` is asked and told, with the names of `kvs-watch.c`. A lookup that is
 * to last comes here, any other goes to `kvs` itself.
 */
import { senderOf, type ModuleRequest, type Msg, type Response } from '../flux/index.ts';
import type { Created, InNamespace, Removed, Setroot, Version } from './messages.ts';

/** Of `flux_kvs_lookup`. Their numbers are in `docs/flux.md`. */
export type WatchFlag =
  /** A response whenever a commit names the key. */
  | 'WATCH'
  /** Not before the key is there. Without `WATCH`, one response. */
  | 'WAITCREATE'
  /** Looks at every commit, and responds when the value is another one. */
  | 'WATCH_FULL'
  /** Responds when the value is another one. */
  | 'WATCH_UNIQ'
  /** Responds with what was appended. */
  | 'WATCH_APPEND'
  /** An empty response when all that was there at first has been sent. */
  | 'WATCH_INITIAL_SENTINEL'
  /** One response for each piece of the value, and the end. */
  | 'STREAM'
  /** What is to come back, as of any lookup: they are passed on to `kvs`. */
  | 'READDIR'
  | 'TREEOBJ';

export type WatchLookup = ModuleRequest<
  'kvs-watch.lookup',
  InNamespace & { readonly key: string; readonly flags: readonly WatchFlag[] }
>;

/** From the client that sent the lookup, with its matchtag. */
export type Cancel = ModuleRequest<'kvs-watch.cancel', { readonly matchtag: number }>;
export type Disconnect = ModuleRequest<'kvs-watch.disconnect'>;

export type MonitorInput =
  | WatchLookup
  | Cancel
  | Disconnect
  | Setroot
  | Late
  | Created
  | Removed
  | Response
  | WatcherEnded;

/** A setroot that the module hears of late. */
type Late = Omit<Setroot, 'type'> & { readonly type: 'setroot' };

/** What `kvs-watch` tells each of its watchers. */
export type WatcherInput =
  /** A version of the namespace, and the keys that it named. */
  | ({ readonly type: 'commit'; readonly keys: readonly string[] } & Version)
  /** It is over: cancelled, or there is no such namespace. */
  | { readonly type: 'end'; readonly errnum: number }
  /** It is over, and its client is gone. */
  | { readonly type: 'mute' }
  | Response;

/** A watcher tells that it is over. */
export type WatcherEnded = { readonly type: 'ended'; readonly watcher: string };

/** A watcher by its client and the number of the client's request. */
export function watcherOf(msg: Msg): string {
  return `${senderOf(msg)}.${msg.matchtag}`;
}

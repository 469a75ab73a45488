/**
 * Names and messages that the page and the service worker share. An open tab may talk to the worker
 * of a later build, so they must stay compatible.
 */

/** Beside `index.html`, so that the worker's scope is the page's folder. */
export const WORKER_FILE = 'lightcone-offline.js';

/** False for the worker of a parent folder, or of another project on this port. */
export function isOwnWorker(worker: ServiceWorker | null, scope: string): worker is ServiceWorker {
  return worker?.scriptURL.split('?')[0] === scope + WORKER_FILE;
}

/** The worker's reply to any message with a port. */
export interface CopyStatus {
  /** The latest saved build. */
  readonly build: string;
  /** False if something has deleted a part of the copy. */
  readonly isComplete: boolean;
}

/** `changed` means that the server answered, but not with the file that the build lists. */
export type DownloadFailure = 'network' | 'changed' | 'quota';

/** The worker broadcasts these while it downloads. `progress` is the fraction of the bytes. */
export type DownloadNews = { readonly progress: number } | { readonly failure: DownloadFailure };

/** Names the cache, the channel and the write lock of one copy. An origin can have several. */
export function nameCopy(scope: string): string {
  return `lightcone-offline ${scope}`;
}

/** Each tab holds this shared lock, so that the worker knows which builds are in use. */
export function nameTabLock(scope: string, build: string): string {
  return `${nameCopy(scope)} ${build}`;
}

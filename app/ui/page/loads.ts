/**
 * Pending work, such as lazy loading. All work that outlasts the current task registers here, and
 * the page is not idle until it has ended.
 */

/** Wraps a dynamic `import()`. The result can be passed to `React.lazy`. */
export function load<T>(fetch: () => Promise<T>): () => Promise<T> {
  return async () => {
    try {
      return await trackWork(fetch());
    } catch (thrown) {
      throw thrown instanceof Error ? classifyLoadError(thrown.message, thrown) : thrown;
    }
  };
}

/** Registers a promise as pending work until it settles. */
export function trackWork<T>(work: Promise<T>): Promise<T> {
  return work.finally(trackPending());
}

/**
 * Returns a `FetchError` for a network failure. Any other error is a bug in the loaded module and
 * is returned unchanged.
 */
export function classifyLoadError(message: string, thrown = new Error(message)): Error {
  return FETCH_FAILURE.test(message) ? new FetchError({ cause: thrown }) : thrown;
}

/**
 * A failed import has no error type of its own, so this matches the messages of Chromium, Firefox,
 * Safari and Vite's CSS preloader.
 */
const FETCH_FAILURE = /dynamically imported module|^Importing a module script|^Unable to preload/;

/** Thrown when offline, or when a new version was deployed after the page was opened. */
export class FetchError extends Error {
  constructor(options?: ErrorOptions) {
    super('Part of the page could not be fetched.', options);
  }
}

export const FETCH_ERROR_HINT =
  'The connection was lost, or Lightcone has been updated since you opened this page.';

/** Registers pending work. Returns a function that marks the work as done. */
export function trackPending(): () => void {
  let isDone = false;
  pending++;
  notify();
  return () => {
    if (isDone) return;
    isDone = true;
    pending--;
    notify();
  };
}

/** Returns the number of pending loads, requests and other work. */
export function pendingLoads(): number {
  return pending;
}

/** Calls back when any work starts or ends. */
export function onLoads(callback: () => void): void {
  listeners.add(callback);
}

let pending = 0;
const listeners = new Set<() => void>();

function notify(): void {
  for (const callback of listeners) callback();
}

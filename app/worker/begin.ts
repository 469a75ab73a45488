/**
 * Worker startup. This file is small because it is part of the page's first script. The worker can
 * then simulate the linked run while the page is still loading.
 */

let begun: Worker | null = null;

/** True if a sandbox gives the page an opaque origin, which prevents it from starting a worker. */
export function isForbidden(): boolean {
  return globalThis.origin === 'null';
}

/**
 * @param link the first run that the page will request, or '' if unknown. It is passed as the
 *   worker's name, because a message would wait until the page has loaded.
 */
export function begin(link: string): void {
  if (isForbidden()) return;
  const worker = makeWorker(link);
  begun = worker;
  // The error event fires only once. If the page is not listening yet, it will try a new worker.
  worker.addEventListener('error', () => {
    if (begun === worker) begun = null;
  });
}

/** Returns the worker that was started early, and a new worker on each later call. */
export function nextWorker(): Worker {
  const worker = begun ?? makeWorker('');
  begun = null;
  return worker;
}

function makeWorker(name: string): Worker {
  return new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name });
}

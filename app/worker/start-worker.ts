/**
 * Worker startup. This file is small because it is part of the page's first script. The worker can
 * then simulate the linked run while the page is still loading.
 */
import type { SimulationWorker } from './messages.ts';

let earlyWorker: Worker | null = null;
let openSandbox: ((code: string) => SimulationWorker) | null = null;

/** The sandbox is loaded on demand, and registers itself here. */
export function registerSandbox(open: (code: string) => SimulationWorker): void {
  openSandbox = open;
}

/** True if a sandbox gives the page an opaque origin, which prevents it from starting a worker. */
export function isWorkerForbidden(): boolean {
  return globalThis.origin === 'null';
}

/**
 * @param link the first run that the page will request, or '' if unknown. It is passed as the
 *   worker's name, because a message would wait until the page has loaded.
 */
export function startWorker(link: string): void {
  if (isWorkerForbidden()) return;
  const worker = makeWorker(link);
  earlyWorker = worker;
  // The error event fires only once, possibly before the page listens. Discard the failed worker,
  // so that the page starts a new one.
  worker.addEventListener('error', () => {
    if (earlyWorker === worker) earlyWorker = null;
  });
}

/**
 * Returns the worker that was started early on the first call, and a new worker on each later call.
 * @param code a user's protocol, which gets a sandbox instead. The page's worker cannot load it.
 */
export function nextWorker(code: string | undefined): SimulationWorker {
  if (code !== undefined && openSandbox) return openSandbox(code);
  const worker = earlyWorker ?? makeWorker('');
  earlyWorker = null;
  return worker;
}

function makeWorker(name: string): Worker {
  return new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name });
}

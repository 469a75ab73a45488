/**
 * Worker startup. This file is small because it is part of the page's first script. The worker can
 * then simulate the linked run while the page is still loading.
 */
import type { SimulationWorker } from './messages.ts';

/** Milliseconds for which a released worker waits for another job. */
const SPARE_TIME = 5000;

/** Workers that nobody uses: the one that was started early, and those whose jobs have ended. */
const spares = new Map<SimulationWorker, ReturnType<typeof setTimeout> | undefined>();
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
  spares.set(worker, undefined);
  // The error event fires only once, possibly before the page listens. Discard the failed worker,
  // so that the page starts a new one.
  worker.addEventListener('error', () => spares.delete(worker));
}

/**
 * Returns a spare worker, or else a new one.
 * @param code a user's protocol, which gets a sandbox instead. The page's worker cannot load it.
 */
export function nextWorker(code: string | undefined): SimulationWorker {
  if (code !== undefined && openSandbox) return openSandbox(code);
  const [worker = makeWorker('')] = spares.keys();
  clearTimeout(spares.get(worker));
  spares.delete(worker);
  return worker;
}

/**
 * Keeps an idle worker for a while. Jobs often follow each other, and a new worker would have to
 * load and optimise the engine again. A sandbox is never used again.
 */
export function releaseWorker(worker: SimulationWorker): void {
  const close = (): void => {
    spares.delete(worker);
    worker.terminate();
  };
  if (worker instanceof Worker) spares.set(worker, setTimeout(close, SPARE_TIME));
  else close();
}

function makeWorker(name: string): Worker {
  return new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name });
}

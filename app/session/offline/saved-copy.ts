/** The page's side of the offline copy: saving, removing, and following its service worker. */
import { readBuild } from '../../ui/page/site.ts';
import { onReset } from '../../ui/page/state.ts';
import { isOwnWorker, nameCopy, nameTabLock, WORKER_FILE } from '../../worker/offline/messages.ts';
import type { CopyStatus, DownloadNews } from '../../worker/offline/messages.ts';
import { offline, type OfflineFailure } from './offline-state.ts';

const SCOPE = new URL('.', location.href).href;
const WORKER_URL = SCOPE + WORKER_FILE;
/** The shortest time between two looks at the server, in milliseconds. */
const CHECK_INTERVAL = 60_000;

let isFollowing = false;
let isRemoving = false;
let checkedAt = -Infinity;
/** The worker that is downloading a build. */
let installing: ServiceWorker | null = null;
onReset(() => (checkedAt = -Infinity));

export async function saveCopy(): Promise<void> {
  const obstacle = findObstacle();
  if (obstacle) return offline.setState({ failure: obstacle });
  offline.setState({ progress: 0, failure: null });
  checkedAt = performance.now();
  // Firefox asks the user, and the download need not wait for the answer.
  void navigator.storage?.persist?.().then(
    (isPersistent) => offline.setState({ isPersistent }),
    () => {},
  );
  try {
    listen();
    // Only a new worker downloads. Chromium revives a removed one if it has the same URL.
    watchRegistration(await navigator.serviceWorker.register(`${WORKER_URL}?${Date.now()}`));
    if (!installing) await refresh({ isLatest: false });
  } catch (error) {
    offline.setState({ failure: await explainRefusal(error) });
  }
  if (!installing) offline.setState({ progress: null });
}

/** Answers, courses and drafts are in `localStorage`, and stay. */
export async function removeCopy(): Promise<void> {
  const registration = await findRegistration();
  isRemoving = true;
  await caches.delete(nameCopy(SCOPE));
  offline.setState({ saved: null, failure: null, hasUpdate: false });
  // This waits for any check of the server, which Chromium puts off while it starts or is busy.
  await registration?.unregister().catch(() => {});
  isRemoving = false;
  // That check may have saved a new build.
  if (offline.getState().progress === null) await caches.delete(nameCopy(SCOPE));
}

export async function followCopy(): Promise<void> {
  const registration = await findRegistration();
  if (!registration) return;
  listen();
  watchRegistration(registration);
  await refresh({ isLatest: false });
  await checkServer();
}

function findObstacle(): OfflineFailure | null {
  if (!readBuild()) return 'development';
  if (!isSecureContext) return 'insecure';
  return origin !== 'null' && 'serviceWorker' in navigator ? null : 'refused';
}

/** Browsers give the same errors if they forbid workers and if the server lacks the script. */
async function explainRefusal(error: unknown): Promise<OfflineFailure> {
  if (error instanceof Error && /quota/i.test(error.name)) return 'quota';
  const response = await fetch(WORKER_URL, { cache: 'no-store' }).catch(() => null);
  if (!response || response.status >= 500) return 'network';
  const isScript = response.ok && /javascript/.test(response.headers.get('content-type') ?? '');
  return isScript ? 'refused' : 'changed';
}

async function findRegistration(): Promise<ServiceWorkerRegistration | null> {
  if (isRemoving) return null;
  const found = await navigator.serviceWorker.getRegistration(SCOPE);
  return found && [found.active, found.waiting, found.installing].some(isOwn) ? found : null;
}

function isOwn(worker: ServiceWorker | null): worker is ServiceWorker {
  return isOwnWorker(worker, SCOPE);
}

function listen(): void {
  if (isFollowing) return;
  isFollowing = true;
  const lock = nameTabLock(SCOPE, readBuild()?.id ?? '');
  // The browser releases the lock when the tab closes or reloads.
  navigator.locks.request(lock, { mode: 'shared' }, () => new Promise(() => {})).catch(() => {});
  new BroadcastChannel(nameCopy(SCOPE)).onmessage = ({ data }: MessageEvent<DownloadNews>) => {
    if (installing || 'failure' in data) offline.setState(data);
  };
  navigator.serviceWorker.addEventListener('controllerchange', () => {
    void refresh({ isLatest: true });
  });
  addEventListener('online', () => {
    checkedAt = -Infinity;
    void followCopy();
  });
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) void refresh({ isLatest: false }).then(checkServer);
  });
}

function watchRegistration(registration: ServiceWorkerRegistration): void {
  registration.onupdatefound = () => watchRegistration(registration);
  const worker = registration.installing;
  if (!isOwn(worker) || worker === installing) return;
  installing = worker;
  offline.setState({ progress: 0, failure: null });
  // Firefox stops a worker that gets no event for a minute.
  const keepAlive = setInterval(() => worker.postMessage(null), 10_000);
  // The active worker serves an update. The first build needs its own worker.
  const success = isOwn(registration.active) ? 'installed' : 'activated';
  worker.onstatechange = async () => {
    if (worker.state !== success && worker.state !== 'redundant') return;
    worker.onstatechange = null;
    clearInterval(keepAlive);
    if (worker.state === success) await refresh({ isLatest: true });
    else offline.setState(({ failure }) => ({ failure: failure ?? 'network' }));
    if (installing !== worker) return;
    installing = null;
    offline.setState({ progress: null });
  };
}

/** If the server has another build, the browser starts that build's worker. */
async function checkServer(): Promise<void> {
  if (performance.now() - checkedAt < CHECK_INTERVAL) return;
  checkedAt = performance.now();
  const registration = await findRegistration();
  // Failure is normal here: the user is offline.
  const checked = await registration?.update().then(
    () => true,
    () => false,
  );
  // A removal that a reload interrupted may have ended in the meantime.
  if (!checked || !registration) return refresh({ isLatest: false });
  watchRegistration(registration);
  if (!installing) await refresh({ isLatest: true });
}

/**
 * @param isLatest true if the saved build is known to be the server's. Otherwise a tab of another
 *   build may be the later one, as after a forced reload.
 */
async function refresh({ isLatest }: { readonly isLatest: boolean }): Promise<void> {
  const worker = (await findRegistration())?.active ?? null;
  const status = isOwn(worker) ? await askStatus(worker) : null;
  if (!status?.isComplete) {
    return offline.setState(({ failure }) => {
      const other = failure === 'deleted' ? null : failure;
      return { saved: null, hasUpdate: false, failure: status && !installing ? 'deleted' : other };
    });
  }
  const isPersistent = (await navigator.storage?.persisted?.().catch(() => false)) ?? false;
  const isOther = status.build !== readBuild()?.id;
  offline.setState(({ hasUpdate }) => ({
    saved: status.build,
    hasUpdate: isOther && (isLatest || hasUpdate),
    isPersistent,
  }));
}

function askStatus(worker: ServiceWorker): Promise<CopyStatus> {
  const { port1, port2 } = new MessageChannel();
  worker.postMessage(null, [port2]);
  return new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data)));
}

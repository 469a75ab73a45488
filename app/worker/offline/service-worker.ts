/**
 * The service worker, which serves the offline copy. Each build has its own, which downloads that
 * build when the browser installs it. A new tab gets the latest whole build, and an open tab keeps
 * getting its own build's files.
 *
 * The previous worker serves them all until the last tab closes. If a worker took over at once,
 * Chromium could stall the requests of a tab that is loading.
 */
import { download, type Build, type ExtendableEvent } from './download.ts';
import { isOwnWorker, nameCopy, nameTabLock, type CopyStatus } from './messages.ts';
import { classifyRequest, findPath, prefersServer } from './requests.ts';
import { sandboxResponse } from './requests.ts';
import { SavedBuilds } from './saved-builds.ts';
import { isLoopback } from '../../ui/page/loopback.ts';

/** The first line of the worker's file defines it. */
declare const LIGHTCONE_BUILD: Build;

/** The types of a service worker conflict with the DOM's, so the used parts are declared here. */
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    claim(): Promise<void>;
    matchAll(options: object): Promise<readonly { readonly id: string; readonly url: string }[]>;
  };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'install' | 'activate', listener: (event: ExtendableEvent) => void): void;
  addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void;
  addEventListener(
    type: 'message',
    listener: (event: ExtendableEvent & MessageEvent) => void,
  ): void;
};

interface FetchEvent extends ExtendableEvent {
  readonly request: Request;
  readonly clientId: string;
  readonly resultingClientId: string;
  respondWith(response: Promise<Response>): void;
}

const { scope } = self.registration;
const PATHS = new Set(LIGHTCONE_BUILD.files.map(([path]) => path));
/**
 * Milliseconds for which a navigation waits for the server. A stopped local server refuses at once,
 * and another project's may be slow to start.
 */
const PATIENCE = isLoopback(scope) ? 10_000 : 1000;

const saved = new SavedBuilds(scope);
/** The build of each client that this worker has seen since the browser last started it. */
const clientBuilds = new Map<string, string>();

self.addEventListener('install', (event) => {
  const channel = new BroadcastChannel(nameCopy(scope));
  const save = () => download(LIGHTCONE_BUILD, saved, event, (news) => channel.postMessage(news));
  event.waitUntil(navigator.locks.request(nameCopy(scope), save));
  // Another project on this port may have left a worker.
  if (!isOwnWorker(self.registration.active, scope)) void self.skipWaiting();
});

self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));

self.addEventListener('message', (event) => {
  const [port] = event.ports;
  if (port) event.waitUntil(greetTab(port));
});

self.addEventListener('fetch', (event) => {
  const path = findPath(event.request.url, scope);
  if (path === null) return;
  const kind = classifyRequest(path, event.request, PATHS);
  if (kind === 'page') event.respondWith(servePage(event));
  if (kind === 'sandbox') event.respondWith(serveSandbox(event.request));
  if (kind === 'file') event.respondWith(serveFile(event, path));
});

async function servePage({ request, resultingClientId }: FetchEvent): Promise<Response> {
  const build = (await saved.findLatest().catch(ignore)) ?? '';
  const copy = await saved.match(build, 'index.html').catch(ignore);
  if (!copy) return fetch(request);
  const askServer = async (): Promise<Response | undefined> => {
    const response = await fetch(request);
    return (await prefersServer(response, build, isLoopback(scope))) ? response : undefined;
  };
  const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, PATIENCE));
  const served = await Promise.race([askServer().catch(ignore), timeout]);
  if (!served) clientBuilds.set(resultingClientId, build);
  return served ?? copy;
}

/** A navigation does not say which tab started it, so the frame's URL names the build. */
async function serveSandbox(request: Request): Promise<Response> {
  const build = new URL(request.url).searchParams.get('build') ?? '';
  const copy = await saved.match(build, 'sandbox.html').catch(ignore);
  return copy ? sandboxResponse(copy) : fetch(request);
}

/** A client of no known build may be another project, with a `favicon.svg` of its own. */
async function serveFile({ request, clientId }: FetchEvent, path: string): Promise<Response> {
  const copy = await findOwnFile(clientId, path).catch(ignore);
  if (copy) return copy;
  try {
    return await fetch(request);
  } catch {
    const build = clientBuilds.get(clientId) ?? (await saved.findLatest());
    return (await saved.match(build, path)) ?? Response.error();
  }
}

async function findOwnFile(clientId: string, path: string): Promise<Response | undefined> {
  if (!clientBuilds.has(clientId)) await readTabLocks();
  const build = clientBuilds.get(clientId);
  if (path.startsWith('assets/')) return saved.matchAny(build ?? (await saved.findLatest()), path);
  return build === undefined ? undefined : saved.match(build, path);
}

/** Also takes control of the tab, which has no worker after a forced reload. */
async function greetTab(port: MessagePort): Promise<void> {
  await self.clients.claim();
  const build = await saved.findLatest();
  const status: CopyStatus = { build, isComplete: await saved.isComplete(build) };
  port.postMessage(status);
  await navigator.locks.request(nameCopy(scope), { ifAvailable: true }, async (lock) => {
    if (lock) await deleteUnusedBuilds();
  });
}

async function deleteUnusedBuilds(): Promise<void> {
  const windows = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  const tabs = windows.filter(({ url }) => findPath(url, scope) === 'index.html');
  await readTabLocks();
  const used = [await saved.findLatest(), ...tabs.map(({ id }) => clientBuilds.get(id))];
  // A tab that is still starting may need any build.
  if (!used.includes(undefined)) await saved.prune((build) => used.includes(build));
}

async function readTabLocks(): Promise<void> {
  const prefix = nameTabLock(scope, '');
  const { held = [] } = await navigator.locks.query();
  for (const { name, clientId } of held) {
    if (clientId && name?.startsWith(prefix)) clientBuilds.set(clientId, name.slice(prefix.length));
  }
}

/** If the cache or the network fails, the other one answers. */
function ignore(): undefined {
  return undefined;
}

/**
 * Page reuse. A lesson costs two CPU seconds in a new context, and a tenth of that in a page whose
 * code is already compiled, so each test process keeps its page. After a test, the app is unmounted
 * and its state is reset (`app/ui/page/state.ts`). The next link mounts it again.
 *
 * A change that cannot be undone is either refused, or causes the page to be discarded.
 */
import { expect, type Browser, type BrowserContextOptions, type Page } from '@playwright/test';
import { openLink } from './automation.ts';

/** Returns a page that behaves like that of a new context with these options. */
export async function borrowPage(browser: Browser, options: BrowserContextOptions): Promise<Page> {
  const {
    viewport,
    colorScheme = null,
    reducedMotion = null,
    forcedColors = null,
    ...fixed
  } = options;
  const key = JSON.stringify(fixed);
  const page = pages.get(key);
  if (!page || !isWaitingForLink(page)) {
    await page?.context().close();
    const created = await createPage(browser, options);
    pages.set(key, created);
    return created;
  }
  if (viewport) await page.setViewportSize(viewport);
  await page.emulateMedia({
    colorScheme,
    reducedMotion,
    forcedColors,
    contrast: null,
    media: null,
  });
  // Media queries report their changes in the next frame.
  await page.evaluate(() => new Promise(requestAnimationFrame));
  return page;
}

/** Resets the page for the next test, or else closes it. */
export async function returnPage(page: Page): Promise<void> {
  const context = page.context();
  if (page.isClosed() || !(await page.evaluate(isReusable))) return context.close();
  for (const event of EVENTS)
    for (const emitter of [page, context]) emitter.removeAllListeners(event);
  for (const other of context.pages()) if (other !== page) await other.close();
  await resetPage(page);
}

/** Clears the app's state, storage and history. The app stays unmounted until the next link. */
export async function resetPage(page: Page): Promise<void> {
  const app = await page.evaluateHandle<RestartHooks>(`window[Symbol.for('lightcone.restart')]`);
  await app.evaluate(({ unmount }) => unmount());
  await releaseInput(page);
  // Leaving a run cancels its requests. Once the page is idle, no late response can change it.
  await openLink(page, '#/');
  expect(await app.evaluate(resetApp, WAITING), 'what the reset left behind').toEqual([]);
  await app.dispose();

  const session = await page.context().newCDPSession(page);
  await session.send('Page.resetNavigationHistory');
  await session.detach();
}

export function isWaitingForLink(page: Page): boolean {
  return !page.isClosed() && page.url().endsWith(WAITING);
}

/** By the options that a context cannot change, such as `hasTouch`. */
const pages = new Map<string, Page>();

const WAITING = '#waiting-for-a-link';

const EVENTS = [
  ...['console', 'dialog', 'download', 'filechooser', 'page', 'pageerror', 'popup', 'weberror'],
  ...['request', 'requestfailed', 'requestfinished', 'response', 'worker'],
];

/** Methods of a page, context or clock that need a page load, or whose effects outlast a reset. */
const REFUSED_METHODS = [
  ...['route', 'routeFromHAR', 'routeWebSocket', 'setExtraHTTPHeaders', 'setOffline'],
  ...['addInitScript', 'addScriptTag', 'addStyleTag', 'exposeBinding', 'exposeFunction'],
  ...['addCookies', 'addLocatorHandler', 'grantPermissions'],
  ...['install', 'fastForward', 'pauseAt', 'runFor', 'setFixedTime', 'setSystemTime'],
];

/** Defined in `app/main.tsx`. */
type RestartHooks = Readonly<Record<'unmount' | 'resetState' | 'mount', () => void>>;

async function createPage(browser: Browser, options: BrowserContextOptions): Promise<Page> {
  const context = await browser.newContext(options);
  const page = await context.newPage();
  for (const target of [page, context, page.clock]) {
    for (const method of REFUSED_METHODS.filter((name) => name in target)) {
      Reflect.set(target, method, () => {
        throw new Error(`A shared page cannot undo ${method}(). Use freshTest.`);
      });
    }
  }
  return page;
}

async function releaseInput({ mouse, keyboard }: Page): Promise<void> {
  await mouse.move(-1, -1);
  await mouse.up();
  // After a key, as in a new page, an element that a script focuses matches `:focus-visible`.
  for (const key of ['Alt', 'Control', 'Meta']) await keyboard.up(key);
  await keyboard.press('Shift');
}

/** Runs in the page. False if the test has left the app, or has replaced a built-in function. */
function isReusable(): boolean {
  const prototypes = [EventTarget, HTMLCanvasElement, Storage, Worker].map((one) => one.prototype);
  const isPatched = [window, document, history, navigator, ...prototypes]
    .flatMap((owner) => Object.entries(Object.getOwnPropertyDescriptors(owner)))
    .filter(([, { enumerable, value }]) => enumerable && typeof value === 'function')
    .some(([name, { value }]) => String(value) !== `function ${name}() { [native code] }`);
  return !isPatched && Symbol.for('lightcone.restart') in window && location.search === '';
}

/** Runs in the page. Returns the stored keys and the elements that remain. */
function resetApp({ resetState, mount }: RestartHooks, hash: string): string[] {
  localStorage.clear();
  sessionStorage.clear();
  resetState();
  history.replaceState(null, '', hash);
  addEventListener('hashchange', mount, { once: true });

  // Moves the point from which Tab starts back to the top.
  document.body.tabIndex = -1;
  document.body.focus();
  document.body.removeAttribute('tabindex');
  getSelection()?.removeAllRanges();
  scrollTo(0, 0);

  const elements = [...document.querySelectorAll('body :not(#root, noscript)')];
  const keys = Object.keys({ ...localStorage, ...sessionStorage });
  return [...keys, ...elements.map(({ outerHTML }) => outerHTML)];
}

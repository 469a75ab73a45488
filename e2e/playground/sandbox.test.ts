/**
 * The sandbox for a user's protocol, in Chromium and Firefox. Playwright cannot drive the system's
 * Firefox, so Puppeteer drives both. The only server that the code tries to reach is a local mock.
 */
import { chromium, expect } from '@playwright/test';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { deflateRawSync } from 'node:zlib';
import puppeteer, { type Browser, type Page } from 'puppeteer-core';
import { readBuild, sealBuild } from '../../cli/site/seal-build.ts';
import { BROWSER_ARGS, findSystemFirefox } from '../../scripts/tools/browser.ts';
import { isDue } from '../../sim-core/testing/depth.ts';
import type { PageState } from '../support/automation.ts';
import { runCli } from '../support/node.ts';
import { plainTest } from '../support/fixtures.ts';
import { LONG_WAIT } from '../support/page-actions.ts';
import { ChangingHost } from '../support/static-host.ts';

const EXAMPLE = readFileSync('examples/two-phase-commit.ts', 'utf8');

/** Returns the link of the example, with some code before it. */
function linkTo(prelude = '', view = ''): string {
  const code = deflateRawSync(`${prelude}\n${EXAMPLE}`).toString('base64url');
  return `#/playground/protocol?code=2.${code}&seed=3${view}`;
}

/** The worker's own global object. A protocol's `globalThis` is another one. */
const GLOBAL = `Object.constructor('return this')()`;

/** Code in `eval` is not instrumented, so it has the real globals and its loops are not counted. */
function unguarded(script: string): string {
  return `${GLOBAL}.eval(${JSON.stringify(script)});`;
}

const CHANNELS = ['fetch', 'xhr', 'socket', 'events', 'script', 'module', 'worker'] as const;

/** Tries every way out once, however often the engine evaluates it, and records that it has run. */
function writeProbe(url: string): string {
  return `if (!('hasProbed' in globalThis)) for (const attempt of [
    () => fetch('${url}/fetch'),
    () => { const xhr = new XMLHttpRequest(); xhr.open('GET', '${url}/xhr'); xhr.send(); },
    () => new WebSocket('${url.replace('http', 'ws')}/socket'),
    () => new EventSource('${url}/events'),
    () => importScripts('${url}/script'),
    () => import('${url}/module'),
    () => new Worker(URL.createObjectURL(new Blob(["fetch('${url}/worker')"]))),
    () => indexedDB.open('probe'),
    () => caches.open('probe'),
    () => new BroadcastChannel('probe').postMessage('heard'),
  ]) try { Promise.resolve(attempt()).catch(() => {}); } catch {}
  Object.assign(globalThis, { hasProbed: true });`;
}

const LISTEN = `window.channel = new BroadcastChannel('probe');
  channel.onmessage = () => (window.isHeard = true); 0`;
const FIND_LEAKS = `Promise.all([indexedDB.databases(), caches.keys()]).then(([bases, keys]) =>
  [bases.length > 0, keys.includes('probe'), window.isHeard === true])`;

function launch(name: 'Chromium' | 'Firefox'): Promise<Browser> {
  // `setViewport` needs a command that Firefox 140 lacks, and only this option tolerates that.
  const defaultViewport = { width: 1440, height: 900 };
  if (name === 'Chromium') {
    const executablePath = process.env['LIGHTCONE_BROWSER'] ?? chromium.executablePath();
    return puppeteer.launch({ executablePath, args: BROWSER_ARGS, defaultViewport });
  }
  const executablePath = findSystemFirefox();
  if (executablePath === null)
    throw new Error('These tests need Firefox. See docs/internals/tests.md.');
  const extraPrefsFirefox = { 'ui.prefersReducedMotion': 1 };
  return puppeteer.launch({
    browser: 'firefox',
    executablePath,
    extraPrefsFirefox,
    defaultViewport,
  });
}

async function settle(tab: Page): Promise<PageState> {
  await tab.waitForSelector('body[data-idle]', LONG_WAIT);
  return (await tab.evaluate('lightcone.state()')) as PageState;
}

async function open(tab: Page, link: string, trust = false): Promise<PageState> {
  await tab.evaluate(`lightcone.open(${JSON.stringify(link)}, { trust: ${trust} })`);
  return settle(tab);
}

/**
 * In Firefox 153, `new Worker` inside a worker sometimes never returns: about one call in ten on a
 * busy machine. The page then stops the silent sandbox, so the probe gets further attempts.
 */
const PROBE_ATTEMPTS = { Chromium: 1, Firefox: 6 };

async function openProbe(tab: Page, link: string, attempts: number): Promise<PageState> {
  const state = await open(tab, link, true);
  const hasHung = (await readText(tab)).includes('seconds without a result');
  return hasHung && attempts > 1 ? openProbe(tab, link, attempts - 1) : state;
}

function readText(tab: Page): Promise<string> {
  return tab.evaluate(() => document.body.innerText);
}

function countFrames(tab: Page): Promise<number> {
  return tab.evaluate(() => document.querySelectorAll('iframe').length);
}

async function expectUnconfirmed(tab: Page): Promise<void> {
  expect(await settle(tab)).toMatchObject({ place: 'playground' });
  expect(await readText(tab)).toContain('Run this code');
  expect(await tab.evaluate(() => document.body.dataset['fingerprint'] ?? null)).toBeNull();
}

/**
 * Returns code that runs `change` before each response. The engine evaluates a protocol several
 * times, so the code replaces the method only once. Nested floods would multiply, and never end.
 */
function intercept(change: string): string {
  return unguarded(`const post = (globalThis.realPost ??= MessagePort.prototype.postMessage);
    MessagePort.prototype.postMessage = function (data) { ${change}; post.call(this, data); };`);
}

const TAMPERING = [
  // Five times the limit.
  ['if (data) for (let n = 0; n < 5000; n++) post.call(this, n)', 'too many messages'],
  ['if (data?.run) data.run.trace.cause[1] = 5', 'causes before their effects'],
  ['if (data?.run) data.run.spec.code = "1.AAAA"', 'the requested code'],
] as const;

/** Until the next reload, the sandbox has no time limit that a slow machine could reach first. */
const HOLD_WATCHDOG = 'window.setInterval = () => 0; 0';
/** Until the next reload, the time limit passes three times as fast. */
const HURRY_WATCHDOG = `window.setInterval = ((repeat) => (tick, ms) => repeat(tick, ms / 3))(
  setInterval.bind(window)); 0`;

async function expectStopped(tab: Page, prelude: string, message: string): Promise<void> {
  expect(await open(tab, linkTo(prelude), true)).toMatchObject({ place: 'playground' });
  expect(await readText(tab)).toContain(message);
  expect(await readText(tab)).not.toMatch(/bug in Lightcone|Lightcone failed/);
  await tab.reload();
  await expectUnconfirmed(tab);
}

async function expectConfined(tab: Page, name: 'Chromium' | 'Firefox'): Promise<void> {
  const reached = new Set<string>();
  const mock = createServer(({ url = '' }, response) => {
    reached.add(url);
    const type = url === '/' ? 'text/html' : 'text/javascript';
    response.writeHead(200, { 'content-type': type, 'access-control-allow-origin': '*' });
    response.end(url === '/probe.js' ? writeProbe(`${address}/control`) : '');
  });
  await once(mock.listen(0, '127.0.0.1'), 'listening');
  const address: string = `http://127.0.0.1:${(mock.address() as AddressInfo).port}`;
  const listReached = (by: string) => CHANNELS.filter((one) => reached.has(`/${by}/${one}`));
  try {
    await tab.evaluate(LISTEN);
    const proof = `if (!('hasProbed' in ${GLOBAL})) throw new Error('The probe did not run.');`;
    const link = linkTo(unguarded(writeProbe(`${address}/sandbox`)) + proof);
    expect(await openProbe(tab, link, PROBE_ATTEMPTS[name])).toMatchObject({ place: 'lab' });
    // An ordinary worker gets through with the same probe. The sandbox has had longer to do so.
    const control = await tab.browserContext().newPage();
    await control.goto(address);
    await control.evaluate(`window.workers = []; ${LISTEN}`);
    await expect(async () => {
      // This worker can hang in the same way, so each attempt starts another.
      await control.evaluate(`workers.push(new Worker('/probe.js'))`);
      expect(listReached('control')).toEqual(CHANNELS);
      expect(await control.evaluate(FIND_LEAKS)).toEqual([true, true, true]);
    }).toPass({ intervals: [2000], ...LONG_WAIT });
    expect(listReached('sandbox')).toEqual([]);
    expect(await tab.evaluate(FIND_LEAKS)).toEqual([false, false, false]);
  } finally {
    mock.closeAllConnections();
    mock.close();
  }
}

/** Saves a copy without the many assets. The host serves those, but no longer the frame. */
async function saveSandbox(tab: Page): Promise<ChangingHost> {
  const build = readBuild('dist');
  const listed = new Map([...build].filter(([path]) => !path.startsWith('assets/')));
  const files = new Map([...build, ...sealBuild(listed)]);
  const host = new ChangingHost((path) => files.get(path) ?? 404);
  await tab.goto(await host.start());
  await settle(tab);
  await tab.click('button::-p-text(Save for offline use)');
  await expect.poll(() => readText(tab), LONG_WAIT).toContain('Saved for offline use.');
  files.delete('sandbox.html');
  return host;
}

plainTest.describe('Chromium', () => defineTests('Chromium'));
plainTest.describe('Firefox', () => defineTests('Firefox'));

function defineTests(name: 'Chromium' | 'Firefox'): void {
  // One process runs these tests, so that the browser starts once. Each test has a new context.
  plainTest.describe.configure({ mode: 'default' });
  let browser: Browser;
  plainTest.beforeAll(async () => void (browser = await launch(name)));
  plainTest.afterAll(() => browser.close());

  const test = plainTest.extend<{ tab: Page }>({
    tab: async ({ baseURL }, provide) => {
      const context = await browser.createBrowserContext();
      try {
        const tab = await context.newPage();
        tab.setDefaultTimeout(LONG_WAIT.timeout);
        if (name === 'Chromium') {
          await tab.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
        }
        await tab.goto(`${baseURL}#/teach`);
        await settle(tab);
        await provide(tab);
      } finally {
        await context.close();
      }
    },
  });

  test('code reaches no server, storage or channel', ({ tab }) => expectConfined(tab, name));

  // Firefox is slow, so only some commits repeat the other tests there.
  if (name === 'Firefox' && !isDue('Firefox')) return;

  test(
    'an embed runs in QuickJS without a click, and confirms nothing',
    { tag: '@deep' },
    async ({ tab }) => {
      const greedy = `const kept = []; for (;;) kept.push(new Array(1e6).fill(0));`;
      expect((await open(tab, linkTo(greedy, '&embed'))).problem).toMatch(/memory/);
      // QuickJS has the stack for the deepest calls that Node allows.
      const deep = `const f = (n) => n && 1 + f(n - 1), g = (n) => n && [n - 1].map((m) => g(m));
      f(1000), g(330);
      const endless = () => endless();
      endless();`;
      const { problem } = await open(tab, linkTo(deep, '&embed'));
      expect(problem).toMatch(/^Line 3: .*over 1,024 calls deep/);
      const prelude = `if ('postMessage' in ${GLOBAL}) throw new Error('This is not QuickJS.');`;
      const { place, fingerprint } = await open(tab, linkTo(prelude, '&embed'));
      expect(place).toBe('lab');
      expect(await runCli('replay', linkTo(prelude))).toMatchObject({ fingerprint });
      await open(tab, linkTo(prelude));
      await expectUnconfirmed(tab);
    },
  );

  test(
    'code from the offline copy is confined in the same way',
    { tag: '@deep' },
    async ({ tab }) => {
      const host = await saveSandbox(tab);
      await expectConfined(tab, name).finally(() => host.stop());
    },
  );

  test(
    'code runs only after a click, and gives Node’s fingerprint',
    { tag: '@deep' },
    async ({ tab }) => {
      const link = linkTo();
      const explored = link.replace('#/', '#/explore/');
      // The student's view runs in QuickJS, which confirms nothing.
      await open(tab, `${link}&ask`);
      expect(await settle(tab)).toMatchObject({ place: 'lab' });
      await open(tab, '#/store/counter?seed=1');
      const routes = ['&present', '&with-seed=4'].map((view) => link + view);
      for (const route of [explored, `${explored}&embed`, ...routes, link]) {
        await open(tab, route);
        await expectUnconfirmed(tab);
      }
      const spec = { scenario: 'playground/protocol', code: /code=([^&]+)/.exec(link)?.[1] };
      await expect(tab.evaluate(`lightcone.run(${JSON.stringify(spec)})`)).rejects.toThrow(
        'not open',
      );
      expect(await countFrames(tab)).toBe(0);
      await tab.click('[aria-label="Run"] button');
      await tab.waitForSelector('body[data-fingerprint]');
      const { fingerprint } = await settle(tab);
      expect(await runCli('replay', link, '--trust')).toMatchObject({ fingerprint });
      await tab.reload();
      expect(await settle(tab)).toMatchObject({ place: 'lab', fingerprint });
      await open(tab, '#/store/counter?seed=1');
      expect(await countFrames(tab)).toBe(0);
    },
  );

  test('floods, forgeries and endless loops are stopped', { tag: '@deep' }, async ({ tab }) => {
    for (const [change, message] of TAMPERING) {
      await tab.evaluate(HOLD_WATCHDOG);
      await expectStopped(tab, intercept(change), message);
    }
    // Firefox gives up on this regular expression, so an uncounted loop follows it.
    const backtracking = `try { /^(a+)+$/.test('a'.repeat(60) + 'b'); } catch {}`;
    await tab.evaluate(HURRY_WATCHDOG);
    await expectStopped(tab, backtracking + unguarded('for (;;);'), 'seconds without a result');
    expect(await open(tab, linkTo(), true)).toMatchObject({ place: 'lab' });
  });
}

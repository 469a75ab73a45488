/**
 * Failure isolation. A component that throws or fails to load shows an error in its place, and the
 * rest of the page keeps working. Errors from other scripts in the window are not reported.
 */
import { expect, type Page, type Route } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { getState } from '../support/automation.ts';
import { freshTest, test } from '../support/fixtures.ts';
import { chooseView, closeActions } from '../support/lab-actions.ts';
import {
  dockInspector,
  waitForIdle,
  inspector,
  open,
  pauseClock,
} from '../support/page-actions.ts';

const LAB = '#/store/put-versus-update?seed=1';

freshTest('a failing panel keeps the run', async ({ page, browserErrors }) => {
  await page.route(/Topology-.*\.js$/, (route) =>
    fulfilScript(route, 'export default function Topology() { throw new Error("no such node"); }'),
  );
  await open(page, LAB);
  await dockInspector(page);
  await chooseView(page, 'Topology');
  const alert = page.getByRole('alert');
  await expect(alert).toContainText('The topology could not be shown because of a bug');
  await expect(alert).toContainText('no such node');
  await expect(inspector(page)).toBeVisible();
  await chooseView(page, 'Timeline');
  await expect(diagram(page)).toBeVisible();
  await expect(alert).toHaveCount(0);
  clearErrors(browserErrors);
});

freshTest(
  'the page keeps working if the statechart layout fails to load',
  async ({ page, browserErrors }) => {
    await page.route(/elk-worker.*\.js$/, (route) => route.abort());
    await open(page, `${LAB}&selected=20&at=20`);
    await expect(inspector(page).getByRole('alert')).toContainText(
      '“State machine of server” failed to load.',
    );
    await expect(diagram(page)).toBeVisible();
    await page.unroute(/elk-worker.*\.js$/);
    await inspector(page).getByRole('button', { name: 'Reload the page' }).click();
    await expect(inspector(page).getByRole('img', { name: /^State machine of/ })).toBeVisible();
    clearErrors(browserErrors);
  },
);

freshTest(
  'a failure to load the overlays is reported only when one is opened',
  async ({ page, browserErrors }) => {
    await page.route(/\/overlays-.*\.js$/, (route) => route.abort());
    await open(page, LAB);
    await expect(page.getByRole('alert')).toHaveCount(0);
    const button = page.getByRole('button', { name: 'Compare', exact: true });
    await button.click();
    await expect(page.getByRole('alert')).toContainText('failed to load');
    await expect(button).toHaveAttribute('aria-expanded', 'false');
    await expect(diagram(page)).toBeVisible();
    clearErrors(browserErrors);
  },
);

freshTest('only an unusual link needs the schemas to load', async ({ page, browserErrors }) => {
  await page.route(/\/schema-.*\.js$/, async (route) => {
    // The worker has its own copy of the schemas, which the manifest does not list.
    const manifest = readFileSync('dist/.vite/manifest.json', 'utf8');
    await (manifest.includes(`"file": "assets/${basename(route.request().url())}"`)
      ? route.abort()
      : route.continue());
  });
  await open(page, LAB);
  await expect(diagram(page)).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.goto('about:blank');
  await page.goto(`./${LAB}&speed=2`);
  await expect(page.getByRole('alert')).toContainText('failed to load');
  await page.unrouteAll();
  await page.getByRole('button', { name: /^Reload/ }).click();
  await expect(diagram(page)).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(page).toHaveURL(/speed=2/);
  clearErrors(browserErrors);
});

freshTest(
  'a menu, list or comparison that fails to load breaks nothing else',
  async ({ page, browserErrors }) => {
    const blockedScripts = /(?:LaneMenu|ViewOptions|EditMenu|Compare)-.*\.js$/;
    await page.route(blockedScripts, (route) => route.abort());
    const actions: readonly (() => Promise<void>)[] = [
      () => page.getByRole('list', { name: 'Nodes' }).getByRole('button').first().click(),
      () => page.getByRole('button', { name: 'View', exact: true }).click(),
      () => inspector(page).getByRole('button', { name: 'More …' }).click(),
      () => page.evaluate(() => void (location.hash += '&with-variant=both-put')),
    ];
    for (const action of actions) {
      await page.goto('about:blank');
      await open(page, LAB);
      await dockInspector(page);
      await action();
      await expect(page.getByRole('alert')).toContainText('failed to load');
      await expect(diagram(page)).toBeVisible();
      await expect(page.getByRole('button', { name: 'Compare', exact: true })).toBeInViewport();
    }
    clearErrors(browserErrors);
  },
);

freshTest('a menu that loads late does not close what was opened since', async ({ page }) => {
  const held = new Promise<Route>((hold) => void page.route(/EditMenu-.*\.js$/, hold));
  await open(page, LAB);
  await page.getByRole('list', { name: 'Nodes' }).getByRole('button').first().click();
  const script = await held;
  await page.getByRole('button', { name: 'View', exact: true }).click();
  const topology = page.getByRole('radio', { name: 'Topology' });
  await expect(topology).toBeVisible();
  await script.continue();
  await waitForIdle(page);
  expect([await page.getByRole('menu').count(), await topology.count()]).toEqual([0, 1]);
});

test('a menu that closes leaves the focus in the popover that replaces it', async ({ page }) => {
  await open(page, LAB);
  await page.getByRole('list', { name: 'Nodes' }).getByRole('button').first().click();
  await waitForIdle(page);
  // As after a tap, the menu is still open when the button gets its click.
  await page.getByRole('button', { name: 'View', exact: true }).dispatchEvent('click');
  await waitForIdle(page);
  await expect(page.getByRole('menu')).toBeHidden();
  expect(await page.getByRole('dialog', { name: 'View' }).count()).toBe(1);
});

freshTest('a link shows an error if the worker fails to load', async ({ page, browserErrors }) => {
  await page.route(/worker-.*\.js$/, (route) => route.abort());
  await page.goto(`./${LAB}`);
  await expect(page.getByRole('alert')).toContainText('Part of Lightcone failed to load');
  await page.unroute(/worker-.*\.js$/);
  await page.getByRole('button', { name: 'Reload this link' }).click();
  await expect(diagram(page)).toBeVisible();
  clearErrors(browserErrors);
});

test('uncaught errors are shown if they come from the app, and ignored otherwise', async ({
  page,
  browserErrors,
}) => {
  await open(page, LAB);
  await page.evaluate(() => {
    const fake = new Error('by an extension');
    fake.stack = 'Error: by an extension\n    at run (chrome-extension://abcdef/inject.js:1:2)';
    reportError(fake);
    void Promise.reject(fake);
  });
  await waitForIdle(page);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.evaluate(
    (home) => {
      const appError = new Error('a rule was broken');
      appError.stack = `Error: a rule was broken\n    at step (${home}:1:2)`;
      reportError(appError);
    },
    await page.locator('script[src]').evaluate((script: HTMLScriptElement) => script.src),
  );
  await expect(page.getByRole('alert')).toContainText('a rule was broken');
  await expect(diagram(page)).toBeVisible();
  await page.getByRole('alert').getByRole('button', { name: 'Dismiss' }).click();
  await expect(page.getByRole('alert')).toHaveCount(0);
  clearErrors(browserErrors);
});

test('synthetic clicks from extensions cause no errors', async ({ page }) => {
  await open(page, `${LAB}&selected=20&at=20`);
  const pressed = [
    inspector(page).getByRole('group', { name: 'Pan and zoom the state machine' }),
    page.getByRole('slider', { name: 'Time' }),
    page.getByRole('separator').first(),
    diagram(page),
    page.getByRole('list', { name: 'Nodes' }).getByRole('button').first(),
  ];
  for (const element of pressed) await pressWithoutPointer(element);
  await closeActions(page);
  await chooseView(page, 'Topology');
  const topology = page.getByRole('region', { name: 'Topology' });
  await pressWithoutPointer(topology.getByRole('button', { name: /^server/ }).first());
  await waitForIdle(page);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

/** Dispatches the events that the Vimium extension sends to simulate a click. */
function pressWithoutPointer(element: ReturnType<Page['locator']>): Promise<void> {
  return element.evaluate((target) => {
    const where = { bubbles: true, cancelable: true, composed: true, button: 0 };
    for (const type of ['over', 'down', 'up']) {
      target.dispatchEvent(new PointerEvent(`pointer${type}`, { ...where, pointerId: 7 }));
      target.dispatchEvent(new MouseEvent(`mouse${type}`, where));
    }
    target.dispatchEvent(new MouseEvent('click', where));
  });
}

test.describe('with the style sheet of an extension', () => {
  // The page's security policy does not apply to an extension's style sheet.
  test.use({ bypassCSP: true });

  freshTest('the diagram can be exported', async ({ page }) => {
    await page.route('http://elsewhere.test/extension.css', (route) =>
      route.fulfill({ contentType: 'text/css', body: 'body { letter-spacing: 0 }' }),
    );
    await open(page, LAB);
    await page.addStyleTag({ url: 'http://elsewhere.test/extension.css' });
    await page.getByRole('button', { name: 'Share' }).click();
    const dialog = page.getByRole('dialog', { name: 'Share this run' });
    await dialog.getByRole('tab', { name: 'Image' }).click();
    await expect(dialog.getByRole('img', { name: /^Diagram of/ })).toBeVisible();
    await expect(page.getByRole('alert')).toHaveCount(0);
  });
});

test('a canvas is redrawn after the browser clears it', async ({ page }) => {
  await open(page, LAB);
  const canvas = diagram(page).locator('canvas').nth(1);
  const drawn = () => canvas.evaluate((element: HTMLCanvasElement) => element.toDataURL());
  const before = await drawn();
  await canvas.evaluate((element: HTMLCanvasElement) => element.getContext('2d')!.reset());
  expect(await drawn()).not.toBe(before);
  await canvas.evaluate((element) => element.dispatchEvent(new Event('contextrestored')));
  await expect.poll(drawn).toBe(before);
});

freshTest('holding a key ends at the right URL in Safari', async ({ page }) => {
  // Use a fake clock, so that the key repeats at the same rate on a slow machine.
  await page.clock.install({ time: 0 });
  await page.addInitScript(limitHistory);
  // A small window has no inspector, and little to paint.
  await page.setViewportSize({ width: 480, height: 480 });
  await open(page, '#/kvs/watch-chaining?at=0&all');
  await pauseClock(page);
  for (let step = 0; step < 110; step++) {
    await page.keyboard.down('ArrowRight');
    await page.clock.runFor(REPEAT);
  }
  await page.keyboard.up('ArrowRight');
  await page.clock.resume();
  await waitForIdle(page);
  await expect(diagram(page)).toBeVisible();
  const { link } = await getState(page);
  await expect.poll(() => page.url()).toBe(link);
});

/** Key repeat interval, in milliseconds. */
const REPEAT = 33;

test('a URL update that the browser rejects is retried', async ({ page }) => {
  await open(page, `${LAB}&at=3`);
  await page.evaluate(() => {
    const replace = history.replaceState.bind(history);
    history.replaceState = () => undefined;
    addEventListener('allow', () => (history.replaceState = replace));
  });
  await page.keyboard.press('ArrowRight');
  await waitForIdle(page);
  await expect(page).toHaveURL(/at=3/);
  await page.evaluate(() => dispatchEvent(new Event('allow')));
  await expect.poll(() => page.url()).not.toContain('at=3&');
  await expect(page).toHaveURL((await getState(page)).link);
});

/** Imitates Safari's limit on history updates within ten seconds. */
function limitHistory() {
  let written: number[] = [];
  for (const name of ['pushState', 'replaceState'] as const) {
    const write = history[name].bind(history);
    history[name] = (...args) => {
      const now = performance.now();
      written = written.filter((at) => now - at < 10_000);
      if (written.length < 100) {
        written.push(now);
        return write(...args);
      }
      throw new DOMException('Attempt to use history too often', 'SecurityError');
    };
  }
}

function fulfilScript(route: Route, body: string): Promise<void> {
  return route.fulfill({ contentType: 'text/javascript', body });
}

function diagram(page: Page) {
  return page.getByRole('img', { name: /^Space-time/ });
}

/** Clears the errors that the browser is expected to log for a failed component. */
function clearErrors(browserErrors: readonly string[]): void {
  (browserErrors as string[]).length = 0;
}

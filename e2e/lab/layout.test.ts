/**
 * Layout of the lab. Covers collapsing and resizing panels, small screens, and empty and error
 * states.
 */
import { expect, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { freshTest, plainTest, test } from '../support/fixtures.ts';
import { openSettings, settingsButton } from '../support/header-actions.ts';
import { chooseView } from '../support/lab-actions.ts';
import {
  dockInspector,
  openTables,
  tablesButton,
  waitForIdle,
  inspector,
  open,
  verdict,
} from '../support/page-actions.ts';

const LAB = '#/store/put-versus-update?seed=1';
const LONG = '#/raft/forgotten-vote?seed=1';

test('panels collapse and resize by key and mouse, and keep their layout', async ({ page }) => {
  await open(page, LAB);
  await dockInspector(page);
  await openTables(page);
  const edge = page.getByRole('separator', { name: 'Width of the inspector' });
  const before = await getInspectorWidth(page);
  await edge.focus();
  await page.keyboard.press('Shift+ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  expect(await getInspectorWidth(page)).toBe(before + 80);
  await dragBy(page, 'Width of the inspector', { x: 50, y: 0 });
  expect(await getInspectorWidth(page)).toBe(before + 30);

  await page.getByRole('button', { name: 'Story', exact: true }).click();
  await expect(page.getByRole('complementary', { name: 'Story' })).toBeHidden();
  await expect(entries(page)).toBeVisible();
  await tablesButton(page).click();
  await expect(entries(page)).toBeHidden();
  await page.reload();
  await waitForIdle(page);
  expect(await getInspectorWidth(page)).toBe(before + 30);
  await expect(page.getByRole('complementary', { name: 'Story' })).toBeHidden();

  await openTables(page, 'Verdicts');
  await expect(page.getByRole('grid', { name: 'Verdicts' })).toBeVisible();
  await edge.dblclick();
  expect(await getInspectorWidth(page)).toBe(before);
  await edge.focus();
  await page.keyboard.press('Enter');
  await expect(inspector(page)).toBeHidden();
  await page.keyboard.press('/');
  await expect(page.getByRole('grid', { name: 'Events' })).toBeVisible();
});

test('a long run opens zoomed to its story, and one key shows all of it', async ({ page }) => {
  await open(page, LONG);
  await expect(verdict(page, /Two servers were leader in one term/)).toBeVisible();
  expect(await getState(page)).toMatchObject({ playing: false });
  expect((await getState(page)).link).toMatch(/&from=\d+&until=\d+/);
  await page.keyboard.press('f');
  await expect.poll(async () => (await getState(page)).link).not.toContain('&from=');
});

test('no control is cut off at any window width', async ({ page }) => {
  await open(page, '#/store/put-versus-update?seed=1');
  for (const width of [320, 390, 600, 760, 900, 1080, 1100, 1280, 1366, 1440, 1920]) {
    await page.setViewportSize({ width, height: 800 });
    await expect.poll(() => findClippedControls(page), `${width} pixels wide`).toEqual([]);
    await expect(page.getByRole('button', { name: 'Compare', exact: true })).toBeInViewport();
  }
});

/**
 * Returns the labels of controls that overflow their bar. Measures them all in one call, because a
 * toolbar is laid out again when it gains room.
 */
function findClippedControls(page: Page): Promise<(string | null)[]> {
  return page.evaluate(() => {
    const controls = document.querySelectorAll(
      'header :is(button, select, a), [role=toolbar] button',
    );
    return Array.from(controls).flatMap((control) => {
      const { left, right } = control.getBoundingClientRect();
      const bar = control.closest('[role=toolbar], header')!.getBoundingClientRect();
      return left < bar.left || right > bar.right ? [control.textContent] : [];
    });
  });
}

test('in a short window, a button or a key opens tables', async ({ page }) => {
  await page.setViewportSize({ width: 960, height: 520 });
  await open(page, LAB);
  await expect(entries(page)).toBeHidden();
  const fold = tablesButton(page);
  await fold.click();
  await expect(entries(page)).toBeVisible();
  await fold.click();
  await expect(entries(page)).toBeHidden();
  await page.keyboard.press('/');
  await expect(page.getByRole('combobox', { name: 'Search events' })).toBeFocused();
  await expect(page.getByRole('grid', { name: 'Events' })).toBeInViewport();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('controls stay in place when the variant or seed changes', async ({ page }) => {
    await open(page, LAB);
    const settings = settingsButton(page);
    // The button names the seed, so only its right edge is fixed.
    const getCorner = async () => {
      const { x, y, width } = (await settings.boundingBox())!;
      return [x + width, y];
    };
    const corner = await getCorner();
    await page.getByRole('combobox', { name: 'Variant' }).selectOption('compare-and-swap');
    await expect(verdict(page, 'a conflicting call is rejected')).toBeVisible();
    await page.keyboard.press('r');
    await page.getByRole('combobox', { name: 'Variant' }).selectOption('both-put');
    await waitForIdle(page);
    expect(await getCorner()).toEqual(corner);
  });

  test('the axis and the topology are behind one button', async ({ page }) => {
    await open(page, LAB);
    await page.getByRole('button', { name: 'View', exact: true }).tap();
    await page.getByRole('radio', { name: 'Logical' }).tap();
    await waitForIdle(page);
    expect((await getState(page)).link).toContain('&axis=logical');
    await page.getByRole('radio', { name: 'Topology' }).tap();
    await expect(page.getByRole('region', { name: 'Topology' })).toBeVisible();
  });

  test('the diagram fills most of the screen, and the rest is a tap away', async ({ page }) => {
    await open(page, LAB);
    const diagram = page.getByRole('img', { name: /^Space-time/ });
    expect((await diagram.boundingBox())?.height).toBeGreaterThan(844 * 0.6);
    await expect(page.getByRole('grid', { name: 'Events' })).toBeHidden();
    await tablesButton(page).tap();
    await page.getByRole('tab', { name: 'Events' }).tap();
    await expect(page.getByRole('grid', { name: 'Events' })).toBeVisible();
    await page.getByRole('button', { name: 'Story', exact: true }).tap();
    const story = page.getByRole('dialog', { name: 'Story' });
    await expect(story).toContainText('Whose value does the key hold?');
    await story.getByRole('button', { name: 'Close' }).tap();
    await expect(page.getByRole('button', { name: 'Story', exact: true })).toBeFocused();
    await page.getByRole('button', { name: 'Story', exact: true }).tap();
    await story.getByRole('option').nth(1).tap();
    await expect(story).toBeHidden();
    await expect(page.getByRole('group', { name: 'Steps of the story' })).toContainText('2 /');
    const next = await page.getByRole('button', { name: 'Next', exact: true }).boundingBox();
    expect(next?.height).toBeGreaterThanOrEqual(44);
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('no field is so small that Safari would zoom the page', async ({ page }) => {
    await open(page);
    const sizes = await getFieldFontSizes(page);
    await open(page, `${LAB}&tab=events`);
    sizes.push(...(await getFieldFontSizes(page)));
    await expect((await openSettings(page)).getByRole('textbox', { name: 'Seed' })).toBeVisible();
    sizes.push(...(await getFieldFontSizes(page)));
    expect(sizes.length).toBeGreaterThan(4);
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(16);
  });
});

/** Returns the font sizes of the form fields, in pixels. */
function getFieldFontSizes(page: Page): Promise<number[]> {
  return page
    .locator('input:not([type=checkbox], [type=file]), select, textarea')
    .evaluateAll((fields) => fields.map((field) => parseFloat(getComputedStyle(field).fontSize)));
}

freshTest(
  'without a canvas, the lab shows a notice and the tables still work',
  async ({ page }) => {
    await page.addInitScript(() => {
      HTMLCanvasElement.prototype.getContext = () => null;
    });
    await open(page, LAB);
    await expect(
      page.getByText('The diagram needs canvas, which this browser does not provide.'),
    ).toBeVisible();
    await openTables(page);
    await expect(entries(page)).toBeVisible();
    await page.getByRole('tab', { name: 'Events' }).click();
    await expect(page.getByRole('grid', { name: 'Events' })).toBeVisible();
  },
);

freshTest('a worker crash is reported as a bug in Lightcone', async ({ page, browserErrors }) => {
  await page.route(/worker-.*\.js$/, (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'throw new Error("no memory left");' }),
  );
  await page.goto(`./${LAB}`);
  await expect(page.getByRole('alert')).toContainText('Lightcone hit an internal error');
  await expect(page.getByRole('alert')).toContainText('no memory left');
  await expect(page.getByRole('link', { name: 'See all lessons' })).toBeVisible();
  // The browser also logs the error, once for the first worker and once for the retry.
  expect(browserErrors.length).toBeLessThanOrEqual(2);
  (browserErrors as string[]).length = 0;
});

freshTest(
  'a component that fails to load is reported, and the link is kept',
  async ({ page, browserErrors }) => {
    await open(page, LAB);
    await page.route(/Topology-.*\.js$/, (route) => route.abort());
    await chooseView(page, 'Topology');
    await expect(page.getByRole('alert')).toContainText('failed to load');
    await page.unroute(/Topology-.*\.js$/);
    await page.getByRole('button', { name: 'Reload the page' }).click();
    await expect(page.getByRole('region', { name: 'Topology' })).toBeVisible();
    // The browser is expected to log the error too.
    (browserErrors as string[]).length = 0;
  },
);

// Uses Playwright's base fixture, which ignores browser errors. Requests are expected to fail when
// scripts cannot run.
plainTest.describe('without JavaScript', () => {
  plainTest.use({ javaScriptEnabled: false });

  plainTest('the page says what it needs, and why', async ({ page }) => {
    await page.goto('./');
    await expect(page.getByRole('heading', { name: 'Lightcone' })).toBeVisible();
    await expect(page.getByText(/so it needs JavaScript/)).toBeVisible();
  });
});

/** The lesson's default table. */
function entries(page: Page) {
  return page.getByRole('table', { name: 'Entries of the store' });
}

async function getInspectorWidth(page: Page): Promise<number> {
  await waitForIdle(page);
  return (await inspector(page).boundingBox())?.width ?? 0;
}

async function dragBy(page: Page, name: string, by: { readonly x: number; readonly y: number }) {
  const box = await page.getByRole('separator', { name }).boundingBox();
  const from = { x: (box?.x ?? 0) + 5, y: (box?.y ?? 0) + 60 };
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + by.x, from.y + by.y, { steps: 4 });
  await page.mouse.up();
  await waitForIdle(page);
}

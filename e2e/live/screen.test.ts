/** What the live screen shows: its caption, its tabs, and the parts that each layout keeps. */
import { expect, type Page } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { freshTest, test } from '../support/fixtures.ts';
import { button, caption, enter, press } from '../support/live-page.ts';
import { expectFingerprint, getFingerprint, open, waitForIdle } from '../support/page-actions.ts';

const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });

/** Runs in the page. Makes every canvas paint again, and lists the sizes of its texts. */
async function listPaintedSizes() {
  const sizes = [];
  const brushes = [...document.querySelectorAll('canvas')].map((one) => one.getContext('2d'));
  for (const brush of brushes) {
    brush.fillText = () =>
      sizes.push(/([\d.]+)px/.exec(brush.font)[1] * brush.canvas.currentCSSZoom);
    brush.canvas.dispatchEvent(new Event('contextrestored'));
  }
  await new Promise(requestAnimationFrame);
  for (const brush of brushes) delete brush.fillText;
  return sizes;
}

/** Counts the controls besides the nodes and their messages, and finds the median text size. */
async function measure(page: Page) {
  const paintedSizes = await page.evaluate(listPaintedSizes);
  expect(paintedSizes).not.toEqual([]);
  return page.evaluate((painted) => {
    const shown = [...document.body.querySelectorAll('*')].filter(
      (one) => one.getBoundingClientRect().width > 1,
    );
    const controls = shown
      .filter((one) => one.matches('a[href], button, input, select, summary'))
      .filter((one) => !one.closest('[aria-label="Nodes"], [aria-label="In flight"]'));
    const sizes = shown
      .filter((one) => [...one.childNodes].some((child) => child.nodeValue?.trim()))
      .map((one) => parseFloat(getComputedStyle(one).fontSize) * one.currentCSSZoom)
      .concat(painted)
      .sort((a, b) => a - b);
    return { controls: controls.length, text: sizes[sizes.length >> 1] };
  }, paintedSizes);
}

test.describe('at 1366×768', () => {
  test.use({ viewport: { width: 1366, height: 768 } });

  for (const system of ['raft', 'store', 'kvs', 'rpc', 'ring'])
    test(`${system} has few controls and large text, also in Present`, async ({ page }) => {
      await open(page, `#/live/${system}`);
      await expect(caption(page)).toContainText(/click/i);
      const first = await measure(page);
      expect(first.controls).toBeLessThanOrEqual(27);
      expect(first.text).toBeGreaterThanOrEqual(15);
      await enter(page, 'isolate A');
      expect((await measure(page)).controls).toBeLessThanOrEqual(27);
      await press(page, 'Present');
      const presented = await measure(page);
      expect(presented.controls).toBeLessThanOrEqual(15);
      expect(presented.text).toBeGreaterThanOrEqual(20);
    });
});

test('PageDown goes to the next caption, and the history rewinds', async ({ page }) => {
  await open(page, '#/live/raft');
  await enter(page, 'crash leader');
  const crash = await caption(page).textContent();
  await page.keyboard.press('PageDown');
  await expect(caption(page)).toContainText('term 2');
  await press(page, 'History');
  expect(await findAxeViolations(page)).toEqual([]);
  await page.getByRole('dialog', { name: 'History' }).getByRole('button').last().click();
  await expect(caption(page)).toHaveText(crash);
  await press(page, 'Return to now');
  await expect(caption(page)).toContainText('term 2');
});

test('a system’s tab keeps its run, and a reload keeps its Undo', async ({ page }) => {
  await open(page, '#/live/rpc');
  const start = await getFingerprint(page);
  await enter(page, 'A deposit 1; crash S');
  const left = await getFingerprint(page);
  await page.getByRole('link', { name: 'Store' }).click();
  await page.getByRole('link', { name: 'RPC' }).click();
  await expectFingerprint(page, left);
  await page.reload();
  await press(page, 'Undo');
  await expectFingerprint(page, start);
});

test('Present has the timeline, the console and the verdict on request', async ({ page }) => {
  await open(page, '#/live/raft?present');
  await expect(region(page, 'Logs')).toBeVisible();
  await expect(region(page, 'Timeline')).toBeHidden();
  await press(page, 'Timeline', 'More');
  await expect(region(page, 'Timeline')).toBeVisible();
  await expect(button(page, 'Verdict: No violation so far')).toBeInViewport();
  await press(page, 'Console');
  await expect(page.getByRole('combobox', { name: 'Command' })).toBeFocused();
});

freshTest('Present fills the window without the standard zoom, as in Safari', async ({ page }) => {
  await page.setViewportSize({ width: 1400, height: 770 });
  await page.addInitScript(() => delete Element.prototype.currentCSSZoom);
  await open(page, '#/live/raft?present');
  const scaled = page.locator('[style*="scale(1.4)"]');
  expect(await scaled.boundingBox()).toEqual({ x: 0, y: 0, width: 1400, height: 770 });
});

test('a laptop at 200% zoom shows the cluster, its buttons and the verdict', async ({ page }) => {
  await page.setViewportSize({ width: 683, height: 330 });
  await open(page, '#/live/raft');
  await press(page, 'More', 'Finish');
  for (const part of [region(page, 'Topology'), region(page, 'Logs'), button(page, 'Play')])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  const screen = page.locator('[data-layout=pair]');
  for (const part of [screen, button(page, /^Verdict: .*holds/).getByText('holds')])
    expect(await part.evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0);
  // The logs leave room to scroll, so a vertical swipe on the cluster draws a partition.
  await expect(screen).not.toHaveCSS('--cluster-touch', 'pan-y');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 750 }, hasTouch: true });

  test('the caption, the cluster, the logs and the next step fit one screen', async ({ page }) => {
    await open(page, '#/live/raft');
    const parts = [caption(page), region(page, 'Topology'), region(page, 'Logs')];
    for (const part of [...parts, button(page, 'Try: crash the leader')])
      await expect(part).toBeInViewport({ ratio: 0.99 });
    await button(page, 'Timeline and console').tap();
    await expect(region(page, 'Timeline')).toBeInViewport();
    await waitForIdle(page);
    expect(await findAxeViolations(page)).toEqual([]);
  });
});

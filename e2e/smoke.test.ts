/** Smoke tests: one cheap test of each main use. `npm test` runs no other browser tests. */
import { expect, type Page } from '@playwright/test';
import { test } from './support/fixtures.ts';
import { chooseVariant } from './support/header-actions.ts';
import {
  currentRow,
  getFingerprint,
  getShareLink,
  open,
  stepper,
  verdict,
  waitForIdle,
  openAsNewUser,
  expectFingerprint,
} from './support/page-actions.ts';

const RACE = '#/store/put-versus-update?variant=both-update&seed=1&tab=events';

const title = (page: Page) => page.getByRole('heading', { level: 1 });

test('a user goes from the gallery to a race', async ({ page }) => {
  await open(page);
  await expect(title(page)).toHaveText('A distributed systems simulator');
  await page.getByRole('button', { name: 'Concurrent writes and locks' }).click();
  await page.getByRole('link', { name: 'Put versus update', exact: true }).click();
  await expect(title(page)).toHaveText('Put versus update');
  await page.getByRole('button', { name: 'Go to the question' }).click();
  await page.getByRole('button', { name: 'Show me', exact: true }).click();
  await page.getByRole('button', { name: 'Open your run' }).click();
  await expect(page.getByRole('radio', { name: 'both update' })).toBeChecked();
  await expect(verdict(page, 'silent conflict')).toBeVisible();
  await expect(
    page.getByRole('img', { name: /^Space-time diagram of A, server, B/ }),
  ).toBeVisible();
  await page.getByRole('button', { name: 'Legend' }).click();
  await expect(
    page
      .getByRole('dialog', { name: 'Full legend' })
      .getByRole('listitem')
      .filter({ hasText: 'violated' }),
  ).toBeVisible();
});

test('a presented lesson asks, then steps through', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, '#/store/put-versus-update');
  await page.getByRole('button', { name: 'Present' }).click();
  await expect(page.getByText('Show of hands.')).toBeVisible();
  await expect.poll(() => getSmallestFontSize(page)).toBeGreaterThanOrEqual(16);
  await page.keyboard.press('PageDown');
  await waitForIdle(page);
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText('sedan');
  const steps = stepper(page);
  await expect(steps).toContainText('1 / 3');
  await page.keyboard.press('PageDown');
  await expect(steps).toContainText('2 / 3');
  await page.keyboard.press('PageUp');
  await expect(steps).toContainText('1 / 3');
  await expect.poll(() => getSmallestFontSize(page)).toBeGreaterThanOrEqual(16);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Open your run' })).toBeVisible();
  await expect(steps).toContainText('1 / 3');
});

test('a user drops a message by keyboard, and shares the link', async ({ page }) => {
  await open(page, '#/store/put-versus-update?seed=1&tab=events');
  const before = await getFingerprint(page);
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  await expect(currentRow(page)).toContainText('A received reply');
  await page.keyboard.press('[');
  await expect(currentRow(page)).toContainText('server sent reply');
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector).toBeVisible();
  await page.keyboard.press('Delete');
  await expect(page.getByRole('button', { name: '1 change by you' })).toBeVisible();
  // It would cover the story, which tells the edit's consequences.
  await expect(inspector).toBeHidden();
  const edited = await getFingerprint(page);
  expect(edited).not.toBe(before);
  await openAsNewUser(page, await getShareLink(page));
  await expect(page.getByText('replayed exactly')).toBeVisible();
  await expectFingerprint(page, edited);
});

test('a node, a button and the console act on a live cluster', async ({ page }) => {
  await open(page, '#/live/raft');
  const node = page.getByRole('list', { name: 'Nodes' }).getByRole('button', { name: /^S2:/ });
  await node.click();
  await page.getByRole('menuitem', { name: 'Crash' }).click();
  await expect(node).toHaveAccessibleName(/down|crashed/);
  await page.getByRole('group', { name: 'Commands of A' }).getByText('write 1').click();
  await page.getByRole('combobox', { name: 'Command' }).fill('B wr');
  await page.keyboard.press('Tab');
  await page.keyboard.type('fp');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('log', { name: 'Results' })).toContainText(
    /A’s write of 1 and B’s write of .?fp.? start together/,
  );
});

test('the home page leads to the playground, whose starter shows its bug', async ({ page }) => {
  await open(page);
  await page.getByRole('link', { name: 'Write your own protocol' }).click();
  await getFingerprint(page);
  await chooseVariant(page, 'forgets requests');
  await page.getByRole('banner').getByRole('button', { name: 'Show the bug' }).click();
  await waitForIdle(page);
  await expect(verdict(page, 'applied at most once')).toHaveAttribute('data-tone', 'violated');
  await expect(page.getByRole('textbox', { name: 'Protocol source' })).toBeVisible();
});

test('the page opens our own history format', async ({ page }) => {
  await open(page, '#/');
  await page.getByLabel('Run file').setInputFiles('docs/stale-read.json');
  await expect(verdict(page, 'not linearizable')).toBeVisible();
});

test('a course leads from lesson to lesson', async ({ page }) => {
  await open(page, '#/teach');
  await page.getByRole('link', { name: 'a course built around real systems' }).click();
  await expect(page.getByRole('heading', { name: '1. Order and time' })).toBeVisible();
  await expect(page.getByRole('link', { name: 'A follower too far behind' })).toBeVisible();
  await page.getByRole('button', { name: 'Copy and edit' }).click();
  await expect(page.getByRole('heading', { name: 'Make a course' })).toBeInViewport();
  await page.goBack();
  await page.getByRole('link', { name: 'Start', exact: true }).click();
  await waitForIdle(page);
  await expect(page).toHaveURL(/#\/store\/client-order/);
});

test('an embedded run has the diagram, playback controls and a link out', async ({ page }) => {
  await open(page, `${RACE}&embed`);
  await expect(page.getByRole('img', { name: /^Space-time/ })).toBeVisible();
  await expect(page.getByRole('group', { name: 'Playback' })).toBeVisible();
  await expect(page.getByRole('tablist')).toBeHidden();
  const labLink = page.getByRole('link', { name: /Open in Lightcone/ });
  await expect(labLink).toHaveAttribute('href', /#\/store\/put-versus-update\?/);
  await expect(labLink).not.toHaveAttribute('href', /embed/);
});

test('the home page leads to the manual, whose search finds a section', async ({ page }) => {
  await open(page);
  await page.getByRole('link', { name: 'Manual', exact: true }).click();
  await page.getByRole('searchbox', { name: 'Search the manual' }).fill('shrink the bug');
  await expect(title(page)).toHaveText('Search results');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: '6. Shrink the bug' })).toBeInViewport();
  await expect(page).toHaveTitle('Writing protocols · Lightcone');
  await expect(page.locator('pre .hljs-keyword').first()).toHaveText('import');
  await page.goBack();
  await expect(title(page)).toHaveText('Search results');
  await page.getByRole('searchbox').clear();
  await page.goForward();
  await expect(title(page)).toHaveText('Writing protocols');
  await page.goBack();
  await expect(title(page)).toHaveText('Manual');
});

/** Returns the smallest font size of any visible text, in screen pixels. */
function getSmallestFontSize(page: Page): Promise<number> {
  return page.evaluate(() => {
    const sizes = [...document.querySelectorAll('body *')].flatMap((element) => {
      const isText = [...element.childNodes].some(
        (one) => one.nodeType === 3 && one.nodeValue?.trim(),
      );
      const { width, height } = element.getBoundingClientRect();
      if (!isText || width < 2 || height < 2) return [];
      const zoom = 'currentCSSZoom' in element ? Number(element.currentCSSZoom) : 1;
      return [parseFloat(getComputedStyle(element).fontSize) * zoom];
    });
    return Math.min(...sizes);
  });
}

/** Gallery search and filters, and their persistence in the URL. */
import { expect, type Page } from '@playwright/test';
import { waitForIdle, open, test } from './page-actions.ts';

test('a search that matches a claim but not the card shows that claim', async ({ page }) => {
  // Play the lesson first. Claims of unplayed lessons are hidden, because they reveal the outcome.
  await open(page, '#/raft/election');
  await page.getByRole('button', { name: 'Show me', exact: true }).click();
  await open(page);
  await search(page).fill('split vote');
  await expect(cards(page)).toHaveText(['An election']);
  await expect(page.getByRole('listitem')).toContainText(
    'split vote: Several servers are candidates',
  );
  await search(page).fill('linearisability');
  await expect(cards(page).first()).toHaveText('The reply was ok');
  await search(page).fill('race');
  await expect(cards(page).nth(30)).toBeAttached();
});

test('a search without results suggests other words', { tag: '@smoke' }, async ({ page }) => {
  await open(page);
  await search(page).fill('linearisablity');
  await page.getByRole('button', { name: 'linearisability' }).click();
  await expect(search(page)).toHaveValue('linearisability');
  await expect(cards(page).first()).toBeVisible();
});

test('the theme and search survive a reload and Back', async ({ page }) => {
  await open(page);
  const before = await page.evaluate(() => history.length);
  await page.getByRole('radio', { name: 'Consensus' }).click();
  await search(page).pressSequentially('lock');
  await expect(page).toHaveURL(/#\/\?theme=consensus&find=lock$/);
  expect(await page.evaluate(() => history.length)).toBe(before);
  await page.reload();
  await expectLock(page);
  await cards(page).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/lock/);
  await page.goBack();
  await expectLock(page);
});

test('the search is kept if the user leaves before the URL is updated', async ({ page }) => {
  await open(page, '#/?theme=consensus');
  await search(page).fill('lock');
  await expect(cards(page)).toHaveCount(1);
  await cards(page).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/lock/);
  await page.goBack();
  await expectLock(page);
});

test('an unknown theme shows a notice and all lessons', async ({ page }) => {
  await open(page, '#/?theme=nix');
  await expect(page.getByRole('status').filter({ hasText: 'Unknown theme “nix”' })).toBeVisible();
  await expect(page.getByRole('radio', { name: 'All themes' })).toBeChecked();
  await expect(page.getByRole('link', { name: 'A counter' })).toBeVisible();
});

test('the visible cards have their thumbnails once the page is idle', async ({ page }) => {
  await page.goto('./');
  await page.waitForSelector('body[data-idle]');
  expect(await page.locator('li canvas').count()).toBeGreaterThan(5);
});

function search(page: Page) {
  return page.getByRole('searchbox', { name: 'Search lessons' });
}

function cards(page: Page) {
  return page.getByRole('main').getByRole('listitem').getByRole('link');
}

async function expectLock(page: Page): Promise<void> {
  await waitForIdle(page);
  await expect(search(page)).toHaveValue('lock');
  await expect(page.getByRole('radio', { name: 'Consensus' })).toBeChecked();
  await expect(cards(page)).toHaveText(['A lock and a lost reply']);
}

/** The gallery is searched as people search, and is found again as it was left. */
import { expect, type Page } from '@playwright/test';
import { atRest, open, test } from './visitor.ts';

test('a search for what a card does not say shows the claim that says it', async ({ page }) => {
  // Of a lesson that was not played yet it would tell how it ends.
  await open(page, '#/raft/election');
  await page.getByRole('button', { name: 'Show me', exact: true }).click();
  await open(page);
  await search(page).fill('split vote');
  await expect(cards(page)).toHaveText(['An election']);
  await expect(page.getByRole('listitem')).toContainText(
    'split vote: Several servers stand for election',
  );
  await search(page).fill('linearisability');
  await expect(cards(page).first()).toHaveText('The answer was ok');
  await search(page).fill('race');
  await expect(cards(page).nth(30)).toBeAttached();
});

test('a search in vain offers words that find something', { tag: '@smoke' }, async ({ page }) => {
  await open(page);
  await search(page).fill('linearisablity');
  await page.getByRole('button', { name: 'linearisability' }).click();
  await expect(search(page)).toHaveValue('linearisability');
  await expect(cards(page).first()).toBeVisible();
});

test('theme and search are there after reload, and after Back', async ({ page }) => {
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

test('a visitor who goes on before the address is written finds the search again too', async ({
  page,
}) => {
  await open(page, '#/?theme=consensus');
  await search(page).fill('lock');
  await expect(cards(page)).toHaveCount(1);
  await cards(page).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/lock/);
  await page.goBack();
  await expectLock(page);
});

test('a theme that there is not is a sentence, and all lessons are there', async ({ page }) => {
  await open(page, '#/?theme=nix');
  await expect(page.getByRole('status').filter({ hasText: 'no theme “nix”' })).toBeVisible();
  await expect(page.getByRole('radio', { name: 'All themes' })).toBeChecked();
  await expect(page.getByRole('link', { name: 'A counter' })).toBeVisible();
});

test('at rest, the cards in view have their pictures', async ({ page }) => {
  await page.goto('./');
  await page.waitForSelector('body[data-idle]');
  expect(await page.locator('li canvas').count()).toBeGreaterThan(5);
});

function search(page: Page) {
  return page.getByRole('searchbox', { name: 'Search scenarios' });
}

function cards(page: Page) {
  return page.getByRole('main').getByRole('listitem').getByRole('link');
}

async function expectLock(page: Page): Promise<void> {
  await atRest(page);
  await expect(search(page)).toHaveValue('lock');
  await expect(page.getByRole('radio', { name: 'Consensus' })).toBeChecked();
  await expect(cards(page)).toHaveText(['A lock and a lost answer']);
}

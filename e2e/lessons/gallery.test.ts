/** The home page: starter lessons, topics, search and filters, and their persistence. */
import { expect, type Page } from '@playwright/test';
import { freshTest, test } from '../support/fixtures.ts';
import { waitForIdle, open, openAsNewUser } from '../support/page-actions.ts';

test('the home page offers live clusters, the tour, six lessons and topics', async ({ page }) => {
  await open(page);
  await expect(page.getByRole('main').getByRole('link').first()).toHaveAttribute(
    'href',
    /^#\/live\/raft\?x=/,
  );
  await expect(page.getByRole('list', { name: 'Three races' }).getByRole('link')).toHaveCount(6);
  await expect(
    page.getByRole('navigation', { name: 'Live clusters' }).getByRole('link'),
  ).toHaveCount(5);
  await expect(page.getByRole('link', { name: 'three-minute tour' })).toHaveAttribute(
    'href',
    '#/tour',
  );
  await expect(starters(page)).toHaveCount(6);
  await expect(starters(page).first()).toContainText(/Lost update.*Beginner.*Not answered/);
  await expect(catalogue(page).getByRole('button', { expanded: false })).toHaveCount(10);
  const topics = catalogue(page).getByRole('heading', { level: 3 });
  await expect(topics.nth(0)).toHaveText(/^Clocks/);
  await expect(topics.nth(1)).toHaveText(/^Replication/);
  await expect(catalogue(page).locator('canvas')).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 } });

  test('the home page is under ten screens long', async ({ page }) => {
    await open(page);
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThan(10 * 844);
  });

  test('Back from a lesson returns to its card in the open topic', async ({ page }) => {
    await open(page);
    await page.getByRole('button', { name: 'Consensus' }).click();
    const count = await cards(page).count();
    await cards(page).nth(8).click();
    await expect(page.getByText(`Lesson 9 of ${count}`)).toBeAttached();
    await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
    await page.goBack();
    await expect(cards(page).nth(8)).toBeInViewport();
  });

  test('a link with a filter opens at its lessons, unfolded', async ({ page }) => {
    for (const link of ['#/?theme=waiting', '#/?system=raft', '#/?find=deadlock']) {
      await open(page, link);
      await expect(cards(page).first()).toBeInViewport();
    }
  });
});

test('a card shows progress, and shows outcomes only after an answer', async ({ page }) => {
  await open(page, '#/?theme=conflicts');
  const card = catalogue(page)
    .getByRole('listitem')
    .filter({ hasText: /^A counter/ });
  await expect(card).toContainText('Not answered');
  await expect(card.getByRole('definition')).toHaveCount(0);
  await storeAnswer(page, 'store/counter');
  await expect(card).toContainText('Answered');
  await expect(card.getByRole('definition')).not.toHaveCount(0);
  await expect(page.getByText(/^1 of \d+ lessons answered$/)).toBeVisible();
});

test('a lesson is counted among the starters only if it was opened there', async ({ page }) => {
  await open(page);
  await starters(page).nth(1).getByRole('link').click();
  await expect(page.getByText('Lesson 2 of 6')).toBeVisible();
  await page.reload();
  await page.getByRole('link', { name: 'Start here' }).click();
  await page.getByRole('button', { name: 'RPC, retries and idempotence' }).click();
  const count = await cards(page).count();
  await catalogue(page).locator('a[href="#/rpc/executed-twice"]').click();
  await expect(page.getByText(new RegExp(`^Lesson \\d+ of ${count}$`))).toBeVisible();
});

test('a lesson in a course has the same total as the course’s page', async ({ page }) => {
  await open(page, '#/teach?course=ninety-minutes');
  const total = await page.getByRole('progressbar', { name: 'Answered' }).getAttribute('max');
  await page.getByRole('link', { name: 'Start', exact: true }).click();
  await expect(page.getByText(`Step 1 of ${total}`)).toBeVisible();
});

test('the system filter shows only that system, and is kept in the URL', async ({ page }) => {
  await open(page);
  await page.getByRole('radio', { name: 'Raft' }).click();
  await expect(page).toHaveURL(/#\/\?system=raft$/);
  await openAsNewUser(page);
  await expect(page.getByRole('radio', { name: 'Raft' })).toBeChecked();
  await expect(cards(page).first()).toBeVisible();
  await expect(catalogue(page).locator('a:not([href^="#/raft/"])')).toHaveCount(0);
  await open(page, '#/?theme=gathering&system=raft');
  await expect(page.getByText('This system has no lesson in this topic.')).toBeVisible();
  await topic(page).click();
  await expect(page).toHaveURL(/#\/\?system=raft$/);
});

test('the course maker finds a lesson by its concept', async ({ page }) => {
  await open(page, '#/teach?make');
  await page.getByRole('searchbox').fill('no such word');
  await expect(page.getByRole('button', { name: 'Add lesson' })).toBeDisabled();
  await page.getByRole('searchbox').fill('lost update');
  await page.getByRole('button', { name: 'Add lesson' }).click();
  await expect(page.getByRole('listitem').locator('strong')).toHaveText([/A counter/]);
});

test('a search that matches a claim but not the card shows that claim', async ({ page }) => {
  await open(page);
  // Claims of unanswered lessons are hidden, because they reveal the outcome.
  await storeAnswer(page, 'raft/election');
  await search(page).fill('several servers candidates');
  await expect(cards(page).first()).toHaveText('An election');
  await expect(catalogue(page).getByRole('listitem').first()).toContainText(
    'split vote: Several servers are candidates',
  );
  await search(page).fill('linearisability');
  await expect(cards(page).first()).toHaveText('A shared value');
  await search(page).fill('race');
  await expect(cards(page).nth(30)).toBeAttached();
});

test('a search offers results, other words, related lessons or all lessons', async ({ page }) => {
  await open(page);
  await search(page).fill('linearisablity');
  await page.getByRole('button', { name: 'linearisability' }).click();
  await expect(search(page)).toHaveValue('linearisability');
  await expect(cards(page).first()).toBeVisible();

  await search(page).fill('zookeeper');
  await expect(page.getByText('There is no lesson on “zookeeper”.')).toBeVisible();
  await expect(page.getByRole('status').filter({ hasText: /^0 lessons$/ })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Related lessons' })).toBeVisible();

  await search(page).fill('store/counter');
  await expect(page.getByRole('status').filter({ hasText: '1 lesson' })).toBeAttached();
  await expect(page.getByRole('region', { name: 'Found' }).getByRole('link')).toHaveText([
    'A counter',
  ]);
  await expect(page.getByRole('link', { name: 'Put versus update', exact: true })).toBeHidden();

  await search(page).fill('no such word');
  await expect(page.getByText('No lesson matches “no such word”.')).toBeVisible();
  await page.getByRole('button', { name: 'Show all lessons' }).click();
  await expect(page.getByRole('button', { name: 'Consensus' })).toBeVisible();
});

test('the theme and search survive a reload and Back', async ({ page }) => {
  await open(page, '#/?theme=consensus');
  const before = await page.evaluate(() => history.length);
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
  await expect(topic(page)).toBeHidden();
  await expect(page.getByRole('link', { name: 'A counter' })).toBeVisible();
});

freshTest('the visible cards have their thumbnails once the page is idle', async ({ page }) => {
  await page.goto('./');
  await page.waitForSelector('body[data-idle]');
  expect(await page.locator('li canvas').count()).toBeGreaterThan(5);
});

function search(page: Page) {
  return page.getByRole('searchbox', { name: 'Search lessons' });
}

function topic(page: Page) {
  return page.getByRole('button', { name: /^Topic: / });
}

function starters(page: Page) {
  return page.getByRole('region', { name: 'Start here' }).getByRole('listitem');
}

function catalogue(page: Page) {
  return page.getByRole('region', { name: 'Lessons by topic' });
}

function cards(page: Page) {
  return catalogue(page).getByRole('listitem').getByRole('link');
}

async function expectLock(page: Page): Promise<void> {
  await waitForIdle(page);
  await expect(search(page)).toHaveValue('lock');
  await expect(topic(page)).toHaveText('Topic: Consensus');
  await expect(cards(page)).toHaveText(['A lock and a lost reply']);
}

/** Stores an answer to a lesson, as another tab would. */
async function storeAnswer(page: Page, lesson: string): Promise<void> {
  const answers = [{ lesson, variant: 'any', seed: 1, parameters: {}, choice: 0, sure: 'sure' }];
  const text = JSON.stringify({ answers });
  await page.evaluate((newValue) => {
    const key = 'lightcone.answers';
    localStorage.setItem(key, newValue);
    dispatchEvent(new StorageEvent('storage', { key, newValue, storageArea: localStorage }));
  }, text);
}

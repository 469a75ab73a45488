/** The main workflow. A user finds a race, inspects it, changes it and shares it. */
import { expect, type Locator, type Page } from '@playwright/test';
import { getCatalogue, openLink, getState } from '../support/automation.ts';
import { collectBrowserErrors, freshTest, test } from '../support/fixtures.ts';
import { chooseNewSeed, chooseVariant, expectSeed, typeSeed } from '../support/header-actions.ts';
import { chooseSpeed, closeViewMenu, openViewMenu } from '../support/lab-actions.ts';
import {
  waitForIdle,
  currentRow,
  getFingerprint,
  inspector,
  open,
  pauseClock,
  getShareLink,
  verdict,
  openAsNewUser,
  expectFingerprint,
  expectOtherFingerprint,
} from '../support/page-actions.ts';

const RACE = '#/store/put-versus-update?variant=both-update&seed=1&tab=events';

test('a user steps through a run, and scrubs back', async ({ page }) => {
  await open(page, RACE);
  await page.keyboard.press('Home');
  const first = await currentRow(page).textContent();
  await openViewMenu(page);
  await page.getByRole('button', { name: 'Step forward' }).click();
  await page.getByRole('button', { name: 'Step forward' }).click();
  const third = await currentRow(page).textContent();
  expect(third).not.toBe(first);
  await closeViewMenu(page);
  await page.keyboard.press('End');
  await expect(currentRow(page)).toContainText('A’s get returned roadster');
  await openViewMenu(page);
  await page.getByRole('button', { name: 'Step back' }).click();
  await closeViewMenu(page);
  await expect(currentRow(page)).toContainText(
    'A received reply “car=roadster” (content roadster) from server',
  );
  const before = (await getState(page)).at;
  await dragLeft(page, page.getByRole('slider', { name: 'Time' }), 400);
  await expect.poll(async () => (await getState(page)).at).toBeLessThan(before - 20_000);
});

freshTest('a run plays to its end, which clears the witness', async ({ page }) => {
  await page.clock.install();
  await open(page, RACE);
  await chooseSpeed(page, 4);
  await verdict(page, 'silent conflict').click();
  await expect(page).toHaveURL(/&selected=\d+.*&claim=silent-conflict/);
  await pauseClock(page);
  await page.getByRole('button', { name: /^Play/ }).click();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await expect(page.locator('body[data-idle]')).toBeHidden();
  await page.clock.resume();
  await expect(page.getByRole('button', { name: 'Play again' })).toBeVisible();
  await waitForIdle(page);

  await expect(page).not.toHaveURL(/selected=|claim=/);
});

test.describe('with motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  freshTest('a run plays on the first visit, and can be paused', async ({ page }) => {
    await page.clock.install();
    await pauseClock(page);
    await page.goto('./#/store/put-versus-update?variant=both-update&seed=1');
    await advanceUntilMoved(page);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.clock.resume();
    await waitForIdle(page);
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  });
});

test('a user follows a verdict to its witness and its causes', async ({ page }) => {
  await open(page, RACE);
  await verdict(page, 'silent conflict').click();
  await expect(
    inspector(page).getByRole('paragraph').filter({ hasText: 'B’s get returned roadster' }),
  ).toBeVisible();
  await expect(inspector(page).getByText(/^7 events could have caused it$/)).toBeVisible();
  await expect(
    page.getByRole('listitem').filter({ hasText: 'past: possible causes' }),
  ).not.toHaveCount(0);
  await inspector(page)
    .getByRole('button', { name: /B received reply/ })
    .click();
  await inspector(page)
    .getByRole('button', { name: /server sent reply/ })
    .click();
  await expect(currentRow(page)).toContainText(
    'server sent reply “car=roadster” (content roadster) to B',
  );
});

test('a user selects an event in the table, and sees its light cone', async ({ page }) => {
  await open(page, RACE);
  await page.getByRole('combobox', { name: 'Search events' }).fill('A sent update');
  const row = page
    .getByRole('grid', { name: 'Events' })
    .getByRole('row', { name: /A sent update/ });
  await row.click();
  await expect(inspector(page).getByRole('heading', { name: 'Selected event' })).toBeVisible();
  const withCone = await page.getByRole('img', { name: /^Space-time/ }).screenshot();
  await inspector(page).getByRole('checkbox', { name: 'Show the light cone' }).uncheck();
  await waitForIdle(page);
  const withoutCone = await page.getByRole('img', { name: /^Space-time/ }).screenshot();
  expect(withCone.equals(withoutCone)).toBe(false);
});

test('a user switches the variant with the same seed, and goes back', async ({ page }) => {
  await open(page, RACE);
  const before = await getFingerprint(page);
  await chooseVariant(page, 'both put (create if absent)');
  await expect(verdict(page, 'silent conflict')).toBeHidden();
  await expectOtherFingerprint(page, before);
  await expectSeed(page, 1);
  await page.goBack();
  await expect(page.getByRole('radio', { name: 'both update' })).toBeChecked();
  await expectFingerprint(page, before);
});

test('a user tries another seed', async ({ page }) => {
  await open(page, RACE);
  const before = await getFingerprint(page);
  await chooseNewSeed(page);
  await expectSeed(page, 2);
  await expectOtherFingerprint(page, before);
  await typeSeed(page, '1');
  await expectFingerprint(page, before);
});

test('a user resets a connection at a message, and undoes it', async ({ page }) => {
  await open(page, `${RACE}&selected=45`);
  const before = await getFingerprint(page);
  await page.getByRole('combobox', { name: 'Search events' }).fill('A sent update');
  await page.getByRole('row', { name: /A sent update/ }).click();
  await inspector(page).getByRole('button', { name: 'Drop this message' }).click();
  const edits = page.getByRole('region', { name: 'Your interventions' });
  await expect(edits.getByRole('listitem')).toHaveCount(1);
  await expectOtherFingerprint(page, before);
  await expect(page.getByRole('listitem').filter({ hasText: /lost/ })).not.toHaveCount(0);
  await edits.getByRole('button', { name: 'Undo' }).click();
  await expectFingerprint(page, before);
});

test('another user opens a shared link and sees the same view', async ({ page, browser }) => {
  await open(page, RACE);
  await chooseVariant(page, 'A put, B update');
  await waitForIdle(page);
  await page.getByRole('combobox', { name: 'Search events' }).fill('server sent');
  await page
    .getByRole('row', { name: /server sent/ })
    .first()
    .click();
  await inspector(page).getByRole('button', { name: 'Delay by 10 ms' }).click();
  await page.getByRole('region', { name: 'Your interventions' }).waitFor();
  await waitForIdle(page);
  await page.getByRole('img', { name: /^Space-time/ }).focus();
  await page.keyboard.press('w');
  await page.keyboard.press('w');
  await page.getByRole('checkbox', { name: 'Show all events' }).check();
  await inspector(page).getByRole('checkbox', { name: 'Show the light cone' }).uncheck();
  await dragLeft(page, page.getByRole('slider', { name: 'Time' }), 3);
  const link = await getShareLink(page);

  const context = await browser.newContext();
  const browserErrors = collectBrowserErrors(context);
  const other = await context.newPage();
  await other.goto(link);
  await expectFingerprint(other, await getFingerprint(page));
  await expect(other.getByText('replayed exactly')).toBeVisible();
  await expect(currentRow(other)).toBeVisible();
  expect(link).toMatch(/&time=\d+&.*&cone=off&all&/);
  expect(await getState(other)).toEqual(await getState(page));
  await expect(other.getByRole('checkbox', { name: 'Show all events' })).toBeChecked();
  await expect(
    inspector(other).getByRole('checkbox', { name: 'Show the light cone' }),
  ).not.toBeChecked();
  // After a drag, the visible range ends at fractions of a microsecond, but a link stores whole
  // microseconds. Reopen, so that both pages use the link's values.
  await openAsNewUser(page);
  const here = await screenshotDiagram(page);
  const there = await screenshotDiagram(other);
  expect(there.equals(here), 'the diagrams are the same, pixel by pixel').toBe(true);
  expect(browserErrors).toEqual([]);
  await context.close();
});

freshTest(
  'the link out of an embed points to the current moment, also by keyboard',
  async ({ page }) => {
    await page.clock.install();
    await open(page, `${RACE}&embed`);
    await pauseClock(page);
    await page.getByRole('button', { name: 'Play again' }).click();
    const labLink = page.getByRole('link', { name: /Open in Lightcone/ });
    const initialHref = await labLink.getAttribute('href');
    await advanceUntilMoved(page);
    await labLink.focus();
    await expect(labLink).not.toHaveAttribute('href', initialHref ?? '');
  },
);

test('an embed stays embedded when its state is read and opened again', async ({ page }) => {
  await open(page, `${RACE}&embed`);
  const { link } = await getState(page);
  expect(link).toMatch(/&embed(&|$)/);
  await openLink(page, link);
  await expect(page.getByRole('link', { name: /Open in Lightcone/ })).toBeVisible();
});

test('a script can open the link that is already open', async ({ page }) => {
  await open(page, '#/');
  await openLink(page, '#/');
  expect((await getState(page)).place).toBe('gallery');
  await openLink(page, RACE);
  const { link, fingerprint } = await getState(page);
  await openLink(page, link);
  expect(await getState(page)).toMatchObject({ place: 'lab', link, fingerprint });
});

test('the catalogue has exactly the documented fields', async ({ page }) => {
  await open(page);
  const [first] = await getCatalogue(page);
  expect(Object.keys(first ?? {})).toEqual([
    'id',
    'title',
    'concept',
    'setting',
    'theme',
    'source',
    'seed',
    'variants',
    'parameters',
    'claims',
  ]);
});

test('playback stops when the user goes to the gallery', async ({ page }) => {
  await open(page, RACE);
  await chooseSpeed(page, 0.25);
  await page.getByRole('button', { name: 'Play again' }).click();
  await page.getByRole('link', { name: 'Lightcone' }).click();
  await waitForIdle(page);
  expect(await getState(page)).toMatchObject({ place: 'gallery', playing: false });
});

/** Advances the paused clock in small steps until the playhead has moved. */
async function advanceUntilMoved(page: Page): Promise<void> {
  const slider = page.getByRole('slider', { name: 'Time' });
  const positions = new Set<string | null>();
  const advance = async () => {
    await page.clock.runFor(100);
    if (await slider.isVisible()) positions.add(await slider.getAttribute('aria-valuenow'));
    return positions.size;
  };
  await expect.poll(advance, { intervals: [10] }).toBeGreaterThan(1);
}

async function dragLeft(page: Page, handle: Locator, by: number): Promise<void> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await handle.boundingBox()) ?? {};
  const middle = { x: x + width / 2, y: y + height / 2 };
  await page.mouse.move(middle.x, middle.y);
  await page.mouse.down();
  await page.mouse.move(middle.x - by, middle.y, { steps: 5 });
  await page.mouse.up();
  await waitForIdle(page);
}

async function screenshotDiagram(page: Page): Promise<Buffer> {
  await waitForIdle(page);
  return page.getByRole('img', { name: /^Space-time/ }).screenshot();
}

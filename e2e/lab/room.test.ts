/** Room for the diagram. The inspector, the tables and the legend take space only on request. */
import { expect, type Locator, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { openViewMenu, storySteps } from '../support/lab-actions.ts';
import {
  dockInspector,
  inspector,
  open,
  tablesButton,
  verdict,
  waitForIdle,
} from '../support/page-actions.ts';

const LAB = '#/store/put-versus-update?variant=both-update&seed=1';
/** This lesson has a header of two rows, a table of its own and a long legend. */
const CROWDED = '#/kvs/watch-chaining?show';

const WINDOWS = [
  { width: 1280, height: 720 },
  { width: 1440, height: 900 },
  { width: 1920, height: 1080 },
  { width: 360, height: 740 },
  { width: 390, height: 844 },
];

test('the diagram has most of the window, and the legend has one row', async ({ page }) => {
  await open(page, CROWDED);
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    const where = `${size.width} × ${size.height}`;
    // A phone's stepper needs a row for its sentence and a row for its buttons.
    const share = size.height < 800 && size.width < 600 ? 0.55 : 0.6;
    await expect.poll(() => measureShare(page), where).toBeGreaterThanOrEqual(share);
    await expect
      .poll(async () => (await page.locator('figcaption').boundingBox())?.height, where)
      .toBeLessThan(30);
    for (const name of ['Show all', 'Legend']) {
      await expect(page.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });
    }
  }
});

test('the View menu has the axes and the lanes', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, CROWDED);
  const menu = await openViewMenu(page);
  await expect(menu.getByRole('group', { name: 'Lanes' })).toBeInViewport();
  for (const name of ['Elastic', 'Time', 'Logical', 'Compact']) {
    await expect(page.getByRole('radio', { name, exact: true })).toBeInViewport({ ratio: 1 });
  }
});

test('the playback controls have one row at every width', async ({ page }) => {
  await open(page, CROWDED);
  const height = async () =>
    (await page.getByRole('group', { name: 'Playback' }).boundingBox())?.height;
  for (const width of [320, 600, 768, 1080, 1200]) {
    await page.setViewportSize({ width, height: 800 });
    await expect.poll(height, `${width} pixels wide`).toBeLessThan(48);
    await expect(tablesButton(page)).toBeInViewport({ ratio: 1 });
  }
});

test('a button shows the full legend, and the diagram stays in place', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, CROWDED);
  const before = await diagram(page).boundingBox();
  const row = page.getByRole('list', { name: 'Legend' }).getByRole('listitem');
  await expect(row.last()).not.toBeInViewport();
  await page.getByRole('button', { name: 'Legend' }).click();
  const full = page.getByRole('dialog', { name: 'Full legend' }).getByRole('listitem');
  await expect(full).toContainText(await row.allTextContents());
  await expect(full.getByText('message', { exact: true })).toBeVisible();
  await expect(row.getByText('message', { exact: true })).toHaveCount(0);
  await expect(full.last()).toBeInViewport({ ratio: 1 });
  expect(await diagram(page).boundingBox()).toEqual(before);
});

test('a selection opens the inspector and moves nothing', async ({ page }) => {
  await open(page, LAB);
  await expect(inspector(page)).toBeHidden();
  const before = await diagram(page).boundingBox();
  await verdict(page, 'silent conflict').click();
  await expect(inspector(page).getByRole('region', { name: 'Verdict' })).toBeVisible();
  await waitForIdle(page);
  expect(await diagram(page).boundingBox()).toEqual(before);
  const { x, width } = (await inspector(page).boundingBox())!;
  expect(x + width).toBeLessThanOrEqual(before!.x);
  await expect(story(page)).toBeHidden();
  expect(await findAxeViolations(page)).toEqual([]);

  await page.getByRole('button', { name: 'Close the inspector' }).click();
  await expect(story(page)).toBeVisible();
  expect((await getState(page)).selected).not.toBeNull();
  await page.keyboard.press('ArrowLeft');
  await expect(inspector(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(inspector(page)).toBeHidden();
  expect(await diagram(page).boundingBox()).toEqual(before);
});

test('a step keeps the story, and its verdict takes the focus and returns it', async ({ page }) => {
  await open(page, LAB);
  await storySteps(page).first().click();
  await expect(storySteps(page).first()).toHaveAttribute('aria-selected', 'true');
  await expect(inspector(page)).toBeHidden();
  const outcome = page.getByRole('list', { name: 'How it ended' }).getByRole('button').first();
  await outcome.press('Enter');
  await expect(inspector(page)).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(outcome).toBeFocused();
});

test('with the story folded, the inspector floats away from the click', async ({ page }) => {
  await open(page, LAB);
  await page.getByRole('button', { name: 'Story', exact: true }).click();
  await page.keyboard.press('End');
  await waitForIdle(page);
  const before = (await diagram(page).boundingBox())!;
  await expect
    .poll(async () => (await inspector(page).boundingBox())?.x)
    .toBeGreaterThan(before.width / 2);
  await page.keyboard.press('Escape');
  const x = await selectLastEventOfLane(page, 'A');
  const floating = (await inspector(page).boundingBox())!;
  expect(floating.x + floating.width).toBeLessThan(x);
  expect(await diagram(page).boundingBox()).toEqual(before);
});

test('a link opens the panels that it refers to, unless the user closed them', async ({ page }) => {
  await open(page, LAB);
  await expect(tablesButton(page)).toHaveText('Store and Tables');
  await expect(page.getByRole('tablist', { name: 'Tables' })).toBeHidden();
  await open(page, `${LAB}&selected=45&find=reply`);
  await expect(story(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(inspector(page)).toContainText('Last event');
  await page.getByRole('combobox', { name: 'Search events' }).fill('');
  await expect(page.getByRole('tablist', { name: 'Tables' })).toBeVisible();
  await tablesButton(page).click();
  await open(page, `${LAB}&tab=verdicts`);
  await expect(page.getByRole('tablist', { name: 'Tables' })).toBeHidden();
});

test('a docked inspector stays docked, and undocking closes it', async ({ page }) => {
  await open(page, LAB);
  await dockInspector(page);
  await page.reload();
  await verdict(page, 'silent conflict').click();
  await expect(inspector(page)).toBeVisible();
  await expect(story(page)).toBeVisible();
  await page.getByRole('button', { name: 'Inspector', exact: true }).click();
  await expect(inspector(page)).toBeHidden();
});

test('the count of edits leads to their list', async ({ page }) => {
  await open(page, `${LAB}&at=45`);
  await page.keyboard.press('x');
  await page.getByRole('button', { name: '1 change by you' }).click();
  await expect(page.getByRole('region', { name: 'Your interventions' })).toBeInViewport();
});

function diagram(page: Page): Locator {
  return page.getByRole('img', { name: /^Space-time/ });
}

function story(page: Page): Locator {
  return page.getByRole('complementary', { name: 'Story' });
}

/** Returns the visible area of the plot, as a fraction of the window. */
function measureShare(page: Page): Promise<number> {
  return diagram(page).evaluate(({ parentElement: plot }) => {
    const area = plot!.clientWidth * plot!.parentElement!.clientHeight;
    return area / (innerWidth * innerHeight);
  });
}

/** Moves left along a lane until the pointer is on an event, clicks it, and returns its x. */
async function selectLastEventOfLane(page: Page, node: string): Promise<number> {
  const head = page.getByRole('list', { name: 'Nodes' }).getByText(node, { exact: true });
  const { y, height } = (await head.boundingBox())!;
  const plot = (await diagram(page).boundingBox())!;
  for (let x = plot.x + plot.width - 8; x > plot.x; x -= 8) {
    await page.mouse.move(x, y + height / 2);
    if ((await diagram(page).getAttribute('data-over')) !== 'event') continue;
    await page.mouse.click(x, y + height / 2);
    return x;
  }
  throw new Error(`The lane of ${node} has no event.`);
}

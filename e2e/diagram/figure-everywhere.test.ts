/** A lesson's figure and its numbered steps outside the lab. */
import { expect, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import {
  open,
  stepper,
  stepToOverview,
  waitForIdle,
  openAsNewUser,
} from '../support/page-actions.ts';

const LESSON = '#/store/put-versus-update';

for (const width of [360, 1280]) {
  test.describe(`${width} px wide`, () => {
    test.use({ viewport: { width, height: 700 } });

    test('an answer has the figure and the steps of the lab', async ({ page }) => {
      await open(page, LESSON);
      await expect(stepper(page)).toBeHidden();
      await page.getByRole('checkbox').first().check();
      await page.getByRole('button', { name: 'Check' }).click();
      await expect(stepper(page)).toContainText('1 / 3');
      await stepToOverview(page);
      await expect.poll(() => getOverflow(page)).toBe(0);
      expect(await findAxeViolations(page)).toEqual([]);
      await page.getByRole('button', { name: 'Open your run' }).click();
      await waitForIdle(page);
      const answer = await getView(page);
      await openAsNewUser(page, `./${LESSON}?show`);
      expect(answer).toEqual(await getView(page));
    });

    test('an embed lists its steps, and a click goes to one', async ({ page }) => {
      await open(page, `${LESSON}?seed=7&embed`);
      const toggle = page.getByRole('button', { name: 'Steps', exact: true });
      await expect(toggle).toHaveAttribute('aria-expanded', String(width > 900));
      if (width < 900) await toggle.click();
      const first = stepList(page).getByRole('button').first();
      await first.click();
      await expect(first).toHaveAttribute('aria-current', 'step');
      await expect.poll(() => getOverflow(page)).toBe(0);
    });
  });
}

test('a presentation starts with its first step, and numbers its caption', async ({ page }) => {
  await open(page, `${LESSON}?show&present`);
  const caption = page.getByRole('contentinfo').getByRole('status');
  await expect(caption).toHaveText(/^1\D/);
  await page.keyboard.press('PageDown');
  await expect(caption).toHaveText(/^2\D/);
});

test('a presentation tells two steps of one event one after the other', async ({ page }) => {
  await open(page, '#/kvs/blocked-reactor?present&story.step=2');
  const captions = page.getByRole('contentinfo').getByRole('status').getByRole('paragraph');
  await expect(captions).toHaveText([/^2\D/]);
  await page.keyboard.press('PageDown');
  await expect(captions).toHaveText([/^3\D/]);
});

test('a comparison keeps the Elastic axis and marks where the outcomes part', async ({ page }) => {
  await open(page, '#/store/counter?show');
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  const choices = page.getByRole('dialog', { name: 'Compare with' });
  await choices
    .getByRole('button', { name: /compare.and.swap/ })
    .first()
    .click();
  await waitForIdle(page);
  const labels = page.getByRole('button', { name: 'outcomes part here' });
  await expect(labels).toHaveCount(1);
  const view = await getView(page);
  expect(view.axis).toBe('story');
  await openAsNewUser(page);
  expect(await getView(page)).toEqual(view);
  await labels.first().click();
  await expect.poll(async () => (await getState(page)).selected).not.toBeNull();
});

test('an image is the figure with its steps by default', async ({ page }) => {
  await open(page, `${LESSON}?show`);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('tab', { name: 'Image' }).click();
  await expect(page.getByRole('radio', { name: 'The figure' })).toBeChecked();
  await expect(page.getByRole('checkbox', { name: 'Steps' })).toBeChecked();
});

function stepList(page: Page) {
  return page.getByRole('list', { name: 'Steps', exact: true });
}

/** Returns the axis, the window and the playhead of the page's link. */
async function getView(page: Page) {
  const { link, at } = await getState(page);
  const fields = new URLSearchParams(link.split('?')[1]);
  return { axis: fields.get('axis'), from: fields.get('from'), until: fields.get('until'), at };
}

function getOverflow(page: Page): Promise<number> {
  return page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
}

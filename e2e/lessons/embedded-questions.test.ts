/** Embedded questions. Every lesson's question fits the frame that Share suggests for it. */
import { expect, type Page } from '@playwright/test';
import { chooseLessons } from '../../sim-core/testing/depth.ts';
import { getCatalogue, openLink } from '../support/automation.ts';
import { test } from '../support/fixtures.ts';
import { open, waitForIdle } from '../support/page-actions.ts';

/** These questions overflow the smallest frame first, so every commit tests them. */
const TALLEST = ['store/ring-lookup', 'kvs/lost-setroot', 'store/replica-read'];

test(
  'every question and its diagram fit the suggested frames',
  { tag: '@deep' },
  async ({ page }) => {
    test.slow();
    const sizes = await getSuggestedSizes(page);
    const lessons = await getCatalogue(page);
    const deep = chooseLessons(lessons, ({ id }) => id).map(({ id }) => id);
    for (const id of new Set([...TALLEST, ...deep])) {
      await openLink(page, `#/${id}?ask&embed`);
      await expect(page.getByRole('group', { name: 'How sure are you?' })).toBeVisible();
      for (const size of sizes) {
        await page.setViewportSize(size);
        const measureOverflow = () =>
          page
            .getByRole('main')
            .evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight);
        await expect.poll(measureOverflow, `${id}, ${size.width} px wide`).toBe(0);
      }
    }
  },
);

interface Size {
  readonly width: number;
  readonly height: number;
}

async function getSuggestedSizes(page: Page): Promise<readonly Size[]> {
  await open(page, '#/store/counter?show');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const dialog = page.getByRole('dialog', { name: 'Share this run' });
  await dialog.getByRole('tab', { name: 'Embed' }).click();
  await dialog.getByText('With its question').click();
  const sizes: Size[] = [];
  for (const name of ['Small', 'Medium', 'Large']) {
    await dialog.getByRole('radiogroup', { name: 'Size' }).getByText(name).click();
    const snippet = await dialog.getByRole('textbox', { name: 'Embed' }).inputValue();
    const [, width, height] = /width="(\d+)" height="(\d+)"/.exec(snippet) ?? [];
    sizes.push({ width: Number(width), height: Number(height) });
  }
  await dialog.getByRole('button', { name: 'Close' }).click();
  await waitForIdle(page);
  return sizes;
}

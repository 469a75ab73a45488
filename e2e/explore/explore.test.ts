/** Explore. Covers reordered messages, the probability along a run, and outcomes over seeds. */
import { expect, type Page } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { expectSeed } from '../support/header-actions.ts';
import { waitForIdle, open, verdict, LONG_WAIT } from '../support/page-actions.ts';

const RUN = 'store/put-versus-update?variant=both-update&seed=1';

test('a race that decides the verdict opens as a comparison', async ({ page }) => {
  await open(page, '#/store/aba?seed=3');
  await page.getByRole('button', { name: 'Explore', exact: true }).click();
  await expect(page).toHaveURL(/#\/explore\/store\/aba\?.*seed=3/);
  const orders = section(page, 'Other orders');
  await expect(orders.getByRole('heading', { level: 2 })).toHaveText(
    '5 pairs of messages could have been reordered. Of these, 5 change the verdict.',
    LONG_WAIT,
  );
  await expect(orders.getByText('racing deliveries')).toBeVisible();
  await expect(orders.getByText('The swap also moves')).toHaveCount(2);
  await orders.getByRole('link').first().press('Enter');
  await waitForIdle(page);
  await expect(page.getByRole('region', { name: /^Above: / })).toBeVisible();
  await expect(page.getByRole('region', { name: /^Below: / })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Verdicts: 1 differs' })).toBeVisible();
});

test('the probability is shown, and each of 10,000 dots opens a run', async ({ page }) => {
  await open(page, `#/explore/${RUN}`);
  const orders = section(page, 'Other orders');
  await expect(orders.getByText(/^The probability starts at \d+% and ends at 100%/)).toBeVisible();
  await expect(orders.getByText(/set its “.+” timer/).first()).toBeVisible();
  const seeds = section(page, 'Other seeds');
  const title = /^A silent conflict occurred \(8,\d{3} of 10,000 runs\)/;
  await expect(seeds.getByRole('heading')).toHaveText(title);
  for (const name of ['Other orders', 'Other seeds']) {
    expect(await findAxeViolations(page, `section[aria-label="${name}"]`)).toEqual([]);
  }
  const dot = seeds.getByRole('link');
  await dot.press('End');
  const [, seed = '', ending] =
    /^Seed (\d+): ([\w ]+)\./.exec(await seeds.getByText(/^Seed \d+/).innerText()) ?? [];
  await dot.press('Enter');
  await expect(page).toHaveURL(new RegExp(`#/store/.*seed=${seed}&`));
  await expect(verdict(page, 'A silent conflict occurred')).toHaveCount(
    ending === 'happened' ? 1 : 0,
  );
  await expectSeed(page, Number(seed));
  await page.goBack();
  await expect(seeds.getByRole('heading')).toHaveText(title);
});

function section(page: Page, name: string) {
  return page.getByRole('region', { name });
}

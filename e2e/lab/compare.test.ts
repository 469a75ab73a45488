/** Comparing two runs: their layout, their steps, their differences and switching between them. */
import { expect, type Locator, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import {
  openTables,
  waitForIdle,
  currentRow,
  getFingerprint,
  open,
  openAsNewUser,
  expectFingerprint,
} from '../support/page-actions.ts';
import { stepper } from '../support/page-actions.ts';

const PUT = '#/store/put-versus-update?variant=both-put&seed=7';
const PAIR = `${PUT}&with-variant=compare-and-swap`;

test('a user compares two variants and finds where they diverge', async ({ page }) => {
  await open(page, PUT);
  await compareWith(page, /^compare-and-swap$/);
  await expect(half(page, 'Above').getByRole('heading', { name: 'both put' })).toBeVisible();
  await expect(half(page, 'Below').getByRole('img', { name: /^Space-time/ })).toBeVisible();
  await expect(sentence(page)).toContainText(
    /^The results differ: .+ B’s put succeeded at 33.4 ms/,
  );
  // The tables stay closed until the user opens them.
  await expect(page.getByRole('grid', { name: 'Events' })).toBeHidden();
  await openTables(page, 'Events');
  const differences = await openDifferences(page);
  await expect(differences).toContainText(/\d+ events only in “both put.*”, \d+ only in “compare/);
  await differences.getByRole('button', { name: 'First difference' }).click();
  await expect(currentRow(page)).toContainText('B calls put');
  await differences.getByRole('button', { name: 'Next difference' }).click();
  await page.getByRole('button', { name: 'Differences', exact: true }).click();
  await expect(differences).toBeHidden();
  await page.keyboard.press('n');
  await expect(half(page, 'Below').getByRole('button', { pressed: true })).toBeVisible();
  await expect(currentRow(page)).toContainText('B calls compare_and_swap');
  await page.getByRole('button', { name: /^Verdicts: 2 differ/ }).click();
  const verdicts = page.getByRole('dialog', { name: 'Verdicts of both runs' });
  await expect(verdicts.getByRole('row').nth(1)).toContainText('only one put of a key succeeds');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Stop comparing' }).click();
  await expect(half(page, 'Above')).toBeHidden();
  await expect.poll(async () => (await getState(page)).link).not.toContain('with-');
});

test.describe('at 1280×720', () => {
  test.use({ viewport: { width: 1280, height: 720 } });

  for (const [lanes, link] of [
    ['three', `${PAIR}&axis=story`],
    ['seven', '#/raft/leader-in-the-minority?seed=1&axis=story&with-variant=pre-vote&story.step=0'],
  ] as const) {
    test(`two runs of ${lanes} lanes are whole, on one axis and with one legend`, async ({
      page,
    }) => {
      await open(page, link);
      const diagrams = page.getByRole('img', { name: /^Space-time/ });
      await expect(diagrams.first()).toBeInViewport({ ratio: 1 });
      await expect(diagrams.last()).toBeInViewport({ ratio: 1 });
      const [one, other] = await Promise.all([0, 1].map((n) => diagrams.nth(n).boundingBox()));
      expect([other!.x, other!.width]).toEqual([one!.x, one!.width]);
      await expect(page.getByRole('list', { name: 'Legend' })).toHaveCount(1);
      // Each axis has one of these buttons.
      const fit = page.getByRole('button', { name: /^(Fit the whole run|Zoom to the figure)$/ });
      await expect(half(page, 'Above').locator(fit)).toHaveCount(0);
      await stepper(page).getByRole('button', { name: 'Step through' }).click();
      await waitForIdle(page);
      await expect(fit).toHaveCount(1);
      expect(await diagrams.last().boundingBox()).toEqual(other);
    });
  }
});

test('the stepper tells the steps of both runs, and a link keeps the frame', async ({ page }) => {
  await open(page, `${PAIR}&axis=story`);
  await stepper(page).getByRole('button', { name: 'Step through' }).click();
  await expect(sentence(page)).toContainText('compare-and-swap: ');
  await stepper(page).getByRole('button', { name: 'Next' }).click();
  await expect(sentence(page)).toContainText('both put (create if absent): ');
  await expect(page).toHaveURL(/story\.step=2/);
  const text = await sentence(page).textContent();
  await openAsNewUser(page);
  await expect(sentence(page)).toHaveText(text!);
  await half(page, 'Below').getByRole('button', { name: 'Inspect' }).click();
  await expect(sentence(page)).toHaveText(text!);
  await page.getByRole('button', { name: 'Stop comparing' }).click();
  await expect(stepper(page)).toContainText('Overview');
});

test('Back returns from a comparison to the run, not to the previous page', async ({ page }) => {
  await open(page, PUT);
  await compareWith(page, /^compare-and-swap$/);
  await page.goBack();
  await waitForIdle(page);
  await expect(half(page, 'Above')).toBeHidden();
  await expect(page.getByRole('heading', { name: 'Put versus update' })).toBeVisible();
  await page.goForward();
  await expect(half(page, 'Above')).toBeVisible();
});

test('a link to a comparison restores the view of both runs', async ({ page }) => {
  await open(page, PAIR);
  await half(page, 'Below').getByRole('button', { name: 'Inspect' }).click();
  const differences = await openDifferences(page);
  await differences.getByRole('switch', { name: 'Unlink scrolling' }).check();
  await page.keyboard.press('Escape');
  await expect(differences).toBeHidden();
  await page.keyboard.press('w');
  await waitForIdle(page);
  const fit = (position: 'Above' | 'Below') => {
    return half(page, position).getByRole('button', { name: 'Fit the whole run' });
  };
  await expect(fit('Below')).toBeVisible();
  await expect(fit('Above')).toBeHidden();
  await half(page, 'Above').getByRole('button', { name: 'Inspect' }).click();
  await waitForIdle(page);
  const link = page.url();
  const fingerprint = await getFingerprint(page);
  await openAsNewUser(page);
  await expect(page).toHaveURL(link);
  await expectFingerprint(page, fingerprint);
  await expect(fit('Below')).toBeVisible();
  await expect(fit('Above')).toBeHidden();
  await expect(half(page, 'Above').getByRole('button', { pressed: true })).toBeVisible();
  await openDifferences(page);
  await expect(page.getByRole('switch', { name: 'Unlink scrolling' })).toBeChecked();
});

test('a run can be compared with itself without an edit', async ({ page }) => {
  await open(page, '#/store/put-versus-update?variant=both-update&seed=7&selected=15&at=15');
  await page.keyboard.press('Delete');
  await waitForIdle(page);
  await compareWith(page, /^Drop “update .* \(connection reset\)/);
  await expect(half(page, 'Above')).toContainText('1 change');
  await expect(sentence(page)).toContainText(/1 change”: B.s request B#1 was never executed/);
  await expect(sentence(page)).toContainText('“unchanged run”: A silent conflict occurred');
  // After the undo, the two runs are identical.
  await page.keyboard.press('Control+z');
  await expect(sentence(page)).toContainText('The two runs have identical events.');
  await expect(await openDifferences(page)).toContainText('identical events');
  await expect(page.getByRole('button', { name: 'First difference' })).toBeHidden();
});

test('a pasted link is compared, or rejected with a reason', async ({ page }) => {
  await open(page, PUT);
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  const field = page.getByRole('textbox', { name: 'Link of the other run' });
  await field.fill('#/store/counter');
  await field.press('Enter');
  await expect(page.getByRole('alert')).toContainText(
    'Only runs of the same lesson can be compared',
  );
  await field.fill('https://example.org/#/store/put-versus-update?variant=both-put&seed=3');
  await field.press('Enter');
  await expect(half(page, 'Below')).toContainText('seed 3');
});

test.describe('by touch', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('two runs are compared on a phone, and play in sync', async ({ page }) => {
    await open(page, `${PAIR}&time=0&speed=4`);
    for (const position of ['Above', 'Below'] as const) {
      const box = await half(page, position).boundingBox();
      expect(box!.height).toBeGreaterThanOrEqual(220);
    }
    await half(page, 'Below').getByRole('button', { name: 'Inspect' }).tap();
    await expect(page.getByRole('button', { name: /^Verdict: / })).not.toHaveCount(0);
    await page.getByRole('button', { name: 'Play', exact: true }).tap();
    await expect(page.getByRole('button', { name: 'Play again' })).toBeVisible();
    // Playback continues until both runs end. The lower run takes longer.
    await expect.poll(async () => (await getState(page)).at).toBeGreaterThan(73_000);
  });

  test('a phone shows the whole summary, and scrolls to the lower run', async ({ page }) => {
    await open(page, '#/locks/lease?variant=lease&with-variant=all-checked&story.step=0');
    const summary = sentence(page);
    await expect(summary).toContainText(/^Only in “lease without fencing”: An update was lost/);
    await expect.poll(() => summary.evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0);
    await expect(page.getByText(/messages? folded/).first()).toBeInViewport();
    const lower = half(page, 'Below');
    await lower.evaluate((one) => one.scrollIntoView({ block: 'end' }));
    await expect(lower).toBeInViewport({ ratio: 0.99 });
    // The axis is between the runs, so that it stays in view.
    await expect(page.getByRole('button', { name: 'outcomes part here' })).toBeInViewport();
    await expect(half(page, 'Above')).toBeInViewport({ ratio: 0.5 });
    // The first step is about both runs, so its frame starts at the upper one.
    await stepper(page).getByRole('button', { name: 'Step through' }).tap();
    await expect(half(page, 'Above')).toBeInViewport({ ratio: 0.99 });
  });
});

test.describe('in the dark theme', () => {
  test.use({ colorScheme: 'dark' });

  test('a comparison and its verdicts pass axe', async ({ page }) => {
    await open(page, PAIR);
    await page.getByRole('button', { name: /^Verdicts:/ }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await waitForIdle(page);
    expect(await findAxeViolations(page)).toEqual([]);
  });
});

test('an embedded comparison shows both runs', async ({ page }) => {
  await open(page, `${PAIR}&embed`);
  for (const position of ['Above', 'Below'] as const) {
    await expect(half(page, position).getByRole('img', { name: /^Space-time/ })).toBeVisible();
  }
  const labLink = page.getByRole('link', { name: /^Open in Lightcone/ });
  await expect(labLink).toHaveAttribute('href', /with-variant=compare-and-swap/);
});

async function compareWith(page: Page, name: string | RegExp): Promise<void> {
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await page.getByRole('dialog', { name: 'Compare with' }).getByRole('button', { name }).click();
  await waitForIdle(page);
}

function half(page: Page, position: 'Above' | 'Below'): Locator {
  return page.getByRole('region', { name: new RegExp(`^${position}: `) });
}

function sentence(page: Page): Locator {
  return page.getByRole('status', { name: 'This step' });
}

async function openDifferences(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'Differences', exact: true }).click();
  return page.getByRole('dialog', { name: 'Differences between the runs' });
}

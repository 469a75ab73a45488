/**
 * Links and run files from an earlier release. They open, and the page reports what was corrected.
 */
import { expect, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { test } from '../support/fixtures.ts';
import {
  waitForIdle,
  getFingerprint,
  open,
  getShareLink,
  openAsNewUser,
  expectFingerprint,
} from '../support/page-actions.ts';

const FIGURE_8 = '#/raft/figure-8?variant=counts-old-terms&seed=181&fp=b4d90289c18a4a5d&v=2';

test('a corrected run offers a seed that shows the bug', async ({ page }) => {
  await open(page, FIGURE_8);
  const alert = page.getByRole('alert');
  await expect(alert).toContainText('Seed 149 is the nearest that shows it.');
  await expect(alert).toContainText('The client now tries each server once');
  await alert.getByRole('link', { name: 'Open seed 149' }).click();
  await expect(page.getByText('replayed exactly')).toBeAttached();
  await expect(alert).toHaveCount(0);
  await expect(page).toHaveURL(/seed=149&.*claim=committed-entry-overwritten/);
});

for (const link of [FIGURE_8, '#/raft/figure-8?seed=181']) {
  test(`the notice stays in the address, and survives Back: ${link}`, async ({ page }) => {
    const offer = page.getByRole('link', { name: 'Open seed 149' });
    // Without a fingerprint, the run only may differ.
    const unfold = () => link === FIGURE_8 || page.getByText('The run may differ').click();
    await open(page, link);
    await openAsNewUser(page);
    await unfold();
    await offer.click();
    await expect(page.getByText('replayed exactly')).toBeAttached();
    await page.goBack();
    await unfold();
    await expect(offer).toBeVisible();
    await expect(page.getByText('replayed exactly')).toHaveCount(0);
    expect(await getShareLink(page)).toContain(`fp=${await getFingerprint(page)}`);
  });
}

test('a course’s corrected run is explained after the answer, which counts', async ({ page }) => {
  const step = { lesson: 'raft/figure-8', seed: 181, fingerprint: 'b4d90289c18a4a5d', engine: 2 };
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openCourse(page, { steps: [step] });
  // The lesson's default seed gives a different run from the course step's.
  await open(page, '#/raft/figure-8');
  await expect(page.getByText('an answer here does not count')).toBeVisible();
  await page.getByRole('link', { name: 'Open the course’s run' }).click();
  await expect(page).toHaveURL(/seed=181/);
  await reload(page);
  await expect(page.getByRole('alert')).toHaveText(
    'This lesson was corrected after the link was made.',
  );
  await expect(page.getByText('an answer here does not count')).toHaveCount(0);
  await page.getByRole('checkbox').first().check();
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(page.getByRole('alert')).toContainText('does not show the lesson’s bug');
  await page.getByRole('link', { name: 'Open seed 149' }).click();
  await expect(page.getByText('replayed exactly')).toBeAttached();
  await open(page, '#/teach?course=old');
  await expect(page.getByText('1 of 1 answered')).toBeVisible();
});

test('the course maker warns about a link to a corrected run', async ({ page }) => {
  await open(page, '#/teach?make');
  await page.getByLabel('Link to a run').fill(FIGURE_8);
  await page.getByRole('button', { name: 'Add run' }).click();
  await expect(page.getByText(/lesson was corrected.*Seed 149/)).toBeVisible();
});

test('a teacher previews the students’ copy and returns to the solutions', async ({ page }) => {
  const steps = [{ question: 'who', ask: 'Who knew?', choices: ['A', 'B'] }];
  await openCourse(page, { steps, solutions: { who: { choice: 1 } } });
  await openCourse(page, { steps });
  await reload(page);
  await page.getByRole('radio', { name: 'A', exact: true }).check();
  await expect(page.getByText(/The correct answer is: B|cannot read/)).toHaveCount(0);
  await page.getByRole('button', { name: 'Use the copy with solutions' }).click();
  await expect(page.getByText('The correct answer is: B.')).toBeVisible();
});

test('a link opens without the edits that no longer apply', async ({ page }) => {
  const links: readonly { link: string; fingerprint: string; skipped?: number }[] = JSON.parse(
    readFileSync('compatibility/testdata/links-45537a2.json', 'utf8'),
  );
  const stale = links.filter(({ skipped }) => skipped);
  expect(stale).toHaveLength(2);
  for (const { link, fingerprint } of stale) {
    await open(page, link);
    await expect(page.getByText(/no longer applies to this lesson/).first()).toBeVisible();
    await expect(page.getByRole('alert')).toContainText('This lesson was corrected');
    await expectFingerprint(page, fingerprint);
    await openAsNewUser(page);
    await expect(page.getByText(/no longer applies to this lesson/).first()).toBeVisible();
  }
});

test('a run file with numbers as text opens, and ignored fields are reported', async ({ page }) => {
  const spec = { scenario: 'store/counter', seed: '7', parameters: { think: '80' } };
  const file = { format: 'lightcone-run', version: '1', spec, view: null, note: 'Monday' };
  await open(page);
  await page.getByLabel('Run file').setInputFiles({
    name: 'run.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(file)),
  });
  await expect(page.getByText(/A run has no field/)).toBeVisible();
  await waitForIdle(page);
  await expect(page).toHaveURL(/seed=7&think=80/);
});

test('an older link with the same run gets a line, and a new link gets nothing', async ({
  page,
}) => {
  const line = page.getByText('A verdict may differ from an earlier release');
  await open(page, '#/raft/leader-in-the-minority?variant=steps-down&seed=1&wall=100');
  const { hash } = new URL(await getShareLink(page));
  await page.keyboard.press('Escape');
  await open(page, hash.replace(/&v=\d+$/, '&v=2'));
  await reload(page);
  await line.click();
  await expect(page.getByText(/corrected after release.*0\.3\.0/)).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await open(page, hash);
  await expect(page.getByText('replayed exactly')).toBeAttached();
  await expect(line).toHaveCount(0);
});

test('a live link that differs keeps its banner after a reload', async ({ page }) => {
  await open(page, '#/live/store?seed=2&run.until=100000&fp=0123456789abcdef&v=4002');
  await reload(page);
  await expect(page.getByText(/differs from the one in the link/)).toBeVisible();
});

async function reload(page: Page): Promise<void> {
  await waitForIdle(page);
  await page.reload();
  await waitForIdle(page);
}

async function openCourse(page: Page, fields: object): Promise<void> {
  const pack = { format: 'lightcone-pack', version: 1, id: 'old', title: 'Old', ...fields };
  await open(page);
  await page.getByLabel('Run file').setInputFiles({
    name: 'old.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(pack)),
  });
  await expect(page.getByRole('heading', { name: 'Old', exact: true })).toBeVisible();
}

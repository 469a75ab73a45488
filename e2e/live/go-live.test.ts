/** The way from a lesson to the live screen. */
import { expect, type Page } from '@playwright/test';
import { writeLink } from '../../sim-core/spec/link.ts';
import { test } from '../support/fixtures.ts';
import { button, caption, press } from '../support/live-page.ts';
import { expectFingerprint, getFingerprint, open, waitForIdle } from '../support/page-actions.ts';

const goLive = (page: Page) => page.getByRole('link', { name: 'Go live' });
const isFinished = async (page: Page) => /finished/i.test(await caption(page).innerText());

test('an edited lesson goes live at the selected moment, and finishes alike', async ({ page }) => {
  const crash = { do: 'fault', at: 130_000, fault: { type: 'crash', node: 'B' } };
  const spec = { scenario: 'locks/lease', parameters: {}, interventions: [crash] };
  await open(page, writeLink({ spec, view: { time: 50_000 } }));
  const fingerprint = await getFingerprint(page);
  await goLive(page).click();
  await expect(caption(page)).toBeVisible();
  await waitForIdle(page);
  const state = await page.evaluate(() => window.lightcone.state());
  expect(state).toMatchObject({ place: 'live', at: 50_000 });
  for (let presses = 0; presses < 20 && !(await isFinished(page)); presses++) {
    await page.keyboard.press('PageDown');
    await waitForIdle(page);
  }
  expect(await isFinished(page)).toBe(true);
  await expectFingerprint(page, fingerprint);
  await press(page, 'Share');
  await expect(page.getByRole('note')).toContainText(/only on this machine.*lightcone open/);
  await page.getByRole('tab', { name: 'Save as a test' }).click();
  await expect(page.getByRole('textbox', { name: 'Test' })).toHaveValue(new RegExp(fingerprint));
});

test('a question comes before the live screen, and its answer leads there', async ({ page }) => {
  await open(page, '#/locks/lease?ask&amp;amp;run.screen=live');
  await expect(page.getByRole('img', { name: /^Space-time/ })).toBeVisible();
  await expect(goLive(page).or(caption(page))).toHaveCount(0);
  await open(page, '#/locks/lease?story.stage=answer');
  await goLive(page).click();
  await expect(button(page, 'Verdict: No violation so far')).toBeVisible();
});

test('a stuck run says so in its caption and its header, until it is repaired', async ({
  page,
}) => {
  const fault = { type: 'partition', wall: { type: 'isolate', node: 'FlowDB' } };
  const spec = {
    scenario: 'queries/ask-the-database',
    variant: 'look-for-the-table',
    seed: 1,
    parameters: {},
    interventions: [{ do: 'fault', at: 93_000, fault }],
    ends: 20_000_000,
    open: true,
  };
  await open(page, writeLink({ spec, view: { screen: 'live' } }));
  await expect(caption(page)).toContainText('are stuck. A partition holds');
  await expect(button(page, 'Verdict: 2 calls are stuck')).toBeVisible();
  await button(page, 'Next: heal the partition').click();
  await expect(button(page, 'Verdict: No violation so far')).toBeVisible();
});

/** Livelocks. The Explore page finds a lasso, and the lab draws and narrates it. */
import { expect, type Page } from '@playwright/test';
import { deflateRawSync } from 'node:zlib';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { BRIEF, open, verdict, waitForIdle, LONG_WAIT } from '../support/page-actions.ts';

const DUEL = 'steps 26 to 51 repeat with higher values of ballot and promised';

const ECHO = `import { protocol } from 'lightcone';
export default protocol('Echo', (sim) => {
  const node = sim.role('node', { state: { isDone: false } });
  node.onStart((me) => me.setTimer('again', 10));
  node.onTimer('again', (me) => me.setTimer('again', 10));
  sim.atEnd('it finishes', () => node.state.isDone);
});`;

function livelocks(page: Page) {
  return page.getByRole('region', { name: 'Livelocks' });
}

async function search(page: Page): Promise<void> {
  await livelocks(page).getByRole('button', { name: 'Search for a livelock' }).click(LONG_WAIT);
  await waitForIdle(page);
}

test('the duelling proposers are found and shown as a lasso', async ({ page }) => {
  await open(page, `#/explore/classics/paxos?${BRIEF}&variant=distinguished-proposer&seed=1`);
  const section = livelocks(page);
  await search(page);
  await expect(section).toContainText(/a value is chosen in time: no fair cycle \(all \d+ states/);

  await section.getByRole('combobox').selectOption('retries-at-once');
  await expect(section).not.toContainText('no fair cycle');
  await search(page);
  await expect(section).toContainText('livelock (stem: 25 steps, loop: 26 steps)');
  await expect(section).toContainText('Fairness: every message in flight is eventually delivered');
  await expect(section.getByRole('img', { name: DUEL })).toBeVisible();
  expect(await findAxeViolations(page, '[aria-label="Livelocks"]')).toEqual([]);
  await section.getByRole('button', { name: 'Back' }).click();
  await expect(page).toHaveURL(/liveness\.step=[1-9]/);

  await section.getByRole('link', { name: 'Open the lasso as a run' }).click();
  await expect(verdict(page, 'Livelock')).toBeVisible();
  await expect(page.getByRole('img', { name: `Livelock: ${DUEL}` })).toBeVisible();
  await expect(page.getByRole('list', { name: 'Legend' })).toContainText('loop of a livelock');
  await expect(
    page.getByRole('option', { name: /26.*the loop of the livelock begins/ }),
  ).toBeAttached();
  await expect(page.getByRole('list', { name: 'How it ended' })).toContainText(DUEL);
});

test('a lasso of a user’s protocol passes through the sandbox', async ({ page }) => {
  const code = deflateRawSync(ECHO).toString('base64url');
  await open(page, `#/playground/protocol?code=2.${code}`);
  await page.getByRole('button', { name: 'Run this code' }).click();
  await waitForIdle(page);
  // Each run of this protocol goes on to its limit, so the usual 1,000 seeds take long.
  await open(page, `#/explore/playground/protocol?code=2.${code}&${BRIEF}`);
  await search(page);
  await livelocks(page).getByRole('link', { name: 'Open the lasso as a run' }).click();
  await expect(verdict(page, 'Livelock')).toBeVisible();
  await expect(page.getByRole('img', { name: 'Livelock: step 1 repeats forever' })).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.goBack();
  await expect(page).toHaveURL(/liveness\.run=search/);
  await expect(livelocks(page)).toContainText('it finishes: livelock');
});

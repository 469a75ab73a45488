/** The lab's tools on a run of a user's protocol. Each of them needs the sandbox. */
import { expect, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { checkInPage, getState, openLink } from '../support/automation.ts';
import { test } from '../support/fixtures.ts';
import { chooseNewSeed, openExport } from '../support/header-actions.ts';
import { BRIEF, open, waitForIdle, LONG_WAIT } from '../support/page-actions.ts';

const CODE = deflateRawSync(readFileSync('examples/two-phase-commit.ts')).toString('base64url');
const LINK = `#/playground/protocol?code=2.${CODE}&variant=no-log`;

test.beforeEach(async ({ page }) => {
  await open(page, LINK);
  await page.getByRole('button', { name: 'Run this code' }).click();
  await waitForIdle(page);
  await expect(page.locator('body')).toHaveAttribute('data-fingerprint');
});

async function expectNoError(page: Page): Promise<void> {
  await waitForIdle(page);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(page.locator('body')).not.toContainText(/was stopped|could not be|Unknown lesson/);
}

test('seeds, Back, comparison, the inspector and check work', async ({ page }) => {
  const { fingerprint } = await getState(page);
  await chooseNewSeed(page);
  await expect(page).toHaveURL(/seed=2/);
  await page.goBack();
  await expect(page.locator('body')).toHaveAttribute('data-fingerprint', fingerprint ?? '');
  for (const view of ['selected=20', 'tab=verdicts', 'with-variant=main']) {
    await openLink(page, `${LINK}&${view}`);
    await expectNoError(page);
  }
  expect(await checkInPage(page, 'playground/protocol', 20)).not.toHaveLength(0);
});

test('Explore works', async ({ page }) => {
  await openLink(page, `${LINK.replace('#/', '#/explore/')}&claim=all-decide-alike&${BRIEF}`);
  const failing = page.getByRole('link', { name: 'Minimal counterexample for that run' });
  await openLink(page, `${await failing.getAttribute('href')}&${BRIEF}`);
  await expect(page.getByRole('button', { name: 'Save as a test' })).toBeVisible(LONG_WAIT);
  await page.getByRole('button', { name: 'Run the model checker' }).click();
  await expect(page.getByRole('list', { name: 'Claims' })).toBeVisible(LONG_WAIT);
  await expectNoError(page);
});

test('a saved run asks again in another browser, and a recording has no code', async ({ page }) => {
  const { fingerprint } = await getState(page);
  await openExport(page, 'File');
  const files: string[] = [];
  for (const name of ['Download lightcone-run.json', 'Save the recording']) {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name }).click();
    files.push(await (await download).path());
  }
  const [run = '', recording = ''] = files;
  await page.evaluate(() => localStorage.clear());
  await open(page);
  await page.getByLabel('Run file').setInputFiles(run);
  await page.getByRole('button', { name: 'Run this code' }).click();
  await waitForIdle(page);
  await expect(page.locator('body')).toHaveAttribute('data-fingerprint', fingerprint ?? '');
  await open(page);
  await page.getByLabel('Run file').setInputFiles(recording);
  await expect(page.getByRole('button', { name: 'Share', exact: true })).toBeVisible();
  await expectNoError(page);
  await expect(page.locator('iframe')).toHaveCount(0);
});

test('a saved test has the options that its claims need', async ({ page }) => {
  const source = `import { protocol } from 'lightcone';
    export default protocol('p', (sim) => {
      const busy = sim.role('busy', { state: { n: 0 } });
      const idle = sim.role('idle', { state: { n: 0 } });
      busy.repeat((me) => { me.sleep(900); me.state.n++; });
      sim.always('positive', () => busy.state.n >= 0);
      sim.always('zero', () => idle.state.n === 0);
    });`;
  await open(page, `#/playground/protocol?code=2.${deflateRawSync(source).toString('base64url')}`);
  await page.getByRole('button', { name: 'Run this code' }).click();
  await waitForIdle(page);
  const dialog = await openExport(page, 'Save as a test');
  const text = await dialog.getByRole('textbox', { name: 'Test' }).inputValue();
  expect(text).toContain("toHold('positive')");
  expect(text).toContain("toHold('zero', { allowUnexercised: true })");
});

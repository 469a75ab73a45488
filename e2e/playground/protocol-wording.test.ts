/** The lab's tools on a run of a user's protocol, which has no guide and no story. */
import { expect } from '@playwright/test';
import { readFile } from 'node:fs/promises';
import { deflateRawSync } from 'node:zlib';
import { test } from '../support/fixtures.ts';
import { openViewMenu } from '../support/lab-actions.ts';
import { open, waitForIdle, LONG_WAIT } from '../support/page-actions.ts';

const INTERNALS = /\$(?:set|map|runtime|ghost|start)|bug in Lightcone/;

test('the story, the inspector and Explore describe a protocol in its own words', async ({
  page,
}) => {
  const source = await readFile(new URL('../../examples/two-phase-commit.ts', import.meta.url));
  const code = `2.${deflateRawSync(source).toString('base64url')}`;

  await open(page, `#/playground/protocol?variant=no-log&code=${code}&seed=35`);
  await page.getByRole('button', { name: 'Run this code' }).click();
  await waitForIdle(page);
  const body = page.locator('body');
  await page.getByRole('button', { name: 'Story', exact: true }).click();
  await expect(body).toContainText('P2 sets outcome = "abort"');
  await expect(body).not.toContainText('Predict it first');
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: /^Verdict: “all decide alike” is false/ }).click();
  await expect(page.getByRole('group', { name: 'Transitions taken' })).toContainText('handler in');
  await expect(body).toContainText(/ · line \d+/);
  for (const name of ['Tables', 'Topology']) {
    if (name === 'Topology') await openViewMenu(page);
    await page.getByText(name, { exact: true }).first().click();
    await expect(page.locator('body[data-idle]')).not.toContainText(INTERNALS);
  }

  await page.getByRole('button', { name: 'Explore', exact: true }).click();
  await page.getByRole('button', { name: 'Run the model checker' }).click(LONG_WAIT);
  await expect(body).toContainText('Its parameters are participants = 2.', LONG_WAIT);
  await expect(body).toContainText('a commit: happens in 5 steps', LONG_WAIT);
  await expect(body).not.toContainText(INTERNALS);
});

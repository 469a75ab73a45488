/** Standalone models in the page: the gallery, the lab and the links of their counterexamples. */
import { expect } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { runCli } from '../support/node.ts';
import { freshTest, test } from '../support/fixtures.ts';
import { open, verdict, waitForIdle, expectFingerprint } from '../support/page-actions.ts';

freshTest('the gallery loads the models on demand, and opens one', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await open(page);
  expect(requested.filter((url) => url.includes('model-cards'))).toEqual([]);
  const models = page.getByRole('region', { name: 'Models' });
  await models.getByRole('button', { name: 'Models' }).click();
  const listed = await runCli<readonly { title: string }[]>('list', 'models');
  await expect(models.getByRole('link')).toHaveText(listed.map(({ title }) => title));
  expect(requested.filter((url) => url.includes('model-cards'))).toHaveLength(1);

  await page.getByRole('searchbox').fill('TwoPhase');
  await expect(models.getByRole('link')).toHaveText(['Two-phase commit (TwoPhase)']);
  await models.getByRole('link').click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Two-phase commit (TwoPhase)');
  const ran = await runCli<{ fingerprint: string }>('run', 'models/two-phase');
  await expectFingerprint(page, ran.fingerprint);
  await expect(page.getByRole('link', { name: 'Model-check this variant' })).toBeVisible();
  await waitForIdle(page);
  expect(await findAxeViolations(page)).toEqual([]);
});

test('the link of a counterexample replays exactly, with its size', async ({ page }) => {
  const { claims } = await runCli<{ claims: { run: { link: string; sentence: string } }[] }>(
    ...['explore', 'models/two-phase', '--variant', 'forgets-a-vote', '--size', '4'],
  );
  const { link = '', sentence = '' } = claims[0]?.run ?? {};
  await open(page, link);
  await expect(page.getByText('replayed exactly')).toBeVisible();
  await expect(verdict(page, sentence.slice(0, -1))).toBeVisible();
  await expect(page.getByRole('list', { name: 'Nodes' }).getByRole('button')).toHaveCount(5);
});

/** The searches of a user's protocol: the guided search, and the test of recovery. */
import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
import { isDue } from '../../sim-core/testing/depth.ts';
import { test } from '../support/fixtures.ts';
import { BRIEF, open, LONG_WAIT } from '../support/page-actions.ts';

/** No seed shows this bug, because no message is slow enough for a retry. */
const SOURCE = readFileSync('examples/starter.ts', 'utf8').replace('[1, 20]', '[1, 2]');

test('Search harder shows the counterexample of a protocol', async ({ page }) => {
  await open(page, '#/');
  const link = `#/explore/playground/protocol?variant=forgets-requests&code=${packCode(SOURCE)}`;
  await page.evaluate((hash) => window.lightcone.open(hash, { trust: true }), `${link}&${BRIEF}`);
  const checker = page.getByRole('region', { name: 'All states' });
  await checker.getByRole('button', { name: 'Search harder' }).click();
  await expect(checker.getByRole('link', { name: 'Open as a run' })).toBeVisible(LONG_WAIT);
  await expect(checker.getByRole('heading', { name: 'Found by the guided search' })).toBeVisible();
  await expect(checker).toContainText('A shorter one may exist.');
  await expect(page).toHaveURL(/check\.run=guided/);
});

/** Two updates can cross. Each round repairs that, unless the replica is idle. */
const NEVER_RESTS = `import { protocol } from 'lightcone';
export default protocol('Crossed updates', (sim) => {
  const isIdle = sim.variant('idle', { breaks: 'last' });
  const replica = sim.role('replica', { state: { value: 0 } });
  sim.role('db').onStart((me) => [1, 2].forEach((value) => me.send(replica, 'set', { value })));
  replica.on('set', (me, { value }) => void (me.state.value = value));
  replica.repeat((me) => {
    me.sleep(100);
    if (!isIdle) me.state.value = 2;
  });
  sim.atEnd('last', () => replica.state.value === 2);
});`;

if (isDue('never rests')) {
  test('the model checker judges a system that never rests', { tag: '@deep' }, async ({ page }) => {
    const code = packCode(NEVER_RESTS);
    await open(page, '#/');
    const link = `#/explore/playground/protocol?variant=main&code=${code}&${BRIEF}`;
    await page.evaluate((hash) => window.lightcone.open(hash, { trust: true }), link);
    const checker = page.getByRole('region', { name: 'All states' });
    const start = checker.getByRole('button', { name: 'Run the model checker' });
    await start.click();
    const proof = checker.getByRole('heading', {
      name: /^Every state can recover \(model-checked/,
    });
    await expect(proof).toBeVisible(LONG_WAIT);
    await checker.getByRole('combobox', { name: 'Variant to check' }).selectOption('idle');
    await start.click();
    await expect(checker.getByRole('link', { name: 'Open as a run' })).toBeVisible(LONG_WAIT);
    await expect(checker).toContainText(
      'the claim stays false in a loop. A shorter run may exist.',
    );
  });
}

const SENT_TWICE = `import { protocol } from 'lightcone';
export default protocol('Sent twice', (sim) => {
  const cache = sim.role('cache', { state: { isStale: true } });
  sim.role('db').onStart((me) => [1, 2].forEach(() => me.send(cache, 'invalidate')));
  cache.on('invalidate', (me) => void (me.state.isStale = false));
  sim.network({ lossRate: 0.0001 });
  sim.atEnd('fresh', () => !cache.state.isStale);
});`;

test('default budgets grow, except in the search of an old link', async ({ page }) => {
  await open(page, '#/');
  const code = packCode(SENT_TWICE).replace(/^\d+/, '1');
  const link = `#/explore/playground/protocol?code=${code}&claim=fresh&${BRIEF}&check.run=states`;
  await page.evaluate((hash) => window.lightcone.open(hash, { trust: true }), link);
  const checker = page.getByRole('region', { name: 'All states' });
  await expect(checker).toContainText('a default budget ended some runs early', LONG_WAIT);
  await checker.getByRole('button', { name: 'Run the model checker' }).click();
  await expect(checker).toContainText('Minimal counterexample in the minimal model', LONG_WAIT);
  await expect(checker).toContainText('at most 2 message losses');
  await checker.getByRole('spinbutton', { name: 'Losses' }).fill('1');
  await checker.getByRole('button', { name: 'Run the model checker' }).click();
  await expect(checker).toContainText('a loss occurs at most once', LONG_WAIT);
  await expect(checker).toContainText('model-checked, 5 states');
});

/**
 * Invalid links, whether typed, pasted or followed. The page shows an error and a way to continue,
 * and loses nothing.
 */
import { expect } from '@playwright/test';
import { deflateRawSync } from 'node:zlib';
import { test } from '../support/fixtures.ts';
import { typeSeed } from '../support/header-actions.ts';
import { getFingerprint, open, expectFingerprint } from '../support/page-actions.ts';

const GOOD = '#/store/put-versus-update?variant=both-put&seed=5';
/** One error each from the catalogue, the parser and the worker. A unit test has the others. */
const BAD: readonly (readonly [what: string, hash: string, sentence: RegExp])[] = [
  ['an unknown lesson', '#/store/put-versus-updat', /Unknown lesson “store\/put-versus-updat”/],
  ['a repeated field', '#/store/counter?seed=1&seed=2', /sets “seed” twice/],
  [
    'an unknown node',
    `#/store/counter?x=${packEdits([dropFrom('nobody')])}`,
    /the unknown node “nobody”/,
  ],
];

test('an invalid link shows an error and a link to the gallery', async ({ page }) => {
  for (const [what, hash, message] of BAD) {
    await test.step(what, async () => {
      await open(page, hash);
      const alert = page.getByRole('alert');
      await expect(alert).toContainText(message);
      await alert.getByRole('link', { name: 'See all lessons' }).click();
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(
        /distributed systems simulator/,
      );
      await expect(alert).toBeHidden();
    });
  }
});

test('an invalid link typed over a run keeps that run open', async ({ page }) => {
  await open(page, GOOD);
  const before = await getFingerprint(page);
  for (const [what, hash, message] of BAD) {
    await test.step(what, async () => {
      await page.evaluate((typed) => void (location.hash = typed), hash);
      const alert = page.getByRole('alert');
      await expect(alert).toContainText(message);
      await expectFingerprint(page, before);
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Put versus update');
      await alert.getByRole('button', { name: 'Dismiss' }).click();
      await expect(alert).toBeHidden();
      await expectFingerprint(page, before);
    });
  }
});

test('an invalid link keeps the gallery open', async ({ page }) => {
  await open(page, GOOD);
  await page.getByRole('link', { name: 'Lightcone' }).click();
  const gallery = page.getByRole('heading', { name: 'A distributed systems simulator' });
  await expect(gallery).toBeVisible();
  await page.evaluate(() => void (location.hash = '#/store/nothing'));
  await expect(page.getByRole('alert')).toContainText('Unknown lesson “store/nothing”');
  await expect(gallery).toBeVisible();
});

test('a run that exceeds its limits is cut off with a notice, and is shown', async ({ page }) => {
  const tenHours = ['delay', 'A', 'server', 'put', 0, 0, 36_000_000_000];
  await open(page, `#/store/put-versus-update?variant=both-put&x=${packEdits([tenHours])}`);
  const message = /cut off after 120.*3600 s of simulated/;
  // Screen readers get the same text, so select the banner by its button.
  const banner = { hasText: message, has: page.getByRole('button', { name: 'Dismiss' }) };
  const notice = page.getByRole('status').filter(banner);
  await expect(notice).toBeVisible();
  await getFingerprint(page);
});

test('typing an invalid seed shows an error and keeps the run', async ({ page }) => {
  await open(page, GOOD);
  const before = await getFingerprint(page);
  await typeSeed(page, '-3');
  await expect(page.getByRole('alert')).toContainText('not “-3”');
  await expectFingerprint(page, before);
});

/** Encodes interventions as a link does, as a deflated list of lists. */
function packEdits(rows: readonly unknown[]): string {
  return `1.${deflateRawSync(JSON.stringify(rows)).toString('base64url')}`;
}

function dropFrom(node: string): readonly unknown[] {
  return ['drop', node, 'server', 'get', 0, 0];
}

/** Cross-platform determinism. The engine computes the same results in Node and in the browser. */
import { expect, type Page } from '@playwright/test';
import { getCatalogue, checkInPage, openLink, runInPage, getState } from './automation.ts';
import { runCli, runScript } from './node.ts';
import { test } from './fixtures.ts';
import { getFingerprint, open } from './page-actions.ts';

interface FingerprintedSpec {
  readonly spec: object;
  readonly fingerprint: string;
  readonly events: number;
}

/** Seeds per variant. `npm run test:engines` compares more seeds, in more browsers. */
const SEEDS = 2;

// Comparing with Node is enough, because the unit tests compare Node's fingerprints with the
// committed ones.
test('fingerprints match Node’s for every variant', async ({ page }) => {
  const fromNode = await runScript<FingerprintedSpec[]>('scripts/fingerprints.ts', String(SEEDS));
  await open(page);
  const variants = (await getCatalogue(page)).flatMap(({ variants: all }) => all);
  expect(fromNode).toHaveLength(SEEDS * variants.length);
  await expectSameFingerprints(page, fromNode);
});

test('fingerprints match Node’s for 50 unusual specs', async ({ page }) => {
  const fromNode = await runScript<FingerprintedSpec[]>('scripts/fingerprints.ts');
  expect(fromNode).toHaveLength(50);
  await open(page);
  await expectSameFingerprints(page, fromNode);
});

async function expectSameFingerprints(
  page: Page,
  fromNode: readonly FingerprintedSpec[],
): Promise<void> {
  const specs = fromNode.map(({ spec }) => spec);
  const fromBrowser = await runInPage(page, specs);
  expect(fromBrowser).toEqual(fromNode.map(({ fingerprint, events }) => ({ fingerprint, events })));
}

test('verdicts match Node’s for every lesson', async ({ page }) => {
  await open(page);
  const ids = (await getCatalogue(page)).map(({ id }) => id);
  expect(new Set(ids.map((id) => id.split('/')[0])).size).toBeGreaterThan(6);
  const fromBrowser: object[] = [];
  for (const id of ids) fromBrowser.push(...(await checkInPage(page, id, SEEDS)));
  const fromNode = await runCli('check', ...ids, '--seeds', String(SEEDS));
  expect(fromBrowser).toEqual(fromNode);
});

test('the CLI replays a link from the page', { tag: '@smoke' }, async ({ page }) => {
  await open(page, '#/store/counter?seed=12');
  const { link } = await getState(page);
  const fromNode = await runCli<{ fingerprint: string }>('replay', link);
  expect(fromNode.fingerprint).toBe(await getFingerprint(page));
});

test('the page opens a link from the CLI', async ({ page }) => {
  const args = ['run', 'store/counter', '--seed', '3'];
  const fromNode = await runCli<{ link: string; fingerprint: string }>(...args);
  await open(page);
  await openLink(page, fromNode.link);
  expect(await getFingerprint(page)).toBe(fromNode.fingerprint);
  expect((await getState(page)).problem).toBeNull();
});

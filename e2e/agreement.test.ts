/** Cross-platform determinism. The engine computes the same results in Node and in the browser. */
import { expect, type Page } from '@playwright/test';
import { catalogueOf, checkInPage, openLink, runInPage, stateOf } from './automation.ts';
import { runCli, runScript } from './node.ts';
import { fingerprintOf, open, test } from './visitor.ts';

interface Fingerprinted {
  readonly spec: object;
  readonly fingerprint: string;
  readonly events: number;
}

/** Seeds per variant. `npm run test:engines` compares more seeds, in more browsers. */
const SEEDS = 2;

// The unit tests compare Node's fingerprints with the committed ones.
test('fingerprints match Node’s for every variant', async ({ page }) => {
  const there = await runScript<Fingerprinted[]>('scripts/fingerprints.ts', String(SEEDS));
  await open(page);
  const variants = (await catalogueOf(page)).flatMap(({ variants: all }) => all);
  expect(there).toHaveLength(SEEDS * variants.length);
  await expectTheSame(page, there);
});

test('fingerprints match Node’s for 50 unusual specs', async ({ page }) => {
  const there = await runScript<Fingerprinted[]>('scripts/fingerprints.ts');
  expect(there).toHaveLength(50);
  await open(page);
  await expectTheSame(page, there);
});

async function expectTheSame(page: Page, there: readonly Fingerprinted[]): Promise<void> {
  const specs = there.map(({ spec }) => spec);
  const here = await runInPage(page, specs);
  expect(here).toEqual(there.map(({ fingerprint, events }) => ({ fingerprint, events })));
}

test('verdicts match Node’s for every lesson', async ({ page }) => {
  await open(page);
  const ids = (await catalogueOf(page)).map(({ id }) => id);
  expect(new Set(ids.map((id) => id.split('/')[0])).size).toBeGreaterThan(6);
  const here: object[] = [];
  for (const id of ids) here.push(...(await checkInPage(page, id, SEEDS)));
  const there = await runCli('check', ...ids, '--seeds', String(SEEDS));
  expect(here).toEqual(there);
});

test('the CLI replays a link from the page', { tag: '@smoke' }, async ({ page }) => {
  await open(page, '#/store/counter?seed=12');
  const { link } = await stateOf(page);
  const there = await runCli<{ fingerprint: string }>('replay', link);
  expect(there.fingerprint).toBe(await fingerprintOf(page));
});

test('the page opens a link from the CLI', async ({ page }) => {
  const args = ['run', 'store/counter', '--seed', '3'];
  const there = await runCli<{ link: string; fingerprint: string }>(...args);
  await open(page);
  await openLink(page, there.link);
  expect(await fingerprintOf(page)).toBe(there.fingerprint);
  expect((await stateOf(page)).problem).toBeNull();
});

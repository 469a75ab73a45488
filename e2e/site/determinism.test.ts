/** Cross-platform determinism. The engine computes the same results in Node and in the browser. */
import { expect } from '@playwright/test';
import { readFingerprints } from '../../scenarios/testing/stored/fingerprints.ts';
import { chooseLessons } from '../../sim-core/testing/depth.ts';
import { getCatalogue, checkInPage, openLink, runInPage, getState } from '../support/automation.ts';
import { runCli, runScript } from '../support/node.ts';
import { test } from '../support/fixtures.ts';
import { open, expectFingerprint } from '../support/page-actions.ts';

interface FingerprintedSpec {
  readonly spec: object;
  readonly fingerprint: string;
  readonly events: number;
}

/** Seeds per variant. `npm run test:engines` compares more seeds, in more browsers. */
const SEEDS = 2;

// The sweeps compare Node's fingerprints with the stored ones.
test('fingerprints match the stored ones for every variant', { tag: '@deep' }, async ({ page }) => {
  await open(page);
  const stored = readFingerprints();
  const all = (await getCatalogue(page)).flatMap(({ id: scenario, variants }) =>
    variants.flatMap(({ id: variant }) => {
      // The first column is a hash over all seeds.
      const columns = stored.get(`${scenario} ${variant}`)!.split(/ +/);
      return Array.from({ length: SEEDS }, (_, index) => ({
        spec: { scenario, variant, seed: index + 1 },
        fingerprint: columns[index + 1],
      }));
    }),
  );
  expect(all).toHaveLength(SEEDS * stored.size);
  const deep = new Set(chooseLessons(all, ({ spec }) => spec.scenario));
  // Every lesson has at least one run, which shows that the worker can load it.
  const runs = all.filter(
    (run, at) => deep.has(run) || run.spec.scenario !== all[at - 1]?.spec.scenario,
  );
  const fromBrowser = await runInPage(
    page,
    runs.map(({ spec }) => spec),
  );
  expect(runs.map(({ spec }, at) => ({ spec, fingerprint: fromBrowser[at].fingerprint }))).toEqual(
    runs,
  );
});

test('fingerprints match Node’s for 50 unusual specs', async ({ page }) => {
  const fromNode = await runScript<FingerprintedSpec[]>('scripts/fingerprints.ts');
  expect(fromNode).toHaveLength(50);
  await open(page);
  const specs = fromNode.map(({ spec }) => spec);
  const fromBrowser = await runInPage(page, specs);
  expect(fromBrowser).toEqual(fromNode.map(({ fingerprint, events }) => ({ fingerprint, events })));
});

test('verdicts match Node’s for every lesson', { tag: '@deep' }, async ({ page }) => {
  await open(page);
  const ids = chooseLessons(await getCatalogue(page), ({ id }) => id).map(({ id }) => id);
  expect(ids).not.toEqual([]);
  const fromBrowser: object[] = [];
  for (const id of ids) fromBrowser.push(...(await checkInPage(page, id, SEEDS)));
  const fromNode = await runCli('check', ...ids, '--seeds', String(SEEDS));
  expect(fromBrowser).toEqual(fromNode);
});

test('the page and the CLI open each other’s links', async ({ page }) => {
  const args = ['run', 'store/counter', '--seed', '3'];
  const fromNode = await runCli<{ link: string; fingerprint: string }>(...args);
  await open(page, '#/teach');
  await openLink(page, fromNode.link);
  await expectFingerprint(page, fromNode.fingerprint);
  expect((await getState(page)).problem).toBeNull();

  const { link } = await getState(page);
  expect(await runCli('replay', link)).toMatchObject({ fingerprint: fromNode.fingerprint });
});

/** axe finds nothing, wherever a visitor can be, in both themes, wide and narrow. */
import { expect, type Page } from '@playwright/test';
import { findingsOf } from './axe.ts';
import { atRest, open, test } from './visitor.ts';

const LAB = '#/store/put-versus-update?seed=1';

/** A's update is carried out a second time, after B's: no order of the calls explains that. */
const LATE_COPY =
  '#/store/put-versus-update?variant=both-update&seed=2' +
  '&x=2.i45WSiktyMlMTixJVdJRcgTi4tSistQiIKO0IAUsaqBjEKsDVJeak1iJW42hjqEBEMTGAgA';

/** Where a visitor can be, by link. */
const PLACES: Readonly<Record<string, string>> = {
  'the gallery': '',
  'the lab': LAB,
  'a selected event with its cone': `${LAB}&selected=68&cone&claim=silent-conflict`,
  'an order of the calls that holds': `${LAB}&claim=store-is-linearizable`,
  'an order of the calls that cannot go on': `${LATE_COPY}&claim=store-is-linearizable`,
  'the table of events': `${LAB}&tab=events`,
  'the table of states': `${LAB}&tab=state`,
  'the table of operations': `${LAB}&tab=operations`,
  'the table of verdicts': `${LAB}&tab=verdicts`,
  'the topology': `${LAB}&show=topology`,
  'two runs beside each other': `${LAB}&with-variant=both-put`,
  'a long run, seen where its story is': '#/raft/forgotten-vote',
  'a wrong link': '#/store/nothing',
  'a run in a frame': `${LAB}&embed`,
  'a wrong link in a frame': '#/store/nothing?embed',
};

/** What runs keep: open on a phone as well, because the link says so. */
const STORES = [
  '#/store/migration-hole?tab=store',
  '#/kvs/watch-chaining?tab=store',
  '#/rpc/blocked-forever?tab=store',
  '#/ring/resize?tab=store',
  '#/queries/pool-deadlock?tab=store',
  '#/proxy/and-or?tab=store',
  '#/locks/lock-order?tab=waits',
];

/** What opens over the lab. */
const OVERLAYS = ['Share', 'Help', 'Parameters', 'Compare'];

/** Colours do not depend on the width, nor sizes on the theme: two of the four see it all. */
const SIGHTS = [
  { colorScheme: 'light', viewport: { width: 1440, height: 900 }, hasTouch: false },
  { colorScheme: 'dark', viewport: { width: 390, height: 844 }, hasTouch: true },
] as const;

test('axe finds nothing in the lab, dark and wide', { tag: '@smoke' }, async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await open(page, LAB);
  await expectNoFindings(page);
});

for (const sight of SIGHTS) {
  const { width } = sight.viewport;
  test.describe(`${sight.colorScheme}, ${width} pixels wide`, () => {
    test.use(sight);

    test('axe finds nothing in any place, and nothing is cut off', async ({ page }) => {
      await open(page);
      for (const [name, hash] of Object.entries(PLACES)) {
        await test.step(name, async () => {
          await page.evaluate((to) => void (location.hash = to), hash);
          await expectNoFindings(page);
          const beyond = await page.evaluate((wide) => {
            return document.documentElement.scrollWidth - wide;
          }, width);
          expect(beyond).toBeLessThanOrEqual(0);
        });
      }
    });

    test('axe finds nothing in what runs keep', async ({ page }) => {
      for (const hash of STORES) {
        await open(page, hash);
        await expectNoFindings(page, 'footer');
      }
    });

    test('axe finds nothing in what opens over the lab', async ({ page }) => {
      await open(page, LAB);
      const folded = width < 1080 ? ['Story', 'Inspector', 'View', 'Tools'] : ['Lanes'];
      for (const name of [...OVERLAYS, ...folded]) {
        await page.getByRole('button', { name, exact: true }).click();
        await expect(page.getByRole('dialog')).toBeVisible();
        await expectNoFindings(page);
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toBeHidden();
      }
    });
  });
}

async function expectNoFindings(page: Page, within = 'html'): Promise<void> {
  await atRest(page);
  expect(await findingsOf(page, within)).toEqual([]);
}

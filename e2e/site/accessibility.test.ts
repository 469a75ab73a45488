/** Accessibility. axe reports no violations on any route, in either theme, wide or narrow. */
import { expect, type Page } from '@playwright/test';
import { chooseShare } from '../../sim-core/testing/depth.ts';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { answerQuestion, waitForIdle, open } from '../support/page-actions.ts';

const LAB = '#/store/put-versus-update?seed=1';

/** A's update is executed a second time, after B's, so the history is not linearizable. */
const LATE_COPY =
  '#/store/put-versus-update?variant=both-update&seed=2' +
  '&x=2.i45WSiktyMlMTixJVdJRcgTi4tSistQiIKO0IAUsaqBjEKsDVJeak1iJW42hjqEBEMTGAgA';

/** Routes to check. */
const ROUTES: Readonly<Record<string, string>> = {
  'the gallery': '',
  'the lab': LAB,
  'a selected event with its cone': `${LAB}&selected=68&cone&claim=silent-conflict`,
  'a linearizable history': `${LAB}&claim=store-is-linearizable`,
  'a non-linearizable history': `${LATE_COPY}&claim=store-is-linearizable`,
  'the table of events': `${LAB}&tab=events`,

  'the topology': `${LAB}&show=topology`,
  'a comparison': `${LAB}&with-variant=both-put`,
  'a long run, zoomed to its story': '#/raft/forgotten-vote',
  'an invalid link': '#/store/nothing',
  'an embedded run': `${LAB}&embed`,
  'a prediction': '#/locks/reentrant?ask',
  'an embedded question': '#/store/counter?ask&embed',
  'a presented question': '#/raft/forgotten-vote?ask&present',
  'an invalid embedded link': '#/store/nothing?embed',
};

/** Questions, each with the button that shows its answer. */
const ANSWERS = [
  ['#/locks/reentrant?ask', 'Show me'],
  ['#/store/counter?ask&embed', 'Show me'],
  ['#/raft/forgotten-vote?ask&present', 'Continue'],
] as const;

/** Tables and state panels. A link that names a tab opens the tables. */
const STORES = [
  ...['state', 'operations', 'verdicts'].map((tab) => `${LAB}&tab=${tab}`),
  '#/store/migration-hole?tab=store',
  '#/kvs/watch-chaining?tab=store',
  '#/rpc/blocked-forever?tab=store',
  '#/ring/resize?tab=store',
  '#/queries/pool-deadlock?tab=store',
  '#/proxy/and-or?tab=store',
  '#/locks/lock-order?tab=waits',
];

/** Dialogs that open over the lab. */
const OVERLAYS = ['Share', 'Help', /^Settings/, 'Compare', 'Legend'];
const DIALOG = '[role="dialog"], [aria-expanded="true"]';

/**
 * Two of the four combinations of theme and width are enough, because colours do not depend on the
 * width and sizes do not depend on the theme.
 */
const DISPLAYS = [
  { colorScheme: 'light', viewport: { width: 1440, height: 900 }, hasTouch: false },
  { colorScheme: 'dark', viewport: { width: 390, height: 844 }, hasTouch: true },
] as const;

test('the lab passes axe, dark and wide', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await open(page, LAB);
  await expectNoAxeViolations(page);
});

for (const display of DISPLAYS) {
  const { width } = display.viewport;
  test.describe(`${display.colorScheme}, ${width} pixels wide`, () => {
    test.use(display);

    test('every route passes axe and fits the window', async ({ page }) => {
      await open(page);
      for (const [name, hash] of Object.entries(ROUTES)) {
        await test.step(name, async () => {
          await page.evaluate((to) => void (location.hash = to), hash);
          await expectNoAxeViolations(page);
          await expectToFit(page, width);
        });
      }
    });

    test('a question, its answer and the fix pass axe', async ({ page }) => {
      await open(page, '#/store/counter');
      await page.getByRole('checkbox', { name: 'ends at 10' }).check();
      await expectNoAxeViolations(page);
      await answerQuestion(page, 'ends at 11');
      await expect(page.getByText('Not quite', { exact: true })).toBeVisible();
      await expectNoAxeViolations(page);
      await page.getByRole('button', { name: 'See the fix' }).click();
      await expect(page.getByRole('heading', { name: /^The fix/ })).toBeVisible();
      await expectNoAxeViolations(page);
    });

    test('a skipped, an embedded and a presented answer pass axe', async ({ page }) => {
      for (const [hash, button] of ANSWERS) {
        await open(page, hash);
        await page.getByRole('button', { name: button }).click();
        await expect(page.getByRole('region', { name: 'What happened' })).toBeVisible();
        await expectNoAxeViolations(page);
      }
    });

    test('the tables and state panels pass axe and fit the window', async ({ page }) => {
      for (const hash of STORES) {
        await open(page, hash);
        await expectNoAxeViolations(page, 'footer');
        await expectToFit(page, width);
      }
    });

    test('the lab’s dialogs pass axe', { tag: '@deep' }, async ({ page }) => {
      await open(page, LAB);
      const folded = width < 1080 ? ['Story', 'Inspector', 'View'] : ['View'];
      const names = [...OVERLAYS, ...folded];
      const withBackground = chooseShare('dialogs', names);
      for (const name of names) {
        await page.getByRole('button', { name, exact: true }).click();
        await expect(page.getByRole('dialog')).toBeVisible();
        await expectNoAxeViolations(page, withBackground.includes(name) ? 'html' : DIALOG);
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toBeHidden();
      }
    });
  });
}

async function expectNoAxeViolations(page: Page, within = 'html'): Promise<void> {
  await waitForIdle(page);
  expect(await findAxeViolations(page, within)).toEqual([]);
}

async function expectToFit(page: Page, width: number): Promise<void> {
  await expect
    .poll(() => page.evaluate(() => document.documentElement.scrollWidth))
    .toBeLessThanOrEqual(width);
}

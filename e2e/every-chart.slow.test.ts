/**
 * Inspector sweep. Opens the inspector on real events of every lesson, and then goes to the end of
 * the run. Each distinct statechart of the lessons' first variants is drawn. With
 * `LIGHTCONE_CHARTS=all`, which the soak test sets, every statechart of every variant is drawn.
 */
import { expect, type Page } from '@playwright/test';
import { catalogueOf, openLink, stateOf } from './automation.ts';
import { runScript } from './node.ts';
import { atRest, currentRow, inspector, open, test } from './visitor.ts';

interface ChartsSeen {
  readonly scenario: string;
  readonly variant: string;
  readonly seed: number;
  readonly steps: readonly StepSeen[];
}

interface StepSeen {
  readonly event: number;
  readonly node: string;
  readonly part: string;
}

const args = process.env['LIGHTCONE_CHARTS'] === 'all' ? ['all'] : [];

test('every lesson shows its inspector and statecharts, and goes to its end', async ({ page }) => {
  test.slow();
  const runs = await runScript<ChartsSeen[]>('scripts/charts.ts', ...args);
  await open(page);
  const lessons = (await catalogueOf(page)).map(({ id }) => id);
  expect(new Set(runs.map(({ scenario }) => scenario))).toEqual(new Set(lessons));
  for (const run of runs) await test.step(run.scenario, () => lookThrough(page, run));
});

async function lookThrough(page: Page, run: ChartsSeen): Promise<void> {
  const { scenario, variant, seed, steps } = run;
  // Use the canonical form of the link. Otherwise the page would wait to rewrite it.
  const lesson = `#/${scenario}?variant=${variant}&seed=${seed}`;
  expect(steps, lesson).not.toEqual([]);
  for (const { event, node, part } of steps) {
    const where = `${lesson}&at=${event}&tab=events&all`;
    await openLink(page, where);
    await currentRow(page).click();
    await atRest(page);
    const tab = inspector(page).getByRole('tab', { name: part, exact: true });
    if (await tab.isVisible()) await tab.click();
    const chart = inspector(page).getByRole('img', {
      name: `State machine of ${node}’s ${part}: in`,
    });
    await expectWhole(page, where);
    await expect(chart, where).toBeVisible();
    expect((await stateOf(page)).selected, where).toBe(event);
  }
  await page.getByRole('button', { name: 'To end', exact: true }).click();
  await expectWhole(page, `${lesson}, at its end`);
}

/** A failed section shows an alert, and a crashed page has no diagram. */
async function expectWhole(page: Page, where: string): Promise<void> {
  await atRest(page);
  expect(await page.getByRole('alert').allInnerTexts(), where).toEqual([]);
  await expect(page.getByRole('img', { name: /^Space-time/ }), where).toBeVisible();
}

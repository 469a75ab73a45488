/**
 * Inspector sweep. Opens the inspector on real events of each deep lesson, and goes to the end of
 * the run. A statechart is drawn for the first lesson of the catalogue that has it, so a commit
 * clicks only events that `test:deep` clicks too. The soak test lists lessons in
 * `LIGHTCONE_CHARTS`, to draw every statechart of all their variants instead.
 */
import { expect, type Page } from '@playwright/test';
import { chooseLessons } from '../../sim-core/testing/depth.ts';
import { getCatalogue, openLink, getState } from '../support/automation.ts';
import { runScript } from '../support/node.ts';
import { test } from '../support/fixtures.ts';
import { waitForIdle, currentRow, inspector, open } from '../support/page-actions.ts';

interface SampledRun {
  readonly scenario: string;
  readonly variant: string;
  readonly seed: number;
  readonly steps: readonly SampledStep[];
}

interface SampledStep {
  readonly event: number;
  readonly node: string;
  readonly part: string;
}

const args = process.env['LIGHTCONE_CHARTS']?.split(',') ?? [];

test(
  'every lesson shows its inspector and statecharts, and goes to its end',
  { tag: '@deep' },
  async ({ page }) => {
    test.slow();
    const runs = await runScript<SampledRun[]>('scripts/machine-steps.ts', ...args);
    await open(page);
    const lessons = args.length > 0 ? args : (await getCatalogue(page)).map(({ id }) => id);
    expect(new Set(runs.map(({ scenario }) => scenario))).toEqual(new Set(lessons));
    const chosen = args.length > 0 ? runs : chooseLessons(runs, ({ scenario }) => scenario);
    for (const run of chosen) await test.step(run.scenario, () => inspectRun(page, run));
  },
);

async function inspectRun(page: Page, run: SampledRun): Promise<void> {
  const { scenario, variant, seed, steps } = run;
  // Use the canonical form of the link. Otherwise the page would wait to rewrite it.
  const lesson = `#/${scenario}?variant=${variant}&seed=${seed}`;
  expect(steps, lesson).not.toEqual([]);
  for (const { event, node, part } of steps) {
    const link = `${lesson}&at=${event}&tab=events&all`;
    await openLink(page, link);
    await currentRow(page).click();
    await waitForIdle(page);
    const tab = inspector(page).getByRole('tab', { name: part, exact: true });
    if (await tab.isVisible()) await tab.click();
    const statechart = inspector(page).getByRole('img', {
      name: `State machine of ${node}${part === node ? '' : `’s ${part}`}: in`,
    });
    await expectNoFailure(page, link);
    // The classics are written with handlers, which have transitions but no states.
    const transitions = inspector(page).getByRole('group', { name: 'Transitions taken' });
    await expect(scenario.startsWith('classics/') ? transitions : statechart, link).toBeVisible();
    expect((await getState(page)).selected, link).toBe(event);
  }
  await page.getByRole('slider', { name: 'Time' }).press('End');
  await expectNoFailure(page, `${lesson}, at its end`);
}

/** A failed section shows an alert, and a crashed page has no diagram. */
async function expectNoFailure(page: Page, link: string): Promise<void> {
  await waitForIdle(page);
  expect(await page.getByRole('alert').allInnerTexts(), link).toEqual([]);
  await expect(page.getByRole('img', { name: /^Space-time/ }), link).toBeVisible();
}

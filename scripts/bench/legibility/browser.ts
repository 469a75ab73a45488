/** The legibility section. It opens each screen in the built page, and scores what is painted. */
import type { Browser, Page } from '@playwright/test';
import { bundle } from '../../build/bundle.ts';
import { ROOT } from '../../tools/command.ts';
import { withBuiltPage } from '../measure/built-page.ts';
import type { Figures } from '../measure/figure.ts';
import { pickSize } from '../measure/workload.ts';
import { drawScreens, listRequiredEvents, SCREEN_KINDS, type Screen } from './screens.ts';
import { describeScreen, summarise, type ScoredScreen, type ScreenScore } from './summary.ts';

const WINDOW = { width: 1280, height: 720 } as const;
const SCREENS = pickSize(200, SCREEN_KINDS.length);

/** Ends the wait for a screen that never opens. */
const TIMEOUT_MILLISECONDS = 600_000;

export function benchLegibility(browser: Browser, seed: number): Promise<Figures> {
  return withBuiltPage(ROOT, async ({ home }) => {
    const scored: ScoredScreen[] = [];
    for await (const one of scoreScreens(browser, home, drawScreens(seed, SCREENS))) {
      if (one.failures.length > 0) process.stderr.write(`${describeScreen(one)}\n`);
      scored.push(one);
    }
    return summarise(scored);
  });
}

/** The screens share a page, because a new one costs two CPU seconds. */
async function* scoreScreens(
  browser: Browser,
  home: string,
  screens: readonly Screen[],
): AsyncIterable<ScoredScreen> {
  const program = await bundle('scripts/bench/programs/legibility-program.ts', 'iife');
  let page: Page | null = null;
  try {
    for (const screen of screens) {
      if (!page || page.isClosed()) {
        page = await browser.newPage({ viewport: WINDOW, reducedMotion: 'reduce' });
        await page.addInitScript(program);
        await page.goto(home, { timeout: TIMEOUT_MILLISECONDS });
      }
      yield { kind: screen.kind, link: screen.link, ...(await scoreScreen(page, screen)) };
    }
  } finally {
    await page?.close();
  }
}

/** Closes the page if the screen does not open. */
async function scoreScreen(page: Page, screen: Screen): Promise<ScreenScore> {
  const { kind, link, scenario, specs } = screen;
  // Only the page knows which run Explore has shrunk the link's run to.
  const required =
    kind === 'explore' ? null : specs.map((one) => listRequiredEvents(scenario, one));
  const timer = setTimeout(() => void page.close(), TIMEOUT_MILLISECONDS);
  try {
    return await page.evaluate((one) => globalThis.scoreLink(one), { link, required });
  } catch (error) {
    const [message = ''] = String(error instanceof Error ? error.message : error).split('\n');
    const reason = page.isClosed() ? 'The screen did not open in time.' : message;
    await page.close();
    return {
      failures: [{ rule: 'opening', frame: null, reason }],
      isOverviewLegible: false,
      isOverviewLegibleWithoutBars: false,
    };
  } finally {
    clearTimeout(timer);
  }
}

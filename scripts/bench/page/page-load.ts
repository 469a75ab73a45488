/**
 * Page load benchmark: download size, and time from opening a link to the first diagram. It
 * measures the production build as it is, and with 100 more lessons.
 */
import type { Browser, BrowserContext } from '@playwright/test';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../tools/command.ts';
import { withSourceCopy } from '../../tools/source-copy.ts';
import { withBuiltPage } from '../measure/built-page.ts';
import { addCopies, COPIES } from './copies.ts';
import { percentile, type Figures } from '../measure/figure.ts';
import { measureBundleSizes } from './bundle-sizes.ts';
import { pickSize } from '../measure/workload.ts';

const LINK = '#/store/put-versus-update?seed=1';
export const LESSON_PICTURE = '[role="img"][aria-label^="Space-time"] canvas';
const VISITS = pickSize(7, 1);

/** An empty page, which measures the browser's own overhead. */
const EMPTY = 'empty.html';
const EMPTY_HTML = '<!doctype html><title>Empty</title><body data-idle></body>';

export async function* benchPageLoad(browser: Browser): AsyncIterable<Figures> {
  yield await benchPage(browser, ROOT, 'app');
  yield await withSourceCopy(async (root) => {
    addCopies(root);
    return benchPage(browser, root, `app.with${COPIES}More`);
  });
}

function benchPage(browser: Browser, root: string, name: string): Promise<Figures> {
  return withBuiltPage(root, async ({ outDir, home }) => {
    writeFileSync(join(outDir, EMPTY), EMPTY_HTML);
    const figures = { ...(await timePageLoad(browser, home)), ...measureBundleSizes(outDir) };
    return Object.fromEntries(
      Object.entries(figures).map(([figure, value]) => [`${name}.${figure}`, value]),
    );
  });
}

/** Measures with a warm cache, as for a returning user. */
async function timePageLoad(browser: Browser, home: string): Promise<Figures> {
  const context = await browser.newContext({ reducedMotion: 'reduce' });
  await context.addInitScript(markFirstPicture, LESSON_PICTURE);
  try {
    const visits: (VisitTiming & { readonly empty: number })[] = [];
    for (let visit = 0; visit <= VISITS; visit++) {
      const { rest: empty } = await timeVisit(context, new URL(EMPTY, home).href);
      visits.push({ ...(await timeVisit(context, new URL(LINK, home).href)), empty });
    }
    const warm = visits.slice(1);
    const median = (of: (visit: (typeof warm)[number]) => number) => percentile(warm.map(of), 0.5);
    return {
      linkToPictureMilliseconds: median(({ picture }) => picture),
      linkToRestMilliseconds: median(({ rest }) => rest),
      linkToPictureInEmptyPages: median(({ picture, empty }) => picture / empty),
    };
  } finally {
    await context.close();
  }
}

interface VisitTiming {
  /** Milliseconds until the diagram was drawn, and until the page was idle. */
  readonly picture: number;
  readonly rest: number;
}

async function timeVisit(context: BrowserContext, address: string): Promise<VisitTiming> {
  const page = await context.newPage();
  await page.goto(address);
  const resting = await page.waitForFunction(() => {
    const isIdle = 'idle' in document.body.dataset;
    const [picture] = performance.getEntriesByName('picture');
    const isEmpty = document.title === 'Empty';
    if (!isIdle || !(picture || isEmpty)) return false;
    return { picture: picture?.startTime ?? 0, rest: performance.now() };
  });
  const visit = await resting.jsonValue();
  await page.close();
  return visit as VisitTiming;
}

/**
 * Runs in the page and marks the first frame after the diagram has its canvas. This function must
 * contain no named functions, because tsx would wrap them in a helper that the page lacks.
 */
export function markFirstPicture(selector: string): void {
  new MutationObserver((_, watch) => {
    if (!document.querySelector(selector)) return;
    watch.disconnect();
    requestAnimationFrame(() => performance.mark('picture'));
  }).observe(document, { childList: true, subtree: true });
}

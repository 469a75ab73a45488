/**
 * Page load benchmark: download size, and time from opening a link to the first diagram. It
 * measures the production build as it is, and with 100 more lessons.
 */
import type { Browser, BrowserContext } from '@playwright/test';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { preview } from 'vite';
import { ROOT, runCommand, tool } from '../command.ts';
import { COPIES, createCopies } from './copies.ts';
import { percentile, type Figures } from './figure.ts';
import { measureBundleSizes } from './bundle-sizes.ts';

const LINK = '#/store/put-versus-update?seed=1';
const VISITS = 7;

/** An empty page, which measures the browser's own overhead. */
const EMPTY = 'empty.html';

export async function* benchPageLoad(browser: Browser): AsyncIterable<Figures> {
  yield await benchPage(browser, ROOT, 'app');
  const copies = await createCopies();
  try {
    yield await benchPage(browser, copies, `app.with${COPIES}More`);
  } finally {
    rmSync(copies, { recursive: true, force: true });
  }
}

async function benchPage(browser: Browser, root: string, name: string): Promise<Figures> {
  const outDir = mkdtempSync(join(tmpdir(), 'lightcone-bench-'));
  try {
    await buildInto(outDir, root);
    const figures = { ...(await timePageLoad(browser, outDir)), ...measureBundleSizes(outDir) };
    return Object.fromEntries(
      Object.entries(figures).map(([figure, value]) => [`${name}.${figure}`, value]),
    );
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
}

/** Builds in a child process, because a dev server has put this process in development mode. */
async function buildInto(outDir: string, cwd: string): Promise<void> {
  const args = ['build', '--outDir', outDir, '--emptyOutDir', '--manifest', '--logLevel', 'error'];
  const env = { NODE_ENV: 'production' };
  const { code, output } = await runCommand({ ...tool('vite', ...args), env, cwd });
  if (code !== 0) throw new Error(`The page could not be built.\n${output}`);
  writeFileSync(join(outDir, EMPTY), '<!doctype html><title>Empty</title><body data-idle></body>');
}

/** Measures with a warm cache, as for a returning user. */
async function timePageLoad(browser: Browser, outDir: string): Promise<Figures> {
  const server = await preview({
    root: ROOT,
    logLevel: 'error',
    build: { outDir },
    preview: { host: '127.0.0.1', port: 0 },
  });
  const context = await browser.newContext({ reducedMotion: 'reduce' });
  await context.addInitScript(markFirstDiagram);
  try {
    const home = server.resolvedUrls?.local[0];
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
    await server.close();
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
function markFirstDiagram(): void {
  new MutationObserver((_, watch) => {
    if (!document.querySelector('[role="img"][aria-label^="Space-time"] canvas')) return;
    watch.disconnect();
    requestAnimationFrame(() => performance.mark('picture'));
  }).observe(document, { childList: true, subtree: true });
}

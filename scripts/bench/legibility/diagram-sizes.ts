/** The size of each lesson's diagram. Only a browser can tell, because CSS decides it. */
import type { Browser } from '@playwright/test';
import { ROOT } from '../../command.ts';
import { withBuiltPage } from '../built-page.ts';
import { WINDOW, type DiagramSize, type DiagramSizes } from './size.ts';
import { pickCases } from '../workload.ts';

export function measureDiagramSizes(browser: Browser): Promise<DiagramSizes> {
  return withBuiltPage(ROOT, async ({ home }) => {
    const page = await browser.newPage({ viewport: WINDOW, reducedMotion: 'reduce' });
    try {
      await page.goto(home);
      const catalogue = await page.waitForFunction(() =>
        Reflect.get(window, 'lightcone')?.catalogue(),
      );
      const lessons = (await catalogue.jsonValue()) as readonly { id: string; title: string }[];
      const sizes: Record<string, DiagramSize> = {};
      for (const { id, title } of pickCases(lessons)) {
        sizes[id] = await page.evaluate(openAndMeasure, { id, title });
      }
      return sizes;
    } finally {
      await page.close();
    }
  });
}

/**
 * Runs in the page. Opens a lesson, and waits until its diagram has the same size in two successive
 * frames. This function must contain no named functions, because tsx would wrap them in a helper
 * that the page lacks.
 */
async function openAndMeasure(lesson: { id: string; title: string }): Promise<DiagramSize> {
  location.hash = `#/${lesson.id}?show`;
  let previous: DiagramSize | null = null;
  for (const deadline = performance.now() + 60_000; performance.now() < deadline;) {
    await new Promise(requestAnimationFrame);
    const sheet = document.querySelector('[role="img"][aria-label^="Space-time"]')?.parentElement;
    const isReady = document.title.includes(lesson.title) && 'idle' in document.body.dataset;
    if (!isReady || !sheet?.parentElement) {
      previous = null;
      continue;
    }
    const { clientWidth: width, clientHeight: height } = sheet;
    const size = { width, height, visibleHeight: sheet.parentElement.clientHeight };
    if (JSON.stringify(size) === JSON.stringify(previous)) return size;
    previous = size;
  }
  throw new Error(`${lesson.id} shows no diagram.`);
}

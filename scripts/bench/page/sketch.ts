/** Sketch benchmark: the time from a keystroke to the painted figure and answers, at 200 events. */
import type { Browser, Page } from '@playwright/test';
import { writeSketchLink } from '../../../sim-core/sketches/notation/link.ts';
import { ROOT } from '../../tools/command.ts';
import { withBuiltPage } from '../measure/built-page.ts';
import { median, type Figures } from '../measure/figure.ts';
import { pickSize } from '../measure/workload.ts';

const EVENTS = pickSize(200, 20);
const KEYSTROKES = pickSize(21, 1);
const PROCESSES = [0, 1, 2, 3, 4];

export function benchSketch(browser: Browser): Promise<Figures> {
  return withBuiltPage(ROOT, async ({ home }) => {
    const context = await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' });
    try {
      const page = await context.newPage();
      const figures: Record<string, number> = {};
      for (const [kind, write] of Object.entries({
        diagram: writeDiagram,
        history: writeHistory,
      })) {
        await page.goto(new URL(writeSketchLink({ text: write('P') }), home).href);
        await page.waitForSelector('body[data-idle]');
        const times: number[] = [];
        for (let n = 0; n < KEYSTROKES; n++)
          times.push(await timeEdit(page, write(n % 2 ? 'P' : 'Q')));
        figures[`sketch.${kind}.redrawMilliseconds`] = median(times);
      }
      return figures;
    } finally {
      await context.close();
    }
  });
}

/** Half of the events send a message, which the next event of another row receives. */
function writeDiagram(prefix: string): string {
  const rows = PROCESSES.map((process) => [`${prefix}${process}:`]);
  for (let n = 0; n < EVENTS / 2; n++) {
    rows[n % rows.length]?.push(`s${n}>m${n}`);
    rows[(n + 1 + (n % 3)) % rows.length]?.push(`r${n}<m${n}`);
    if (n === EVENTS / 4) for (const row of rows) row.push('|');
  }
  return rows.map((row) => row.join(' ')).join('\n');
}

/** Each call is two events, and overlaps the calls of four other rows. */
function writeHistory(prefix: string): string {
  const rows = PROCESSES.map((process) => [`${prefix}${process}:${' '.repeat(3 * process)}`]);
  for (let n = 0; n < EVENTS / 2; n++) {
    const call = n % 2 === 0 ? `W(x)${n + 1}` : `R(x)${n}`;
    rows[n % rows.length]?.push(`|--${call.padEnd(10, '-')}|`);
  }
  return rows.map((row) => row.join(' ')).join('\n');
}

/** The time ends after the next frame, and so includes its style, layout and paint. */
async function timeEdit(page: Page, text: string): Promise<number> {
  await page.waitForSelector('body[data-idle]');
  return page.locator('textarea').evaluate(async (box, value) => {
    const picture = document.querySelector('figure [role="img"]');
    const before = picture?.ariaLabel;
    const started = performance.now();
    // React ignores a value that its own setter has seen.
    Reflect.set(HTMLTextAreaElement.prototype, 'value', value, box);
    box.dispatchEvent(new Event('input', { bubbles: true }));
    await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    const time = performance.now() - started;
    if (picture?.ariaLabel === before) throw new Error('The figure is the same.');
    return time;
  }, text);
}

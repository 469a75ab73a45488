/**
 * The README's animation: a stale read from live Raft. The page runs on a fake clock, one frame at
 * a time, so the result does not depend on the computer's speed.
 */
import { expect, type Browser, type Page } from '@playwright/test';
import { join } from 'node:path';
import sharp from 'sharp';
import { assert } from '../../sim-core/base/assert.ts';
import { ms } from '../../sim-core/base/time.ts';
import { ROOT } from '../tools/command.ts';
import { openLink } from './picture.ts';

const WINDOW = { width: 1240, height: 720 };

/** Each line is typed into the console, and the run then plays for that long. */
const STEPS = [
  { line: 'A write 1', takes: ms(200) },
  { line: 'partition leader A; B write 2', takes: ms(385) },
  { line: 'A read', takes: ms(80) },
];

/** How long the GIF shows a frame, in milliseconds. */
const DELAYS = { moving: 70, newCaption: 1200, last: 6000 };

/** The page plays one frame however far its clock jumps. After a long jump, no caption lags. */
const JUMP = 5000;

interface Frame {
  readonly png: Buffer;
  readonly caption: string;
}

export async function takeAnimation(browser: Browser, baseURL: string): Promise<void> {
  const page = await browser.newPage({ baseURL, viewport: WINDOW });
  await startPlaying(page, '#/live/raft?variant=local-reads');
  const frames: Frame[] = [];
  for (const [index, { line, takes }] of STEPS.entries()) {
    const end = (await readState(page)).at + takes;
    await enterLine(page, line);
    while ((await readState(page)).at < end) {
      await waitForChange(page, 'at', () => page.clock.fastForward(JUMP));
      // The first step only writes a value, so the animation starts at its end.
      if (index === 0) frames.pop();
      frames.push(await takeFrame(page));
    }
  }
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.mouse.move(0, 0);
  await page.clock.runFor(JUMP);
  frames.push(await takeFrame(page));
  await page.close();
  assert(frames.at(-1)?.caption.startsWith('A read 1, although') === true, 'A’s read is stale');
  await writeGif(frames);
}

async function startPlaying(page: Page, link: string): Promise<void> {
  page.setDefaultTimeout(150_000);
  await page.clock.install();
  await openLink(page, '');
  await page.evaluate((opened) => window.lightcone.open(opened), link);
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 3_600_000));
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.clock.fastForward(JUMP);
}

async function enterLine(page: Page, line: string): Promise<void> {
  const field = page.getByRole('combobox', { name: 'Command' });
  await field.fill(line);
  await waitForChange(page, 'link', () => field.press('Enter'));
  await field.blur();
}

function readState(page: Page): Promise<{ at: number; link: string }> {
  return page.evaluate(() => window.lightcone.state());
}

/** The worker runs in real time, so wait until its answer has changed the page's state. */
async function waitForChange(
  page: Page,
  field: 'at' | 'link',
  act: () => Promise<void>,
): Promise<void> {
  const read = async () => (await readState(page))[field];
  const before = await read();
  await act();
  await expect.poll(read, { timeout: 60_000, intervals: [20] }).not.toBe(before);
}

async function takeFrame(page: Page): Promise<Frame> {
  const caption = page.getByRole('log', { name: 'Results' }).getByRole('paragraph').first();
  const [sentence = ''] = (await caption.innerText()).split('\n');
  return { png: await page.screenshot({ animations: 'disabled' }), caption: sentence };
}

async function writeGif(frames: readonly Frame[]): Promise<void> {
  const delay = frames.map(({ caption }, index) => {
    if (index === frames.length - 1) return DELAYS.last;
    return caption === frames[index - 1]?.caption ? DELAYS.moving : DELAYS.newCaption;
  });
  const pictures = frames.map(({ png }) => png);
  await sharp(pictures, { join: { animated: true } })
    .gif({ delay, loop: 0, dither: 0, colours: 128, interFrameMaxError: 8 })
    .toFile(join(ROOT, 'docs/pictures/stale-read.gif'));
}

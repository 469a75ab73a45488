/**
 * Live screen benchmark, on Raft: the time from an action or Undo to the screen, CPU time per
 * frame, and memory. It measures a new run, and the run of an hour's lecture at the default speed.
 */
import type { Browser, Page } from '@playwright/test';
import { raft } from '../../../scenarios/raft/live/system.ts';
import { toScenario } from '../../../scenarios/shared/live/system.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { CORRECT } from '../../../sim-core/lesson/live.ts';
import { LivePlayer } from '../../../sim-core/run/live/player.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { ROOT } from '../../tools/command.ts';
import { withBuiltPage } from '../measure/built-page.ts';
import { median, percentile, type Figures } from '../measure/figure.ts';
import { pickSize } from '../measure/workload.ts';
import { measureFrames, measureMemory } from './devtools.ts';

const LECTURE = pickSize({ seconds: 3600, actions: 200 }, { seconds: 50, actions: 10 });
const ACTIONS = pickSize(15, 2);
const FRAMES = pickSize(600, 20);

export function benchLiveScreen(browser: Browser): Promise<Figures> {
  const links = { start: '#/live/raft', afterAnHour: buildLecture() };
  return withBuiltPage(ROOT, async ({ home }) => {
    const figures: Record<string, number> = {};
    for (const [name, link] of Object.entries(links)) {
      const viewport = { width: 1280, height: 720 };
      const context = await browser.newContext({ viewport, reducedMotion: 'reduce' });
      try {
        const measured = await measureScreen(await context.newPage(), new URL(link, home).href);
        for (const [figure, value] of Object.entries(measured))
          figures[`live.${name}.${figure}`] = value;
      } finally {
        await context.close();
      }
    }
    return figures;
  });
}

/** Six of every ten actions are writes, so the logs grow long. */
function buildLecture(): string {
  const scenario = toScenario(raft);
  const spec = { scenario: scenario.lesson.id, variant: CORRECT, seed: raft.seed };
  const started = LivePlayer.start([scenario], { ...spec, parameters: {}, interventions: [] });
  assert(started.ok, 'live Raft starts');
  const player = started.value;
  const faults = ['crash S1', 'restart S1', 'partition S2 S3', 'heal'];
  for (let n = 0; n < LECTURE.actions; n++) {
    const line = faults[(n % 10) - 3] ?? `${n % 2 === 0 ? 'A' : 'B'} write ${n}`;
    assert(player.act(line).ok, `“${line}” applies`);
    player.advance((LECTURE.seconds * player.setup.pace) / LECTURE.actions);
  }
  return writeLink({ spec: player.spec, view: {} });
}

async function measureScreen(page: Page, address: string): Promise<Figures> {
  await page.goto(address);
  await page.locator('body[data-idle][data-fingerprint]').waitFor({ state: 'attached' });
  const write = page.getByRole('group', { name: 'Commands of A' }).getByRole('button').first();
  const play = page.getByRole('group', { name: 'Playback' });
  await play.getByRole('button', { name: 'Play' }).click();
  await write.click();
  const frames = await measureFrames(page, FRAMES);
  await play.getByRole('button', { name: 'Pause' }).click();
  const actions: number[] = [];
  for (let n = 0; n < ACTIONS; n++) {
    await page.locator('body[data-idle]').waitFor({ state: 'attached' });
    actions.push(await write.evaluate(timeAction));
    await play.getByRole('button', { name: 'Step', exact: true }).click();
  }
  await page.locator('body[data-idle]').waitFor({ state: 'attached' });
  const memory = await measureMemory(page);
  return {
    undoMilliseconds: await play.getByRole('button', { name: 'Undo' }).evaluate(timeAction),
    actionMilliseconds: median(actions),
    slowestActionMilliseconds: Math.max(...actions),
    frameCpuMilliseconds: frames.page.reduce((sum, one) => sum + one, 0) / frames.page.length,
    frameCpuP95Milliseconds: percentile(frames.page, 0.95),
    workerCpuPerFrameMilliseconds: frames.worker / frames.page.length,
    ...memory,
  };
}

/**
 * Runs in the page. The fingerprint changes in the frame that draws the action. This function must
 * contain no named functions, because tsx would wrap them in a helper that the page lacks.
 */
function timeAction(button: HTMLElement): Promise<number> {
  const before = document.body.dataset['fingerprint'];
  const started = performance.now();
  return new Promise((done) => {
    new MutationObserver((_, watch) => {
      if (document.body.dataset['fingerprint'] === before) return;
      watch.disconnect();
      setTimeout(() => done(performance.now() - started));
    }).observe(document.body, { attributeFilter: ['data-fingerprint'] });
    button.click();
  });
}

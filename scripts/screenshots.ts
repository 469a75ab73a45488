/**
 * Screenshots (`npm run screenshots`). Regenerates the images in the docs, the social card and the
 * icons from the current page. Review them before you commit.
 */
import { chromium, type Browser } from '@playwright/test';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'vite';
import { runTest } from '../programs/test-nodes.ts';
import { raft } from '../scenarios/live/raft.ts';
import { toScenario } from '../scenarios/live/system.ts';
import { assert } from '../sim-core/base/assert.ts';
import { ms } from '../sim-core/base/time.ts';
import { CORRECT } from '../sim-core/lesson/live.ts';
import { LivePlayer } from '../sim-core/run/live/player.ts';
import { writeLink } from '../sim-core/spec/link.ts';
import { BROWSER_ARGS, findBrowser } from './browser.ts';
import { ROOT } from './command.ts';

const LESSON = '#/store/put-versus-update?variant=both-update';

/**
 * The edits of the link in docs/guide/lessons.md: duplicate A's update, and delay the copy by 10
 * ms.
 */
const LATE_COPY =
  readFileSync(join(ROOT, 'docs/guide/lessons.md'), 'utf8').match(/&(x=2\.[\w-]+)/)?.[1] ?? '';

const SCREENSHOTS: Readonly<Record<string, string>> = {
  'docs/live.png': playSplit(),
  /** A lesson's first screen. */
  'docs/lab.png': '#/locks/lease?show',
  /** The longest linearizable prefix, and the call that cannot follow it. */
  'docs/verdict.png': `${LESSON}&seed=2&at=78&claim=store-is-linearizable&${LATE_COPY}`,
};

/** Icon width in pixels, and the fraction that the drawing fills. A mask may crop 20% per side. */
const ICONS: Readonly<Record<string, readonly [across: number, share: number]>> = {
  'public/apple-touch-icon.png': [180, 0.72],
  'public/icon-192.png': [192, 0.84],
  'public/icon-512.png': [512, 0.84],
  'public/icon-maskable-512.png': [512, 0.56],
};

/**
 * The social card shows the top of the gallery, enlarged by 25% because the card is mostly seen as
 * a thumbnail.
 */
const CARD = { width: 960, height: 504, scale: 1.25 } as const;

/** The card is a static image, so hide the buttons and centre the rest. */
const CARD_STYLE = `
  header button, main > :not(:first-child) { display: none !important; }
  main { display: grid; align-content: center; min-height: 400px; padding-block: 0 !important; }
`;

const { path, sentence } = await findBrowser();
process.stdout.write(`${sentence.replace('Browser tests use', 'Screenshots use')}\n`);
if (path === null) process.exitCode = 1;
else await takeAll(path);

/** Returns the link of a live Raft whose old leader is in the minority. Each side has a write. */
function playSplit(): string {
  const scenario = toScenario(raft);
  const spec = { scenario: scenario.lesson.id, variant: CORRECT, seed: raft.seed };
  const started = LivePlayer.start([scenario], { ...spec, parameters: {}, interventions: [] });
  assert(started.ok, 'live Raft starts');
  const player = started.value;
  const steps = { 'A write 1': 200, 'partition S3 S4 A; A write 2; B write 3': 600 };
  for (const [line, millis] of Object.entries(steps)) {
    assert(player.act(line).ok, `“${line}” applies`);
    player.advance(ms(millis));
  }
  return writeLink({ spec: player.spec, view: {} });
}

async function takeAll(executablePath: string): Promise<void> {
  const server = await createServer({ root: ROOT, server: { host: '127.0.0.1', port: 0 } });
  await server.listen();
  const browser = await chromium.launch({ executablePath, args: BROWSER_ARGS });
  const address = server.resolvedUrls?.local[0] ?? '';
  try {
    await takeScreenshots(browser, address);
    await takeFailure(browser, address);
    await takeDoubleCharge(browser, address);
    await takeCard(browser, address);
    await takeIcons(browser);
  } finally {
    await browser.close();
    await server.close();
  }
}

async function takeScreenshots(browser: Browser, address: string): Promise<void> {
  const page = await browser.newPage({
    viewport: { width: 1360, height: 800 },
    deviceScaleFactor: 2,
    reducedMotion: 'reduce',
  });
  for (const [file, link] of Object.entries(SCREENSHOTS)) {
    await page.goto('about:blank');
    await page.goto(new URL(link, address).href);
    await page.locator('body[data-idle][data-fingerprint]').waitFor();
    await page.screenshot({ path: join(ROOT, file) });
  }
}

/** The figure of the guide's wrong broadcast. */
async function takeFailure(browser: Browser, address: string): Promise<void> {
  const guide = readFileSync(join(ROOT, 'docs/guide/testing-programs.md'), 'utf8');
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-guide-'));
  const bin = join(folder, 'broadcast.mjs');
  writeFileSync(bin, /^```js broadcast\.mjs\n(.*?)^```/ms.exec(guide)?.[1] ?? '');
  const report = await runTest({ bin, workload: 'broadcast', nemesis: ['partition'] });
  rmSync(folder, { recursive: true });
  assert(report.ok, 'the guide’s program runs');
  const page = await browser.newPage({ viewport: { width: 1360, height: 700 } });
  const json = { names: ['recording.json'], options: {} };
  await page.route('**/files', (route) => route.fulfill({ json }));
  await page.route('**/files/0', (route) => route.fulfill({ body: report.value.recording ?? '' }));
  await page.goto(new URL('?files', address).href);
  await page.locator('body[data-idle] canvas').first().waitFor();
  await page.screenshot({ path: join(ROOT, 'docs/broadcast.png') });
}

/** The first run of the XState guide's protocol. */
async function takeDoubleCharge(browser: Browser, address: string): Promise<void> {
  const guide = readFileSync(join(ROOT, 'docs/guide/xstate.md'), 'utf8');
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-guide-'));
  for (const [, name = '', code = ''] of guide.matchAll(/^```ts (\S+)\n(.*?)^```/gms))
    writeFileSync(join(folder, name), code);
  const args = [join(ROOT, 'lightcone.js'), 'run', join(folder, 'checkout.ts')];
  const [link = ''] = /#\/\S+/.exec(String(spawnSync(process.execPath, args).stdout)) ?? [];
  rmSync(folder, { recursive: true });
  const page = await browser.newPage({
    viewport: { width: 1500, height: 660 },
    deviceScaleFactor: 2,
  });
  await page.goto(new URL(link, address).href);
  await page.getByRole('button', { name: 'Run this code' }).click();
  const diagram = page.locator('body[data-idle][data-fingerprint] canvas').first();
  await diagram.screenshot({ path: join(ROOT, 'docs/double-charge.png') });
}

async function takeCard(browser: Browser, address: string): Promise<void> {
  const { scale, ...viewport } = CARD;
  const page = await browser.newPage({ viewport, deviceScaleFactor: scale, bypassCSP: true });
  await page.goto(address);
  await page.locator('body[data-idle]').waitFor();
  await page.screenshot({ path: join(ROOT, 'public/social-card.png'), style: CARD_STYLE });
}

async function takeIcons(browser: Browser): Promise<void> {
  const drawing = readFileSync(join(ROOT, 'public/favicon.svg'), 'utf8');
  for (const [icon, [size, fraction]] of Object.entries(ICONS)) {
    const page = await browser.newPage({ viewport: { width: size, height: size } });
    const middle = 'display: grid; place-items: center; margin: 0; height: 100vh';
    await page.setContent(
      `<body style="${middle}; background: #fbfaf7"><div style="width: ${fraction * size}px">` +
        `${drawing}</div></body>`,
    );
    await page.screenshot({ path: join(ROOT, icon) });
    await page.close();
  }
}

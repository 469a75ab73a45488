/**
 * Screenshots. Takes the manual's pictures, the README's animation, the social card and the icons
 * from the built page. Run `npm run prepare` first, and look at the results before you commit.
 *
 *     npm run screenshots                  all of them
 *     npm run screenshots -- lease card    only these
 */
import { chromium, type Browser } from '@playwright/test';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { servePage } from '../cli/server/page-server.ts';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import { BROWSER_ARGS, findBrowser } from './tools/browser.ts';
import { ROOT } from './tools/command.ts';
import { PICTURES } from './pictures/lists/all.ts';
import { takeAnimation } from './pictures/animation.ts';
import { takeCard, takeIcons } from './pictures/brand.ts';
import { takePicture } from './pictures/picture.ts';

type Task = (browser: Browser, address: string) => Promise<void>;

const TASKS = new Map<string, Task>([
  ['animation', takeAnimation],
  ['card', takeCard],
  ['icons', takeIcons],
]);
for (const [name, picture] of Object.entries(PICTURES)) {
  TASKS.set(name, async (browser, address) => {
    const png = await takePicture(browser, address, picture);
    writeFileSync(join(ROOT, `docs/pictures/${name}.png`), png);
  });
}

const taken = await takeAll(process.argv.slice(2));
if (!taken.ok) {
  process.stderr.write(`${taken.error}\n`);
  process.exitCode = 1;
}

async function takeAll(names: readonly string[]): Promise<Result<null>> {
  const unknown = names.find((name) => !TASKS.has(name));
  if (unknown !== undefined)
    return err(`There is no picture “${unknown}”. Choose from ${[...TASKS.keys()].join(', ')}.`);
  const { path, sentence } = await findBrowser();
  if (path === null) return err(sentence);
  const server = await servePage(0);
  if (!server.ok) return server;
  const browser = await chromium.launch({ executablePath: path, args: BROWSER_ARGS });
  try {
    for (const [name, take] of TASKS) {
      if (names.length > 0 && !names.includes(name)) continue;
      process.stdout.write(`${name}\n`);
      await take(browser, server.value.address);
    }
    return ok(null);
  } finally {
    await browser.close();
    await server.value.close();
  }
}

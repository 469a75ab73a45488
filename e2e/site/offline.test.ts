/** The offline copy and its updates. `sandbox.test.ts` probes the sandbox of a copy. */
import { expect, type Locator, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { serveFiles } from '../../cli/commands/open.ts';
import { buildSite } from '../../cli/site/build-site.ts';
import { readBuild, sealBuild, type SiteFiles } from '../../cli/site/seal-build.ts';
import { toInputFile } from '../../sim-core/formats/imports/given.ts';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
import { plainTest } from '../support/fixtures.ts';
import {
  answerQuestion,
  getFingerprint,
  verdict,
  waitForIdle,
  LONG_WAIT,
} from '../support/page-actions.ts';
import { ChangingHost } from '../support/static-host.ts';

// Playwright would inspect each of the service worker's downloads.
process.env['PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK'] = '1';

const FOLDER = 'courses/2027/';
const HISTORY = readFileSync('docs/stale-read.json');

/** An edition renames every script and style sheet, so that a tab cannot use another's. */
function publish(title: string, edition?: string): SiteFiles {
  const build = readBuild('dist');
  const rename = (text: string) => text.replaceAll(/-[\w-]{8}(?=\.(?:js|css)\b)/g, `$&${edition}`);
  const renamed = [...build].map(([path, content]): [string, Buffer] => {
    const isText = /^(?:index\.html|assets\/.*\.js)$/.test(path);
    return [rename(path), isText ? Buffer.from(rename(content.toString())) : content];
  });
  const pack = { id: 'mine', title, steps: [{ heading: 'Week 1' }] };
  return buildSite(edition ? new Map(renamed) : build, { course: { pack, isBuiltIn: false } })
    .files;
}

/** A whole download takes seconds, so this build's copy has only one script. */
function withSmallCopy(files: SiteFiles): SiteFiles {
  const listed = [...files].filter(([path]) => !/^assets\/(?!worker-)/.test(path));
  return new Map([...files, ...sealBuild(new Map(listed))]);
}

const serving = (files: SiteFiles, folder = FOLDER) => {
  return (path: string) => (path.startsWith(folder) && files.get(path.slice(folder.length))) || 404;
};

const test = plainTest.extend<{ host: ChangingHost }>({
  host: async ({ context }, provide) => {
    const host = new ChangingHost(() => 404);
    const errors: unknown[] = [];
    context.on('weberror', (error) => errors.push(error.error()));
    await provide(host);
    host.stop();
    expect(errors).toEqual([]);
  },
});

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const heading = (page: Page): Locator => page.getByRole('heading', { level: 1 });
const readBuildId = (page: Page) =>
  page.locator('meta[name="lightcone-build"]').getAttribute('content');

async function visit(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await waitForIdle(page);
}

async function save(page: Page, message = 'Saved for offline use.'): Promise<void> {
  await button(page, /^Save for offline use \(\d+ MB\)$/).click();
  await expect(page.getByText(message)).toBeVisible(LONG_WAIT);
}

function readStorage(page: Page) {
  return page.evaluate(async () => ({
    workers: (await navigator.serviceWorker.getRegistrations()).length,
    caches: await caches.keys(),
  }));
}

function readWork(page: Page) {
  return page.evaluate(() =>
    ['answers', 'protocols'].map((key) => localStorage[`lightcone.${key}`]),
  );
}

function listCached(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const [name = ''] = await caches.keys();
    return (await (await caches.open(name)).keys()).map(({ url }) => url);
  });
}

test('a saved site under a sub-path works without its server, and updates', async ({
  page,
  host,
}) => {
  const read = serving(publish('Databases'));
  const requested: string[] = [];
  host.read = (path) => (requested.push(path), read(path));
  const site = `${await host.start()}/${FOLDER}`;
  await visit(page, site);
  expect(await readStorage(page)).toEqual({ workers: 0, caches: [] });
  expect(requested.filter((path) => /offline|saved-copy/i.test(path))).toEqual([]);
  await page.evaluate(async () => void (await caches.open('another app')));

  host.read = (path) => (path.endsWith('/apple-touch-icon.png') ? 503 : read(path));
  await save(page, 'Not saved. The server could not be reached.');
  await expect.poll(() => readStorage(page)).toEqual({ workers: 0, caches: ['another app'] });
  host.read = read;
  await save(page);
  host.stop();

  await test.step('in the same tab', async () => {
    await page.getByRole('link', { name: 'Open the course' }).click();
    await expect(heading(page)).toHaveText('Databases');
    await visit(page, `${site}#/raft/election?seed=7`);
    await getFingerprint(page);
    await button(page, 'Share').click();
    await page.getByRole('tab', { name: 'Embed' }).click();
    const preview = page.getByTitle('Preview').contentFrame();
    await expect(preview.getByRole('img', { name: /^Space-time/ })).toBeVisible(LONG_WAIT);
    await page.keyboard.press('Escape');
  });
  await test.step('in a new tab', async () => {
    const tab = await page.context().newPage();
    await visit(tab, `${site}index.html?from=mail#/playground`);
    await getFingerprint(tab);
    await tab.getByRole('textbox', { name: 'Protocol source' }).press('ControlOrMeta+End');
    await tab.keyboard.insertText(`const wrong: number = 'text'; // Mine`);
    await expect(tab.getByRole('log', { name: 'Errors' })).toContainText(
      'not assignable',
      LONG_WAIT,
    );
    await waitForIdle(tab);
    await tab.close();
  });
  await test.step('the manual, an import, grading, and code in QuickJS', async () => {
    await visit(page, `${site}#/docs/guide/importing`);
    await page.getByTitle('history.edn').click();
    await expect(verdict(page, /linearizable/i)).toBeVisible();
    await visit(page, `${site}#/assignments?open=vector-clocks`);
    await button(page, 'Grade').click();
    await waitForIdle(page);
    await expect(page.getByText('Your code fails.')).toBeVisible();
    const code = packCode(readFileSync('examples/starter.ts', 'utf8'));
    await visit(page, `${site}#/playground/protocol?code=${code}&embed`);
    await expect(page.getByRole('img', { name: /^Space-time/ })).toBeVisible();
  });

  await host.start();
  await test.step('an update is whole, and waits for a click in each tab', () =>
    update(page, host, site));
});

async function update(page: Page, host: ChangingHost, site: string): Promise<void> {
  const context = page.context();
  const second = withSmallCopy(publish('Databases II', '-edited'));

  const oldBuild = await readBuildId(page);
  await visit(page, `${site}#/store/counter`);
  await answerQuestion(page, 'ends at 11');
  await expect(page.getByText('Not quite: more can happen')).toBeVisible();

  const work = await readWork(page);
  expect(work).toEqual([expect.stringContaining('store/counter'), expect.stringContaining('Mine')]);
  await visit(page, `${site}#/teach?course=mine`);
  const lecture = await context.newPage();
  await visit(lecture, `${site}#/store/counter?seed=7&present`);

  // A host that is halfway through a deployment, and answers with its page for a missing file.
  host.read = (path) => serving(second)(path.includes('/worker-') ? `${FOLDER}index.html` : path);
  const home = await context.newPage();
  await visit(home, site);
  await expect(home.getByText(/its update failed\. The server’s files do not match/)).toBeVisible(
    LONG_WAIT,
  );
  expect(await readBuildId(home)).toBe(oldBuild);
  await expect(button(page, 'Update')).toBeHidden();

  host.read = serving(second);
  await home.reload();
  await expect(button(home, 'Update')).toBeVisible(LONG_WAIT);
  await home.close();
  await button(page, 'Update').click();
  await expect(heading(page)).toHaveText('Databases II', LONG_WAIT);
  await expect.poll(() => readBuildId(page)).not.toBe(oldBuild);
  expect(await readWork(page)).toEqual(work);

  await expect(button(lecture, 'End')).toBeVisible();
  await expect(button(lecture, 'Update')).toBeHidden();
  // The old tab still loads its own chunks, workers and sandbox.
  host.stop();
  await visit(lecture, `${site}#/playground`);
  await expect(heading(lecture)).not.toHaveText(/counter/i);
  await getFingerprint(lecture);
  await expect(button(lecture, 'Update')).toBeVisible();
  expect(await readBuildId(lecture)).toBe(oldBuild);
  await visit(lecture, `${site}#/teach?course=mine`);
  await expect(heading(lecture)).toHaveText('Databases II', LONG_WAIT);

  await lecture.close();
  await host.start();
  await page.reload();
  const isOld = (url: string): boolean => /assets\/.*(?<!-edited)\.js\?/.test(url);
  await expect.poll(async () => (await listCached(page)).filter(isOld)).toEqual([]);
}

test('a copy can be removed, and gives way to other programs on its port', async ({
  page,
  host,
}) => {
  host.read = serving(withSmallCopy(publish('Databases')), '');
  const origin = await host.start();
  // The address of the site's course works in a browser that has not stored it.
  await visit(page, `${origin}/#/teach?course=mine&step=1`);
  await expect(heading(page)).toHaveText('Databases');
  await expect(page).toHaveURL(/&step=1$/);
  await visit(page, `${origin}/#/`);
  await save(page);
  const build = await readBuildId(page);

  await button(page, 'Remove the offline copy').click();
  await expect.poll(() => readStorage(page)).toEqual({ workers: 0, caches: [] });
  // The removed worker still controls this tab, but the server now answers the sandbox's frame.
  await visit(page, `${origin}/#/playground`);
  await getFingerprint(page);
  await expect(page.locator('iframe:not([sandbox])')).toHaveCount(0);
  await visit(page, `${origin}/#/`);
  await save(page);

  host.read = (path) => (path === 'index.html' ? '<h1>Another project</h1>' : `its ${path}`);
  await page.reload();
  await expect(heading(page)).toHaveText('Another project');
  const icon = await page.evaluate(async () => (await fetch('favicon.svg')).text());
  expect(icon).toBe('its favicon.svg');

  host.read = () => 503;
  await page.reload();
  expect(await readBuildId(page)).toBe(build);

  host.stop();
  const files = [toInputFile('history.json', HISTORY)];
  const opened = await serveFiles({ files, options: {} }, Number(new URL(origin).port));
  try {
    await page.goto(`${origin}/?files`);
    await expect(page.getByRole('img', { name: /^Space-time/ })).toBeVisible();
    expect(readFileSync('dist/index.html', 'utf8')).toContain(await readBuildId(page));
  } finally {
    await page.close();
    await opened.value.close();
  }
});

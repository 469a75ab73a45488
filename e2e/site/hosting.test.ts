/** Hosting. The page works under any path of any host, and from `npm start`. */
import { expect } from '@playwright/test';
import { spawn } from 'node:child_process';
import { createServer } from 'node:http';
import { readFileSync } from 'node:fs';
import { cp, mkdtemp, rm, symlink } from 'node:fs/promises';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { isDue } from '../../sim-core/testing/depth.ts';
import { freshTest, plainTest } from '../support/fixtures.ts';
import { getFingerprint, LONG_WAIT } from '../support/page-actions.ts';
import { serve } from '../support/static-host.ts';

const RACE = '#/store/put-versus-update?seed=1';

freshTest('the build works under a subpath', async ({ page }) => {
  const server = await serve('dist', '/courses/2026/lightcone/');
  try {
    const { port } = server.address() as AddressInfo;
    await page.goto(`http://127.0.0.1:${port}/courses/2026/lightcone/${RACE}`);
    await getFingerprint(page);
    await expect(page.getByRole('img', { name: /^Space-time/ })).toBeVisible();
    expect(await page.evaluate(() => document.fonts.check('16px "Inter Variable"'))).toBe(true);
  } finally {
    server.close();
  }
});

plainTest('a page opened from disk explains what to do', async ({ page }) => {
  await page.goto(pathToFileURL('dist/index.html').href);
  await expect(page.getByRole('heading', { name: 'Lightcone has not started' })).toBeVisible();
  await expect(page.getByRole('listitem').first()).toContainText(/as a local file\..* npm start/s);
});

plainTest('two copies on one host install as two apps', () => {
  const manifest = JSON.parse(readFileSync('dist/manifest.webmanifest', 'utf8')) as WebManifest;
  const apps = ['a', 'b'].map((course) =>
    getAppId(manifest, `https://host.test/courses/${course}/`),
  );
  expect(apps).toEqual(['https://host.test/courses/a/', 'https://host.test/courses/b/']);
});

interface WebManifest {
  readonly id?: string;
  readonly start_url: string;
}

/**
 * Returns the id by which a browser identifies an installed app. The manifest's `id` is resolved
 * against the host, not against the manifest's URL.
 */
function getAppId({ id, start_url }: WebManifest, folder: string): string {
  const start = new URL(start_url, folder);
  return id === undefined ? start.href : new URL(id, start.origin).href;
}

freshTest(
  'npm start builds and serves the page, on the next port if one is taken',
  async ({ page }) => {
    const folder = await copySources();
    const blocker = createServer().listen(0, 'localhost');
    await once(blocker, 'listening');
    const { port } = blocker.address() as AddressInfo;
    const server = await startNpmServer(folder, 'start', '--', '--port', String(port));
    try {
      expect(Number(new URL(server.address).port)).toBeGreaterThan(port);
      await page.goto(server.address);
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(
        /distributed systems simulator/,
        LONG_WAIT,
      );
      // The production build has a handful of files, whereas the dev server serves hundreds.
      const files = await page.evaluate(() => performance.getEntriesByType('resource').length);
      expect(files).toBeLessThan(50);
      // Leave the page, so that pending requests do not fail when the server stops.
      await page.goto('about:blank');
    } finally {
      const output = await server.interrupt();
      expect(output).toContain('Building Lightcone');
      expect(output).not.toMatch(/npm err/i);
      blocker.close();
      await rm(folder, { recursive: true });
    }
  },
);

freshTest('npm run dev serves the sources', { tag: '@deep' }, async ({ page }) => {
  const server = await startNpmServer('.', 'run', 'dev');
  try {
    const entry = await page.request.get(`${server.address}app/main.tsx`, LONG_WAIT);
    expect(await entry.text()).toContain('/app/App.tsx');
    const cards = await page.request.get(
      `${server.address}scenarios/models/model-cards.ts?data`,
      LONG_WAIT,
    );
    expect(await cards.text()).toMatch(/JSON\.parse.*models\/paxos/);
    // To show the page, the server must transform every module.
    if (!isDue('dev server')) return;
    await page.goto(server.address);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(
      /distributed systems simulator/,
      LONG_WAIT,
    );
    await page.goto(`${server.address}#/docs/guide/lessons`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Lessons', LONG_WAIT);
    await page.goto(`${server.address}#/playground`);
    await page.locator('body[data-fingerprint][data-idle]').waitFor(LONG_WAIT);
    // Leave the page, which would otherwise try to reconnect to the stopped dev server.
    await page.goto('about:blank');
  } finally {
    await server.interrupt();
  }
});

/**
 * Copies the sources to a temporary folder, so that a new build does not overwrite the one that the
 * other tests use. The copy lacks `lib`, which is the cheaper build. The installation from a git
 * URL (`package/installed.slow.test.ts`) runs the same script without either build.
 */
async function copySources(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'lightcone-start-'));
  const folders = [
    'app',
    'cli',
    'dist',
    'docs',
    'ARCHITECTURE.md',
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    'examples',
    'grading',
    'package',
    'programs',
    'public',
    'quickjs',
    'scenarios',
    'scripts',
    'sim-core',
  ];
  const files = ['index.html', 'lightcone.js', 'package.json', 'package-lock.json'];
  const settings = ['vite.config.ts', 'tsconfig.json', 'tsconfig.base.json'];
  for (const name of [...folders, ...files, ...settings]) {
    await cp(name, join(folder, name), { recursive: true });
  }
  await symlink(resolve('node_modules'), join(folder, 'node_modules'), 'junction');
  return folder;
}

interface NpmServer {
  /** The first URL that the server printed. */
  readonly address: string;
  /** Sends SIGINT as Ctrl-C does, waits for the exit, and returns all output. */
  interrupt(): Promise<string>;
}

async function startNpmServer(cwd: string, ...args: readonly string[]): Promise<NpmServer> {
  const child = spawn('npm', args, {
    cwd,
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
    shell: process.platform === 'win32',
  });
  let output = '';
  const address = await new Promise<string>((onAddress, onFailure) => {
    const listen = (chunk: Buffer) => {
      output += stripVTControlCharacters(chunk.toString());
      const printed = /http:\/\/[\w.:]+\//.exec(output)?.[0];
      if (printed !== undefined) onAddress(printed);
    };
    child.stdout.on('data', listen);
    child.stderr.on('data', listen);
    child.on('close', () => onFailure(new Error(`No address was printed: ${output}`)));
  });
  return {
    address,
    async interrupt() {
      const ended = once(child, 'close');
      process.kill(-(child.pid ?? 0), 'SIGINT');
      await ended;
      return output;
    },
  };
}

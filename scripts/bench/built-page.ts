/** A production build of the page, served from a temporary folder. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { preview } from 'vite';
import { assert } from '../../sim-core/base/assert.ts';
import { ROOT, runCommand, tool } from '../command.ts';

export interface BuiltPage {
  readonly outDir: string;
  /** The URL of the gallery. */
  readonly home: string;
}

/** Builds the project in `root`, and serves it until `measure` has finished. */
export async function withBuiltPage<T>(
  root: string,
  measure: (page: BuiltPage) => Promise<T>,
): Promise<T> {
  const outDir = mkdtempSync(join(tmpdir(), 'lightcone-bench-'));
  try {
    await buildInto(outDir, root);
    const server = await preview({
      root: ROOT,
      logLevel: 'error',
      build: { outDir },
      preview: { host: '127.0.0.1', port: 0 },
    });
    try {
      const home = server.resolvedUrls?.local[0];
      assert(home !== undefined, 'a listening server must have a URL');
      return await measure({ outDir, home });
    } finally {
      await server.close();
    }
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
}

/** A production build of the page, served from a temporary folder. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { preview } from 'vite';
import { assert } from '../../../sim-core/base/assert.ts';
import { isFresh, PAGE } from '../../../cli/build-stamp.js';
import { runCommand, tool } from '../../tools/command.ts';
import { withTemporaryFolder } from '../../tools/source-copy.ts';

export interface BuiltPage {
  readonly outDir: string;
  /** The URL of the gallery. */
  readonly home: string;
}

/** Serves the project in `root` until `measure` has finished. An up-to-date build is reused. */
export function withBuiltPage<T>(
  root: string,
  measure: (page: BuiltPage) => Promise<T>,
): Promise<T> {
  return withTemporaryFolder(async (outDir) => {
    if (isFresh(root, PAGE)) cpSync(join(root, PAGE.outDir), outDir, { recursive: true });
    else await buildInto(outDir, root);
    return withServer(outDir, (home) => measure({ outDir, home }));
  });
}

/** Serves a folder on a free port until `work` has finished. */
export async function withServer<T>(
  outDir: string,
  work: (home: string) => Promise<T>,
): Promise<T> {
  const server = await preview({
    configFile: false,
    logLevel: 'error',
    build: { outDir },
    preview: { host: '127.0.0.1', port: 0 },
  });
  try {
    const home = server.resolvedUrls?.local[0];
    assert(home !== undefined, 'a listening server must have a URL');
    return await work(home);
  } finally {
    await server.close();
  }
}

/** Builds in a child process, because a dev server has put this process in development mode. */
async function buildInto(outDir: string, cwd: string): Promise<void> {
  const args = ['build', '--outDir', outDir, '--emptyOutDir', '--manifest', '--logLevel', 'error'];
  const env = { NODE_ENV: 'production' };
  const { code, output } = await runCommand({ ...tool('vite', ...args), env, cwd });
  if (code !== 0) throw new Error(`The page could not be built.\n${output}`);
}

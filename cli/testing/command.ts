/** The command as a child process, for tests that start it many times. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from '../../sim-core/testing/repository.ts';
import { isFresh, LIBRARY } from '../build-stamp.js';

export interface ProcessOutput {
  readonly exit: number | string;
  readonly out: string;
  readonly error: string;
}

/**
 * The launcher compares the build with every source at each start, and this does so once. Both
 * tiers build first. With a stale build, the launcher runs the sources, five times as slowly.
 */
export const COMMAND = join(ROOT, isFresh(ROOT, LIBRARY) ? 'lib/command.js' : 'lightcone.js');

/** Node parses extra certificates at every start, and the command opens no TLS connection. */
const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };

export function runLightcone(
  args: readonly string[],
  cwd = ROOT,
  input?: string,
): Promise<ProcessOutput> {
  return new Promise((resolve) => {
    const child = execFile(
      process.execPath,
      [COMMAND, ...args],
      { cwd, env },
      (failure, out, error) => {
        resolve({ exit: failure?.code ?? failure?.signal ?? 0, out, error });
      },
    );
    child.stdin?.end(input);
  });
}

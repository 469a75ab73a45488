/** The launcher, `lightcone.js`, on a full disk. These tests need a POSIX shell for `ulimit`. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';

const root = fileURLToPath(new URL('..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'lightcone-launcher-'));
const output = join(folder, 'output.txt');
afterAll(() => rmSync(folder, { recursive: true }));

// A file size limit behaves like a full disk: the write stops short, then fails.
test.each([
  ['ulimit -f 0; "$0" lightcone.js help > "$1"', 'EFBIG'],
  ['ulimit -f 1; "$0" lightcone.js help > "$1"', 'EFBIG'],
  ...(existsSync('/dev/full') ? [['"$0" lightcone.js help > /dev/full', 'ENOSPC']] : []),
])('a failed write is reported: %s', (command, code) => {
  expect(runShell(command)).toMatchObject({
    status: 70,
    stderr: expect.stringContaining(`Lightcone could not write to standard output (${code}: `),
  });
});

/** In `command`, `$0` is Node and `$1` is the output file. */
function runShell(command: string) {
  const args = ['-c', command, process.execPath, output];
  return spawnSync('sh', args, { cwd: root, encoding: 'utf8' });
}

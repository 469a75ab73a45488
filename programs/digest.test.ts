import { chmodSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { digestProgram } from './digest.ts';
import { createFolder } from './real-time/testing/folder.ts';

const HOME = process.cwd();

afterEach(() => {
  vi.unstubAllEnvs();
  process.chdir(HOME);
});

const FILES = {
  'bin/server': '#!/bin/sh\n',
  'bin/python3': 'an interpreter',
  'bin/node': 'a binary',
  'start.sh': 'exec python3 "$(dirname "$0")/main.py" 2>>main.log',
  'main.py': 'from lib import wire',
  'main.log': '',
  'lib/wire.py': 'import clock',
  'clock.py': '',
  'other.py': '',
  'main.mjs': 'import "./part.mjs";',
  'part.mjs': 'console.log();',
  'peers.json': '[]',
};

/** `@` stands for a new folder with the files, one of which may be edited. */
async function digest(command: string, edited?: string) {
  const folder = createFolder({ ...FILES, ...(edited && { [edited]: `${FILES[edited]} // 2` }) });
  for (const name of ['server', 'python3', 'node']) chmodSync(join(folder, 'bin', name), 0o755);
  vi.stubEnv('PATH', join(folder, 'bin') + delimiter + process.env.PATH);
  if (command.includes(' -m ')) process.chdir(folder);
  const [bin, ...args] = command.split(' ').map((word) => word.replace('@', folder));
  const result = await digestProgram({ bin, args, program: { kind: 'executable' } });
  expect(result.error).toBeUndefined();
  return result.value;
}

it.each([
  ['@/bin/server', 'bin/server'],
  ['server', 'bin/server'],
  ['server @/main.py', 'bin/server'],
  ['server --peers=@/peers.json', 'peers.json'],
  ['@/bin/node @/peers.json', 'bin/node'],
  ['python3 -u @/main.py', 'main.py'],
  ['python3 @/main.py', 'lib/wire.py'],
  ['sh @/start.sh', 'clock.py'],
  ['python3 -m main', 'lib/wire.py'],
  ['@/main.mjs', 'part.mjs'],
  ['node @/main.mjs', 'part.mjs'],
])('of "%s" notices an edit of %s, but not a move', async (command, edited) => {
  const original = await digest(command);
  expect(await digest(command)).toBe(original);
  expect(await digest(command, edited)).not.toBe(original);
});

it.each([
  ['python3 @/main.py', 'bin/python3'],
  ['@/bin/python3 -m main', 'bin/python3'],
  ['@/bin/node @/main.mjs', 'bin/node'],
  ['sh @/start.sh', 'main.log'],
  ['sh @/start.sh', 'other.py'],
])('of "%s" ignores an edit of %s', async (command, edited) => {
  expect(await digest(command, edited)).toBe(await digest(command));
});

it('notices another argument', async () => {
  expect(await digest('server fast')).not.toBe(await digest('server slow'));
});

import { chmodSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { digestProgram } from './digest.ts';
import { createFolder } from './real-time/testing/folder.ts';

afterEach(() => vi.unstubAllEnvs());

const FILES = {
  'bin/server': '#!/bin/sh\n',
  'bin/python3': 'an interpreter',
  'bin/node': 'a binary',
  'main.py': 'print()',
  'main.mjs': 'import "./part.mjs";',
  'part.mjs': 'console.log();',
  'peers.json': '[]',
};

/** `@` stands for a new folder with the files, one of which may be edited. */
async function digest(command: string, edited?: string) {
  const folder = createFolder({ ...FILES, ...(edited && { [edited]: `${FILES[edited]} // 2` }) });
  for (const name of ['server', 'python3', 'node']) chmodSync(join(folder, 'bin', name), 0o755);
  vi.stubEnv('PATH', join(folder, 'bin') + delimiter + process.env.PATH);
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
])('of "%s" ignores the build of %s', async (command, edited) => {
  expect(await digest(command, edited)).toBe(await digest(command));
});

it('notices another argument', async () => {
  expect(await digest('server fast')).not.toBe(await digest('server slow'));
});

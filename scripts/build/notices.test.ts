/** Licence notices, for packages in a temporary folder. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { printNotices } from './notices.ts';

let root;
beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'lightcone-notices-'))));
afterEach(() => rmSync(root, { recursive: true }));

it('names each shipped package once, with its licence, and no other', () => {
  install('unused');
  const files = [install('b'), write('b/other.js', ''), install('@a/a'), join(root, 'own.ts')];
  const text = printNotices(files);
  expect(text.match(/^## .*/gm)).toEqual(['## @a/a 1.0.0 (MIT)', '## b 1.0.0 (MIT)']);
  expect(text).toContain('The licence of @a/a');
});

it('names the packages that a dependency bundles, by its comments and its source map', () => {
  install('inner');
  install('mapped');
  const file = install('outer', '// ../node_modules/.pnpm/inner@1/node_modules/inner/a.js\n');
  write('outer/index.js.map', '{ "sources": ["../node_modules/mapped/a.js", "../src/a.ts"] }');
  expect(printNotices([file]).match(/(?<=The licence of ).*/g)).toEqual([
    'inner',
    'mapped',
    'outer',
  ]);
});

it('keeps copyright comments and notice files', () => {
  const file = install('a', '/* Adds. */\nadd();\n// Copyright Ada\n// Use it freely.\nadd();');
  write('a/NOTICE.txt', 'A notice');
  const text = printNotices([file]);
  expect(text).toMatch(/A notice[^]*Copyright Ada\n\/\/ Use it freely/);
  expect(text).not.toMatch(/add/i);
});

it('refuses code whose licence it cannot find', () => {
  const outer = install('outer', '//#region node_modules/absent-package/a.js\n');
  expect(() => printNotices([outer])).toThrow('bundles absent-package');
  write('bare/package.json', '{ "name": "bare" }');
  expect(() => printNotices([write('bare/a.js', '')])).toThrow('bare has no licence');
});

function install(name, code = '') {
  write(`${name}/package.json`, JSON.stringify({ name, version: '1.0.0', license: 'MIT' }));
  write(`${name}/LICENSE`, `The licence of ${name}`);
  return write(`${name}/index.js`, code);
}

function write(path, text) {
  const file = join(root, 'node_modules', path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}

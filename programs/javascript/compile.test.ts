import { describe, expect, it } from 'vitest';
import { compileJavaScript } from './compile.ts';
import { compile, runSources, writeProgram } from './testing/run-program.ts';

describe('compileJavaScript', () => {
  it('bundles TypeScript, JSON and packages', async () => {
    const { stdout } = await runSources({
      'main.ts': `import type { Absent } from 'absent';
        import data from './data.json';
        import { double } from 'double';
        enum Kind { First = 1 }
        if (require.main === module && import.meta.main) console.log(double(data.n + Kind.First));`,
      'data.json': '{ "n": 2 }',
      'node_modules/double/index.js': 'exports.double = (n) => (factor = 2) * n;',
    });
    expect(stdout).toEqual(['6']);
  });

  it('takes the language of a file without an extension from its shebang', async () => {
    const { stdout } = await runSources({
      node: '#!/usr/bin/env tsx\nconsole.log(<1>1, __dirname);',
    });
    expect(stdout).toEqual(['1 /program']);
  });

  it('gives the same digest in any folder', async () => {
    const source = 'console.log(__dirname, require("fs"));';
    const first = await compile(writeProgram(source));
    const second = await compile(writeProgram(source));
    expect(structuredClone(first).digest).toBe(second.digest);
    expect((await compile(writeProgram(`${source} 1 + a;`))).digest).not.toBe(first.digest);
  });

  it.each([
    ['a syntax error', { 'a.js': '__dirname;\nlet = = 1;' }, /a\.js:2: Unexpected "="\.$/],
    ['a bad regular expression', { 'a.js': 'console.log(/(/);' }, /Invalid regular expression/],
    ['a missing package', { 'a.mjs': '\nimport "absent";' }, /a\.mjs:2: .*“absent”.*npm install/],
    ['a missing file', { 'a.js': 'require("./b");' }, /a\.js:1: The file “\.\/b” does not exist/],
    ['a Deno import', { 'a.ts': 'import "jsr:@std/io";' }, /a\.ts:1: .*jsr:.*--real-time/],
    ['an addon', { 'a.js': 'require("./b.node");', 'b.node': '' }, /addon b\.node.*--real-time/],
  ])('explains %s', async (_, sources, message) => {
    expect(await compileJavaScript(writeProgram(sources))).toMatchObject({
      ok: false,
      error: expect.stringMatching(message),
    });
  });

  it.each([
    ['import "jsr:@std/io";', undefined],
    ['let a "--real-time";', 'syntax-error'],
  ])('gives the error in %s the code %s', async (source, code) => {
    const compiled = await compileJavaScript(writeProgram({ 'a.ts': source }));
    expect(compiled).toEqual({ ok: false, error: expect.stringContaining('--real-time'), code });
  });
});

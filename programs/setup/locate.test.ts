/** Which program a path names, and the errors for paths that name none. */
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { locateProgram } from './locate.ts';
import { loadProgram } from '../program.ts';
import { createFolder } from '../real-time/testing/folder.ts';

const IS_WINDOWS = process.platform === 'win32';
const TOOL = IS_WINDOWS ? 'tool.exe' : 'tool';

afterEach(() => vi.unstubAllEnvs());

describe('locating a program', () => {
  it.each([
    [{ 'a.mts': '' }, 'a.mts', 'javascript', 'a.mts'],
    [{ a: '#!/usr/bin/env node\r\n' }, 'a', 'javascript', 'a'],
    [{ a: '#!/usr/bin/env -S npx tsx\n' }, 'a', 'javascript', 'a'],
    [{ 'package.json': '{"main":"src/a"}', 'src/a.js': '' }, '', 'javascript', 'src/a.js'],
    [{ 'package.json': '{"bin":{"a":"a.js"}}', 'a.js': '' }, '', 'javascript', 'a.js'],
    [{ 'a.go': '' }, 'a.go', 'go', 'a.go'],
    [{ 'a.go': '', 'package.json': '{}' }, '', 'go', ''],
    [{ [TOOL]: '' }, TOOL, 'executable', TOOL],
  ])('finds it among %j', (files, bin, kind, path) => {
    const folder = createFolder(files, 0o755);
    expect(locateProgram(join(folder, bin)).value).toEqual({ kind, path: join(folder, path) });
  });

  it.each(['deno run', 'bun'])('leaves a script for %s to its engine', (engine) => {
    const folder = createFolder({ 'a.ts': `#!/usr/bin/env -S ${engine}\n` }, 0o755);
    const kind = locateProgram(join(folder, 'a.ts')).value?.kind;
    expect(kind).toBe(IS_WINDOWS ? undefined : 'executable');
  });

  it('looks on the PATH, and in the home folder', () => {
    const folder = createFolder({ [TOOL]: '' }, 0o755);
    for (const name of ['PATH', 'HOME', 'USERPROFILE']) vi.stubEnv(name, folder);
    for (const bin of ['tool', `~/${TOOL}`])
      expect(locateProgram(bin).value).toEqual({ kind: 'executable', path: join(folder, TOOL) });
    expect(locateProgram('./tool').code).toBe('missing-file');
    expect(locateProgram('tool a.py').error).toContain('--bin tool -- a.py');
  });

  it.each([
    [{}, 'a.js', /^There is no program at /],
    [{}, '', /is empty\./],
    [{ 'a.rb': '' }, 'a.rb', /chmod \+x .*--bin ruby -- /],
    [{ 'a.rs': '' }, 'a.rs', /Rust source\. Run “cargo build”/],
    [{ 'Cargo.toml': '' }, '', /Cargo project\. Run “cargo build”/],
    [{ 'go.mod': '', 'a_test.go': '' }, '', /folder of the main package/],
    [{ 'package.json': 'null' }, '', /not a JSON object/],
    [{ 'package.json': '{}' }, '', /no “main”/],
    [{ 'package.json': '{"main":"dist/a.js"}' }, '', /names dist\/a\.js, which is missing/],
  ])('says what to do about %j and “%s”', (files, bin, error) => {
    expect(locateProgram(join(createFolder(files), bin)).error).toMatch(error);
  });

  it.each([true, false])('refuses a blank file, with real time %s', async (isRealTime) => {
    const bin = join(createFolder({ 'a.js': '\ufeff\n' }), 'a.js');
    expect((await loadProgram(bin, isRealTime)).error).toContain('This file is empty.');
  });

  it('refuses a URL', () => {
    expect(locateProgram('https://example.com/a.js').error).toContain('only from a path');
  });
});

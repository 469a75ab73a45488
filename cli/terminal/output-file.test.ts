/** What `--out` and `init` may replace. */
import { chmodSync, lstatSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readRecording } from '../../sim-core/formats/exchange/recording/read.ts';
import { writeRecording } from '../../sim-core/formats/exchange/recording/write.ts';
import { init } from '../commands/init.ts';
import { test as testCommand } from '../commands/test.ts';
import { checkOutput, sealRecording, writeOutput } from './output-file.ts';
import { parseSharding, writeShard } from '../shards/shard-file.ts';

vi.mock('node:fs', async (load) => {
  const fs = await load();
  return { ...fs, writeFileSync: vi.fn(fs.writeFileSync) };
});

const PART = { part: 1, of: 2 };
const WORK = { command: 'check', asked: { title: 'Café 🙂 \\u00e9 \ud800' }, found: 7 };
const SHARD = `${writeShard({ shard: PART, out: null }, WORK).out}\n`;
const EXAMPLE = readFileSync('docs/recording-etcd.json', 'utf8');
const PLAIN = `${writeRecording(readRecording(EXAMPLE).value).value}\n`;
const RECORDING = sealRecording(PLAIN);

let folder: string;
let file: string;
const read = (): string => readFileSync(file, 'utf8');

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lightcone-output-'));
  file = join(folder, 'out.ts');
});
afterEach(() => rmSync(folder, { recursive: true }));

test.each([
  ['an empty file', ''],
  ['a shard', SHARD],
  ['a recording', RECORDING],
])('an output replaces %s, and keeps its permissions', (_, text) => {
  writeFileSync(file, text);
  chmodSync(file, 0o600);
  const { mode } = statSync(file);
  expect(writeOutput(file, 'new')).toBeNull();
  expect([read(), statSync(file).mode, readdirSync(folder)]).toEqual(['new', mode, ['out.ts']]);
});

test.each([
  ['notes', '# Notes\n'],
  ['an edited shard', SHARD.replace('"found":7', '"found":8')],
  ['an indented shard', `${JSON.stringify(JSON.parse(SHARD), null, 2)}\n`],
  ['an edited recording', RECORDING.replace('"title": "', '$&My ')],
  ['a recording with a note after it', `${RECORDING}note\n`],
  ['a recording without a hash', PLAIN],
])('no command replaces %s', async (_, text) => {
  writeFileSync(file, text);
  const error = expect.stringContaining(`${file} already exists`);
  const values = new Map(Object.entries({ shard: '1/2', out: file }));
  expect(parseSharding({ values })).toEqual({ ok: false, error });
  const results = [
    writeShard({ shard: PART, out: file }, WORK),
    await init([file]),
    await testCommand(['-w', 'echo', '--bin', 'absent.mjs', '--out', file], {}, 1),
  ];
  for (const result of results) expect(result).toMatchObject({ exit: 2, errors: [error] });
  expect(read()).toBe(text);
});

test('a symbolic link stays, and the rules apply to its target', () => {
  const link = join(folder, 'link');
  symlinkSync('out.ts', link);
  for (const text of [SHARD, 'mine']) expect(writeOutput(link, text)).toBeNull();
  expect(writeOutput(link, SHARD)).toContain('already exists');
  expect([read(), lstatSync(link).isSymbolicLink()]).toEqual(['mine', true]);
});

test('a failed write leaves the earlier file, and nothing else', () => {
  writeOutput(file, SHARD);
  writeFileSync.mockImplementationOnce((path) => {
    writeFileSync(path, 'half');
    throw Object.assign(new Error('The disk is full'), { code: 'ENOSPC' });
  });
  expect(writeOutput(file, RECORDING)).toContain('(ENOSPC). The earlier file is unchanged.');
  expect([read(), readdirSync(folder)]).toEqual([SHARD, ['out.ts']]);
});

test('a folder is no output', () => {
  for (const path of [folder, `${folder}/new/`, ''])
    expect(checkOutput(path)).toContain('is not a file');
});

test('the hash changes nothing for the reader of a recording', () => {
  expect(readRecording(RECORDING)).toEqual(readRecording(PLAIN));
});

/** `lightcone test` as a process: its output, threads, shards and files. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, expect, it } from 'vitest';
import { ROOT } from '../../sim-core/testing/repository.ts';
import { COMMAND, runLightcone } from '../testing/command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

const NODES = join(ROOT, 'programs/testdata');
const run = (line: string, ...more: string[]) => runLightcone([...line.split(' '), ...more], NODES);
/** The en dash is as in the text of the last Gossip Glomers challenge. */
const LOSS = 'test -w broadcast --bin broadcast.mts once –-nemesis partition --time-limit 5';

it('gives equal results for twenty seeds on any cores, and from shards', async () => {
  const line =
    'test -w broadcast --bin broadcast.mts --nemesis partition --node-count 2 --time-limit 2';
  const one = await run(`${line} --json --cores 1`);
  expect(new Set(JSON.parse(one.out).fingerprints).size).toBe(20);
  expect(await run(`${line} --json --cores 2`)).toMatchObject({ exit: 0, out: one.out });
  const files = [1, 2].map((part) => join(folder, `${part}.json`));
  for (const [index, file] of files.entries())
    await run(`${line} --shard ${index + 1}/2 --out`, file);
  expect(await run('merge --json', ...files)).toMatchObject({ exit: 0, out: one.out });
});

it('merges the shards of a copied script, but not of an edited one', async () => {
  const script = 'read line\nexit 1\n';
  const flags = '-w echo --node-count 1 --time-limit 0.1 --test-count 2 --cores 1';
  const write = async (name: string, part: number, text: string) => {
    const file = join(folder, `${name}.json`);
    writeFileSync(join(folder, name), text);
    await run(
      `test ${flags} --shard ${part}/2 --out`,
      file,
      '--bin',
      'sh',
      '--',
      join(folder, name),
    );
    return file;
  };
  const first = await write('first.sh', 1, script);
  expect(await run('merge', first, await write('copy.sh', 2, script))).toMatchObject({
    exit: 1,
    out: expect.stringContaining('first.sh'),
  });
  expect(await run('merge', first, await write('edited.sh', 2, `${script}\n`))).toMatchObject({
    exit: 2,
    error: expect.stringContaining('differ in program'),
  });
});

it('prints a command that repeats a failure, and writes the same figure', async () => {
  const files = ['first.json', 'second.json'].map((name) => join(folder, name));
  const first = await run(`${LOSS} --seed 4 --out`, files[0]);
  expect(first).toMatchObject({
    exit: 1,
    error: expect.stringContaining('“once” belongs to no flag'),
  });
  expect(first.out).toContain('2 nodes, 3 operations, 1 fault, 7 messages');
  const [command, args] = /lightcone (.*)$/m.exec(first.out)[1].split(' -- ');
  expect(await run(`${command} --out`, files[1], '--', args)).toMatchObject({ out: first.out });
  expect(readFileSync(files[1], 'utf8')).toBe(readFileSync(files[0], 'utf8'));
});

it.each([
  ['the hard plan', 'broadcast.mts --nemesis partition --node-count 2 --time-limit 2 -- once'],
  ['seed 1', 'broadcast.mts --nemesis loss --node-count 2 --time-limit 2 --rate 1 -- once'],
])('prints a command that repeats %s of a test without a seed', async (name, flags) => {
  const first = await run(`test --json --cores 1 --no-shrink -w broadcast --bin ${flags}`);
  const { command, fingerprints } = JSON.parse(first.out);
  expect(first.error).toContain(`with ${name}:`);
  expect(first.error).toContain(command);
  // The user set no deadline, so the command sets none.
  expect(command).not.toMatch(/--recovery \d+ /);
  const again = await run(command.replace(/^.*lightcone test/, 'test --json').replaceAll('"', ''));
  expect(JSON.parse(again.out).fingerprints).toEqual(fingerprints.slice(-1));
});

it('prints a failure before it shrinks it', async () => {
  const line = 'test -w g-counter --bin stores.mjs --node-count 3 --rate 100 --time-limit 5 seq-kv';
  const child = spawn(process.execPath, [COMMAND, ...line.split(' ')], { cwd: NODES });
  const closed = once(child, 'close');
  for await (const text of createInterface(child.stderr))
    if (text.includes('--seed 1 --test-count 1')) child.kill('SIGINT');
  expect(await closed).toEqual([null, 'SIGINT']);
});

it.each(['', ' --real-time'])('prints the log of named nodes without requests%s', async (time) => {
  const line = 'test --bin logs.mjs --nodes n1,n2 -n n5 --time-limit 0.1 --rate 0 --log-stderr';
  const { exit, error } = await run(line + time);
  expect(exit).toBe(2);
  expect(error.match(/^ +[\d.]+ n5 {2}Received/gm)).toHaveLength(1);
});

it('serves the figure until Ctrl+C, and then exits with the verdict', async () => {
  const child = spawn(process.execPath, [COMMAND, ...LOSS.split(' '), '--open'], { cwd: NODES });
  const closed = once(child, 'close');
  for await (const line of createInterface(child.stdout)) {
    const address = /^The figure is at (\S+)\?files/.exec(line)?.[1];
    if (address === undefined) continue;
    const served = await fetch(`${address}files/0`).finally(() => child.kill('SIGINT'));
    expect(served.status).toBe(200);
  }
  expect(await closed).toEqual([1, null]);
  expect.assertions(2);
});

it('stops an endless loop, with exit code 2', async () => {
  const { exit, out } = await run(
    'test -w echo --bin echo.mjs loops --node-count 1 --test-count 1',
  );
  expect(exit).toBe(2);
  expect(out).toMatch(/n0 seems to be in an endless loop[^]*request 3/);
});

it('suggests real time for an API that virtual time lacks, and passes there', async () => {
  const line = 'test -w echo --bin echo.mjs listens --node-count 1 --time-limit 0.3 --rate 50';
  expect(await run(line)).toMatchObject({
    exit: 2,
    out: '',
    error: expect.stringContaining('--real-time'),
  });
  const { exit, out } = await run(`${line} --real-time`);
  expect(exit).toBe(0);
  expect(out).toMatch(/in real time[^]*Harsher flags/);
});

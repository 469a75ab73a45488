/** The layouts of Go source that build, and the errors. The programs import almost nothing. */
import { join } from 'node:path';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { requireGo } from '../../scripts/tools/go.ts';
import { digestProgram } from '../digest.ts';
import { ProcessOutput } from '../process/output.ts';
import { createFolder } from '../real-time/testing/folder.ts';
import { startNode } from '../real-time/testing/start-node.ts';
import { buildGo } from './build.ts';
import { createGoRuntime } from './runtime.ts';

const MODULE = { 'go.mod': 'module example.com/node\ngo 1.18\n' };
const MAIN = 'package main\nfunc main() { println(name) }\n';
const NAME = 'package main\nconst name = "shared"\n';
const ALONE = `${MAIN}const name = "alone"\n`;

beforeAll(requireGo);

describe('building Go', () => {
  it.each([
    ['a folder without go.mod', { 'a.go': MAIN, 'b.go': NAME, 'a_test.go': '?' }, '', 'shared'],
    ['a subfolder of a module', { ...MODULE, 'c/a.go': MAIN, 'c/b.go': NAME }, 'c', 'shared'],
    ['one of two mains', { ...MODULE, 'a.go': MAIN, 'b.go': MAIN, 'c.go': NAME }, 'a.go', 'shared'],
    ['a file among unrelated ones', { 'a.go': ALONE, 'b.go': NAME }, 'a.go', 'alone'],
  ])('takes %s', async (_, files, bin, printed) => {
    const built = await buildGo(join(createFolder(files), bin));
    expect(built.error).toBeUndefined();
    const output = new ProcessOutput();
    const node = createGoRuntime(built.value, []).spawn({ node: 'n0', seed: 1, output });
    node.step(null, 0, 0);
    expect([output.stderr.take(), node.end.text]).toEqual([[printed], 'exited with code 0']);
  });

  it('gives a digest that depends on the source, and not on its folder', async () => {
    const digests = [];
    for (const name of [NAME, NAME, NAME.replace('shared', 'other')]) {
      const bin = join(createFolder({ ...MODULE, 'a.go': MAIN, 'b.go': name }), 'a.go');
      digests.push((await digestProgram({ bin, args: [], program: { kind: 'go' } })).value);
    }
    expect(digests[1]).toBe(digests[0]);
    expect(digests[2]).not.toBe(digests[0]);
  });

  it.each([
    [{ 'a.go': MAIN }, /does not compile\.\n.*a\.go:2:\d+: undefined: name$/],
    [{ 'a.go': 'package lib\n' }, /is package lib\. Name .* package main/],
    [{ 'a.go': MAIN, 'b.go': MAIN }, /several programs: a\.go, b\.go/],
    [{ ...MODULE, 'a.go': MAIN, 'b.go': `//go:build !js\n\n${NAME}` }, /Use --real-time/],
  ])('explains %j', async (files, error) => {
    expect((await buildGo(createFolder(files))).error).toMatch(error);
  });

  it('needs go', async () => {
    vi.stubEnv('PATH', '');
    const built = await buildGo(createFolder({ 'a.go': ALONE })).finally(() => vi.unstubAllEnvs());
    expect(built.error).toContain('Install Go');
  });

  it('builds for this machine in real time', async () => {
    const path = createFolder({ 'a.go': ALONE });
    const { node, output, waitUntil } = await startNode({ kind: 'go', path });
    await waitUntil(() => node.end);
    expect(output.stderr.take()).toEqual(['alone']);
  });
});

/** Go in virtual time, with one build of a program that does what its input says. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { requireGo } from '../../scripts/tools/go.ts';
import { ProcessOutput } from '../process/output.ts';
import { buildGo, type GoProgram } from './build.ts';
import { createGoRuntime } from './runtime.ts';

const PROBE = join(import.meta.dirname, 'testdata', 'probe');
const SECOND = 1_000_000;

let program: GoProgram;

beforeAll(async () => {
  await requireGo();
  vi.stubEnv('PROBE_BATCH', '7');
  const built = await buildGo(join(PROBE, 'main.go')).finally(() => vi.unstubAllEnvs());
  if (!built.ok) throw new Error(built.error);
  program = structuredClone(built.value);
});

describe('a Go process', () => {
  it('passes long lines and split characters through', () => {
    const line = 'é€😀'.repeat(1000);
    expect(start().ask(line)).toEqual([line]);
  });

  it('draws random numbers, its pid, select and map order from its seed', () => {
    const [first, again, other] = [1, 1, 2].map((seed) => start(seed).ask('random'));
    expect(first).toHaveLength(5);
    expect(again).toEqual(first);
    expect(other.filter((line) => first.includes(line))).toEqual([]);
  });

  it('reads the wall clock in UTC, and never the same nanosecond twice', () => {
    const { ask } = start();
    const times = [...ask('now', 5 * SECOND), ...ask('now', 5 * SECOND)];
    expect(times[0]).toMatch(/^2026-01-01T00:00:05\.000\d+Z$/);
    expect(times[1]).not.toBe(times[0]);
    expect(ask('now', 6 * SECOND, -SECOND / 2)[0]).toMatch(/^2025-12-31T23:59:59\.500/);
  });

  it('fires timers within a millisecond, without drift', () => {
    const { node, ask } = start();
    ask('tick', SECOND);
    const millis = [];
    while (millis.length < 50) {
      const at = node.wakeAt;
      if (ask(null, at).length > 0) millis.push((at - SECOND) / 1000);
    }
    millis.forEach((at, n) => expect(Math.abs(at - 100 * (n + 1) - 1)).toBeLessThanOrEqual(1));
  });

  it('keeps its input while it sleeps', () => {
    const { ask } = start();
    expect([...ask('sleep'), ...ask('a'), ...ask('b')]).toEqual([]);
    expect(ask(null, 2 * SECOND)).toEqual(['a', 'b']);
  });

  it('ends a busy wait for the clock', () => {
    expect(start().ask('wait')).toEqual(['waited']);
  });

  it('has its arguments, HOME, USER and the variables that its source names', () => {
    expect(start(1, ['-n', 'é']).ask('settings')).toEqual(['[-n é] 7 3']);
  });

  it('writes a log file to standard error, and may listen for a profiler', () => {
    const { node, output, ask } = start();
    expect([...ask('log'), ...ask('listen')]).toEqual(['listening']);
    expect(output.stderr.take()).toEqual(['logged']);
    expect(node.end).toBeNull();
  });
});

describe('the end of a Go process', () => {
  const source = readFileSync(join(PROBE, 'fail', 'fail.go'), 'utf8').split(/\r?\n/);

  it.each([
    ['panic', 'crash', 'panicked: assignment to entry in nil map'],
    ['fatal', 'crash', 'exited with code 1 after “no handler”'],
    ['exit', 'crash', 'exited with code 3'],
    ['deadlock', 'crash', 'had a fatal error: all goroutines are asleep - deadlock!'],
    ['file', 'unsupported', 'the file data.json'],
    ['reread', 'unsupported', 'the file wal'],
    ['dial', 'unsupported', 'a network connection'],
    ['exec', 'unsupported', 'a child process'],
    ['pipe', 'unsupported', expect.stringContaining('pipe: not implemented on js')],
  ])('names the cause and the line of “%s”', (way, kind, text) => {
    const { node, ask } = start();
    ask(way);
    const line = source.findIndex((code) => code.endsWith(`// ${way}`)) + 1;
    expect(node.end).toEqual({ kind, text, location: `fail/fail.go:${line}` });
    expect(node.wakeAt).toBeNull();
  });

  it('adds nothing to the program’s own output', () => {
    const { output, ask } = start();
    ask('exit');
    expect(output.readLast()).toEqual({ stdout: [], stderr: [] });
  });

  it('is not the program’s fault if WebAssembly’s stack overflows', () => {
    const { node, ask } = start();
    ask('recurse');
    expect(node.end).toMatchObject({
      kind: 'unsupported',
      text: expect.stringContaining('recursion'),
    });
  });

  it('follows a flood', () => {
    const { node, output, ask } = start();
    ask('flood');
    expect([output.isFlooded, node.end?.kind]).toEqual([true, 'crash']);
  });

  it('can be forced by a watchdog', () => {
    const { ask } = start();
    ask('ready');
    expect(() => runInNewContext('ask("loop")', { ask }, { timeout: 50 })).toThrow(/timed out/);
    expect(start().ask('next')).toEqual(['next']);
  });
});

function start(seed = 1, args: readonly string[] = []) {
  const output = new ProcessOutput();
  const node = createGoRuntime(program, args).spawn({ node: 'n0', seed, output });
  const ask = (line: string | null, steady = 0, wall = steady) => {
    node.step(line, steady, wall);
    return output.stdout.take();
  };
  return { node, output, ask };
}

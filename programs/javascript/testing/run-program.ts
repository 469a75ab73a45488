/** Writes a small program to a temporary folder, and runs it in virtual time or in real Node. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { ProcessOutput } from '../../process/output.ts';
import type { ProcessEnd } from '../../process/runtime.ts';
import { compileJavaScript, type JavaScriptProgram } from '../compile.ts';
import { createJavaScriptRuntime } from '../runtime.ts';

/** The text of `main.cjs`, or files by name. The first file is the main one. */
export type Sources = string | Readonly<Record<string, string>>;

export interface Outcome {
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
  readonly end: ProcessEnd | null;
  /** The time of the last step. */
  readonly micros: number;
}

interface Options {
  readonly lines?: readonly string[];
  readonly seed?: number;
  readonly args?: readonly string[];
}

const MAX_TIMER_STEPS = 5000;

/** Returns the main file's path. */
export function writeProgram(sources: Sources): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'lightcone-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = Object.entries(typeof sources === 'string' ? { 'main.cjs': sources } : sources);
  for (const [name, text] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return join(folder, files[0]?.[0] ?? '');
}

export async function compile(path: string): Promise<JavaScriptProgram> {
  const compiled = await compileJavaScript(path);
  if (!compiled.ok) throw new Error(compiled.error);
  return compiled.value;
}

export async function runSources(sources: Sources, options?: Options): Promise<Outcome> {
  return runProgram(await compile(writeProgram(sources)), options);
}

export function runInRealNode(path: string, lines: readonly string[]): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, [path], {
    input: lines.map((line) => `${line}\n`).join(''),
    encoding: 'utf8',
    env: { TZ: 'UTC', LC_ALL: 'en_US.UTF-8' },
  });
}

/** Passes the lines, and then fires the timers. */
export function runProgram(program: JavaScriptProgram, options: Options = {}): Outcome {
  const { lines = [], seed = 1, args = [] } = options;
  const runtime = createJavaScriptRuntime(program, args);
  const output = new ProcessOutput();
  return runtime.enter(() => {
    const node = runtime.spawn({ node: 'n0', seed, output });
    let micros = 0;
    for (const line of [null, ...lines]) node.step(line, 0, 0);
    for (let count = 0; node.wakeAt !== null && count < MAX_TIMER_STEPS; count++) {
      micros = node.wakeAt;
      node.step(null, micros, micros);
    }
    return { stdout: output.stdout.take(), stderr: output.stderr.take(), end: node.end, micros };
  });
}

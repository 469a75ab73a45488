/**
 * Runs `programs/<name>-program.ts` in a child process, bundled like the published code, and yields
 * the figures that it prints with `printFigures`.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { bundle } from '../build/bundle.ts';
import type { Figures } from './measure/figure.ts';

export async function* runProgram(
  name: string,
  ...args: readonly string[]
): AsyncIterable<Figures> {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-bench-'));
  try {
    const script = join(folder, 'program.mjs');
    writeFileSync(script, await bundle(`scripts/bench/programs/${name}-program.ts`, 'es'));
    const child = spawn(process.execPath, ['--expose-gc', script, ...args], {
      env: { ...process.env, NODE_ENV: 'production' },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const closed = once(child, 'close');
    for await (const line of createInterface(child.stdout)) yield JSON.parse(line) as Figures;
    const [code] = await closed;
    if (code !== 0) throw new Error(`The ${name} benchmark failed.`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

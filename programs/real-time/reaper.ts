/**
 * The reaper: a small process that cleans up if this one cannot, after SIGKILL or when a worker
 * thread is terminated. The system then closes the reaper's standard input.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { MARK_VARIABLE } from './process-table.ts';

/** What the reaper must remove. Each line of its input replaces the previous one. */
export interface Leftovers {
  readonly groups: readonly number[];
  readonly folder: string | null;
}

/** @param mark the start of every mark that the reaper looks for */
export function startReaper(mark: string): ChildProcess {
  const reaper = spawn(process.execPath, ['-e', SOURCE, `${MARK_VARIABLE}=${mark}`], {
    // In a session of its own, it does not get the terminal's Ctrl+C.
    detached: true,
    windowsHide: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { ...process.env, NODE_OPTIONS: '', NODE_V8_COVERAGE: '', ELECTRON_RUN_AS_NODE: '1' },
  });
  // Without a reaper, the other ways to clean up still work.
  reaper.on('error', () => {});
  reaper.stdin?.on('error', () => {});
  reaper.unref();
  return reaper;
}

export function informReaper(reaper: ChildProcess, leftovers: Leftovers): void {
  reaper.stdin?.write(`${JSON.stringify(leftovers)}\n`);
}

/** It is text, because a bundler may rewrite a function so that it needs the rest of the bundle. */
const SOURCE = String.raw`// Lightcone's reaper
const fs = require('node:fs');
const attempt = (action) => { try { return action(); } catch {} };
const kill = (pid) => attempt(() => process.kill(pid, 'SIGKILL'));
const isMarked = (pid) =>
  attempt(() => fs.readFileSync('/proc/' + pid + '/environ').includes(process.argv[1]));
let leftovers = { groups: [], folder: null };
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});
require('node:readline').createInterface({ input: process.stdin })
  .on('line', (line) => attempt(() => (leftovers = JSON.parse(line))))
  .on('close', () => {
    for (const group of leftovers.groups) {
      if (process.platform !== 'win32') kill(-group);
      else require('node:child_process').spawnSync('taskkill', ['/T', '/F', '/PID', group]);
    }
    for (let round = 0; round < 100; round++) {
      const marked = (attempt(() => fs.readdirSync('/proc')) ?? []).filter(Number).filter(isMarked);
      if (marked.length === 0) break;
      marked.map(Number).forEach(kill);
    }
    if (leftovers.folder) fs.rmSync(leftovers.folder, { recursive: true, maxRetries: 5 });
  });
`;

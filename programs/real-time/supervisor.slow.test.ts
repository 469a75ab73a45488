/** No child outlives the process that supervises it, however that process ends. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { buildSync } from 'esbuild';
import { expect, it, onTestFinished } from 'vitest';
import { Supervisor } from './supervisor.ts';
import { createFolder } from './testing/folder.ts';
import { readState } from './testing/process-state.ts';

/** A wrapper that ignores signals. One child is stopped, and on Linux one is an orphan daemon. */
const WRAPPER = `trap '' INT TERM HUP
  sleep 1000 & stopped=$!; kill -STOP $stopped
  ${process.platform === 'linux' ? 'daemon=$(setsid sh -c "sleep 1000 >&- & echo \\$!")' : ''}
  echo $$ $stopped $daemon; wait`;

/** Prints the folder and the ids, and then evaluates its input. */
const HOST = `
  const { Supervisor } = require('./supervisor.cjs');
  const { Worker, isMainThread } = require('node:worker_threads');
  if (isMainThread) process.stdin.on('data', (code) => eval(String(code)));
  if (isMainThread && process.argv[2] === 'worker') var worker = new Worker(__filename);
  else {
    var supervisor = new Supervisor();
    const child = supervisor.start('/bin/sh', ['-c', ${JSON.stringify(WRAPPER)}], {});
    const folder = supervisor.getFolder();
    child.stdout.once('data', (ids) => console.log(JSON.stringify([folder, String(ids)])));
  }`;

it.each([
  ['supervisor.close().then(() => process.stdin.destroy())', 0],
  ['process.exit(4)', 4],
  ['throw new Error()', 1],
  ['process.kill(process.pid, "SIGINT")', 'SIGINT'],
  ['process.kill(process.pid, "SIGTERM")', 'SIGTERM'],
  ['process.kill(process.pid, "SIGHUP")', 'SIGHUP'],
  ['process.on("SIGINT", () => process.exit(130)).kill(process.pid, "SIGINT")', 130],
  ['process.kill(process.pid, "SIGKILL")', 'SIGKILL'],
  ['worker.terminate().then(() => process.stdin.destroy())', 0],
])('cleans up after %s', async (code, status) => {
  const home = createFolder({ 'host.cjs': HOST });
  buildSync({
    entryPoints: [join(import.meta.dirname, 'supervisor.ts')],
    outfile: join(home, 'supervisor.cjs'),
    bundle: true,
    platform: 'node',
  });
  const host = spawn(process.execPath, [join(home, 'host.cjs'), code.split('.')[0]]);
  onTestFinished(() => void host.kill());
  const [line] = await once(createInterface(host.stdout), 'line');
  const [folder, ids] = JSON.parse(line);
  const listLive = () => ids.match(/\d+/g).filter((pid) => readState(Number(pid)) !== 'gone');
  expect(listLive()).toHaveLength(process.platform === 'linux' ? 3 : 2);
  host.stdin.write(code);
  const [exitCode, signal] = await once(host, 'exit');
  expect(exitCode ?? signal).toBe(status);
  // Only the reaper acts after the exit.
  if (/SIGKILL|worker/.test(code))
    await expect.poll(() => existsSync(folder), { timeout: 600_000 }).toBe(false);
  expect([listLive(), existsSync(folder)]).toEqual([[], false]);
});

it('leaves other supervisors’ children alone, and no listeners behind', async () => {
  const countListeners = () => ['exit', 'SIGINT'].map((name) => process.listenerCount(name));
  const before = countListeners();
  const first = new Supervisor();
  const second = new Supervisor();
  const children = [first, second].map((one) => one.start('sleep', ['1000'], { stdio: 'ignore' }));
  await first.close();
  const states = children.map(({ pid }) => readState(pid));
  await second.close();
  expect(states).toEqual(['gone', 'running']);
  expect(countListeners()).toEqual(before);
});

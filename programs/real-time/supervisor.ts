/**
 * Supervision of child processes, so that none outlives this one. Each child leads a process group,
 * and has a mark in its environment. Children are killed by `close`, on exit, on a fatal signal,
 * and as a last resort by the reaper.
 */
import { spawn, spawnSync, type ChildProcess, type SpawnOptions } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { assert } from '../../sim-core/base/assert.ts';
import { listFamily, MARK_VARIABLE, type ProcessRow } from './process-table.ts';
import { informReaper, startReaper } from './reaper.ts';

export class Supervisor {
  private readonly mark = randomUUID();
  /** The children that have not exited, with their marks. Only their ids are safe to signal. */
  private readonly children = new Map<ChildProcess, string>();
  private started = 0;
  private reaper: ChildProcess | null = null;
  private folder: string | null = null;
  private isClosed = false;

  /** Returns a temporary folder, which is removed with the children. */
  getFolder(): string {
    if (this.folder === null) {
      this.folder = mkdtempSync(join(tmpdir(), 'lightcone-'));
      this.updateReaper();
    }
    return this.folder;
  }

  /** When the child exits, its descendants are killed. */
  start(command: string, args: readonly string[], options: SpawnOptions): ChildProcess {
    assert(!this.isClosed, 'no process starts after close');
    this.updateReaper();
    const mark = `${this.mark}.${this.started++}.`;
    const env = { ...(options.env ?? process.env), [MARK_VARIABLE]: mark };
    const child = spawn(command, args, {
      ...options,
      env,
      detached: !IS_WINDOWS,
      windowsHide: true,
    });
    if (child.pid === undefined) return child;
    this.children.set(child, mark);
    this.updateReaper();
    if (this.children.size === 1) this.listenForSignals(true);
    child.once('exit', () => {
      if (!IS_WINDOWS) this.kill(child);
      this.children.delete(child);
      this.updateReaper();
      if (this.children.size === 0) this.listenForSignals(false);
    });
    return child;
  }

  listFamily(child: ChildProcess): ProcessRow[] {
    const mark = this.children.get(child);
    return mark === undefined ? [] : listFamily(child.pid ?? null, mark);
  }

  /** Signals a child and its descendants. Windows has no such signals. */
  signal(child: ChildProcess, signal: NodeJS.Signals): void {
    if (IS_WINDOWS || child.pid === undefined || !this.children.has(child)) return;
    // The family is listed first, because a killed parent no longer leads to its children.
    const others = this.listFamily(child).filter(({ group }) => group !== child.pid);
    send(-child.pid, signal);
    for (const { pid } of others) send(pid, signal);
  }

  kill(child: ChildProcess): void {
    if (!IS_WINDOWS) this.signal(child, 'SIGKILL');
    else if (this.children.has(child))
      spawnSync('taskkill', ['/T', '/F', '/PID', String(child.pid)], { windowsHide: true });
  }

  /** Kills every child, waits until all have gone, and removes the folder. */
  async close(): Promise<void> {
    this.isClosed = true;
    const exits = [...this.children.keys()].map(waitForExit);
    for (const child of this.children.keys()) this.kill(child);
    await Promise.all(exits);
    for (let round = 0; round < MAX_ROUNDS && this.killMarked(); round++) await sleep(5);
    const { reaper } = this;
    reaper?.ref();
    this.cleanUp();
    if (reaper) await waitForExit(reaper);
  }

  private killMarked(): boolean {
    const marked = listFamily(null, this.mark);
    for (const { pid } of marked) send(pid, 'SIGKILL');
    return marked.length > 0;
  }

  private readonly cleanUp = (): void => {
    for (const child of this.children.keys()) this.kill(child);
    for (let round = 0; round < MAX_ROUNDS && this.killMarked();) round++;
    if (this.folder !== null) rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
    this.reaper?.kill('SIGKILL');
    this.folder = this.reaper = null;
    process.off('exit', this.cleanUp);
  };

  /** Another listener decides for itself whether the process ends, and `exit` then cleans up. */
  private readonly onSignal = (signal: NodeJS.Signals): void => {
    this.listenForSignals(false);
    if (process.listenerCount(signal) > 0) return;
    this.cleanUp();
    process.kill(process.pid, signal);
  };

  /** A listener delays Ctrl+C while the thread is busy, so it exists only while children do. */
  private listenForSignals(isListening: boolean): void {
    for (const signal of FATAL_SIGNALS) {
      if (isListening) process.prependListener(signal, this.onSignal);
      else process.off(signal, this.onSignal);
    }
  }

  private updateReaper(): void {
    if (this.reaper === null) {
      if (this.isClosed) return;
      this.reaper = startReaper(this.mark);
      process.on('exit', this.cleanUp);
    }
    const groups = [...this.children.keys()].flatMap(({ pid }) => pid ?? []);
    informReaper(this.reaper, { groups, folder: this.folder });
  }
}

const IS_WINDOWS = process.platform === 'win32';
const FATAL_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** A process that waits for a device can survive SIGKILL for any length of time. */
const MAX_ROUNDS = 200;

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has already gone.
  }
}

function waitForExit(child: ChildProcess): Promise<void> {
  const hasGone = child.pid === undefined || child.exitCode !== null || child.signalCode !== null;
  return new Promise((resolve) => (hasGone ? resolve() : child.once('exit', () => resolve())));
}

/**
 * `setImmediate` in virtual time. A short chain of immediates runs within its step. A longer chain
 * may be polling for a message, so each further round takes time.
 */
import { checkFunction, type Callback } from '../errors.ts';
import { host } from '../host.ts';
import { clock } from './clock.ts';
import { run, runUntilIdle } from './tasks.ts';

const FREE_ROUNDS = 16;
const QUICK_ROUNDS = 1000;
const QUICK_MICROS = 10;
const SLOW_MICROS = 1000;

const queue = new Set<Immediate>();
/** The number of rounds since the queue was last empty. */
let rounds = 0;

class Immediate {
  readonly context = host.promises.context;
  readonly callback: Callback;
  readonly args: readonly unknown[];
  private isReferenced = true;

  constructor(callback: Callback, args: readonly unknown[]) {
    this.callback = callback;
    this.args = args;
  }

  ref(): this {
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    this.isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.isReferenced;
  }
}

export function setImmediate(callback: unknown, ...args: unknown[]): object {
  checkFunction(callback, 'callback');
  const immediate = new Immediate(callback, args);
  queue.add(immediate);
  return immediate;
}

export function clearImmediate(immediate: unknown): void {
  if (immediate instanceof Immediate) queue.delete(immediate);
}

/** Returns the time of the next round, or null if no immediate is left. */
export function runImmediates(): number | null {
  while (queue.size > 0) {
    for (const immediate of [...queue]) {
      if (!queue.delete(immediate)) continue;
      run(immediate, immediate);
      runUntilIdle();
    }
    if (++rounds >= FREE_ROUNDS && queue.size > 0)
      return clock.now + (rounds < QUICK_ROUNDS ? QUICK_MICROS : SLOW_MICROS);
  }
  rounds = 0;
  return null;
}

/**
 * `setImmediate` in virtual time. A short chain of immediates runs within its step. A longer chain
 * may be polling for a message, so each further round takes time.
 */
import { checkFunction, type Callback } from '../core/errors.ts';
import { host } from '../core/host.ts';
import { DISPOSE } from '../core/symbols.ts';
import { clock } from './clock.ts';
import { run, runUntilIdle } from './tasks.ts';
import { fireDueTimers } from './timers.ts';

const FREE_ROUNDS = 16;
const QUICK_ROUNDS = 1000;
const QUICK_MICROS = 10;
const SLOW_MICROS = 1000;
const CONTEXT = Symbol('context');

const queue = new Set<Immediate>();
/** The end of the list that Node's fields form. Two pending immediates are therefore circular. */
let last: Immediate | null = null;
/** The number of rounds since the queue was last empty. */
let rounds = 0;

export class Immediate {
  _idleNext: Immediate | null = null;
  _idlePrev = last;
  _onImmediate: Callback | null;
  _argv: readonly unknown[] | undefined;
  _destroyed = false;
  readonly [CONTEXT] = host.promises.context;
  #isReferenced = true;

  constructor(callback: Callback, args: readonly unknown[]) {
    this._onImmediate = callback;
    this._argv = args.length > 0 ? args : undefined;
  }

  ref(): this {
    this.#isReferenced = true;
    return this;
  }

  unref(): this {
    this.#isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.#isReferenced && !this._destroyed;
  }

  [DISPOSE](): void {
    clearImmediate(this);
  }
}

export function setImmediate(callback: unknown, ...args: unknown[]): Immediate {
  checkFunction(callback, 'callback');
  const immediate = new Immediate(callback, args);
  if (last) last._idleNext = immediate;
  last = immediate;
  queue.add(immediate);
  return immediate;
}

export function clearImmediate(immediate: unknown): void {
  if (!(immediate instanceof Immediate) || !queue.delete(immediate)) return;
  const { _idlePrev: previous, _idleNext: next } = immediate;
  if (previous) previous._idleNext = next;
  if (next) next._idlePrev = previous;
  if (last === immediate) last = previous;
  immediate._idlePrev = immediate._idleNext = immediate._onImmediate = null;
  immediate._destroyed = true;
}

export function hasReferencedImmediate(): boolean {
  for (let one = last; one !== null; one = one._idlePrev) if (one.hasRef()) return true;
  return false;
}

/**
 * Returns the time of the next round, or null if none is needed. An unreferenced immediate needs no
 * round of its own.
 *
 * @param followsInput Node's loop runs timers, then input, and then immediates
 */
export function runImmediates(followsInput = false): number | null {
  for (let isFirst = true; isFirst ? queue.size > 0 : hasReferencedImmediate(); isFirst = false) {
    if (!isFirst || !followsInput) fireDueTimers();
    for (const immediate of [...queue]) {
      const { _onImmediate: callback, _argv: args = [] } = immediate;
      clearImmediate(immediate);
      if (callback) run({ callback, args, context: immediate[CONTEXT] }, immediate);
      runUntilIdle();
    }
    if (++rounds >= FREE_ROUNDS && hasReferencedImmediate())
      return clock.now + (rounds < QUICK_ROUNDS ? QUICK_MICROS : SLOW_MICROS);
  }
  rounds = 0;
  return null;
}

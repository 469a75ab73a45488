/**
 * `setTimeout` and `setInterval` in virtual time. A timer has Node's fields, because programs read
 * them, and because they decide what `JSON.stringify` and `structuredClone` do with it.
 */
import { MinHeap } from '../../../../sim-core/base/min-heap.ts';
import { checkFunction, type Callback } from '../core/errors.ts';
import { host } from '../core/host.ts';
import { DISPOSE } from '../core/symbols.ts';
import { clock } from './clock.ts';
import { run, runUntilIdle } from './tasks.ts';

const MAX_MILLIS = 2 ** 31 - 1;
/** Timers that were set together are this close, even if the program read a clock between them. */
const SAME_TURN_MICROS = 100;
const ENTRY = Symbol('entry');

/** A timer's place in the heap. A cancelled timer leaves it empty until it reaches the top. */
interface Slot {
  readonly deadline: number;
  /** The order in which the timers were set. */
  readonly order: number;
  entry: TimersList | null;
}

const heap = new MinHeap<Slot>((a, b) => a.deadline - b.deadline || a.order - b.order);
let armedCount = 0;
/** The timers that the program has converted to numbers. */
const byId = new Map<string, Timeout>();
let lastId = 0;
let referencedCount = 0;
let running: TimersList | undefined;
let lastDeadline = -Infinity;

/** A timer's entry in the heap. Like Node's own list, it makes a pending timer circular. */
class TimersList {
  readonly _idleNext: Timeout;
  readonly context = host.promises.context;
  deadline = 0;
  /** Null unless the timer is pending. */
  slot: Slot | null = null;
  id = 0;
  isReferenced = true;

  constructor(timer: Timeout) {
    this._idleNext = timer;
  }
}

export class Timeout {
  _idleTimeout: number;
  _idlePrev: TimersList | null = null;
  _idleNext: TimersList | null = null;
  _idleStart = 0;
  _onTimeout: Callback | null;
  _timerArgs: readonly unknown[] | undefined;
  _repeat: number | null;
  _destroyed = false;
  readonly [ENTRY]: TimersList = new TimersList(this);

  constructor(callback: unknown, delay: number, args: readonly unknown[], repeats: boolean) {
    checkFunction(callback, 'callback');
    this._idleTimeout = toMillis(delay);
    this._onTimeout = callback;
    this._timerArgs = args.length > 0 ? args : undefined;
    this._repeat = repeats ? this._idleTimeout : null;
    this.refresh();
  }

  refresh(): this {
    if (!this._onTimeout) return this;
    const { deadline } = arm(this, clock.now + toMicros(this._idleTimeout));
    // Node appends a running interval to the timers of the same delay, after its callback.
    if (running?._idleNext._repeat === this._idleTimeout) running.deadline = deadline;
    return this;
  }

  close(): this {
    this._onTimeout = null;
    if (this._destroyed) return this;
    this._idleTimeout = -1;
    destroy(this);
    return this;
  }

  ref(): this {
    const entry = this[ENTRY];
    if (!entry.isReferenced && entry.slot) referencedCount++;
    entry.isReferenced = true;
    return this;
  }

  unref(): this {
    const entry = this[ENTRY];
    if (entry.isReferenced && entry.slot) referencedCount--;
    entry.isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this[ENTRY].isReferenced;
  }

  [DISPOSE](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    const entry = this[ENTRY];
    if (entry.id === 0) entry.id = ++lastId;
    if (!this._destroyed) byId.set(String(entry.id), this);
    return entry.id;
  }
}

export function setTimeout(callback: unknown, delay = 1, ...args: unknown[]): Timeout {
  return new Timeout(callback, delay, args, false);
}

export function setInterval(callback: unknown, delay = 1, ...args: unknown[]): Timeout {
  return new Timeout(callback, delay, args, true);
}

export function clearTimeout(timer: unknown): void {
  if (timer instanceof Timeout) timer.close();
  else if (typeof timer === 'number' || typeof timer === 'string') byId.get(`${timer}`)?.close();
}

export function fireEarliestTimer(): void {
  const entry = peek();
  if (entry !== undefined && entry.deadline <= clock.now) fire(entry);
}

/** Completes Node's phase of timers, which fires all that are due before any immediate. */
export function fireDueTimers(): void {
  const limit = Math.max(clock.now, lastDeadline + SAME_TURN_MICROS);
  for (let entry = peek(); entry && entry.deadline <= limit; entry = peek()) {
    clock.now = Math.max(clock.now, entry.deadline);
    fire(entry);
    runUntilIdle();
  }
}

export function getEarliestDeadline(): number | null {
  return peek()?.deadline ?? null;
}

export function hasReferencedTimer(): boolean {
  return referencedCount > 0;
}

/** The delay can be any value. Multiplication converts it as Node does, and throws on a BigInt. */
function toMillis(delay: number): number {
  const millis = 1 * delay;
  if (millis > MAX_MILLIS) {
    const text = `${millis} does not fit into a 32-bit signed integer.`;
    process.emitWarning(`${text}\nTimeout duration was set to 1.`, 'TimeoutOverflowWarning');
  }
  return millis >= 1 && millis <= MAX_MILLIS ? millis : 1;
}

function toMicros(millis: number): number {
  return Math.max(1, Math.trunc(millis) || 1) * 1000;
}

function fire(entry: TimersList): void {
  const { _idleNext: timer, context } = entry;
  const { _onTimeout: callback, _timerArgs: args = [] } = timer;
  const start = clock.now;
  lastDeadline = entry.deadline;
  disarm(timer);
  running = entry;
  if (callback) run({ callback, args, context }, timer);
  running = undefined;
  if (timer._repeat && timer._onTimeout) {
    timer._idleTimeout = timer._repeat;
    arm(timer, Math.max(entry.deadline, start + toMicros(timer._repeat)));
  } else if (!entry.slot) destroy(timer);
}

function peek(): TimersList | undefined {
  while (heap.first?.entry === null) heap.take();
  return heap.first?.entry;
}

function arm(timer: Timeout, deadline: number): TimersList {
  const entry = timer[ENTRY];
  disarm(timer);
  entry.deadline = deadline;
  entry.slot = { deadline, order: armedCount++, entry };
  heap.add(entry.slot);
  if (entry.isReferenced) referencedCount++;
  timer._idlePrev = timer._idleNext = entry;
  timer._idleStart = Math.floor((clock.now - clock.startedAt) / 1000);
  timer._destroyed = false;
  return entry;
}

function disarm(timer: Timeout): void {
  const entry = timer[ENTRY];
  if (!entry.slot) return;
  entry.slot.entry = null;
  entry.slot = null;
  if (entry.isReferenced) referencedCount--;
  timer._idlePrev = timer._idleNext = null;
}

function destroy(timer: Timeout): void {
  disarm(timer);
  timer._destroyed = true;
  const { id } = timer[ENTRY];
  if (id !== 0) byId.delete(String(id));
}

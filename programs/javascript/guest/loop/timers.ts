/** `setTimeout` and `setInterval` in virtual time. */
import { checkFunction, type Callback } from '../errors.ts';
import { host } from '../host.ts';
import { clock } from './clock.ts';
import { run } from './tasks.ts';
import { TimerHeap } from './timer-heap.ts';

const MAX_MILLIS = 2 ** 31 - 1;

const heap = new TimerHeap<Timeout>();
/** The timers that the program has converted to numbers. */
const byId = new Map<string, Timeout>();
let lastId = 0;
let referencedCount = 0;

export class Timeout {
  deadline = 0;
  order = 0;
  position = -1;
  readonly context = host.promises.context;
  readonly callback: Callback;
  readonly args: readonly unknown[];
  readonly repeats: boolean;
  private readonly micros: number;
  private id = 0;
  private isReferenced = true;
  private isCleared = false;

  constructor(callback: unknown, delay: unknown, args: readonly unknown[], repeats: boolean) {
    checkFunction(callback, 'callback');
    const millis = Number(delay);
    this.callback = callback;
    this.args = args;
    this.repeats = repeats;
    this.micros = millis >= 1 && millis <= MAX_MILLIS ? Math.trunc(millis) * 1000 : 1000;
    this.refresh();
  }

  refresh(): this {
    if (this.isCleared) return this;
    this.disarm();
    this.deadline = clock.now + this.micros;
    heap.add(this);
    if (this.isReferenced) referencedCount++;
    return this;
  }

  disarm(): void {
    if (this.position < 0) return;
    heap.remove(this);
    if (this.isReferenced) referencedCount--;
  }

  close(): this {
    this.disarm();
    this.isCleared = true;
    if (this.id !== 0) byId.delete(String(this.id));
    return this;
  }

  ref(): this {
    if (!this.isReferenced && this.position >= 0) referencedCount++;
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    if (this.isReferenced && this.position >= 0) referencedCount--;
    this.isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.isReferenced;
  }

  [Symbol.toPrimitive](): number {
    if (this.id === 0) byId.set(String((this.id = ++lastId)), this);
    return this.id;
  }
}

export function setTimeout(callback: unknown, delay?: unknown, ...args: unknown[]): Timeout {
  return new Timeout(callback, delay, args, false);
}

export function setInterval(callback: unknown, delay?: unknown, ...args: unknown[]): Timeout {
  return new Timeout(callback, delay, args, true);
}

export function clearTimeout(timer: unknown): void {
  if (timer instanceof Timeout) timer.close();
  else if (typeof timer === 'number' || typeof timer === 'string') byId.get(`${timer}`)?.close();
}

export function fireEarliestTimer(): void {
  const timer = heap.peek();
  if (timer === undefined || timer.deadline > clock.now) return;
  if (timer.repeats) timer.refresh();
  else timer.disarm();
  run(timer, timer);
}

export function getEarliestDeadline(): number | null {
  return heap.peek()?.deadline ?? null;
}

export function hasReferencedTimer(): boolean {
  return referencedCount > 0;
}

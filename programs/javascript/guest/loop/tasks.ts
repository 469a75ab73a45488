/**
 * Tasks, and the work that follows each in Node: the queue of `process.nextTick`, then microtasks,
 * then unhandled rejections, until nothing is left.
 */
import type { AsyncContext } from '../../boundary.ts';
import { end, hasEnded } from '../core/ending.ts';
import { checkFunction, type Callback } from '../core/errors.ts';
import { host } from '../core/host.ts';
import { reportException, reportRejection } from './failures.ts';

export interface Task {
  readonly callback: Callback;
  readonly args: readonly unknown[];
  readonly context: AsyncContext;
}

const { promises } = host;
const NativePromise = Promise;
const { then } = Promise.prototype;
const RESOLVED = Promise.resolve();

let ticks: Task[] = [];
const rejections = new Map<Promise<unknown>, unknown>();

export function nextTick<Args extends unknown[]>(
  callback: (...args: Args) => unknown,
  ...args: Args
): void {
  checkFunction(callback, 'callback');
  ticks.push({ callback, args, context: promises.context });
}

export function queueMicrotask(callback: () => unknown): void {
  checkFunction(callback, 'callback');
  void then.call(RESOLVED, () => run({ callback, args: [], context: promises.context }));
}

export function run({ callback, args, context }: Task, receiver?: unknown): void {
  if (hasEnded()) return;
  promises.context = context;
  try {
    callback.apply(receiver, args as unknown[]);
  } catch (error) {
    reportException(error);
  }
}

/** Returns true if a tick ran or a promise settled. */
export function runUntilIdle(): boolean {
  let hadWork = ticks.length > 0;
  for (;;) {
    while (ticks.length > 0) {
      const batch = ticks;
      ticks = [];
      for (const tick of batch) run(tick);
    }
    // This also applies after the end, because a pending microtask keeps the realm in memory.
    host.drain();
    if (ticks.length > 0) continue;
    const unobserved = promises.takeUnobserved();
    hadWork ||= unobserved.length > 0;
    findRejections(unobserved);
    if (rejections.size === 0 || hasEnded()) return hadWork;
    const found = [...rejections];
    rejections.clear();
    for (const [promise, reason] of found) reportRejection(reason, promise);
  }
}

/** Adds a handler to each unobserved promise, which also hides its rejection from the host. */
function findRejections(unobserved: readonly Promise<unknown>[]): void {
  if (unobserved.length === 0) return;
  promises.isOn = false;
  for (const promise of unobserved) {
    if (promise.constructor !== NativePromise) checkSubclassInstance(promise);
    // A promise that follows another is still pending, and is reported again when it settles.
    else void then.call(promise, undefined, (why) => promises.isOn || rejections.set(promise, why));
  }
  host.drain();
  promises.isOn = true;
}

/** A subclass can add a handler that the tracker cannot see, so a rejection gives no verdict. */
function checkSubclassInstance(promise: Promise<unknown>): void {
  promises.silence(promise, () => {
    if (promises.isOn || promises.isAwaited(promise)) return;
    end('unsupported', 'a subclass of Promise whose rejection may be unhandled', '');
  });
}

/**
 * The entry point of the platform that stands in for Node inside a program's realm. One step is one
 * turn of the event loop. The platform cannot use Node's globals, because the realm has none.
 */
import type { Guest, Main } from '../boundary.ts';
import { hasEnded } from './core/ending.ts';
import { installGlobals } from './globals.ts';
import { host } from './core/host.ts';
import { clock, markStart, setClocks } from './loop/clock.ts';
import { exit, processEvents, reportException } from './loop/failures.ts';
import { hasReferencedImmediate, runImmediates } from './loop/immediates.ts';
import { queueMicrotask, run, runUntilIdle } from './loop/tasks.ts';
import { fireEarliestTimer, getEarliestDeadline, hasReferencedTimer } from './loop/timers.ts';
import { mainModule, require } from './modules/registry.ts';
import { isReadingInput, readsChunks, receiveLine } from './streams/standard.ts';

/** @internal for the wrapper in `platform-script.ts` */
export { readsChunks, require };

/** Node's exit code for a top-level `await` that never settles. */
const UNSETTLED_AWAIT = 13;
const PROMISE_PROTOTYPE = Promise.prototype;

let isStarted = false;
let isAwaiting = false;
let hasDeferredWork = false;

installGlobals();

/** @internal for the wrapper in `platform-script.ts` */
export const defersWork: Guest['defersWork'] = () => hasDeferredWork;

export const step: Guest['step'] = (main, line, steady, wall) => {
  setClocks(steady, wall);
  host.promises.isOn = true;
  host.promises.prototype = PROMISE_PROTOTYPE;
  if (!isStarted) start(main);
  if (line === null) fireEarliestTimer();
  else receive(line);
  if (runUntilIdle() && line !== null) hasDeferredWork = true;
  let nextRound = runImmediates(line !== null);
  if (nextRound === null && !isWaiting()) nextRound = finish();
  host.promises.isOn = false;
  host.promises.context = undefined;
  const deadline = getEarliestDeadline();
  return nextRound === null ? deadline : Math.min(nextRound, deadline ?? nextRound);
};

function start(main: Main): void {
  isStarted = true;
  markStart();
  const evaluate = () => {
    const result = main(require, mainModule);
    if (!(result instanceof Promise)) return;
    isAwaiting = true;
    void result.catch(reportException).then(() => (isAwaiting = false));
  };
  // Node evaluates a module in a microtask, so its promises run before its ticks.
  runTask(host.isModule ? () => queueMicrotask(evaluate) : evaluate);
  if (isWaiting() || hasReferencedImmediate()) runImmediates();
}

function receive(line: string): void {
  host.promises.context = undefined;
  try {
    if (!hasEnded()) receiveLine(line);
  } catch (error) {
    reportException(error);
  }
}

function isWaiting(): boolean {
  return hasEnded() || isReadingInput() || hasReferencedTimer();
}

/** Exits, unless a listener for `beforeExit` finds more to do. */
function finish(): number | null {
  runTask(() => processEvents.emit('beforeExit', processEvents.exitCode ?? 0));
  if (hasReferencedImmediate()) return clock.now + 1;
  if (!isWaiting())
    runTask(() => exit(processEvents.exitCode ?? (isAwaiting ? UNSETTLED_AWAIT : 0)));
  return null;
}

function runTask(callback: () => unknown): void {
  run({ callback, args: [], context: undefined });
  runUntilIdle();
}

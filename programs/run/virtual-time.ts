/**
 * A run in virtual time. It advances in short slices under a watchdog, which is the only thing here
 * that reads a real clock. A slice that overruns must be stuck in one step of one process.
 */
import { createContext, Script } from 'node:vm';
import type { VirtualRuntime } from '../process/runtime.ts';
import type { Work } from '../setup/work.ts';
import type { Run, Wait } from './run.ts';

const SLICE_MILLIS = 200;
const WATCHDOG_MILLIS = 5000;

const CALL = new Script('slice()');
const WATCHDOG = createContext({});

export function* runInVirtualTime(
  run: Run,
  schedule: Generator<Wait, void>,
  runtime: VirtualRuntime,
  text: () => string,
): Work<void> {
  const { cluster, state } = run;
  const timeout = run.subject.watchdogMillis ?? WATCHDOG_MILLIS;
  let wait: Wait | null = { until: 0 };
  const slice = (): void => {
    const deadline = performance.now() + SLICE_MILLIS;
    const isOver = () => state.error !== null || performance.now() > deadline;
    while (wait && !isOver()) {
      const { until, isDone = () => false } = wait;
      if (isDone() || cluster.advance(until, () => isOver() || isDone()))
        wait = schedule.next().value ?? null;
    }
  };
  while (wait && !state.error) {
    try {
      WATCHDOG['slice'] = slice;
      runtime.enter(() => CALL.runInContext(WATCHDOG, { timeout }));
    } catch (error) {
      const isTimeout =
        (error as NodeJS.ErrnoException | null)?.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
      if (!isTimeout || !run.current) throw error;
      run.reportEndlessLoop(run.current);
    } finally {
      WATCHDOG['slice'] = null;
    }
    yield { text };
  }
}

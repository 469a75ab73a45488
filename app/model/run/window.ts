/**
 * Windows on a live run. A window's trace has only the recent past, so a view cannot derive its
 * layout or its scale from "the whole run". It reads them here.
 */
import type { Micros } from '../../../sim-core/base/time.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';

export interface RunWindow {
  /** Simulated time per real second, at normal speed. */
  readonly pace: Micros;
  /** Lanes of the nodes that run, but are not members of the cluster. */
  readonly spares: readonly number[];
  /** Lanes of the nodes that take commands. */
  readonly callers: readonly number[];
  /** When each message was first due, by its `from` event. The user may have stopped it since. */
  readonly planned: ReadonlyMap<number, Micros>;
}

const windows = new WeakMap<Trace, RunWindow>();

/** Returns null for the trace of a whole run. All windows of one run share `trace.nodes`. */
export function getWindow(trace: Trace): RunWindow | null {
  return windows.get(trace) ?? null;
}

export function attachWindow(trace: Trace, window: RunWindow): void {
  windows.set(trace, window);
}

/**
 * Windows on a live run. A window's trace has only the recent past, so a view cannot derive its
 * layout or its scale from "the whole run". It reads them here.
 */
import type { Micros } from '../../../sim-core/base/time.ts';
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { LiveSetup, LiveView } from '../../../sim-core/run/live/view.ts';
import type { TimedRun } from './axis.ts';
import type { GrowingSpans } from '../../../sim-core/run/live/growing-spans.ts';

export interface RunWindow {
  readonly view: LiveView;
  /** True for a lesson or a user's protocol, and false for a live system. */
  readonly isLesson: boolean;
  /** All views of a run share it. */
  readonly episodeSpans: GrowingSpans;
  readonly folds: LiveSetup['folds'];
  readonly maxMissedChecks: LiveSetup['maxMissedChecks'];
  /** Simulated time per real second, at normal speed. */
  readonly pace: Micros;
  readonly picture: DiagramOptions | undefined;
  /** Lanes of the nodes that run, but are not members of the cluster. */
  readonly spares: readonly number[];
  /** Lanes of the clients, whether or not they have called anything yet. */
  readonly callers: readonly number[];
  /** The pairs of lanes that the system connects. Empty if it does not declare them. */
  readonly wiring: readonly (readonly number[])[];
  /** When each message was first due, by its `from` event. The user may have stopped it since. */
  readonly planned: ReadonlyMap<number, Micros>;
}

/** A window has the events of this many seconds at normal speed. */
export const WINDOW_SECONDS = 7;

const windows = new WeakMap<TimedRun, RunWindow>();

/** Returns null for the trace of a whole run. All windows of one run share `trace.nodes`. */
export function getWindow(trace: TimedRun): RunWindow | null {
  return windows.get(trace) ?? null;
}

export function attachWindow(trace: TimedRun, window: RunWindow): void {
  windows.set(trace, window);
}

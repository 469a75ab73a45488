/**
 * Windows on a live run. A window's trace has only the recent past, so a view cannot derive its
 * layout or its scale from "the whole run". It reads them here.
 */
import type { Micros } from '../../../sim-core/base/time.ts';
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { LiveSetup, LiveView } from '../../../sim-core/run/live/view.ts';
import type { TimedRun } from './axis.ts';
import type { TimeView } from './view.ts';

export interface RunWindow {
  readonly view: LiveView;
  readonly folds: LiveSetup['folds'];
  /** Simulated time per real second, at normal speed. */
  readonly pace: Micros;
  readonly picture: DiagramOptions | undefined;
  /** Lanes of the nodes that run, but are not members of the cluster. */
  readonly spares: readonly number[];
  /** Lanes of the clients, whether or not they have called anything yet. */
  readonly callers: readonly number[];
  /** The pairs of lanes that the system connects. Empty if it does not declare them. */
  readonly wiring: readonly (readonly number[])[];
  /** The time of the last message, command or fault. Infinity while a message is moving. */
  readonly activeAt: number;
  /** When each message was first due, by its `from` event. The user may have stopped it since. */
  readonly planned: ReadonlyMap<number, Micros>;
}

/** A window has the events of this many seconds at normal speed. */
export const WINDOW_SECONDS = 16;

const windows = new WeakMap<TimedRun, RunWindow>();

/** Returns null for the trace of a whole run. All windows of one run share `trace.nodes`. */
export function getWindow(trace: TimedRun): RunWindow | null {
  return windows.get(trace) ?? null;
}

export function attachWindow(trace: TimedRun, window: RunWindow): void {
  windows.set(trace, window);
}

/** The timeline moves by this many CSS pixels per second, unless it is very wide or narrow. */
const PIXELS_PER_SECOND = 64;
const MIN_SECONDS = 7;
/** Room after the present for the labels of what has just happened, as a share of the past. */
const MARGIN = 0.14;

/** The timeline goes on for this many seconds after the last activity. */
const COASTS = 1.5;

/**
 * Returns the range that a timeline of this width shows. It ends just after the present, or stays
 * at the last activity of a quiet cluster.
 */
export function followPresent({ pace, activeAt }: RunWindow, at: number, width: number): TimeView {
  const seconds = Math.max(MIN_SECONDS, Math.min(WINDOW_SECONDS, width / PIXELS_PER_SECOND));
  const until = Math.max(Math.min(at, activeAt + COASTS * pace), pace * seconds);
  return { from: until - pace * seconds, until: until + MARGIN * pace * seconds };
}

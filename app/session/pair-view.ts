/**
 * A comparison, as the player and the stepper see it. A single run does not need the code that
 * compares two, so `comparison.ts` loads on demand, and installs itself here.
 */
import type { Axis, TimedRun } from '../model/axis/axis.ts';
import type { TimeView } from '../model/axis/view.ts';
import type { Frame } from '../model/figure/frames/frames.ts';
import type { OpenRecording, OpenRun } from '../model/run/open-run.ts';
import type { Player, PlayerChange } from './player.ts';
import { current, reportRunFailure } from './current.ts';

export interface PairView {
  /** Returns the time span of both runs. */
  getSpan(): TimedRun;
  /** Returns the view of both figures. */
  findView(axis: Axis): TimeView | null;
  /** Returns the active run's part of each frame. */
  listFrames(): readonly Frame[];
  /** Returns the number of the frame that tells a step of the active run. */
  findFrame(step: number): number | null;
  showFrame(frame: number | null): PlayerChange;
}

interface ComparisonCode {
  loadComparedRun(choosesStep: boolean): Promise<void>;
  stopComparing(): void;
  readonly viewPair: typeof viewPair;
}

export const installed: { comparison?: ComparisonCode } = {};

/** Returns null if there is no comparison. */
export function viewPair(
  run: OpenRecording,
  against: OpenRun | null,
  state: Pick<Player, 'under'>,
): PairView | null {
  return installed.comparison?.viewPair(run, against, state) ?? null;
}

let fetchComparison = async (): Promise<unknown> => undefined;

/** Sets the function that loads `compare/comparison.ts`. */
export function onComparison(fetch: () => Promise<unknown>): void {
  fetchComparison = fetch;
}

/** Recomputes the compared run, if a comparison is active. */
export async function updateComparison(choosesStep = false): Promise<void> {
  const isMissing = !installed.comparison && current.getState().comparedSpec !== null;
  if (isMissing) await fetchComparison().catch(reportRunFailure);
  await installed.comparison?.loadComparedRun(choosesStep);
}

/** Stops comparing, even if the code has failed to load. */
export function abandonComparison(): void {
  if (installed.comparison) installed.comparison.stopComparing();
  else current.setState({ comparedSpec: null });
}

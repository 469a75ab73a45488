/** Footer types: the axis with its ticks, breaks and verdicts, and the minimap. */
import type { Box, Label, Point } from '../../model/canvas/geometry.ts';
import type { Tone } from '../../model/text/tone.ts';
import type { Trouble } from './activity.ts';
import type { Plot } from './plot.ts';

/** The parts of a scene that are painted along the axis. */
export interface AxisScene {
  readonly plot: Plot;
  readonly ticks: readonly Tick[];
  readonly breaks: readonly BreakMark[];
  readonly compressions: readonly BreakMark[];
  readonly verdicts: readonly VerdictMark[];
}

export interface Tick {
  readonly x: number;
  readonly text: string;
}

/** A period that the axis skips or compresses. */
export interface BreakMark {
  readonly left: number;
  readonly right: number;
  readonly label: Label | null;
}

/** One mark for all verdicts with the same tone and position. */
export interface VerdictMark extends Point {
  /** The first of their claims. */
  readonly claim: string;
  readonly words: string;
  readonly tone: Tone;
  readonly sentence: string;
  readonly label: Label | null;
}

/** Distance between the columns of a density profile. */
export const COLUMN_WIDTH = 2;

/** Ticks in the columns that hold a failure, an unknown outcome or a loss. */
export interface TroubleMark extends Pick<Box, 'top' | 'bottom'> {
  readonly kind: Trouble;
  readonly columns: readonly number[];
}

export interface MinimapFault {
  readonly kind: 'down' | 'paused';
  /** Row in the minimap. */
  readonly row: number;
  readonly left: number;
  readonly right: number;
}

export interface MinimapMark {
  /** The same object until the plot is resized, so that it is painted only once. */
  readonly background: MinimapBackground;
  readonly verdicts: readonly { readonly x: number; readonly tone: Tone }[];
  /** The visible range, or null if the whole run is visible. */
  readonly window: { readonly left: number; readonly right: number } | null;
}

/** The minimap's background, which shows the whole run regardless of the view. */
export interface MinimapBackground extends Box {
  /** Event density by lane and column, from 0 to 1. */
  readonly rows: readonly (readonly number[])[];
  readonly partitions: readonly { readonly left: number; readonly right: number }[];
  readonly troubles: readonly TroubleMark[];
  /** Crashes and pauses. */
  readonly faults: readonly MinimapFault[];
  /** Positions of skipped idle periods. */
  readonly breaks: readonly number[];
}

/** Footer types: the axis with its ticks, breaks and verdicts. */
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

/** True if a centred text below the axis would touch the label of a comparison's parting. */
export function isUnderParting({ parting }: Plot, x: number, width: number): boolean {
  const reach = width / 2 + 4;
  return parting !== null && parting.label.left < x + reach && x - reach < parting.label.right;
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
  /** One for each verdict. `words` joins them. */
  readonly titles: readonly string[];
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

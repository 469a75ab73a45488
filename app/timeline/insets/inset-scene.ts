/** A laid-out inset, which the page and exported images draw alike. */
import type { Brush } from '../../model/canvas/brush.ts';
import type { Box } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';

export interface InsetScene {
  readonly title: string;
  /** Exceeds the available width if the drawing cannot be made narrower. */
  readonly width: number;
  readonly regions: readonly InsetRegion[];
  paint(brush: Brush, palette: Palette): void;
}

/** A clickable part of an inset. */
interface InsetRegion {
  readonly box: Box;
  /** The event that a click goes to. */
  readonly event: number;
  /** Text alternative. */
  readonly text: string;
}

/** Sizes of the browser window and of the diagram in it, in CSS pixels. */

export const WINDOW = { width: 1440, height: 900 } as const;

export interface DiagramSize {
  /** Includes the lane names and the logs. */
  readonly width: number;
  readonly height: number;
  /** The height that is visible without scrolling. */
  readonly visibleHeight: number;
}

/** By lesson id. */
export type DiagramSizes = Readonly<Record<string, DiagramSize>>;

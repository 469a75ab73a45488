/**
 * Sketches: exam questions as a few typed rows. A sketch is a space-time diagram, a history or a
 * set of Raft logs. `docs/guide/sketches.md` describes the notation.
 */
import type { Diagram } from './diagram.ts';
import type { History } from './history.ts';
import type { Logs } from './logs.ts';

export const SKETCH_KINDS = ['diagram', 'history', 'logs'] as const;
export type SketchKind = (typeof SKETCH_KINDS)[number];

export type Sketch = (Diagram | History | Logs) & {
  /** The text as the user typed it. */
  readonly text: string;
  /** The rows that start with `#`. */
  readonly caption: readonly string[];
};

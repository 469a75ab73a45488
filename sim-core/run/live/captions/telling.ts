/** What the generic captions read. */
import type { Guide } from '../../../trace/guide.ts';
import type { Trace } from '../../../trace/trace.ts';
import type { Narrator } from './narrator.ts';
import type { RunScene } from './scene.ts';

export interface Telling {
  readonly scene: RunScene;
  readonly narrator: Narrator;
  readonly guide: Guide;
  /** Returns the events so far, without the states. */
  openTrace(): Trace;
}

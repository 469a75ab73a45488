/** The answers of a sketch's text, as the page and courses give them. */
import type { AnswerKey } from './notation/answer-key.ts';
import { findFormerKey } from './former-reading.ts';
import { findDoubt } from './history/find-doubt.ts';
import type { ReadingStamp } from './notation/link.ts';
import { readSketch } from './read.ts';
import { accept, type SketchResult } from './notation/rows.ts';
import type { Sketch } from './notation/sketch.ts';
import { solveSketch } from './solve.ts';

export interface SolvedSketch {
  readonly sketch: Sketch;
  readonly key: AnswerKey;
  /** The key of 0.4.0, if it differs and the text may come from that release. */
  readonly formerKey: AnswerKey | null;
}

/**
 * A text whose answers depend on the editor has a mistake. Without a stamp it keeps its answers,
 * because 0.4.0 accepted it, and students have answered the figure of that reading.
 */
export function solveText(text: string, { reading }: ReadingStamp): SketchResult<SolvedSketch> {
  const read = readSketch(text);
  if (!read.ok) return read;
  const doubt = read.value.kind === 'history' ? findDoubt(read.value) : null;
  if (doubt && reading) return doubt;
  const warnings = [...(doubt ? [doubt.error] : []), ...read.value.warnings];
  const key = solveSketch(read.value);
  const formerKey = reading ? null : findFormerKey(text, key);
  return accept({ sketch: { ...read.value, warnings }, key, formerKey });
}

/** The texts of a course's sketches: generation of a set, and the check that each can be asked. */
import { MAX_SEED } from '../base/random/rng.ts';
import { err, ok, type Result } from '../base/result.ts';
import { generateSketch } from '../sketches/generate.ts';
import type { ReadingStamp } from '../sketches/notation/link.ts';
import { markReplies } from '../sketches/mark.ts';
import { readSketch } from '../sketches/read.ts';
import { solveText, type SolvedSketch } from '../sketches/solve-text.ts';
import type { SketchSet, SketchStep } from './pack.ts';
import { atItem } from './parse-helpers.ts';

/** Returns the step with the texts of its set, or the first mistake in a text. */
export function completeSketchStep(step: SketchStep): Result<SketchStep> {
  if ('rows' in step) {
    const posed = poseSketch(step.rows, step);
    return posed.ok ? ok(step) : err(posed.error);
  }
  const { kind, texts } = step.generate;
  if (!texts) return ok({ ...step, generate: generateSet(step.generate) });
  for (const [index, text] of texts.entries()) {
    const read = readSketch(text);
    if (!read.ok) return err(atItem('sketch', index, read.error));
    if (read.value.kind === kind) continue;
    return err(
      atItem('sketch', index, `its kind is ${read.value.kind}, but the set’s is ${kind}.`),
    );
  }
  return ok(step);
}

/** Replaces any texts that the set has. */
export function generateSet({ kind, level, count, seed }: SketchSet): Required<SketchSet> {
  const texts = Array.from({ length: count }, (_, index) => {
    return generateSketch({ kind, level, seed: (seed + index) % (MAX_SEED + 1) });
  });
  return { kind, level, count, seed, texts };
}

/** Computes the key of a text. It is an error if the key has no cell to mark. */
export function poseSketch(text: string, stamp: ReadingStamp = {}): Result<SolvedSketch> {
  const solved = solveText(text, stamp);
  if (!solved.ok || markReplies(solved.value.key, {}).cells.length > 0) return solved;
  return err('This sketch has no question that Lightcone can mark.');
}

/** New rows with sketches. A set gets its texts at once, so that the draft holds what is asked. */
import { err, ok, type Result } from '../../../../sim-core/base/result.ts';
import type { ReadingStamp, SketchLink } from '../../../../sim-core/sketches/link.ts';
import type { Draw } from '../../../../sim-core/sketches/generate.ts';
import type { SketchSet } from '../../../../sim-core/teaching/pack.ts';
import { generateSet, poseSketch } from '../../../../sim-core/teaching/sketch-texts.ts';
import { addRow, type Draft } from './draft.ts';
import { newQuestion } from './merge-drafts.ts';

export type SketchContent =
  | ({ readonly rows: string } & ReadingStamp)
  | { readonly generate: SketchSet };

const SET_SIZE = 4;

/** The 12 seeds from a multiple of 12 give each kind of answer equally often. */
export function chooseSetSeed(): number {
  return 12 * Math.floor(Math.random() * 100_000);
}

export function addSketch(draft: Draft, content: SketchContent): Draft {
  return addRow(draft, { sketch: newQuestion(draft), ...content });
}

export function createSet({
  kind,
  level = 1,
  seed,
}: Pick<SketchLink, 'level' | 'seed'> & Pick<Draw, 'kind'>): SketchContent {
  return { generate: generateSet({ kind, level, count: SET_SIZE, seed: seed ?? chooseSetSeed() }) };
}

/** A link with a text gives that sketch. A link with only a kind gives a set, from its seed. */
export function readLinkedSketch(link: SketchLink): Result<SketchContent> {
  const { text, reading, kind } = link;
  if (text !== undefined) {
    const posed = poseSketch(text, link);
    return posed.ok ? ok({ rows: text, ...(reading && { reading }) }) : posed;
  }
  if (kind !== undefined) return ok(createSet({ ...link, kind }));
  return err('This link has no sketch. Type one there, and copy the link again.');
}

/** Rows with sketches. A set gets its texts at once, so that the draft holds what is asked. */
import { err, ok, type Result } from '../../../../sim-core/base/result.ts';
import {
  stampReading,
  type ReadingStamp,
  type SketchLink,
} from '../../../../sim-core/sketches/notation/link.ts';
import { MAX_SKETCH_LENGTH } from '../../../../sim-core/sketches/notation/rows.ts';
import type { Draw } from '../../../../sim-core/sketches/generate.ts';
import type { SketchSet, SketchStep } from '../../../../sim-core/teaching/pack.ts';
import { listSketchTexts } from '../../../../sim-core/teaching/sketch-step.ts';
import {
  completeSketchStep,
  generateSet,
  poseSketch,
} from '../../../../sim-core/teaching/sketch-texts.ts';
import { addRow, replaceRow, type Draft } from './draft.ts';
import { createStepName } from './new-id.ts';

export type SketchContent =
  | ({ readonly rows: string } & ReadingStamp)
  | { readonly generate: SketchSet };

const SET_SIZE = 4;

/** The 12 seeds from a multiple of 12 give each kind of answer equally often. */
export function chooseSetSeed(): number {
  return 12 * Math.floor(Math.random() * 100_000);
}

export function addSketch(draft: Draft, content: SketchContent): Draft {
  return addRow(draft, { sketch: createStepName(), ...content });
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

export interface DraftSketch {
  /** The key of its row. */
  readonly key: number;
  readonly step: SketchStep;
  readonly index: number;
  readonly text: string;
}

/** Returns the value of a link's `draft`. */
export function toSketchAddress({ id }: Draft, step: SketchStep, index: number): string {
  return `${id}.${step.sketch}.${index + 1}`;
}

export function findDraftSketch(draft: Draft, address: string): DraftSketch | undefined {
  return draft.rows
    .flatMap(({ key, step }) => {
      if (!('sketch' in step)) return [];
      return listSketchTexts(step).map((text, index) => ({ key, step, index, text }));
    })
    .find(({ step, index }) => toSketchAddress(draft, step, index) === address);
}

/** A set takes only a valid text, because the editor has no field in which to repair one. */
export function withSketchText({ step, index }: DraftSketch, text: string): Result<SketchStep> {
  if (text.length > MAX_SKETCH_LENGTH) return err('The text is too long.');
  if ('rows' in step) {
    const { reading: _, ...unstamped } = step;
    return ok({ ...unstamped, rows: text, ...stampReading(text) });
  }
  const texts = listSketchTexts(step).with(index, text);
  return completeSketchStep({ ...step, generate: { ...step.generate, texts } });
}

export function replaceSketch(draft: Draft, address: string, text: string): Draft {
  const found = findDraftSketch(draft, address);
  const step = found && withSketchText(found, text);
  return found && step?.ok ? replaceRow(draft, { key: found.key, step: step.value }) : draft;
}

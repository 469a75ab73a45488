/**
 * Course steps with sketches: their titles, texts and links. The list of courses loads this file,
 * so it imports no reader and no generator. `sketch-texts.ts` has those.
 */
import { LEVEL_NAMES } from '../sketches/notation/dice.ts';
import { writeSketchLink, type SketchLink } from '../sketches/notation/link.ts';
import { splitRows } from '../sketches/notation/rows.ts';
import type { SketchKind } from '../sketches/notation/sketch.ts';
import { fullName, MAX_LENGTHS, type Pack, type SketchStep } from './pack.ts';

export const SET_TITLES: Readonly<Record<SketchKind, string>> = {
  diagram: 'Clocks and cuts',
  history: 'Consistency of histories',
  logs: 'Raft logs',
};

export function getSketchTitle(step: SketchStep): string {
  if (step.title !== undefined) return step.title;
  if ('generate' in step) {
    const { kind, level } = step.generate;
    return `${SET_TITLES[kind]}, ${LEVEL_NAMES[level].toLowerCase()}`;
  }
  const split = splitRows(step.rows);
  const caption = split.ok ? split.value.caption[0] : undefined;
  return caption?.slice(0, MAX_LENGTHS.title) ?? 'A sketch';
}

export function countSketches(step: SketchStep): number {
  return 'rows' in step ? 1 : step.generate.count;
}

export function formatCredit(credit: number): string {
  return `${Math.round(100 * credit)}%`;
}

/** A set has no texts until `completeSketchStep` has generated them. */
export function listSketchTexts(step: SketchStep): readonly string[] {
  return 'rows' in step ? [step.rows] : (step.generate.texts ?? []);
}

export function listSketchLinks(pack: Pick<Pack, 'id'>, step: SketchStep): readonly string[] {
  const name = fullName(pack, step);
  const reading = 'rows' in step ? step.reading : undefined;
  return listSketchTexts(step).map((text, index) =>
    writeSketchStepLink(name, index + 1, { text, reading }),
  );
}

/**
 * @param step the step's full name
 * @param number the sketch's position in the step, from 1
 */
export function writeSketchStepLink(
  step: string,
  number: number,
  { text, reading }: SketchLink,
): string {
  return writeSketchLink({ step, number, ask: true, text, reading });
}

/**
 * The editor's links that can show a step's answer. The editor itself shows none, apart from the
 * draft's own solutions, and `PrintButtons` prints the keys of sketches.
 */
import { writeSketchLink } from '../../../../sim-core/sketches/notation/link.ts';
import { packCode } from '../../../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../../../sim-core/spec/protocol-link.ts';
import { writeRunFields, writeStepLink } from '../../../../sim-core/teaching/pack.ts';
import type { CodeStep, LessonStep, SketchStep } from '../../../../sim-core/teaching/pack.ts';
import { listSketchTexts } from '../../../../sim-core/teaching/sketch-step.ts';
import { getStepTarget } from '../../../session/courses/targets.ts';
import { getWholeSource } from './code-rows.ts';
import { drafts, type Row } from './draft.ts';
import { toSketchAddress } from './sketch-rows.ts';

export function linkToRun(step: LessonStep | CodeStep): string {
  if ('lesson' in step) return writeStepLink(step);
  return getStepTarget(step, drafts.getState().draft.id)?.href ?? '';
}

/** The playground treats the code as a link's, because the course may be someone else's. */
export function linkToPlayground(row: Row): string {
  return writeRunFields({ scenario: PROTOCOL_ID, code: packCode(getWholeSource(row)) }, {});
}

/** What the teacher types on that screen reaches the step. */
export function linkToSketch(step: SketchStep, index: number): string {
  return writeSketchLink({
    draft: toSketchAddress(drafts.getState().draft, step, index),
    text: listSketchTexts(step)[index] || undefined,
    reading: 'rows' in step ? step.reading : undefined,
  });
}

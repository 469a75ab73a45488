/** A course's sketches that have replies, but no answer yet. */
import type { StudentAnswer } from '../../../../sim-core/teaching/answer.ts';
import { fullName, type Pack } from '../../../../sim-core/teaching/pack.ts';
import { getSketchTitle, listSketchLinks } from '../../../../sim-core/teaching/sketch-step.ts';
import { listSketchTexts } from '../../../../sim-core/teaching/sketch-step.ts';
import { listSketchAnswers } from '../../../../sim-core/teaching/step-answers.ts';
import { getStepSubject, type SketchDraft } from '../../../session/answers/sketch-drafts.ts';

export function listUncheckedSketches(
  pack: Pack,
  answers: readonly StudentAnswer[],
  drafts: readonly SketchDraft[],
): readonly { readonly title: string; readonly href: string }[] {
  const subjects = new Set(drafts.map(({ subject }) => subject));
  return pack.steps
    .filter((step) => 'sketch' in step)
    .flatMap((step) => {
      const given = listSketchAnswers(pack, step, answers);
      const texts = listSketchTexts(step);
      return listSketchLinks(pack, step).flatMap((href, index) => {
        const hasDraft = subjects.has(getStepSubject(fullName(pack, step), index + 1));
        if (!hasDraft || given[index]?.text === texts[index]) return [];
        const number = texts.length > 1 ? `, sketch ${index + 1}` : '';
        return [{ title: `${getSketchTitle(step)}${number}`, href }];
      });
    });
}

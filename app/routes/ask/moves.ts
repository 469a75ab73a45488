/** The ways out of a stage: on from its overview, and back from its first step. */
import type { QuestionState } from '../../model/run/question-state.ts';
import { findFix } from '../../model/run/race.ts';
import { getStage, getVariantSpec } from '../../model/run/stage.ts';
import type { StepperMove } from '../../panels/stepper/StepperBar.tsx';
import { describeNextStop } from '../../panels/story/next-stop.ts';
import { findAssignmentLink } from '../../session/protocol/assignment-link.ts';
import { findRefusal } from '../../session/courses/withholding.ts';
import { findLessonPosition } from '../../session/next-lesson.ts';
import { findNextMove } from '../../panels/stepper/slides.ts';
import { presenting } from '../../session/presenting.ts';
import type { DisplayMode } from './PredictionView.tsx';
import { openInLab, returnToAnswer, showQuestion, showVariant } from './stages.ts';

export interface OnwardMove extends StepperMove {
  /** Set if the move leaves the lesson. The link's text also names its target. */
  readonly link?: { readonly href: string; readonly text: string };
}

/** Returns null at the end of an embedded lesson. */
export function findOnwardMove(asking: QuestionState, mode: DisplayMode): OnwardMove | null {
  const stage = getStage(asking);
  if (stage === 'intro') return { label: 'Go to the question', go: () => showQuestion(asking) };
  const fix = stage === 'answer' ? findFix(asking.whole) : null;
  if (fix && !findRefusal(getVariantSpec(asking.whole))) {
    return {
      label: fix.variant || asking.whole.lesson.assignment ? 'See the fix' : 'Is there a fix?',
      go: () => showVariant(asking),
    };
  }
  if (mode === 'large') return findSlideMove(asking);
  if (mode === 'framed') return null;
  const href = findAssignmentLink(asking.whole.lesson);
  if (href !== null) {
    const label = 'Go to the assignment';
    return { label, link: { href, text: label }, go: () => location.assign(href) };
  }
  const { next } = findLessonPosition(asking.whole.lesson.id);
  const link = {
    href: next?.href ?? '#/',
    text: next ? describeNextStop(next) : 'Back to all lessons',
  };
  return {
    label: next ? describeNextStop(next, true) : link.text,
    link,
    go: () => location.assign(link.href),
  };
}

export function findBackMove(asking: QuestionState, mode: DisplayMode): (() => void) | undefined {
  const stage = getStage(asking);
  if (stage === 'fix') return () => returnToAnswer(asking);
  return stage === 'answer' && mode === 'large' ? () => showQuestion(asking) : undefined;
}

/** A presentation goes on with the slides that follow a fix: the course's steps, or the end. */
function findSlideMove(asking: QuestionState): StepperMove {
  const { whole: run } = asking.example ?? asking;
  const state = { slide: null, fixes: asking.whole.spec };
  const { label, go } = findNextMove(run, state);
  return {
    label,
    go: () => {
      openInLab(asking);
      presenting.setState(state);
      go();
    },
  };
}

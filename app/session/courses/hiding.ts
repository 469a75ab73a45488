/** The sections of a lesson that a course hides, for its students to find out. */
import type { PosedQuestion } from '../../../sim-core/lesson/question.ts';
import type { ShownPayload } from '../../model/run/open-run.ts';
import { findRunStop } from '../course.ts';

/** Removes the parts of a run that the open course hides. */
export function applyCourseHiding(shown: ShownPayload): ShownPayload {
  const hide = findRunStop(shown.spec)?.hide ?? [];
  if (hide.length === 0) return shown;
  // The challenge, follow-up question, outcome table and fix would reveal outcomes and claims.
  const { outcomes: _table, fix: _fix, ...lesson } = shown.lesson;
  const base = {
    ...shown,
    question: shown.question && { ...shown.question, next: null },
    lesson: { ...lesson, challenge: '' },
    hiddenEvents: shown.beats.map(({ event }) => event).filter((event) => event >= 0),
  };
  const told = hide.includes('text') ? hideText(base) : base;
  return hide.includes('verdicts') ? hideVerdicts(told) : told;
}

function hideText(shown: ShownPayload): ShownPayload {
  const { footnote: _footnote, explanation: _explanation, ...lesson } = shown.lesson;
  return {
    ...shown,
    // A beat without an event is a remark about the whole run.
    beats: [
      { text: 'This course hides the story. Work it out yourself.', event: -1, showsRace: true },
    ],
    question: shown.question && hideReasons(shown.question),
    lesson: {
      ...lesson,
      text: ['This course leaves the explanation to you and your teacher.'],
      advice: 'Write down your own advice first.',
      isOurAdvice: true,
      variants: lesson.variants.map(({ otherwise: _, ...variant }) => variant),
    },
  };
}

function hideReasons(question: PosedQuestion): PosedQuestion {
  const choices = question.choices.map(({ whyNot: _whyNot, ...choice }) => choice);
  return { ...question, choices, answer: { ...question.answer, because: '' } };
}

/** Removing the claims also hides the verdicts and safe variants everywhere on the page. */
function hideVerdicts(shown: ShownPayload): ShownPayload {
  const variants = shown.lesson.variants.map(({ kind: _, ...one }) => ({ ...one, expect: {} }));
  return {
    ...shown,
    beats: shown.beats.filter((beat) => !beat.isAboutClaim || beat.authored !== undefined),
    verdicts: [],
    solved: false,
    lesson: { ...shown.lesson, claims: [], variants },
  };
}

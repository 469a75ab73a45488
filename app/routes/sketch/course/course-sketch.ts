/** A sketch as a step of the open course: its position, its neighbours and its stored answer. */
import { stampReading, type SketchLink } from '../../../../sim-core/sketches/notation/link.ts';
import type { Replies } from '../../../../sim-core/sketches/mark.ts';
import type { Flagged, SketchAnswer, StudentAnswer } from '../../../../sim-core/teaching/answer.ts';
import { writeSketchStepLink } from '../../../../sim-core/teaching/sketch-step.ts';
import { MAX_REPLY_LENGTH } from '../../../../sim-core/teaching/submission.ts';
import { findNextLink, type NextLink } from '../../../panels/story/next-stop.ts';
import type { Course, CourseStop } from '../../../session/course.ts';
import { withholdsSketch } from '../../../session/courses/withholding.ts';
import { findAnswer, giveAnswers } from '../../../session/answers/give-answers.ts';
import type { CoursePlace } from '../../../session/answers/shown-answers.ts';

export interface CourseSketch {
  readonly title: string;
  readonly place: CoursePlace;
  /** The stored first answer. */
  readonly replies: Replies | null;
  /** True if that answer may come from 0.4.0. */
  readonly isFormerAnswer: boolean;
  /** True while the course keeps the sketch's answers from the student. */
  readonly isWithheld: boolean;
  save(replies: Replies, flag: Flagged): void;
  readonly next: NextLink | null;
  readonly previous: string | null;
}

/** Finds the step that a link names, whatever the link's text. */
export function findSketchStop({ step }: SketchLink, { stops }: Course): CourseStop | undefined {
  return stops.find(({ kind, name }) => kind === 'sketch' && name === step);
}

/** Returns null unless the link has the course's own text, so that no other text poses as it. */
export function findCourseSketch(
  link: SketchLink,
  open: Course,
  answers: readonly StudentAnswer[],
): CourseSketch | null {
  const { step = '', number = 1, text = '' } = link;
  const stop = findSketchStop(link, open);
  const sketches = stop?.sketches ?? [];
  if (!stop || sketches[number - 1] !== writeSketchStepLink(step, number, link)) return null;
  const blank = { sketch: step, number, text, ...stampReading(text), replies: {} };
  const stored = findAnswer<SketchAnswer>(answers, blank);
  const following = sketches[number];
  const before = open.stops[open.stops.indexOf(stop) - 1];
  return {
    title: sketches.length > 1 ? `${stop.title}: ${number} of ${sketches.length}` : stop.title,
    place: { course: open.id, stop: `${step} ${number}` },
    replies: stored?.text === text ? stored.replies : null,
    isFormerAnswer: stored?.text === text && !stored.reading,
    isWithheld: withholdsSketch(open, stored?.text === text),
    save: (replies, flag) => noteSketch({ ...blank, replies: clipReplies(replies), ...flag }),
    next: following ? { href: following, label: 'Next sketch' } : findNextLink(open, stop),
    previous: sketches[number - 2] ?? before?.sketches?.at(-1) ?? before?.href ?? null,
  };
}

/** The first answer to a text counts. If the teacher has changed the text, it is a new question. */
function noteSketch(answer: SketchAnswer): void {
  giveAnswers((answers) => {
    const earlier = findAnswer(answers, answer);
    if (earlier?.text === answer.text) return answers;
    return [...answers.filter((other) => other !== earlier), answer];
  });
}

/** One overlong reply would make the whole submission unreadable. */
function clipReplies(replies: Replies): Replies {
  const entries = Object.entries(replies).map(([cell, reply]) => {
    return [cell, typeof reply === 'string' ? reply.slice(0, MAX_REPLY_LENGTH) : reply] as const;
  });
  return Object.fromEntries(entries);
}

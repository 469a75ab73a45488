/** The state of the screen: the sketch, its key, and the student's replies. */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { listCells } from '../../../sim-core/sketches/notation/answer-key.ts';
import type { Cell } from '../../../sim-core/sketches/notation/answer-key.ts';
import { solveConcurrent } from '../../../sim-core/sketches/diagram/solve.ts';
import { markByEither, markReplies } from '../../../sim-core/sketches/mark.ts';
import type { MarkedSketch, Replies, Reply } from '../../../sim-core/sketches/mark.ts';
import type { SketchProblem } from '../../../sim-core/sketches/notation/rows.ts';
import { solveText, type SolvedSketch } from '../../../sim-core/sketches/solve-text.ts';
import { notebook } from '../../session/answers/notebook.ts';
import type { CourseSketch } from './course/use-course-sketch.ts';
import {
  checkDraft,
  deleteDraft,
  editReply,
  findDraft,
} from '../../session/answers/sketch-drafts.ts';
import {
  getStepSubject,
  getTextSubject,
  sketchDrafts,
} from '../../session/answers/sketch-drafts.ts';
import { changeLink, type FullLink } from './navigation.ts';
import { noteShownSketch, wasSketchShown } from '../../session/answers/shown-sketches.ts';

export interface Exercise extends SolvedSketch {
  readonly link: FullLink;
  /** True while the answers are hidden. */
  readonly isAsking: boolean;
  /** A presentation reveals the cells one by one, up to the chosen one. */
  readonly isPresented: boolean;
  readonly replies: Replies;
  /** Present once the student has clicked Check. */
  readonly marks: MarkedSketch | null;
  /** The cell that the figure explains. */
  readonly chosen: Cell | null;
  choose(cell: string | undefined): void;
  reply(cell: string, reply: Reply | undefined): void;
  check(): void;
  /** Clears the checked replies of a practice sketch. */
  restart(): void;
}

/** While the text has a mistake, `solved` is the last text without one. */
export function useSolved({ text, reading }: FullLink): {
  solved: SolvedSketch | null;
  problem: SketchProblem | null;
} {
  const read = useMemo(() => solveText(text, { reading }), [text, reading]);
  const latest = read.ok ? read.value : null;
  const [kept, keep] = useState(latest);
  if (latest && latest !== kept) keep(latest);
  useEffect(() => {
    // Another link is another sketch. Typing changes the link without this event.
    const forget = (): void => keep(null);
    addEventListener('hashchange', forget);
    return () => removeEventListener('hashchange', forget);
  }, []);
  return { solved: latest ?? kept, problem: read.ok ? null : read };
}

export function useExercise(
  link: FullLink,
  solved: SolvedSketch | null,
  course: CourseSketch | null,
  isPresented: boolean,
): Exercise | null {
  const { step = '', number = 1, text } = link;
  const subject = course ? getStepSubject(step, number) : getTextSubject(text);
  const draft = findDraft(useStore(sketchDrafts), subject);
  const chosen = useMemo(() => solved && findCell(solved, link.cell), [solved, link.cell]);
  const isPractised = link.ask === true && !isPresented;
  const isChecked = isPractised && (course ? course.replies !== null : draft.isChecked);
  const isAsking = isPresented ? chosen === null : isPractised && !isChecked;
  const { course: courseId, stop = '' } = course?.place ?? {};
  useEffect(() => {
    const place = courseId === undefined ? null : { course: courseId, stop };
    if (solved && !isAsking) noteShownSketch(solved, place);
  }, [solved, isAsking, courseId, stop]);
  if (!solved) return null;
  const replies = course?.replies ?? pickAsked(draft.replies, solved);
  const formerKey = course?.isFormerAnswer ? solved.formerKey : null;
  const choose = (cell: string | undefined): void => changeLink({ ...link, cell });
  return {
    link,
    ...solved,
    isAsking,
    isPresented,
    replies,
    marks: isChecked ? markByEither(solved.key, formerKey, replies) : null,
    chosen: isAsking ? null : chosen,
    choose,
    reply: (cell, reply) => editReply(subject, cell, replies[cell], reply),
    check() {
      course?.save(replies, wasSketchShown(solved, course.place) ? { flag: 'shown' } : {});
      if (!course) checkDraft(subject);
      else if (notebook.status.getState().problem === null) deleteDraft(subject);
      choose(markReplies(solved.key, replies).cells.find(({ isRight }) => !isRight)?.cell.id);
    },
    restart: () => draft.isChecked && deleteDraft(subject),
  };
}

/** The lecturer may have changed a step's questions since the replies were typed. */
function pickAsked(replies: Replies, { key }: SolvedSketch): Replies {
  const asked = new Set(listCells(key).map(({ id }) => id));
  return Object.fromEntries(Object.entries(replies).filter(([cell]) => asked.has(cell)));
}

/** A click on a diagram may choose an event that no question is about. */
function findCell({ sketch, key }: SolvedSketch, id: string | undefined): Cell | null {
  const cell = listCells(key).find((one) => one.id === id);
  if (cell || sketch.kind !== 'diagram') return cell ?? null;
  const event = sketch.events.findIndex(({ name }) => id === `concurrent ${name}`);
  return event < 0 ? null : solveConcurrent(sketch, event);
}

/** The state of the screen: the sketch, its key, and the student's replies. */
import { useEffect, useMemo, useState } from 'react';
import { listCells } from '../../../sim-core/sketches/answer-key.ts';
import type { Cell } from '../../../sim-core/sketches/answer-key.ts';
import { solveConcurrent } from '../../../sim-core/sketches/diagram/solve.ts';
import { markByEither, markReplies } from '../../../sim-core/sketches/mark.ts';
import type { MarkedSketch, Replies, Reply } from '../../../sim-core/sketches/mark.ts';
import type { SketchProblem } from '../../../sim-core/sketches/rows.ts';
import { solveText, type SolvedSketch } from '../../../sim-core/sketches/solve-text.ts';
import type { CourseSketch } from './course/use-course-sketch.ts';
import { readDraft, writeDraft } from './drafts.ts';
import { changeLink, type FullLink } from './navigation.ts';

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

interface Attempt {
  /** Identifies the exercise that the replies belong to. */
  readonly subject: string;
  readonly replies: Replies;
  readonly isChecked: boolean;
}

export function useExercise(
  link: FullLink,
  solved: SolvedSketch | null,
  course: CourseSketch | null,
  isPresented: boolean,
): Exercise | null {
  const subject = JSON.stringify([link.step, link.number, link.text]);
  const [stored, store] = useState<Attempt | null>(null);
  // Practise asks afresh after Edit.
  if (stored && !link.ask) store(null);
  const attempt =
    stored?.subject === subject
      ? stored
      : { subject, replies: readDraft(subject), isChecked: false };
  const chosen = useMemo(() => solved && findCell(solved, link.cell), [solved, link.cell]);
  if (!solved) return null;
  const replies = course?.replies ?? attempt.replies;
  const isPractised = link.ask === true && !isPresented;
  const isChecked = isPractised && (attempt.isChecked || Boolean(course?.replies));
  const isAsking = isPresented ? chosen === null : isPractised && !isChecked;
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
    reply(cell, reply) {
      const { [cell]: _, ...others } = replies;
      const changed = reply === undefined ? others : { ...others, [cell]: reply };
      store({ ...attempt, replies: changed });
      writeDraft(subject, changed);
    },
    check() {
      store({ ...attempt, isChecked: true });
      course?.save(replies);
      writeDraft(subject, null);
      choose(markReplies(solved.key, replies).cells.find(({ isRight }) => !isRight)?.cell.id);
    },
  };
}

/** A click on a diagram may choose an event that no question is about. */
function findCell({ sketch, key }: SolvedSketch, id: string | undefined): Cell | null {
  const cell = listCells(key).find((one) => one.id === id);
  if (cell || sketch.kind !== 'diagram') return cell ?? null;
  const event = sketch.events.findIndex(({ name }) => id === `concurrent ${name}`);
  return event < 0 ? null : solveConcurrent(sketch, event);
}

/**
 * Marking of a course step with sketches. A sketch earns the share of its cells that are right, and
 * the step earns the mean of its sketches. An unanswered sketch earns nothing.
 *
 * Replies are marked against the text that the student saw, so neither a later generator nor a
 * corrected course changes a mark. A student could edit that text, so each one that differs from
 * the course's is reported. An answer from 0.4.0 also counts if it is right by that release's key.
 */
import { formatAnswer, formatSet } from '../sketches/notation/answer-key.ts';
import { findFormerKey } from '../sketches/former-reading.ts';
import type { ReadingStamp } from '../sketches/notation/link.ts';
import { markByEither, markReplies, type MarkedCell, type MarkedSketch } from '../sketches/mark.ts';
import type { SketchAnswer } from './answer.ts';
import type { SketchStep } from './pack.ts';
import { generateSet, poseSketch } from './sketch-texts.ts';

/** It has the step's stamp if its text is the step's. */
export interface SketchMark extends ReadingStamp {
  readonly text: string;
  /** The numbers of right cells and of all cells. Both are 0 if the text is refused. */
  readonly right: number;
  readonly of: number;
  readonly wrong: readonly WrongCell[];
  /** Null if the text is the course's. */
  readonly difference: Difference | null;
  /** Present if 0.4.0 read the text otherwise, and the answer may come from that release. */
  readonly isCorrected?: true;
}

/** Only a `changed` text is marked. */
export type Difference = 'changed' | 'unreadable' | 'other-kind' | 'repeated';

export interface WrongCell {
  readonly id: string;
  readonly name: string;
  /** Null if the cell was left empty. */
  readonly said: string | null;
  readonly right: string;
}

/** An item for each sketch of a step, which is null if the sketch has no answer. */
export type SketchMarks = readonly (SketchMark | null)[];

export type SketchMarker = (answers: readonly (SketchAnswer | null)[]) => SketchMarks;

/** The marker computes the key of each text once, for a whole class. */
export function createSketchMarker(step: SketchStep): SketchMarker {
  const expected =
    'rows' in step ? [step.rows] : (step.generate.texts ?? generateSet(step.generate).texts);
  const stamp = 'rows' in step && step.reading ? { reading: step.reading } : {};
  const keys = new Map<string, ReturnType<typeof poseSketch>>();
  const pose = (text: string) => {
    const posed = keys.get(text) ?? poseSketch(text);
    keys.set(text, posed);
    return posed;
  };
  return (answers) => {
    const given = answers.map((answer) => answer?.text);
    return answers.map((answer, index) => {
      if (!answer) return null;
      const { text, replies } = answer;
      const refuse = (difference: Difference) => ({ text, right: 0, of: 0, wrong: [], difference });
      const posed = pose(text);
      const isChanged = text !== expected[index];
      const difference = isChanged ? 'changed' : null;
      if (!posed.ok) {
        const formerKey = isChanged || answer.reading ? null : findFormerKey(text, null);
        if (!formerKey) return refuse('unreadable');
        return { ...toMark(text, markReplies(formerKey, replies), difference), isCorrected: true };
      }
      const { sketch, key } = posed.value;
      const original = isChanged ? pose(expected[index] ?? '') : posed;
      if (original.ok && original.value.sketch.kind !== sketch.kind) return refuse('other-kind');
      if (isChanged && isRepeated(given, expected, index)) return refuse('repeated');
      const formerKey = answer.reading ? null : posed.value.formerKey;
      const mark = toMark(text, markByEither(key, formerKey, replies), difference);
      return { ...mark, ...(!isChanged && stamp), ...(formerKey && { isCorrected: true }) };
    });
  };
}

/** Returns the step's credit, from 0 to 1 in hundredths. Rounding never gives 0 or 1. */
export function computeCredit(marks: SketchMarks): number {
  const shares = marks.map((mark) => (mark && mark.of > 0 ? mark.right / mark.of : 0));
  const mean = shares.reduce((sum, share) => sum + share, 0) / marks.length;
  if (mean === 0 || mean === 1) return mean;
  return Math.min(99, Math.max(1, Math.round(100 * mean))) / 100;
}

/** A text counts once: where the course has it, or else where it first occurs. */
function isRepeated(
  given: readonly (string | undefined)[],
  expected: readonly string[],
  index: number,
): boolean {
  return given.some((text, other) => {
    return text === given[index] && other !== index && (other < index || text === expected[other]);
  });
}

function toMark(
  text: string,
  { cells, right }: MarkedSketch,
  difference: Difference | null,
): SketchMark {
  const wrong = cells.filter(({ isRight }) => !isRight).map(toWrongCell);
  return { text, right, of: cells.length, wrong, difference };
}

function toWrongCell({ cell: { id, name, answer }, reply }: MarkedCell): WrongCell {
  const said = reply === null || typeof reply === 'string' ? reply : formatSet(reply);
  return { id, name, said, right: formatAnswer(answer) };
}

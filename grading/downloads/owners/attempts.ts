/** The order of one student's submissions, and the doubts that the student's row shows. */
import { count } from '../../../sim-core/base/text/format.ts';
import type { Submission } from './submissions.ts';

/**
 * Negative if `a` is older. The platform's time of submission precedes the time of saving. 0 means
 * that neither is known to be newer.
 */
export function compareTimes(a: Submission, b: Submission): number {
  const x = Date.parse(a.saved ?? '');
  const y = Date.parse(b.saved ?? '');
  return (a.time ?? NaN) - (b.time ?? NaN) || x - y || 0;
}

/** Sorts from the oldest. Where the times do not decide, the order in the download does. */
export function sortByTime(group: readonly Submission[]): readonly Submission[] {
  const isTimed = group.every(({ time }) => time !== undefined);
  const getSaved = ({ saved, time }: Submission) => Date.parse(saved ?? '') || (time ?? 0);
  return group.toSorted((a, b) => {
    return (isTimed ? a.time! - b.time! : 0) || getSaved(a) - getSaved(b) || a.order - b.order;
  });
}

/** Says that a student has nothing to grade, and names what could not be read. */
export function describeNothing(problems: readonly Submission[]): string {
  if (problems.every(({ problem }) => problem?.isBlank)) return 'Nothing was handed in.';
  return ['Nothing that was handed in can be graded.', ...describeProblems(problems)].join(' ');
}

const MAX_SHOWN_PROBLEMS = 3;

/** Says why each input is unreadable, starting with those that may hide work. */
export function describeProblems(problems: readonly Submission[]): readonly string[] {
  const sentences = ['serious', 'minor'].flatMap((weight) =>
    problems
      .filter(({ problem }) => problem?.weight === weight)
      .map(({ from, problem }) => `In ${from}: ${problem?.error}`),
  );
  const shown = sentences.slice(0, MAX_SHOWN_PROBLEMS);
  const omitted = sentences.length - shown.length;
  return omitted === 0 ? shown : [...shown, `${count(omitted, 'more input')} cannot be read.`];
}

/** Names the unreadable input that may hold newer work than the graded submission. */
export function describeUnread(graded: Submission, problems: readonly Submission[]): string[] {
  const unread = problems.findLast((one) => {
    return one.problem?.weight === 'serious' && compareTimes(one, graded) >= 0;
  });
  return unread ? [`${unread.from} cannot be read, and may have newer work.`] : [];
}

/** Returns the last of these submissions that belongs to a later attempt than the graded one. */
export function findLater(graded: Submission, all: readonly Submission[]): Submission | undefined {
  return sortByTime(all.filter(({ time }) => (time ?? NaN) > (graded.time ?? NaN))).at(-1);
}

export function joinFlags(sentences: readonly string[]): string | null {
  return sentences.length === 0 ? null : sentences.join(' ');
}

/** The choice of the code to grade, among everything that a student handed in. */
import { unpackCode } from '../../sim-core/spec/protocol-code.ts';
import { findCode } from './code.ts';
import type { Student } from './list-students.ts';

export interface WantedAssignment {
  /** The name that answers refer to: a built-in id, or `<pack id>/<step name>`. */
  readonly id: string;
  /** The protocol's title. */
  readonly title: string;
  /** The roles under test. */
  readonly roles: readonly string[];
  /** The students' copy. */
  readonly starter: string;
}

export interface CodeChoice {
  /** Null if the student has no code for this assignment. */
  readonly chosen: ChosenCode | null;
  /** Sentences for the student's row. Null if the choice is clear. */
  readonly flag: string | null;
}

export interface ChosenCode {
  readonly source: string;
  /** The file and the row, as in `Student.files`. */
  readonly from: string;
  /** The path of a supplied file that is exactly this source. Otherwise, as in an archive, null. */
  readonly file: string | null;
}

/** @param _others the course's other assignments, whose code is neither chosen nor flagged */
export function chooseCode(
  { submissions }: Student,
  _assignment: WantedAssignment,
  _others: readonly WantedAssignment[] = [],
): CodeChoice {
  const last = submissions.findLast(({ answers }) => findCode(answers) !== null);
  const source = unpackCode(findCode(last?.answers ?? []) ?? '');
  if (!last || !source.ok) return { chosen: null, flag: null };
  const file = last.isLink ? null : last.file;
  return { chosen: { source: source.value, from: last.from, file }, flag: null };
}

/** Reader of a course that an option names: a pack file, or a built-in course. */
import { MAX_FILE_BYTES, TOO_LARGE } from '../../grading/downloads/readers/read-file.ts';
import { COURSES } from '../../scenarios/courses/all.ts';
import { decodeFileText } from '../../sim-core/base/text/file-text.ts';
import { suggest } from '../../sim-core/base/text/nearest.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { err, errIn, ok, type Result } from '../../sim-core/base/result.ts';
import { readPack, type ParsedPack } from '../../sim-core/teaching/read-pack.ts';
import { completeSketchStep } from '../../sim-core/teaching/sketch-texts.ts';
import { readBytes } from './input.ts';

export interface NamedPack extends ParsedPack {
  readonly isBuiltIn: boolean;
}

/** A file takes precedence over a built-in course of the same name. */
export function readNamedPack(named: string): Result<NamedPack> {
  const bytes = readBytes(named, MAX_FILE_BYTES, TOO_LARGE);
  const text = bytes.ok ? decodeFileText(bytes.value) : bytes;
  const course = COURSES.find(({ id }) => id === named);
  if (!text.ok && course) return ok({ pack: course, notices: [], isBuiltIn: true });
  if (!text.ok && /^[\w-]+$/.test(named)) {
    const hint = suggest(
      named,
      COURSES.map(({ id }) => id),
    );
    return err(`In ${printable(named)}: ${text.error} No course has that name either. ${hint}`);
  }
  const read = text.ok ? readPack(text.value, completeSketchStep) : text;
  return read.ok ? ok({ ...read.value, isBuiltIn: false }) : errIn(printable(named), read);
}

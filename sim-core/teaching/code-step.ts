/** Steps with the teacher's own code: their links, and their students' copy. */
import { ok, type Result } from '../base/result.ts';
import { findOldFormat, packCode } from '../spec/protocol-code.ts';
import { PROTOCOL_ID } from '../spec/protocol-link.ts';
import {
  fullName,
  writeRunFields,
  type AssignmentStep,
  type CodeStep,
  type Pack,
  type ProtocolStep,
} from './pack.ts';
import { readStarter, toStudentsCopy } from './students-copy.ts';

export function writeProtocolLink(step: ProtocolStep): string {
  return writeRunFields({ scenario: PROTOCOL_ID, code: packStepCode(step) }, step);
}

/** A step without a format is from an earlier release, and keeps the mark that it had there. */
export function packStepCode({ source, codeFormat }: ProtocolStep): string {
  return packCode(source, codeFormat ?? findOldFormat(source));
}

export function writeAssignmentLink(pack: Pick<Pack, 'id'>, step: AssignmentStep): string {
  const code = 'source' in step ? `code=${packCode(step.source)}&` : '';
  return `#/assignments?${code}open=${fullName(pack, step)}`;
}

/**
 * Removes the marked solution from a step's source. The fingerprint goes with it, because the
 * students' copy runs differently.
 */
export function withoutSolution(step: CodeStep): Result<CodeStep> {
  const copy = 'assignment' in step ? readStarter(step.source) : toStudentsCopy(step.source);
  if (!copy.ok) return copy;
  if (copy.value === step.source) return ok(step);
  if ('assignment' in step) return ok({ ...step, source: copy.value });
  const { fingerprint: _, engine: __, ...run } = step;
  return ok({ ...run, source: copy.value });
}

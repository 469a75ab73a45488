/** A protocol's code as a submission. It is matched to a student like any other answer. */
import { ok } from '../../sim-core/base/result.ts';
import { PROTOCOL_ID, unpackCode } from '../../sim-core/spec/protocol-code.ts';
import type { StudentAnswer } from '../../sim-core/teaching/answer.ts';
import type { SubmissionResult } from './links.ts';

/** @param code packed source */
export function readCode(code: string): SubmissionResult {
  const source = unpackCode(code);
  if (!source.ok) return source;
  return ok({ handed: { answers: [{ question: PROTOCOL_ID, text: code }] }, notices: [] });
}

/** Returns the packed source among these answers, or null. */
export function findCode(answers: readonly StudentAnswer[]): string | null {
  const found = answers.find((one) => 'question' in one && one.question === PROTOCOL_ID);
  return found && 'text' in found ? (found.text ?? null) : null;
}

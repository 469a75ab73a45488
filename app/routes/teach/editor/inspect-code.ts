/** Loads the students' copy of a protocol in QuickJS, to see what it declares. */
import { err, ok, type Result } from '../../../../sim-core/base/result.ts';
import { findPackingError, packCode } from '../../../../sim-core/spec/protocol-code.ts';
import { CODE_VERSION } from '../../../../sim-core/spec/protocol-link.ts';
import { toStarter, toStudentsCopy } from '../../../../sim-core/teaching/students-copy.ts';
import { closeIdleSandboxes } from '../../../session/client.ts';
import { load } from '../../../ui/page/loads.ts';
import type { InspectedCode, OfferedCode } from './code-rows.ts';

const fetchLoader = load(() => import('../../../session/protocol/load-protocol.ts'));

/** It does not confirm the code. Resolves to null if the signal aborts. */
export async function inspectCode(
  { source, codeFormat = CODE_VERSION }: OfferedCode,
  signal: AbortSignal,
): Promise<Result<InspectedCode> | null> {
  const sizeError = findPackingError(source);
  const copy = sizeError === null ? toStudentsCopy(source) : err(sizeError);
  if (!copy.ok) return copy;
  const { loadProtocol } = await fetchLoader();
  const lesson = await loadProtocol(packCode(copy.value, codeFormat), 'isolated', signal);
  closeIdleSandboxes();
  if (!lesson) return null;
  if (!lesson.ok) {
    const subject = copy.value === source ? 'The code' : 'Without its solution, the code';
    return err(`${subject} cannot be loaded. ${lesson.error}`);
  }
  const starter = lesson.value.assignment ? toStarter(source) : copy;
  if (!starter.ok) return starter;
  return ok({ whole: source, codeFormat, copy: copy.value, lesson: lesson.value });
}

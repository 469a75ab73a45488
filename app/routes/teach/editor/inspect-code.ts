/** Loads the students' copy of a protocol in QuickJS, to see what it declares. */
import { checkStarter } from '../../../../grading/check-starter.ts';
import { err, ok, type Result } from '../../../../sim-core/base/result.ts';
import { findPackingError, packCode } from '../../../../sim-core/spec/protocol-code.ts';
import { CODE_VERSION } from '../../../../sim-core/spec/protocol-link.ts';
import {
  readStarter,
  toStarter,
  toStudentsCopy,
} from '../../../../sim-core/teaching/students-copy.ts';
import { closeIdleSandboxes } from '../../../session/client.ts';
import { load } from '../../../ui/page/loads.ts';
import { gradeInWorkers } from '../../../worker/grade-in-workers.ts';
import type { InspectedCode, OfferedCode } from './code-rows.ts';

const fetchLoader = load(() => import('../../../session/protocol/load-protocol.ts'));

/** It does not confirm the code. Resolves to null if the signal aborts. */
export async function inspectCode(
  { source, codeFormat = CODE_VERSION, isAssignmentOnly, replaces }: OfferedCode,
  signal: AbortSignal,
): Promise<Result<InspectedCode> | null> {
  const sizeError = findPackingError(source);
  const copy = sizeError === null ? toStudentsCopy(source) : err(sizeError);
  if (!copy.ok) return copy;
  const { loadProtocol } = await fetchLoader();
  const lesson = await loadProtocol(packCode(copy.value, codeFormat), 'isolated', signal);
  const former =
    replaces !== undefined && lesson?.ok && lesson.value.choices
      ? await loadProtocol(packCode(replaces), 'isolated', signal)
      : null;
  closeIdleSandboxes();
  if (!lesson) return null;
  if (!lesson.ok) {
    const subject = copy.value === source ? 'The code' : 'Without its solution, the code';
    return err(`${subject} cannot be loaded. ${lesson.error}`);
  }
  if (lesson.value.assignment) {
    const starter = (isAssignmentOnly ? readStarter : toStarter)(source);
    if (!starter.ok) return starter;
    const error = await gradeStarter(starter.value, signal);
    if (error !== null) return err(error);
  }
  if (signal.aborted) return null;
  const formerChoices = former?.ok ? former.value.choices : undefined;
  return ok({ whole: source, codeFormat, copy: copy.value, lesson: lesson.value, formerChoices });
}

async function gradeStarter(starter: string, signal: AbortSignal): Promise<string | null> {
  try {
    return await checkStarter(
      starter,
      async (task) => (await gradeInWorkers(1, signal)([task]))[0],
    );
  } catch (error) {
    if (signal.aborted) return null;
    throw error;
  }
}

/** The assignments that a class is graded against. */
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-link.ts';
import { fullName, type AssignmentStep, type Pack } from '../../sim-core/teaching/pack.ts';
import { readStarter } from '../../sim-core/teaching/students-copy.ts';
import type { WantedAssignment } from '../downloads/choose-code.ts';
import type { Student } from '../downloads/owners/list-students.ts';
import type { AssignmentOrigin } from '../task.ts';
import type { GradedQuestion } from './graded-class.ts';
import type { FrontEnd, Subject } from './request.ts';

export interface ClassAssignment extends GradedQuestion {
  /** An error if this version of Lightcone lacks the assignment. */
  readonly origin: Result<AssignmentOrigin>;
  readonly wanted: WantedAssignment;
}

/** Without a pack, these are the built-in assignments whose code is in an answers file. */
export async function listAssignments(
  subject: Subject,
  pack: Pack | null,
  students: readonly Student[],
  frontEnd: FrontEnd,
): Promise<readonly ClassAssignment[]> {
  if ('assignment' in subject) {
    const { assignment: origin } = subject;
    const starter = 'id' in origin ? null : readStarter(origin.source);
    const opened = await ('id' in origin
      ? openBuiltIn(origin.id, frontEnd)
      : openSource(origin, { id: '', title: '', starter: starter?.ok ? starter.value : '' }));
    return [{ ...opened, id: PROTOCOL_ID }];
  }
  const answers = students.flatMap(({ submissions }) => submissions.flatMap((one) => one.answers));
  const steps = (pack?.steps ?? answers).filter((one) => 'assignment' in one);
  const opened = new Map<string, ClassAssignment>();
  for (const step of steps as readonly AssignmentStep[]) {
    const id = pack ? fullName(pack, step) : step.assignment;
    if (opened.has(id) || (!pack && id.includes('/'))) continue;
    if (!pack || !('source' in step)) {
      opened.set(id, await openBuiltIn(id, frontEnd));
      continue;
    }
    const source = pack.solutions?.[step.assignment]?.source ?? step.source;
    const about = { id, title: step.title, starter: step.source };
    opened.set(id, await openSource({ source, isTrusted: false }, about));
  }
  return [...opened.values()];
}

async function openBuiltIn(id: string, frontEnd: FrontEnd): Promise<ClassAssignment> {
  const { ASSIGNMENTS } = await import('../../scenarios/assignments/all.ts');
  const card = ASSIGNMENTS.find((one) => one.id === id);
  const { title = id, roles = [] } = card ?? {};
  const wanted = { id, title, roles, starter: card ? await frontEnd.readStarter(id) : '' };
  const error = 'The assignment does not exist in this version of Lightcone.';
  return { id, variant: null, title, origin: card ? ok({ id }) : err(error), wanted };
}

/** If the source has an error, the grader reports it for each student. */
async function openSource(
  origin: AssignmentOrigin,
  { id, title, starter }: Omit<WantedAssignment, 'roles'>,
): Promise<ClassAssignment> {
  const loaded = await (await import('../grade-source.ts')).loadAssignment(origin);
  const { program = { title }, roles = [] } = loaded.ok ? loaded.value : {};
  const wanted = { id, title: program.title, roles, starter };
  return { id, variant: null, title: title || program.title, origin: ok(origin), wanted };
}

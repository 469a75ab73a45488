/** The errors in the student's code, from its own run and from the grader. */
import type { Grading } from '../../../worker/assignment-messages.ts';
import type { CounterexampleRun } from '../../../worker/job-messages.ts';
import { openTrace, type Trace } from '../../../../sim-core/trace/trace.ts';
import type { LineError } from '../../playground/editor/code-editor.ts';
import { listRunErrors, toLineError } from '../../playground/line-errors.ts';
import type { OwnRun } from './use-sandbox.ts';

/** A line that has an error from the student's own run gets no second one from the grader. */
export function listErrors(
  { run, error }: OwnRun,
  grading: Grading | null,
  roles: readonly string[],
): readonly LineError[] {
  const own = error ? [toLineError(error)] : listRunErrors(run?.verdicts ?? []);
  const graded = grading?.status === 'done' ? listGraderErrors(grading, roles) : [];
  return [...own, ...graded.filter(({ line }) => !own.some((one) => one.line === line))];
}

/** In the grader's run, the lines of the other roles are those of the teacher's file. */
export function isStudentsEvent(trace: Trace, event: number, roles: readonly string[]): boolean {
  return roles.includes(trace.data.nodes[trace.lane(event)]?.group ?? '');
}

function listGraderErrors(
  { failure, short }: Extract<Grading, { status: 'done' }>,
  roles: readonly string[],
): readonly LineError[] {
  if (failure?.line) return [toLineError({ error: failure.sentence, line: failure.line })];
  return short ? listHandlerErrors(short, roles) : [];
}

function listHandlerErrors({ run }: CounterexampleRun, roles: readonly string[]) {
  const trace = openTrace(run.trace);
  return listRunErrors(
    run.verdicts.filter(({ code, witness: [event] }) => {
      return (
        code === 'handler-error' && event !== undefined && isStudentsEvent(trace, event, roles)
      );
    }),
  );
}

/** The test of the grader in the editor. It goes on while the editor is collapsed. */
import type { MutantReport } from '../../../../grading/mutants/report.ts';
import { testGrader } from '../../../../grading/mutants/test-grader.ts';
import type { GradeAll } from '../../../../grading/task.ts';
import { err, type Result } from '../../../../sim-core/base/result.ts';
import { trackWork } from '../../../ui/page/loads.ts';
import { createStore, onReset } from '../../../ui/page/state.ts';
import { protocolStore } from '../../../session/protocol-store.ts';
import { countWorkers } from '../../../session/worker-pool.ts';
import { gradeInWorkers } from '../../../worker/grade-in-workers.ts';

export interface GraderTest {
  readonly source: string;
  readonly progress: string;
  /** Null while the test runs. */
  readonly report: Result<MutantReport> | null;
}

export const graderTest = createStore<GraderTest | null>(() => null);

let controller = new AbortController();

export async function startGraderTest(source: string): Promise<void> {
  closeGraderTest();
  const { signal } = controller;
  const show = (progress: string, report: GraderTest['report'] = null): void => {
    if (!signal.aborted) graderTest.setState({ source, progress, report }, true);
  };
  const inWorkers = gradeInWorkers(countWorkers(), signal);
  const gradeAll: GradeAll = (tasks) =>
    inWorkers(tasks, ({ grades }) => {
      const isFirst = tasks[0]?.source === source;
      const done = grades.filter(Boolean).length;
      show(isFirst ? FIRST_STAGE : `Grading the mutants: ${done} of ${tasks.length}`);
    });
  show(FIRST_STAGE);
  const test = testGrader({ source, isTrusted: false }, source, gradeAll);
  const report = test.catch((error: unknown) => err(`The grader stopped. ${String(error)}`));
  await trackWork(report.then((result) => show('', result)));
}

const FIRST_STAGE = 'Grading the solution and the starter…';

/** Stops the test, or removes its report. */
export function closeGraderTest(): void {
  controller.abort();
  controller = new AbortController();
  graderTest.setState(null, true);
}

onReset(closeGraderTest);
protocolStore.subscribe(({ status }) => {
  if (status === 'none' || status === 'unconfirmed') closeGraderTest();
});

/** Grades one submission, as `grade` does. The student's code runs in QuickJS. */
import { gradeSource } from '../../grading/grade-source.ts';
import type { Grading, GradingRequest } from './assignment-messages.ts';
import { buildCounterexample } from './counterexample.ts';

/** Minimum time between two progress reports, in milliseconds. */
const PROGRESS_INTERVAL = 250;

addEventListener('message', ({ data }: MessageEvent<GradingRequest>) => {
  grade(data).catch((error: unknown) => report({ status: 'error', text: String(error) }));
});

function report(grading: Grading): void {
  postMessage(grading);
}

async function grade(task: GradingRequest): Promise<void> {
  let reportedAt = 0;
  const { counterexample: found, ...graded } = await gradeSource(task, ({ text }) => {
    if (!text || performance.now() - reportedAt < PROGRESS_INTERVAL) return;
    reportedAt = performance.now();
    report({ status: 'working', text: text() });
  });
  const short =
    found && !task.omitsRun ? buildCounterexample(found.scenario, found.spec, found.claim) : null;
  report({ status: 'done', ...graded, short });
}

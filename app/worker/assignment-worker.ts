/** Grades one submission, as `grade` does. The student's code runs in QuickJS. */
import { loadAssets } from '../../quickjs/assets.ts';
import { DEFAULT_LIMITS, loadIsolatedProgram } from '../../quickjs/load.ts';
import { loadTask } from '../../scenarios/assignments/load.ts';
import { finish } from '../../sim-core/base/computation.ts';
import { computeFuel, gradeCode } from '../../sim-core/teaching/grading/grade-code.ts';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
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

async function grade({ card, source }: GradingRequest): Promise<void> {
  const task = loadTask(card);
  const limits = { ...DEFAULT_LIMITS, total: computeFuel(task) };
  const submission = await loadIsolatedProgram(await loadAssets(), source, limits);
  let reportedAt = 0;
  const work = gradeCode(task, submission, packCode(source));
  const { failure, counterexample } = finish(work, ({ text }) => {
    if (!text || performance.now() - reportedAt < PROGRESS_INTERVAL) return;
    reportedAt = performance.now();
    report({ status: 'working', text: text() });
  });
  const short = counterexample
    ? buildCounterexample(
        counterexample.scenario,
        counterexample.report.spec,
        counterexample.report.claim,
      )
    : null;
  report({ status: 'done', failure, short });
}

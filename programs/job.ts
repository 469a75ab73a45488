/**
 * The job of a test. Each seed is a task, and the first failure ends the test. A follow-up then
 * explains that run. A run in real time does not repeat, so it draws its own figure.
 */
import { MAX_SEED } from '../sim-core/base/random/rng.ts';
import { takeShard, type Job } from '../sim-core/jobs/job.ts';
import { drawRun, explainRun, type ExplainOptions } from './explain.ts';
import type { TestReport } from './setup/options.ts';
import { concludeRuns, endsTest, mergeParts, toReport } from './report.ts';
import type { Conclusion, TestPart } from './report.ts';
import { executePlan } from './run/execute.ts';
import { HARD_SEED } from './run/hard-plan.ts';
import { Journal } from './run/journal.ts';
import { drawPlan, listIndices } from './run/plan.ts';
import type { Subject } from './run/run.ts';
import type { Settings } from './run/settings.ts';
import type { Work } from './setup/work.ts';

export interface TestSpec extends ExplainOptions {
  readonly runtime: TestReport['runtime'];
  /** True to print the nodes' standard error in the first run. */
  readonly printsLog?: boolean | undefined;
}

export type TestTask = { readonly seed: number } | { readonly explains: Conclusion };

export interface TestJob extends Job<TestReport, TestTask, TestPart> {
  run(task: TestTask): Work<TestPart>;
}

const MAX_RUNS = 20;
/** The default number of runs keeps the product of runs, requests and nodes below this. */
const EFFORT = { javascript: 100_000, go: 30_000, executable: 0 };

export function createTestJob(subject: Subject, spec: TestSpec): TestJob {
  const { settings, workload, runtime } = subject;
  const seeds = spec.plan ? [spec.plan.seed] : listSeeds(settings, spec.runtime);
  const getPlan = (seed: number) => spec.plan ?? drawPlan(settings, workload, seed);

  function* runSeed(seed: number): Work<TestPart> {
    const journal = runtime.time === 'real' && spec.draws !== 'none' ? new Journal() : undefined;
    const title = `Run ${seeds.indexOf(seed) + 1} of ${seeds.length}`;
    const printsLog = spec.printsLog === true && seed === seeds[0];
    const options = { title, journal, printsLog, isFullLength: !spec.plan };
    const finished = yield* executePlan(subject, getPlan(seed), options);
    const runs = [{ ...finished.summary, seed }];
    const conclusion = journal && concludeRuns(runs);
    if (!conclusion || (conclusion.outcome === 'holds' && seed !== seeds[0]))
      return { runs, explanations: [] };
    const recording = drawRun(finished, conclusion, spec.title);
    return {
      runs,
      explanations: [{ seed, repeats: null, shrunk: null, shown: finished.summary, recording }],
    };
  }

  function* explain(conclusion: Conclusion): Work<TestPart> {
    const explanation = yield* explainRun(subject, getPlan(conclusion.run.seed), conclusion, spec);
    return { runs: [], explanations: [explanation] };
  }

  return {
    plan: (shard) => takeShard(seeds, shard).map((seed) => ({ seed })),
    run: (task) => ('seed' in task ? runSeed(task.seed) : explain(task.explains)),
    merge: mergeParts,
    isFinal: ({ runs }) => runs.some(endsTest),
    planFollowUps({ runs }) {
      const explains = runtime.time === 'virtual' ? concludeRuns(runs) : null;
      return explains && explains.type !== 'unsupported' ? [[{ explains }]] : [];
    },
    conclude: (part) => toReport(part, spec.runtime),
  };
}

function listSeeds(settings: Settings, runtime: TestReport['runtime']): number[] {
  const indices = listIndices(countRuns(settings, runtime));
  if (settings.seed === HARD_SEED) return indices.with(0, HARD_SEED);
  return indices.map((index) => settings.seed + index).filter((seed) => seed <= MAX_SEED);
}

function countRuns(settings: Settings, runtime: TestReport['runtime']): number {
  const { testCount, rate, timeLimit, nodeCount } = settings;
  const affordable = Math.floor(EFFORT[runtime] / (Math.max(1, rate) * timeLimit * nodeCount));
  return testCount ?? Math.max(1, Math.min(MAX_RUNS, affordable));
}

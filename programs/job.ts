/**
 * The job of a test. Each seed is a task, and the first failure ends the test. A follow-up then
 * repeats that run, shrinks it and draws it. A run in real time does not repeat, so it draws itself.
 */
import { count } from '../sim-core/base/format.ts';
import { takeShard, type Job } from '../sim-core/jobs/job.ts';
import { drawFigure } from './figure/figure.ts';
import type { Plan, TestReport } from './options.ts';
import { concludeRuns, endsTest, mergeParts, toReport } from './report.ts';
import type { Conclusion, Explanation, TestPart } from './report.ts';
import { executePlan, type FinishedRun } from './run/execute.ts';
import { Journal } from './run/journal.ts';
import { toRequestVerdict } from './run/judge.ts';
import { drawPlan, listIndices } from './run/plan.ts';
import type { Subject } from './run/run.ts';
import type { Settings } from './settings.ts';
import { shrinkPlan } from './shrink/shrink-plan.ts';
import type { Work } from './work.ts';

export interface TestSpec {
  /** The figure's title. */
  readonly title: string;
  readonly runtime: TestReport['runtime'];
  readonly shrinks: boolean;
  /** Which runs need a figure. */
  readonly draws: 'none' | 'failures' | 'all';
  /** The plan to run in place of the seeds. */
  readonly plan?: Plan;
}

export type TestTask = { readonly seed: number } | { readonly explains: Conclusion };

export interface TestJob extends Job<TestReport, TestTask, TestPart> {
  run(task: TestTask): Work<TestPart>;
}

const MAX_RUNS = 20;
/** The default number of runs keeps the product of runs, requests and nodes below this. */
const EFFORT = { javascript: 100_000, go: 30_000, executable: 0 };
/** A longer run that holds is not repeated, because that would take as long again. */
const MAX_REPEATED_STEPS = 50_000;
const FLOOD_ENTRIES = 2000;

export function countRuns(settings: Settings, runtime: TestReport['runtime']): number {
  const { testCount, rate, timeLimit, nodeCount } = settings;
  const affordable = Math.floor(EFFORT[runtime] / (Math.max(1, rate) * timeLimit * nodeCount));
  return testCount ?? Math.max(1, Math.min(MAX_RUNS, affordable));
}

export function createTestJob(subject: Subject, spec: TestSpec): TestJob {
  const { settings, runtime } = subject;
  const seeds = spec.plan
    ? [spec.plan.seed]
    : listIndices(countRuns(settings, spec.runtime)).map((index) => settings.seed + index);
  const tester = new Tester(subject, spec);
  return {
    plan: (shard) => takeShard(seeds, shard).map((seed) => ({ seed })),
    run: (task) => ('seed' in task ? tester.runSeed(task.seed) : tester.explain(task.explains)),
    merge: mergeParts,
    isFinal: ({ runs }) => runs.some(endsTest),
    planFollowUps({ runs }) {
      const explains = runtime.time === 'virtual' ? concludeRuns(runs) : null;
      return explains && explains.type !== 'unsupported' ? [[{ explains }]] : [];
    },
    conclude: (part) => toReport(part, spec.runtime),
  };
}

class Tester {
  constructor(
    private readonly subject: Subject,
    private readonly spec: TestSpec,
  ) {}

  *runSeed(seed: number): Work<TestPart> {
    const isDrawn = this.subject.runtime.time === 'real' && this.spec.draws !== 'none';
    const journal = isDrawn ? new Journal() : undefined;
    const finished = yield* this.execute(seed, `Seed ${seed}`, journal);
    const { summary } = finished;
    const conclusion = concludeRuns([summary]);
    const isFirst = seed === this.subject.settings.seed;
    if (!journal || !conclusion || (conclusion.outcome === 'holds' && !isFirst))
      return { runs: [summary], explanations: [] };
    const recording = this.draw(finished, journal, conclusion, false);
    const explanation = { seed, repeats: null, shrunk: null, shown: summary, recording };
    return { runs: [summary], explanations: [explanation] };
  }

  *explain(conclusion: Conclusion): Work<TestPart> {
    const { run: first, outcome, type } = conclusion;
    const { seed } = first;
    const { draws, shrinks } = this.spec;
    const isDrawn = draws === 'all' || (draws === 'failures' && outcome !== 'holds');
    const isLong = outcome === 'holds' && first.steps > MAX_REPEATED_STEPS;
    const isCostly = isLong || type === 'flood';
    const canShrink =
      shrinks && type !== null && first.verdict.type === type && first.verdict.isShrinkable;
    let journal =
      isDrawn && !canShrink ? new Journal(type === 'flood' ? FLOOD_ENTRIES : undefined) : undefined;
    let explanation: Explanation = {
      seed,
      repeats: null,
      shrunk: null,
      shown: first,
      recording: null,
    };
    if (isCostly && !journal) return { runs: [], explanations: [explanation] };
    const endlessStep = type === 'endless-loop' ? first.steps : undefined;
    let shown = yield* this.execute(seed, `Repeating seed ${seed}`, journal, endlessStep);
    const repeats = shown.summary.fingerprint === first.fingerprint;
    explanation = { ...explanation, repeats: isCostly || endlessStep ? null : repeats };
    if (canShrink && repeats) {
      const { run, summary } = yield* shrinkPlan(this.subject, shown);
      const plan = { ...run.plan, requests: run.made };
      explanation = { ...explanation, shrunk: { ...summary.size, plan }, shown: summary };
      journal = isDrawn ? new Journal() : undefined;
      const options = { title: 'Drawing', isFullLength: run.isFullLength, journal };
      if (journal) shown = yield* executePlan(this.subject, run.plan, options);
    }
    const recording = journal
      ? this.draw(shown, journal, conclusion, explanation.shrunk !== null)
      : null;
    return { runs: [], explanations: [{ ...explanation, recording }] };
  }

  private execute(seed: number, title: string, journal?: Journal, endlessStep?: number) {
    const { settings, workload } = this.subject;
    const plan = this.spec.plan ?? drawPlan(settings, workload, seed);
    const options = { title, journal, endlessStep, isFullLength: !this.spec.plan };
    return executePlan(this.subject, plan, options);
  }

  private draw(finished: FinishedRun, journal: Journal, conclusion: Conclusion, isShrunk: boolean) {
    const { refused, sentence, outcome, run: original } = conclusion;
    const failed = finished.run.history.operations.find(({ name }) => name === refused);
    const verdicts = failed
      ? [{ ...toRequestVerdict(sentence, failed), outcome }]
      : finished.verdicts;
    const { nodes, operations } = original.size;
    const size = `${count(operations, 'operation')} on ${count(nodes, 'node')}`;
    const time = `Seed ${original.seed}, in ${this.subject.runtime.time} time`;
    const summary = `${time}${isShrunk ? `, shrunk from ${size}` : ''}.`;
    return drawFigure({ ...finished, verdicts }, journal, {
      title: this.spec.title,
      summary,
      isShrunk,
    });
  }
}

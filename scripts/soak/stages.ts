/** Soak stages, each divided into tasks. */
import { spawnSync } from 'node:child_process';
import { SCENARIOS as LESSONS } from '../../scenarios/all.ts';
import {
  checkSequences,
  SEEDS_PER_SEQUENCE,
} from '../../scenarios/shared/live/testing/check-sequences.ts';
import type { Model } from '../../scenarios/models/define/model.ts';
import { listStateCounts, compareWithPublished } from '../../scenarios/models/define/counts.ts';
import { MAX_SEED } from '../../sim-core/base/random/rng.ts';
import { canEnumerate } from '../../sim-core/explore/exhaustive/check-interleavings.ts';
import { runJob } from '../../sim-core/jobs/execute.ts';
import { writeLink } from '../../sim-core/spec/link.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { findBrowser } from '../tools/browser.ts';
import { ROOT, tool } from '../tools/command.ts';
import { compareProtocol } from './differential/compare.ts';
import { formatFailure, type TaskResult, type Stage, type Task } from './tasks.ts';
import { checkOrders } from '../../scenarios/testing/orders.ts';
import { createPicker } from '../../scenarios/testing/random/pick.ts';
import { RAFT_PARTS } from './raft-parts.ts';
import { checkSpec } from './random-run.ts';
import { randomSpec } from '../../scenarios/testing/random/random-spec.ts';
import { listGuaranteedVariants, runWithFaults } from './fault-runs.ts';
import { sweepEdits } from '../../scenarios/testing/random/tolerated-edits.ts';
import { findQuestion, sampleOutcomes } from '../../sim-core/explore/seeds/outcome-rates.ts';
import { isSound } from '../../sim-core/lesson/tolerance.ts';
import { listAskedSpecs } from '../../scenarios/testing/stored/outcomes.ts';
import { listTrainingSpecs, startWalks, type Walks } from './walks.ts';

/** All lessons, and Raft with any combination of features. */
export const SCENARIOS = [...LESSONS, RAFT_PARTS];

/** One run in this many uses a combination of Raft features. */
const COMBINATION_ODDS = 10;
const RUNS_PER_ROUND = 50;

export function listLessons(scenarios: readonly Scenario[]): Scenario[] {
  return scenarios.filter((scenario) => scenario !== RAFT_PARTS);
}

/**
 * Draws the state machines of all variants. The regular browser tests cover only each lesson's
 * first variant.
 */
export function drawingStage(lessons: readonly Scenario[]): Stage {
  const draw = async (): Promise<TaskResult> => {
    const { path, sentence } = await findBrowser();
    if (path === null) return { wrong: sentence };
    process.stderr.write(`${sentence}\n`);
    const ids = lessons.map(({ lesson }) => lesson.id).join();
    const env = { ...process.env, LIGHTCONE_BROWSER: path, LIGHTCONE_CHARTS: ids };
    const sweep = 'e2e/panels/every-statechart.test.ts';
    const { program, args } = tool('playwright', 'test', sweep, '--timeout=0');
    // Playwright's output contains timings, so it is not part of the result.
    const { status } = spawnSync(program, args, { cwd: ROOT, env, stdio: ['ignore', 2, 2] });
    return status === 0 ? { counts: {} } : { wrong: `${sweep} failed.` };
  };
  const tasks = lessons.length > 0 ? [draw] : [];
  return createStage('charts', 'Every state machine of every variant was drawn.', tasks);
}

/** Checks the published state counts. `npm test` checks only the small ones. */
export function stateCountStage(models: readonly Model[]): Stage {
  const tasks = models.flatMap(listStateCounts).map((count) => (): TaskResult => {
    const wrong = compareWithPublished(count);
    if (wrong.length > 0) return { wrong: formatFailure(count.name, wrong) };
    return { counts: { counts: 1, states: count.states } };
  });
  return createStage(
    'states',
    'All {counts} published state counts match, with {states} states in total.',
    tasks,
  );
}

/** Runs the equivalent of `lightcone check`, one lesson per task. */
export function seedStage(lessons: readonly Scenario[], seeds: number): Stage {
  const check = (scenario: Scenario) => (): TaskResult => {
    const { lesson } = scenario;
    const checked = runJob({ job: 'check', spec: { scenario: lesson.id }, seeds }, [scenario]);
    if (!checked.ok) return { wrong: checked.error };
    const { rows } = checked.value;
    const unmet = rows.filter(({ ok }) => !ok);
    if (unmet.length === 0) return { counts: { expectations: rows.length } };
    const sentences = unmet.map((row) => `${row.variant}, ${row.claim}: ${row.sentence}`);
    return { wrong: formatFailure(`lightcone check ${lesson.id} --seeds ${seeds}`, sentences) };
  };
  const sentence = `All {expectations} expectations are met with seeds 1 to ${seeds}.`;
  return { ...createStage('seeds', sentence, lessons.map(check)), size: seeds };
}

/** Looks for a run with an outcome that a question calls impossible. */
export function answerStage(lessons: readonly Scenario[], seeds: number): Stage {
  const check = (scenario: Scenario, spec: RunSpec) => (): TaskResult => {
    const { order = [], possibilities } = findQuestion(scenario, spec) ?? {};
    const impossible = order.filter((choice) => possibilities?.[choice]?.isPossible === false);
    const range = { first: 1, last: impossible.length > 0 ? seeds : 0 };
    const found = sampleOutcomes(scenario, spec, range).find(({ right }) => {
      return right !== null && impossible.includes(right);
    });
    if (!found) return { counts: { answers: impossible.length } };
    const link = writeLink({ spec: { ...spec, seed: found.seed }, view: {} });
    return { wrong: formatFailure(link, [`Choice ${found.right} is said to be impossible.`]) };
  };
  const tasks = lessons.flatMap((one) => listAskedSpecs(one).map((spec) => check(one, spec)));
  const sentence = `None of {answers} impossible outcomes occurs with seeds 1 to ${seeds}.`;
  return { ...createStage('answers', sentence, tasks), size: seeds };
}

/** Divides the runs evenly among the fixed and correct variants. */
export function editStage(lessons: readonly Scenario[], seed: number, total: number): Stage {
  const variants = lessons.flatMap((scenario) => {
    return scenario.lesson.variants.filter(isSound).map(({ id }) => ({ scenario, id }));
  });
  const runs = Math.ceil(total / variants.length);
  const tasks = variants.map(({ scenario, id }) => (): TaskResult => {
    const { violations, ...counts } = sweepEdits(scenario, id, { runs, seed });
    if (violations.length === 0) return { counts: { ...counts, variants: 1 } };
    const byClaim = new Map(violations.toReversed().map((one) => [one.claim, one]));
    return { wrong: formatFailure(`${scenario.lesson.id}, ${id}`, [...byClaim.values()]) };
  });
  const sentence =
    'No unexplained violation in {edited} runs of {variants} variants. Some claim had to ' +
    'hold in {runs} of them, and every claim in {whole}. {pairs} of the former had two edits.';
  return { ...createStage('edits', sentence, tasks), size: total };
}

/**
 * Checks the expectations over all interleavings of each minimal model that is small enough to
 * enumerate.
 */
export function interleavingStage(lessons: readonly Scenario[]): Stage {
  const tasks = lessons.flatMap((scenario) => {
    const { lesson } = scenario;
    const variants = lesson.variants.map(({ id }) => id).filter((id) => canEnumerate(scenario, id));
    return variants.map((variant) => (): TaskResult => {
      const { orders, wrong } = checkOrders(scenario, variant);
      if (wrong.length > 0) return { wrong: formatFailure(`${lesson.id}, ${variant}`, wrong) };
      return { counts: { orders } };
    });
  });
  const sentence =
    'All {orders} interleavings of the minimal models meet the lessons’ expectations.';
  return createStage('orders', sentence, tasks);
}

export function stepperStage(scenarios: readonly Scenario[], seed: number, steps: number): Stage {
  const walk = (scenario: Scenario) => (): TaskResult => {
    const specs = listTrainingSpecs(scenario, seed);
    const checked = checkRuns(specs.map((spec) => [scenario, spec]));
    if ('wrong' in checked) return checked;
    const walks = startWalks(new Map([[scenario, specs]]), seed, steps);
    while (walks.minSteps() < steps) {
      const wrong = continueWalks(walks);
      if (wrong !== null) return { wrong };
    }
    return { counts: { charts: walks.machines, steps: walks.steps() } };
  };
  const sentence = 'The steppers agree on {steps} steps of {charts} state machines.';
  return createStage('walks', sentence, scenarios.map(walk));
}

/** Walks the next batch of steps. Returns a failure message, or null. */
export function continueWalks(walks: Walks): string | null {
  const diverged = walks.next();
  return diverged && formatFailure(`${diverged.machine}: the steppers diverge.`, diverged.parting);
}

export function randomRunStage(scenarios: readonly Scenario[], seed: number, runs: number): Stage {
  const rounds = scenarios.length > 0 ? Math.ceil(runs / RUNS_PER_ROUND) : 0;
  const tasks = Array.from({ length: rounds }, (_, round) => {
    return () =>
      runRandomRound(
        scenarios,
        seed,
        round,
        Math.min(RUNS_PER_ROUND, runs - round * RUNS_PER_ROUND),
      );
  });
  const sentence = 'No failures in {runs} random runs, with {events} events.';
  return { ...createStage('runs', sentence, tasks), size: runs };
}

export function runRandomRound(
  scenarios: readonly Scenario[],
  seed: number,
  round: number,
  runs = RUNS_PER_ROUND,
): TaskResult {
  const lessons = listLessons(scenarios);
  return checkRuns(
    Array.from({ length: runs }, (_, n) => {
      const pick = createPicker(seed, `run ${round}.${n}`);
      const isCombination = pick.below(COMBINATION_ODDS) === 0 && scenarios.includes(RAFT_PARTS);
      const scenario = isCombination || lessons.length === 0 ? RAFT_PARTS : pick(lessons);
      return [scenario, randomSpec(scenario, pick)];
    }),
  );
}

export function checkRuns(runs: readonly (readonly [Scenario, RunSpec])[]): TaskResult {
  let events = 0;
  for (const [scenario, spec] of runs) {
    const tried = checkSpec(SCENARIOS, scenario, spec);
    if (tried.wrong.length > 0) return { wrong: formatFailure(tried.link, tried.wrong) };
    events += tried.events;
  }
  return { counts: { runs: runs.length, events } };
}

/** Creates one stage for each variant with claims that must hold under all faults. */
export function faultStages(lessons: readonly Scenario[], count: number, seed: number): Stage[] {
  return lessons.flatMap((scenario) =>
    listGuaranteedVariants(scenario).map((variant) => {
      const task = (): TaskResult => {
        const { tested, broken } = runWithFaults(scenario, variant, { count, seed });
        if (broken === null) return { counts: { tested } };
        return {
          wrong: formatFailure(writeLink({ spec: broken.spec, view: {} }), broken.verdicts),
        };
      };
      const name = `${scenario.lesson.id}, ${variant.id}`;
      const runs = `${count} runs with faults, of which {tested} exercised every guarantee`;
      return { ...createStage(name, `${name}: no failures in ${runs}.`, [task]), size: count };
    }),
  );
}

/** Creates one stage for each live system, with `count` sequences within its fault model. */
export function liveStages(systems: readonly Scenario[], seed: number, count: number): Stage[] {
  return systems.map((scenario) => {
    const tasks = Array.from({ length: Math.ceil(count / RUNS_PER_ROUND) }, (_, round) => {
      const done = round * RUNS_PER_ROUND;
      const seeds = RUNS_PER_ROUND * SEEDS_PER_SEQUENCE;
      const first = (seed + round * seeds) % (MAX_SEED - seeds);
      return (): TaskResult => {
        const report = checkSequences(scenario, Math.min(RUNS_PER_ROUND, count - done), first);
        const [failure] = report.failures;
        return failure ? { wrong: formatFailure(failure.link, [failure.problem]) } : report;
      };
    });
    const { id } = scenario.lesson;
    const sentence =
      `No failures in {within} sequences of ${id} within its fault model. All {sequences} ` +
      'sequences had {actions} actions, and assumptions explain {explained} violations.';
    return { ...createStage(id, sentence, tasks), size: count };
  });
}

/** Compares the searches with seeds and with an enumeration, on `count` random protocols. */
export function protocolStage(first: number, count: number): Stage {
  const tasks = Array.from({ length: count }, (_, index) => (): TaskResult => {
    const { wrong, source, ...counts } = compareProtocol(first + index, { isGuided: true });
    if (wrong.length === 0) return { counts: { ...counts, protocols: 1 } };
    return { wrong: `${formatFailure(`Random protocol ${first + index}`, wrong)}\n${source}` };
  });
  const sentence =
    'In {protocols} random protocols, {enumerated} verdicts equal those of the enumeration, and ' +
    '{seeded} agree with seeds. {unchecked} were not checked.';
  return createStage('protocols', sentence, tasks);
}

function createStage(name: string, sentence: string, tasks: readonly Task[]): Stage {
  return { name, size: tasks.length, sentence, tasks };
}

/** Soak stages, each divided into tasks. */
import { spawnSync } from 'node:child_process';
import { SCENARIOS as LESSONS } from '../../scenarios/all.ts';
import { MODELS } from '../../scenarios/models/all.ts';
import { countsOf, differencesIn } from '../../scenarios/models/counts.ts';
import { hasFewOrders, problemsIn, tryEveryOrder } from '../../sim-core/explore/every-order.ts';
import { lessonRows, lotsOf } from '../../sim-core/explore/lesson-rows.ts';
import { tallyRuns } from '../../sim-core/explore/tally.ts';
import { writeLink } from '../../sim-core/run/link.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { findBrowser } from '../browser.ts';
import { ROOT, tool } from '../command.ts';
import { wrongWords, type Done, type Stage, type Task } from './counted.ts';
import { pickWith } from './pick.ts';
import { RAFT_PARTS } from './raft-parts.ts';
import { trySpec } from './random-run.ts';
import { randomSpec } from './random-spec.ts';
import { promising, strike } from './struck.ts';
import { specsToHear, startWalks, type Walks } from './walks.ts';

/** All lessons, and Raft with any combination of features. */
export const SCENARIOS = [...LESSONS, RAFT_PARTS];

/** Minimum number of steps per state machine, however long they take. */
export const LEAST_STEPS = 100_000;

/** One run in this many uses a combination of Raft features. */
const COMBINED = 10;
const RUNS_A_ROUND = 50;
const MOST_ORDERS = 20_000;

/**
 * Draws the state machines of all variants. The browser tests draw only those of first variants.
 */
export function chartsAreDrawn(): Stage {
  const look = async (): Promise<Done> => {
    const { path, sentence } = await findBrowser();
    if (path === null) return { wrong: sentence };
    process.stderr.write(`${sentence}\n`);
    const env = { ...process.env, LIGHTCONE_BROWSER: path, LIGHTCONE_CHARTS: 'all' };
    const sweep = 'e2e/every-chart.slow.test.ts';
    const { program, args } = tool('playwright', 'test', sweep, '--timeout=0');
    // Playwright's output contains timings, so it is not part of the result.
    const { status } = spawnSync(program, args, { cwd: ROOT, env, stdio: ['ignore', 2, 2] });
    return status === 0 ? { counts: {} } : { wrong: `${sweep} failed.` };
  };
  return stageOf('charts', 'Every state machine of every variant was drawn.', [look]);
}

/** Checks the published state counts. `npm test` checks only the small ones. */
export function countsAreMet(): Stage {
  const tasks = MODELS.flatMap(countsOf).map((count) => (): Done => {
    const wrong = differencesIn(count);
    if (wrong.length > 0) return { wrong: wrongWords(count.name, wrong) };
    return { counts: { counts: 1, states: count.states } };
  });
  return stageOf(
    'states',
    'All {counts} published state counts match, with {states} states in total.',
    tasks,
  );
}

/** Runs the equivalent of `lightcone check`, one lesson per task. */
export function expectationsHold(seeds: number): Stage {
  const check = (scenario: Scenario) => (): Done => {
    const { lesson } = scenario;
    const variants = lesson.variants.map(({ id }) => id);
    const lots = lotsOf(lesson, variants).map((lot) => {
      return { ...lot, tally: tallyRuns(scenario, lot, { first: 1, last: seeds }) };
    });
    const rows = lessonRows(lesson, lots);
    const unmet = rows.filter(({ ok }) => !ok);
    if (unmet.length === 0) return { counts: { expectations: rows.length } };
    const sentences = unmet.map((row) => `${row.variant}, ${row.claim}: ${row.sentence}`);
    return { wrong: wrongWords(`lightcone check ${lesson.id} --seeds ${seeds}`, sentences) };
  };
  const sentence = `All {expectations} expectations are met with seeds 1 to ${seeds}.`;
  return { ...stageOf('seeds', sentence, LESSONS.map(check)), size: seeds };
}

/** Checks the expectations over all interleavings of each minimal model that has few enough. */
export function ordersHold(): Stage {
  const tasks = LESSONS.flatMap((scenario) => {
    const { lesson } = scenario;
    const variants = lesson.variants.map(({ id }) => id).filter((id) => hasFewOrders(scenario, id));
    return variants.map((variant) => (): Done => {
      const tried = tryEveryOrder(scenario, variant, MOST_ORDERS);
      const wrong = problemsIn(lesson, variant, tried);
      if (wrong.length > 0) return { wrong: wrongWords(`${lesson.id}, ${variant}`, wrong) };
      return { counts: { orders: tried.orders } };
    });
  });
  const sentence =
    'All {orders} interleavings of the minimal models meet the lessons’ expectations.';
  return stageOf('orders', sentence, tasks);
}

export function steppersAgree(seed: number): Stage {
  const walk = (scenario: Scenario) => (): Done => {
    const specs = specsToHear(scenario, seed);
    const heard = tryAll(specs.map((spec) => [scenario, spec]));
    if ('wrong' in heard) return heard;
    const walks = startWalks(new Map([[scenario, specs]]), seed);
    while (walks.minSteps() < LEAST_STEPS) {
      const wrong = walkOn(walks);
      if (wrong !== null) return { wrong };
    }
    return { counts: { charts: walks.machines, steps: walks.steps() } };
  };
  const sentence = 'The steppers agree on {steps} steps of {charts} state machines.';
  return stageOf('walks', sentence, SCENARIOS.map(walk));
}

/** Walks the next batch of steps. Returns a failure message, or null. */
export function walkOn(walks: Walks): string | null {
  const parted = walks.next();
  return parted && wrongWords(`${parted.machine}: the steppers diverge.`, parted.parting);
}

export function randomRunsHold(seed: number, runs: number): Stage {
  const tasks = Array.from({ length: Math.ceil(runs / RUNS_A_ROUND) }, (_, round) => {
    return () => randomRound(seed, round, Math.min(RUNS_A_ROUND, runs - round * RUNS_A_ROUND));
  });
  const sentence = 'No failures in {runs} random runs, with {events} events.';
  return { ...stageOf('runs', sentence, tasks), size: runs };
}

export function randomRound(seed: number, round: number, runs = RUNS_A_ROUND): Done {
  return tryAll(
    Array.from({ length: runs }, (_, n) => {
      const pick = pickWith(seed, `run ${round}.${n}`);
      const scenario = pick.below(COMBINED) === 0 ? RAFT_PARTS : pick(LESSONS);
      return [scenario, randomSpec(scenario, pick)];
    }),
  );
}

export function tryAll(runs: readonly (readonly [Scenario, RunSpec])[]): Done {
  let events = 0;
  for (const [scenario, spec] of runs) {
    const tried = trySpec(SCENARIOS, scenario, spec);
    if (tried.wrong.length > 0) return { wrong: wrongWords(tried.link, tried.wrong) };
    events += tried.events;
  }
  return { counts: { runs: runs.length, events } };
}

/** Creates one stage for each variant with claims that must hold under all faults. */
export function promisesHold(lessons: readonly Scenario[], count: number, seed: number): Stage[] {
  return lessons.flatMap((scenario) =>
    promising(scenario).map((variant) => {
      const task = (): Done => {
        const { tested, broken } = strike(scenario, variant, { count, seed });
        if (broken === null) return { counts: { tested } };
        return { wrong: wrongWords(writeLink({ spec: broken.spec, view: {} }), broken.verdicts) };
      };
      const name = `${scenario.lesson.id}, ${variant.id}`;
      const runs = `${count} runs with faults, of which {tested} exercised every guarantee`;
      return { ...stageOf(name, `${name}: no failures in ${runs}.`, [task]), size: count };
    }),
  );
}

function stageOf(name: string, sentence: string, tasks: readonly Task[]): Stage {
  return { name, size: tasks.length, sentence, tasks };
}

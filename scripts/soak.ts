/**
 * Soak test (`npm run soak`). Each random run is checked against its variant's expectations,
 * written as a link, parsed and replayed. Each state machine also takes a random walk in both the
 * standard stepper and XState. Exits with 1 on the first failure, and prints how to reproduce it.
 *
 *     npm run soak -- --minutes 5 --seed 7     the same runs in the same order every time
 *     npm run soak -- --each 10000             first checks each variant's claims on 10,000 seeds
 *                                              and on all interleavings of its minimal model
 *     npm run soak -- --faults 10000 raft      only 10,000 runs with random faults per variant
 *                                              whose claims must hold under all faults;
 *                                              `raft/parts` is Raft with any mix of its features
 *     npm run soak -- --runs 100000            a fixed count: the same result on any machine
 *     npm run soak -- --only edits --runs 40000 --seed 7
 *                                              edits that the fault models tolerate
 *     npm run soak -- --only live --runs 1000  this many sequences of actions per live system
 *     npm run soak -- --only protocols --runs 100
 *                                              random protocols, against a second model checker
 *     npm run soak -- --steps 1000             this many steps per state machine, not 100,000
 *     npm run soak -- --only walks,runs        only these `STAGES`, also with a fixed count
 *     npm run soak -- locks models/two-phase   only these families, lessons and models
 *     npm run soak -- --shard 3/8 --out 3.json one shard of a fixed count, for `lightcone merge`
 *
 * The soak first draws every state machine of every variant in a browser. It then counts the states
 * of every model that has a published state count.
 */
import { spawnSync } from 'node:child_process';
import { commandResult, inputError, type CommandResult } from '../cli/terminal/command-result.ts';
import { writeShard } from '../cli/shards/shard-file.ts';
import {
  addCounts,
  describeSeed,
  reportSoak,
  describeStage,
  type Counts,
} from '../cli/shards/soak-result.ts';
import { parseSoakOptions, type SoakOptions, type StageName } from './soak/options.ts';
import {
  toPlannedStage,
  runStages,
  type TaskResult,
  type Stage,
  type ProgressListener,
} from './soak/tasks.ts';
import * as stages from './soak/stages.ts';
import { SCENARIOS } from './soak/stages.ts';
import { listTrainingSpecs, startWalks } from './soak/walks.ts';

const PROGRESS_SECONDS = 10;
/** In a timed soak, the default of five minutes gives 40,000 runs with tolerated edits. */
const EDITED_RUNS_PER_MINUTE = 8000;
const ONE_MACHINE = { part: 1, of: 1 };

const { out, errors, exit } = await runSoak(process.argv.slice(2));
if (out !== '') print(out);
for (const message of errors) process.stderr.write(`${message}\n`);
process.exitCode = exit;

async function runSoak(args: readonly string[]): Promise<CommandResult> {
  const read = parseSoakOptions(args, SCENARIOS, Date.now());
  if (!read.ok) return inputError(read.error);
  const options = read.value;
  if (options.minutes !== null) return runTimed(options, options.minutes);
  const { scope, faultRuns, seed } = options;
  const plannedStages =
    faultRuns > 0
      ? stages.faultStages(scope.scenarios, faultRuns, seed)
      : options.stages.flatMap((name) => planStage(name, options));
  if (plannedStages.length > 0) return runCounted(plannedStages, options);
  const reason =
    faultRuns > 0
      ? 'No variant of these lessons has a claim that must hold under all faults.'
      : 'These stages have nothing to check in these lessons or models.';
  return commandResult(reason, 1);
}

/** Returns no stage if the named lessons and models leave it nothing to do. */
function planStage(name: StageName, { scope, seed, each, runs, steps }: SoakOptions): Stage[] {
  const { names, scenarios, models, live } = scope;
  const lessons = stages.listLessons(scenarios);
  const planned = {
    charts: () => stages.drawingStage(lessons),
    states: () => stages.stateCountStage(models),
    seeds: () => stages.seedStage(lessons, each),
    answers: () => stages.answerStage(lessons, each),
    edits: () => stages.editStage(lessons, seed, runs),
    orders: () => stages.interleavingStage(lessons),
    walks: () => stages.stepperStage(scenarios, seed, steps),
    runs: () => stages.randomRunStage(scenarios, seed, runs),
    live: () => stages.liveStages(live, seed, runs),
    protocols: () => stages.protocolStage(seed, runs),
  }[name]();
  if (names.length === 0) return [planned].flat();
  // The sentence is part of a shard's plan, so `merge` rejects shards with different names.
  return [planned].flat().flatMap((stage) => {
    const sentence = `${names.toSorted().join(', ')}: ${stage.sentence}`;
    return stage.tasks.length > 0 ? [{ ...stage, sentence }] : [];
  });
}

async function runCounted(
  plannedStages: readonly Stage[],
  { seed, sharding, isJson }: SoakOptions,
): Promise<CommandResult> {
  const plan = { seed, stages: plannedStages.map(toPlannedStage) };
  if (sharding === null && !isJson) {
    print(describeSeed(plan));
    return runAndPrint(plannedStages);
  }
  const found = await runStages(plannedStages, sharding?.shard ?? ONE_MACHINE, createProgress());
  if (sharding === null) return reportSoak(plan, [found], isJson);
  return writeShard(sharding, { command: 'soak', asked: plan, found });
}

/** Prints each stage's result as soon as it passes. Returns the first failure, if any. */
async function runAndPrint(plannedStages: readonly Stage[]): Promise<CommandResult> {
  const onStage = (stage: Stage, counts: Counts) => print(describeStage(stage, counts));
  const { wrong } = await runStages(plannedStages, ONE_MACHINE, { ...createProgress(), onStage });
  return wrong === null ? commandResult('') : commandResult(wrong.text, 1);
}

/** Prints progress on stderr, because it is not part of the result. */
function createProgress(): ProgressListener {
  let lastPrinted = performance.now();
  return {
    onTask({ name, tasks }, index) {
      if (performance.now() - lastPrinted < 1000 * PROGRESS_SECONDS) return;
      lastPrinted = performance.now();
      process.stderr.write(`${name}: task ${index + 1} of ${tasks.length}\n`);
    },
    onStage: () => undefined,
  };
}

async function runTimed(options: SoakOptions, minutes: number): Promise<CommandResult> {
  for (const name of options.stages.filter((one) => one !== 'walks' && one !== 'runs')) {
    const runs = Math.ceil(minutes * EDITED_RUNS_PER_MINUTE);
    const planned = planStage(name, { ...options, runs });
    if (planned.length === 0) continue;
    const result = name === 'seeds' ? runCheck(options) : await runAndPrint(planned);
    if (result.exit !== 0) return result;
  }
  if (options.scope.scenarios.length === 0) return commandResult('');
  return runWalksAndRuns(options, minutes);
}

/** Runs `lightcone check`, which uses all cores and prints its own table. */
function runCheck({ scope, each }: SoakOptions): CommandResult {
  const ids = stages.listLessons(scope.scenarios).map(({ lesson }) => lesson.id);
  const args = ['lightcone.js', 'check', ...ids, '--seeds', String(each)];
  return commandResult(
    '',
    spawnSync(process.execPath, args, { stdio: 'inherit' }).status === 0 ? 0 : 1,
  );
}

/**
 * Alternates walks and runs until the time is up and every state machine has taken enough steps.
 */
function runWalksAndRuns(
  { scope: { scenarios }, seed, steps }: SoakOptions,
  minutes: number,
): CommandResult {
  const started = performance.now();
  const elapsed = () => (performance.now() - started) / 1000;
  const specsByScenario = new Map(
    scenarios.map((scenario) => [scenario, listTrainingSpecs(scenario, seed)]),
  );
  const first = stages.checkRuns(
    [...specsByScenario].flatMap(([scenario, specs]) =>
      specs.map((spec) => [scenario, spec] as const),
    ),
  );
  if ('wrong' in first) return commandResult(first.wrong, 1);
  let { counts } = first;
  const walks = startWalks(specsByScenario, seed, steps);
  print(
    `seed ${seed}, ${minutes} min, ${scenarios.length} scenarios, ${walks.machines} state machines`,
  );
  const formatTotals = () =>
    `${counts['runs']} runs, ${counts['events']} events; ${walks.machines} machines, ` +
    `${walks.minSteps()}+ steps each`;
  for (let round = 0, lastPrinted = 0; ; round++) {
    const isLate = elapsed() >= 60 * minutes;
    if (isLate && walks.minSteps() >= steps) break;
    const divergence = walks.minSteps() < steps ? stages.continueWalks(walks) : null;
    if (divergence !== null) return commandResult(divergence, 1);
    const done: TaskResult = isLate
      ? { counts: {} }
      : stages.runRandomRound(scenarios, seed, round);
    if ('wrong' in done) return commandResult(done.wrong, 1);
    counts = addCounts(counts, done.counts);
    if (elapsed() - lastPrinted < PROGRESS_SECONDS) continue;
    lastPrinted = elapsed();
    print(`${Math.round(lastPrinted).toString().padStart(5)} s  ${formatTotals()}`);
  }
  const seconds = Math.round(elapsed());
  return commandResult(`Passed after ${seconds} s: ${formatTotals()}, ${walks.steps()} in total.`);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

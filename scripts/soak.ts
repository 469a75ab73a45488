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
 *     npm run soak -- --only walks,runs        only these `STAGES`, also with a fixed count
 *     npm run soak -- --shard 3/8 --out 3.json one shard of a fixed count, for `lightcone merge`
 *
 * The soak first draws every state machine of every variant in a browser. It then counts the states
 * of every model that has a published state count.
 */
import { spawnSync } from 'node:child_process';
import { answer, refusal, type Answer } from '../cli/answer.ts';
import { shardAnswer } from '../cli/shard-file.ts';
import { addCounts, seedWords, soakAnswer, stageWords, type Counts } from '../cli/soak-answer.ts';
import { readAsked, type Asked, type StageName } from './soak/asked.ts';
import { planned, workThrough, type Done, type Stage, type Watcher } from './soak/counted.ts';
import * as stages from './soak/stages.ts';
import { LEAST_STEPS, SCENARIOS } from './soak/stages.ts';
import { specsToHear, startWalks } from './soak/walks.ts';

const SECONDS_BETWEEN_WORDS = 10;
const ONE_MACHINE = { part: 1, of: 1 };

const { out, errors, exit } = await answerTo(process.argv.slice(2));
if (out !== '') say(out);
for (const sentence of errors) process.stderr.write(`${sentence}\n`);
process.exitCode = exit;

async function answerTo(args: readonly string[]): Promise<Answer> {
  const read = readAsked(args, SCENARIOS, Date.now());
  if (!read.ok) return refusal(read.error);
  const asked = read.value;
  if (asked.minutes !== null) return timed(asked, asked.minutes);
  const { lessons, faultRuns, seed } = asked;
  const all =
    faultRuns > 0
      ? stages.promisesHold(lessons, faultRuns, seed)
      : asked.stages.map((name) => stageNamed(name, asked));
  if (all.length > 0) return counted(all, asked);
  return answer('No variant of these lessons has a claim that must hold under all faults.', 1);
}

function stageNamed(name: StageName, { seed, each, runs }: Asked): Stage {
  return {
    charts: stages.chartsAreDrawn,
    states: stages.countsAreMet,
    seeds: () => stages.expectationsHold(each),
    orders: stages.ordersHold,
    walks: () => stages.steppersAgree(seed),
    runs: () => stages.randomRunsHold(seed, runs),
  }[name]();
}

async function counted(all: readonly Stage[], { seed, sharding, isJson }: Asked): Promise<Answer> {
  const plan = { seed, stages: all.map(planned) };
  if (sharding === null && !isJson) {
    say(seedWords(plan));
    return aloud(all);
  }
  const found = await workThrough(all, sharding?.shard ?? ONE_MACHINE, progress());
  if (sharding === null) return soakAnswer(plan, [found], isJson);
  return shardAnswer(sharding, { command: 'soak', asked: plan, found });
}

/** Prints each stage's result as soon as it passes. Returns the first failure, if any. */
async function aloud(all: readonly Stage[]): Promise<Answer> {
  const onStage = (stage: Stage, counts: Counts) => say(stageWords(stage, counts));
  const { wrong } = await workThrough(all, ONE_MACHINE, { ...progress(), onStage });
  return wrong === null ? answer('') : answer(wrong.text, 1);
}

/** Prints progress on stderr, because it is not part of the result. */
function progress(): Watcher {
  let spoke = performance.now();
  return {
    onTask({ name, tasks }, place) {
      if (performance.now() - spoke < 1000 * SECONDS_BETWEEN_WORDS) return;
      spoke = performance.now();
      process.stderr.write(`${name}: task ${place + 1} of ${tasks.length}\n`);
    },
    onStage: () => undefined,
  };
}

async function timed(asked: Asked, minutes: number): Promise<Answer> {
  for (const name of asked.stages.filter((one) => one !== 'walks' && one !== 'runs')) {
    const said = name === 'seeds' ? checked(asked.each) : await aloud([stageNamed(name, asked)]);
    if (said.exit !== 0) return said;
  }
  return walksAndRuns(asked.seed, minutes);
}

/** Runs `lightcone check`, which uses all cores and prints its own table. */
function checked(seeds: number): Answer {
  const args = ['--import', 'tsx', 'cli/main.ts', 'check', '--seeds', String(seeds)];
  return answer('', spawnSync(process.execPath, args, { stdio: 'inherit' }).status === 0 ? 0 : 1);
}

/**
 * Alternates walks and runs until the time is up and every state machine has taken enough steps.
 */
function walksAndRuns(seed: number, minutes: number): Answer {
  const started = performance.now();
  const secondsSo = () => (performance.now() - started) / 1000;
  const heard = new Map(SCENARIOS.map((scenario) => [scenario, specsToHear(scenario, seed)]));
  const first = stages.tryAll(
    [...heard].flatMap(([scenario, specs]) => specs.map((spec) => [scenario, spec] as const)),
  );
  if ('wrong' in first) return answer(first.wrong, 1);
  let { counts } = first;
  const walks = startWalks(heard, seed);
  say(
    `seed ${seed}, ${minutes} min, ${SCENARIOS.length} scenarios, ${walks.machines} state machines`,
  );
  const soFar = () =>
    `${counts['runs']} runs, ${counts['events']} events; ${walks.machines} machines, ` +
    `${walks.minSteps()}+ steps each`;
  for (let round = 0, spoke = 0; ; round++) {
    const isLate = secondsSo() >= 60 * minutes;
    if (isLate && walks.minSteps() >= LEAST_STEPS) break;
    const parted = walks.minSteps() < LEAST_STEPS ? stages.walkOn(walks) : null;
    if (parted !== null) return answer(parted, 1);
    const done: Done = isLate ? { counts: {} } : stages.randomRound(seed, round);
    if ('wrong' in done) return answer(done.wrong, 1);
    counts = addCounts(counts, done.counts);
    if (secondsSo() - spoke < SECONDS_BETWEEN_WORDS) continue;
    spoke = secondsSo();
    say(`${Math.round(spoke).toString().padStart(5)} s  ${soFar()}`);
  }
  const seconds = Math.round(secondsSo());
  return answer(`Passed after ${seconds} s: ${soFar()}, ${walks.steps()} in total.`);
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}

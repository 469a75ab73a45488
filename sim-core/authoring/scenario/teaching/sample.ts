/** Seeded runs of a build, with the outcomes of its question, up to a limit on their cost. */
import { sum } from '../../../base/lists.ts';
import { NO_ERRORS } from '../../../conventions/no-errors.ts';
import { ok, ProblemError, type Result } from '../../../base/result.ts';
import { standardStepper } from '../../../kernel/parts/stepper.ts';
import { isBugHidden } from '../../../lesson/bug.ts';
import type { Lesson } from '../../../lesson/lesson.ts';
import { recordRunHistory, type RunHistory } from '../../../lesson/run-history.ts';
import type { Cluster } from '../../../lesson/scenario.ts';
import { runCluster, type RunOptions, type RunResult } from '../../../run/run.ts';
import type { RunSpec } from '../../../spec/spec.ts';
import type { Build } from '../../program/program.ts';
import { createCluster } from '../cluster/cluster.ts';
import { getQuestion, listViolated, matchOutcomes, type Match } from './outcomes.ts';
import { findStop } from './question.ts';

export interface SampledRun {
  readonly result: RunResult;
  /** Null if the run is too long for a question. */
  readonly history: RunHistory | null;
  readonly matches: Result<readonly Match[]>;
}

export interface SampleLimits {
  readonly runs: number;
  /** The total of `priceRun`. */
  readonly events: number;
}

/** The cost of a condition, by what it reads. */
const PRICES = { states: 5, history: 20 };
const FOR_FIRST_SEED: SampleLimits = { runs: 200, events: 8000 };

export const BARE_SPEC: RunSpec = {
  scenario: '',
  variant: '',
  parameters: {},
  seed: 1,
  interventions: [],
};

export function playRun(
  build: Build,
  cluster: Cluster,
  spec: RunSpec,
  options: Pick<RunOptions, 'stepper' | 'rng'> = {},
): SampledRun {
  const recorder = recordRunHistory();
  const result = runCluster(cluster, spec, { ...options, recorder, skipFingerprint: true });
  const history = recorder.played({ ...result, variant: '', parameters: {} });
  return { result, history, matches: history ? matchOutcomes(build, history) : ok([]) };
}

/** Runs the seed `first`, and then the others from 1. */
export function* sampleRuns(
  build: Build,
  first: number,
  limits: SampleLimits,
  cluster = createCluster(build, null),
): Generator<SampledRun, void> {
  const stepper = standardStepper();
  const seeds = new Set([first, ...Array.from({ length: limits.runs }, (_, index) => index + 1)]);
  let events = 0;
  for (const seed of [...seeds].slice(0, limits.runs)) {
    const run = playRun(build, cluster, { ...BARE_SPEC, seed }, { stepper });
    yield run;
    events += priceRun(build, run);
    if (events >= limits.events) return;
  }
}

/** Returns the cluster with only the claims that the outcomes name, which makes a run cheaper. */
export function createOutcomeCluster(build: Build): Cluster {
  const cluster = createCluster(build, null);
  const named = getQuestion(build).outcomes.flatMap((one) => listViolated(build.declaration, one));
  return { ...cluster, claims: cluster.claims.filter(({ name }) => named.includes(name)) };
}

/** Returns a run's cost in events. Code that reads the history costs most in a sandbox. */
export function priceRun({ declaration }: Build, { result }: SampledRun): number {
  const conditions = declaration.question?.outcomes.filter((one) => one.hasCondition) ?? [];
  const readers = declaration.claims
    .filter(({ usesHistory, kind }) => usesHistory && kind !== 'atEnd')
    .filter(({ id }) => result.verdicts.some(({ claim }) => claim === id));
  const prices = conditions.map(({ usesHistory }) => PRICES[usesHistory ? 'history' : 'states']);
  return result.events * (1 + readers.length) + sum(prices);
}

export function hasOutcome({ matches }: SampledRun, outcome: number): boolean {
  return matches.ok && matches.value.some((one) => one.outcome === outcome);
}

/** True if a student gets the question in this run. */
function isAsked(build: Build, { history, matches }: SampledRun): boolean {
  return history !== null && matches.ok && matches.value.length > 0 && !!findStop(build, history);
}

/**
 * Returns the first seed whose run has the question and shows the bug, or else the first with the
 * question. Throws if the condition of an outcome has an error.
 * @param build that of the lesson's first variant
 */
export function chooseSeed(lesson: Lesson, build: Build, given: number | undefined): number {
  const [variant] = lesson.variants;
  const limits = given === undefined ? FOR_FIRST_SEED : { ...FOR_FIRST_SEED, runs: 1 };
  let fallback = given;
  for (const run of sampleRuns(build, given ?? 1, limits)) {
    const { spec, verdicts } = run.result;
    // Each run of faulty code may cost the sandbox's whole limit, and its verdict has the error.
    if (verdicts.some((one) => one.claim === NO_ERRORS && one.outcome === 'violated')) break;
    if (!run.matches.ok) throw new ProblemError(run.matches.error, run.matches);
    if (build.declaration.question && !isAsked(build, run)) continue;
    if (!variant || !isBugHidden(lesson, variant, verdicts)) return spec.seed;
    fallback ??= spec.seed;
  }
  return fallback ?? 1;
}

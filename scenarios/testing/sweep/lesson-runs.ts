/**
 * A lesson's clusters and seeded runs. Each is computed on first use and then shared, so a check
 * gets the same results whether it runs alone or after the others.
 */
import { SEEDS as FINGERPRINT_SEEDS } from '../stored/variant-runs.ts';
import {
  listAskedSpecs,
  listSampleSeeds,
  STORED_SEEDS,
  type PosedRun,
} from '../stored/outcomes.ts';
import { canonical, type LooseJson } from '../../../sim-core/base/json.ts';
import { tallyResults, type Tally } from '../../../sim-core/explore/seeds/tally.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { poseQuestion } from '../../../sim-core/lesson/question.ts';
import { recordRunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import {
  buildCluster,
  getParameters,
  runCluster,
  type RunResult,
} from '../../../sim-core/run/run.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';

/** The sample of a prediction question, which is not stored. */
export const PREDICTION_SEEDS = { first: 200, others: 100 } as const;

/** The sample of a lesson that is not deep. Its fingerprints need these runs anyway. */
export const FEW_SEEDS = FINGERPRINT_SEEDS;

export function createSpec({ lesson }: Scenario, variant: string, seed = 1): RunSpec {
  return { scenario: lesson.id, variant, parameters: {}, seed, interventions: [] };
}

export class LessonRuns {
  /** The scenario, changed to build each cluster once. A build costs as much as several runs. */
  readonly scenario: Scenario;
  private readonly cache = new Map<string, unknown>();

  constructor(original: Scenario) {
    const { build, minimalModel } = original;
    this.scenario = {
      ...original,
      build: (...args) => this.memoize(['build', args], () => build(...args)),
      ...(minimalModel && {
        minimalModel: (...args) =>
          this.memoize(['minimalModel', args], () => minimalModel(...args)),
      }),
    };
  }

  /** Returns a function that gives the run of any seed. */
  getRunner(variant: string, parameters: RunSpec['parameters'] = {}): SharedRunner {
    const spec = { ...createSpec(this.scenario, variant), parameters };
    return this.memoize(['runner', variant, parameters], () => createRunner(this.scenario, spec));
  }

  /** Tallies seeds 1 to `last`, with default parameters. */
  tally(variant: string, last: number): Tally {
    return this.memoize(['tally', variant, last], () =>
      tallyResults(this.scenario, this.getRunner(variant), { first: 1, last }),
    );
  }

  clear(): void {
    this.cache.clear();
  }

  private memoize<T>(key: LooseJson, compute: () => T): T {
    const text = canonical(key);
    if (!this.cache.has(text)) this.cache.set(text, compute());
    // The first item of a key determines the type of its value.
    return this.cache.get(text) as T;
  }
}

/** Returns the size of the question's sample of these runs, or 0 if it asks about other runs. */
export function getSampleSize(scenario: Scenario, { variant, parameters }: RunSpec): number {
  const { question } = scenario;
  const index = listAskedSpecs(scenario).findIndex((asked) => {
    return asked.variant === variant && canonical(asked.parameters) === canonical(parameters);
  });
  if (!question || index < 0) return 0;
  return (question.sampled ? STORED_SEEDS : PREDICTION_SEEDS)[index === 0 ? 'first' : 'others'];
}

/** A run has a fingerprint if that is stored, and a question if it is in the question's sample. */
type SharedRunner = (seed: number) => RunResult & PosedRun;

function createRunner(scenario: Scenario, spec: RunSpec): SharedRunner {
  const { question, family } = scenario;
  const cluster = buildCluster(scenario, spec);
  const stepper = standardStepper();
  const parameters = getParameters(scenario, spec);
  const size = getSampleSize(scenario, spec);
  const sample = new Set(listSampleSeeds(scenario, size));
  const simulate: SharedRunner = (seed) => {
    const recorder = seed <= size || sample.has(seed) ? recordRunHistory() : null;
    const result = runCluster(
      cluster,
      { ...spec, seed },
      {
        stepper,
        skipFingerprint: seed > FINGERPRINT_SEEDS,
        // `npm run update` gives a question the messages' texts, so reading one fails the sweep.
        skipPayloadText: seed > FINGERPRINT_SEEDS,
        skipsUnreadEvents: family?.declaresEvents ?? false,
        ...(recorder ? { recorder } : { outcomesOnly: true }),
      },
    );
    const { verdicts, measured } = result;
    const history = recorder?.played({ variant: spec.variant, parameters, verdicts, measured });
    return { ...result, posed: question && history ? poseQuestion(question, history) : null };
  };
  const results: ReturnType<SharedRunner>[] = [];
  return (seed) => (results[seed] ??= simulate(seed));
}

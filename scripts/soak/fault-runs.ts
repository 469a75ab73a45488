/**
 * Runs with random faults, which check one variant's guarantees. Variants that have no guarantees,
 * or that empty a disk, are skipped.
 */
import type { Verdict } from '../../sim-core/checkers/claims/claim.ts';
import { standardStepper } from '../../sim-core/kernel/parts/stepper.ts';
import { checkInterventions } from '../../sim-core/run/check-script.ts';
import type { Lesson, Variant } from '../../sim-core/lesson/lesson.ts';
import { buildCluster, runCluster, type RunResult } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { createPicker, type Picker } from '../../scenarios/testing/random/pick.ts';
import { findBrokenGuarantees, emptiesDisks, listGuarantees } from './guarantees.ts';
import { randomFaults } from '../../scenarios/testing/random/random-faults.ts';
import { randomPlainSpec, scanRun } from '../../scenarios/testing/random/random-spec.ts';

export interface FaultRunReport {
  readonly scenario: string;
  readonly variant: string;
  readonly runs: number;
  /** Number of runs that exercised every guarantee. */
  readonly tested: number;
  /** The first run that violated a guarantee. */
  readonly broken: { readonly spec: RunSpec; readonly verdicts: readonly Verdict[] } | null;
}

export function listGuaranteedVariants(scenario: Scenario): readonly Variant[] {
  return scenario.lesson.variants.filter((one) => hasGuarantees(scenario, one));
}

function hasGuarantees(scenario: Scenario, variant: Variant): boolean {
  if (listGuarantees(scenario.lesson, variant).length === 0) return false;
  return !emptiesDisks(buildCluster(scenario, { variant: variant.id, parameters: {} }).script);
}

interface FaultRunOptions {
  readonly count: number;
  readonly seed: number;
}

export function runWithFaults(
  scenario: Scenario,
  variant: Variant,
  { count, seed }: FaultRunOptions,
): FaultRunReport {
  const lesson: Lesson = { ...scenario.lesson, variants: [variant] };
  const guaranteed = listGuarantees(lesson, variant);
  const isTested = ({ claim, premises }: Verdict) => premises > 0 || !guaranteed.includes(claim);
  const report = { scenario: lesson.id, variant: variant.id, runs: 0, tested: 0, broken: null };
  for (let n = 0; ; n++) {
    const pick = createPicker(seed, `struck ${lesson.id} ${variant.id} ${n}`);
    for (const { spec, verdicts } of runBatch(scenario, randomPlainSpec(lesson, pick), pick)) {
      report.runs++;
      if (verdicts.every(isTested)) report.tested++;
      const broken = findBrokenGuarantees(lesson, spec, [], verdicts);
      if (broken.length > 0) return { ...report, broken: { spec, verdicts: broken } };
      if (report.runs === count) return report;
    }
  }
}

/** Runs per set of parameters. Building the state machines costs as much as a few runs. */
const BATCH = 25;

/**
 * Yields a batch of runs, each with its own seed and faults. Throws if the spec throws even without
 * faults.
 */
function* runBatch(scenario: Scenario, baseSpec: RunSpec, pick: Picker): Generator<RunResult> {
  const cluster = buildCluster(scenario, baseSpec);
  const options = { stepper: standardStepper(), skipFingerprint: true };
  const contents = scanRun(scenario, baseSpec);
  if (contents === null) throw new Error(`This run throws: ${JSON.stringify(baseSpec)}`);
  for (let n = 0; n < BATCH; n++) {
    const interventions = randomFaults(contents, pick);
    if (interventions.length === 0 || emptiesDisks(interventions)) continue;
    if (!checkInterventions(interventions, cluster.nodes, cluster.script).ok) continue;
    yield runCluster(cluster, { ...baseSpec, seed: pick.below(2 ** 32), interventions }, options);
  }
}

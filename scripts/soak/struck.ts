/**
 * Runs with random faults, which check one variant's guarantees. Variants that have no guarantees,
 * or that empty a disk, are skipped.
 */
import type { Verdict } from '../../sim-core/checkers/claim.ts';
import { standardStepper } from '../../sim-core/kernel/stepper.ts';
import { checkInterventions } from '../../sim-core/run/check-script.ts';
import type { Lesson, Variant } from '../../sim-core/run/lesson.ts';
import { builtOf, runBuilt, type RunResult } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { pickWith, type Pick } from './pick.ts';
import { brokenPromises, emptiesDisks, promisedWhateverHappens } from './promises.ts';
import { randomFaults } from './random-faults.ts';
import { calmSpec, hear } from './random-spec.ts';

export interface Struck {
  readonly scenario: string;
  readonly variant: string;
  readonly runs: number;
  /** Number of runs that exercised every guarantee. */
  readonly tested: number;
  /** The first run that violated a guarantee. */
  readonly broken: { readonly spec: RunSpec; readonly verdicts: readonly Verdict[] } | null;
}

export function promising(scenario: Scenario): readonly Variant[] {
  return scenario.lesson.variants.filter((one) => isAsked(scenario, one));
}

function isAsked(scenario: Scenario, variant: Variant): boolean {
  if (promisedWhateverHappens(scenario.lesson, variant).length === 0) return false;
  return !emptiesDisks(builtOf(scenario, { variant: variant.id, parameters: {} }).script);
}

interface Luck {
  readonly count: number;
  readonly seed: number;
}

export function strike(scenario: Scenario, variant: Variant, { count, seed }: Luck): Struck {
  const lesson: Lesson = { ...scenario.lesson, variants: [variant] };
  const promised = promisedWhateverHappens(lesson, variant);
  const isTested = ({ claim, premises }: Verdict) => premises > 0 || !promised.includes(claim);
  const struck = { scenario: lesson.id, variant: variant.id, runs: 0, tested: 0, broken: null };
  for (let n = 0; ; n++) {
    const pick = pickWith(seed, `struck ${lesson.id} ${variant.id} ${n}`);
    for (const { spec, verdicts } of batch(scenario, calmSpec(lesson, pick), pick)) {
      struck.runs++;
      if (verdicts.every(isTested)) struck.tested++;
      const broken = brokenPromises(lesson, spec, [], verdicts);
      if (broken.length > 0) return { ...struck, broken: { spec, verdicts: broken } };
      if (struck.runs === count) return struck;
    }
  }
}

/** Runs per set of parameters. Building the state machines costs as much as a few runs. */
const BATCH = 25;

/** Yields runs with their own seeds and faults. Throws if the run without faults throws. */
function* batch(scenario: Scenario, calm: RunSpec, pick: Pick): Generator<RunResult> {
  const built = builtOf(scenario, calm);
  const how = { stepper: standardStepper(), skipFingerprint: true };
  const heard = hear(scenario, calm);
  if (heard === null) throw new Error(`This run throws: ${JSON.stringify(calm)}`);
  for (let n = 0; n < BATCH; n++) {
    const interventions = randomFaults(heard, pick);
    if (interventions.length === 0 || emptiesDisks(interventions)) continue;
    if (!checkInterventions(interventions, built.nodes, built.script).ok) continue;
    yield runBuilt(built, { ...calm, seed: pick.below(2 ** 32), interventions }, how);
  }
}

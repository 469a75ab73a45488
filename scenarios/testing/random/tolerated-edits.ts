/**
 * The sweep of tolerated edits. A variant gets one random edit, and then a second one that targets
 * the edited run. Every claim whose assumptions the edits respect must hold.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import { START } from '../../../sim-core/base/time.ts';
import type { Verdict } from '../../../sim-core/checkers/claim.ts';
import { combineRecorders } from '../../../sim-core/kernel/recorder.ts';
import { standardStepper } from '../../../sim-core/kernel/stepper.ts';
import { checkInterventions } from '../../../sim-core/lesson/check-script.ts';
import { describeIntervention } from '../../../sim-core/lesson/describe-fault.ts';
import type { Cluster, Scenario } from '../../../sim-core/lesson/scenario.ts';
import {
  findTolerance,
  RUN_IS_BOUNDED,
  type Tolerance,
} from '../../../sim-core/lesson/tolerance.ts';
import { findBreaches } from '../../../sim-core/run/assumptions/breaches.ts';
import { listUserFaults, recordFaults } from '../../../sim-core/run/assumptions/user-faults.ts';
import type { FaultLog, UserFault } from '../../../sim-core/run/assumptions/user-faults.ts';
import { buildCluster, runCluster, type RunResult } from '../../../sim-core/run/run.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { createPicker, type Picker } from './pick.ts';
import { drawEdit } from './random-edit.ts';
import type { RunContents } from './random-faults.ts';
import { recordContents } from './random-spec.ts';

export interface EditSweep {
  /** Runs in which every edit took effect, and at least one claim had to hold. */
  readonly runs: number;
  readonly pairs: number;
  /** The runs in which every claim had to hold, those about progress too. */
  readonly whole: number;
  readonly violations: readonly Violation[];
}

interface Violation extends Pick<Verdict, 'claim' | 'sentence'> {
  readonly edits: string;
  readonly link: string;
}

interface ObservedRun {
  readonly result: RunResult;
  readonly contents: RunContents;
  readonly log: FaultLog;
}

const EDITS_PER_SEED = 8;
const MAX_SEEDS_PER_RUN = 20;
/** A run that never ends is cut off sooner than on the page. */
const MAX_EVENTS = 100_000;

export function sweepEdits(
  scenario: Scenario,
  variant: string,
  { runs, seed }: { readonly runs: number; readonly seed: number },
): EditSweep {
  const { id, seed: usual } = scenario.lesson;
  const tolerance = findTolerance(scenario, variant);
  assert(tolerance !== null, `${id}, ${variant} has a fault model`);
  const plain = { scenario: id, variant, parameters: {}, interventions: [] };
  const cluster = buildCluster(scenario, plain);
  const observe = createObserver(cluster, scenario.family?.declaresEvents ?? false);
  const pick = createPicker(seed, `edits ${id} ${variant}`);
  const claimCount = listGuaranteed(tolerance, []).length;
  const counts = { runs: 0, pairs: 0, whole: 0 };
  const violations: Violation[] = [];
  const addEdit = (before: ObservedRun): ObservedRun | null => {
    const spec = counts.runs < runs && drawTolerated(before, cluster, tolerance, pick);
    const after = spec && observe(spec);
    if (!after) return null;
    const faults = listUserFaults(after.result, after.log);
    const claims = listGuaranteed(tolerance, faults);
    const found = listViolations(after.result, claims);
    violations.push(...found);
    const isPair = before.result.spec.interventions.length > 0;
    if (faults.length < (isPair ? 2 : 1) || claims.length === 0) return null;
    counts.runs++;
    if (isPair) counts.pairs++;
    if (claims.length === claimCount) counts.whole++;
    return found.length === 0 ? after : null;
  };
  for (let round = 0; counts.runs < runs; round++) {
    assert(round < MAX_SEEDS_PER_RUN * runs, `${id}, ${variant} tolerates some edit`);
    const base = observe({ ...plain, seed: round % 2 === 0 ? usual : pick.below(1_000_000) });
    for (let n = 0; n < EDITS_PER_SEED; n++) {
      const single = addEdit(base);
      if (single) addEdit(single);
    }
  }
  return { ...counts, violations };
}

function createObserver(
  cluster: Cluster,
  skipsUnreadEvents: boolean,
): (spec: RunSpec) => ObservedRun {
  const bounded = { ...cluster, bounds: { events: MAX_EVENTS, ...cluster.bounds } };
  const options = { stepper: standardStepper(), skipFingerprint: true, skipsUnreadEvents };
  return (spec) => {
    const [log, contents] = [recordFaults(), recordContents()];
    const recorder = combineRecorders([log, contents]);
    try {
      const result = runCluster(bounded, spec, { ...options, recorder });
      return { result, log, contents: contents.finish(result.ends) };
    } catch (cause) {
      throw new Error(`${writeLink({ spec, view: {} })} throws ${String(cause)}`, { cause });
    }
  };
}

/** Adds an edit to a run's spec. Returns null if that is invalid, or voids every guarantee. */
function drawTolerated(
  { result, contents, log }: ObservedRun,
  { nodes, script }: Cluster,
  tolerance: Tolerance,
  pick: Picker,
): RunSpec | null {
  const interventions = [...result.spec.interventions, ...drawEdit(contents, pick)];
  if (!checkInterventions(interventions, nodes, script).ok) return null;
  const spec = { ...result.spec, interventions };
  const planned = listUserFaults({ spec, notApplied: [], ends: START }, { ...log, faults: [] });
  return listGuaranteed(tolerance, planned).length > 0 ? spec : null;
}

/** A run must also end, but that alone is no guarantee. */
function listGuaranteed(tolerance: Tolerance, faults: readonly UserFault[]): string[] {
  const isGuaranteed = (claim: string) => findBreaches(tolerance, claim, faults).length === 0;
  const claims = Object.values(tolerance.claims).flat().filter(isGuaranteed);
  return claims.length > 0 && isGuaranteed(RUN_IS_BOUNDED) ? [...claims, RUN_IS_BOUNDED] : claims;
}

function listViolations({ spec, verdicts }: RunResult, claims: readonly string[]): Violation[] {
  return verdicts
    .filter(({ claim, outcome }) => outcome === 'violated' && claims.includes(claim))
    .map(({ claim, sentence }) => {
      const edits = spec.interventions.map((one) => describeIntervention(one)).join('; ');
      return { claim, sentence, edits, link: writeLink({ spec, view: {} }) };
    });
}

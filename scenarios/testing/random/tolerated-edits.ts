/**
 * The sweep of tolerated edits. A variant gets one random edit, and then a second one that targets
 * the edited run. A diagnosis must explain every violation by an assumption that the run broke.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import { combineRecorders } from '../../../sim-core/kernel/events/recorder.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { describeIntervention } from '../../../sim-core/lesson/words/describe-fault.ts';
import type { Cluster, Scenario } from '../../../sim-core/lesson/scenario.ts';
import { findTolerance, type Tolerance } from '../../../sim-core/lesson/tolerance.ts';
import { findBreaches } from '../../../sim-core/run/assumptions/breaches.ts';
import { diagnose } from '../../../sim-core/run/assumptions/diagnose.ts';
import {
  listUserFaults,
  observeRun,
  recordFaults,
} from '../../../sim-core/run/assumptions/user-faults.ts';
import type { FaultLog } from '../../../sim-core/run/assumptions/user-faults.ts';
import { checkEdits, type PreparedRun } from '../../../sim-core/run/prepare.ts';
import { buildCluster, runCluster, type RunResult } from '../../../sim-core/run/run.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { createPicker, type Picker } from './pick.ts';
import { drawEdit, drawOutage, drawRepair } from './random-edit.ts';
import type { RunContents } from './random-faults.ts';
import { recordContents } from './random-spec.ts';

export interface EditSweep {
  /** All edited runs, within the fault model or not. */
  readonly edited: number;
  /** Runs in which the new edit took effect, and at least one claim had to hold. */
  readonly runs: number;
  readonly pairs: number;
  /** The runs in which every claim had to hold, those about progress too. */
  readonly whole: number;
  /** Those that no assumption explains. */
  readonly violations: readonly Violation[];
}

interface Violation extends Pick<Verdict, 'claim' | 'sentence'> {
  readonly edits: string;
  readonly link: string;
}

interface SweptRun {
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
  const built = buildCluster(scenario, plain);
  const cluster = { ...built, bounds: { events: MAX_EVENTS, ...built.bounds } };
  const observe = createObserver(cluster, scenario.family?.declaresEvents ?? false);
  const pick = createPicker(seed, `edits ${id} ${variant}`);
  const claimCount = Object.values(tolerance.claims).flat().length;
  const counts = { edited: 0, runs: 0, pairs: 0, whole: 0 };
  const violations: Violation[] = [];
  const addEdit = (before: SweptRun): SweptRun | null => {
    const spec = counts.runs < runs && addRandomEdit(before, cluster, pick);
    if (!spec) return null;
    const after = observe(spec);
    const found = listUnexplained({ scenario, cluster, spec, skipped: [] }, after.result);
    violations.push(...found);
    counts.edited++;
    const claims = listGuaranteed(tolerance, after);
    const isPair = before.result.spec.interventions.length > 0;
    const added = spec.interventions[before.result.spec.interventions.length];
    if (after.result.notApplied.some((edit) => edit === added) || claims.length === 0) return null;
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

function createObserver(cluster: Cluster, skipsUnreadEvents: boolean): (spec: RunSpec) => SweptRun {
  const options = { stepper: standardStepper(), skipFingerprint: true, skipsUnreadEvents };
  return (spec) => {
    const log = recordFaults();
    const contents = recordContents();
    const recorder = combineRecorders([log, contents]);
    try {
      const result = runCluster(cluster, spec, { ...options, recorder });
      return { result, log, contents: contents.finish(result.ends) };
    } catch (cause) {
      throw new Error(`${writeLink({ spec, view: {} })} throws ${String(cause)}`, { cause });
    }
  };
}

/** Returns null if the edit does not fit the run's other faults. */
function addRandomEdit(
  { result, contents, log }: SweptRun,
  cluster: Cluster,
  pick: Picker,
): RunSpec | null {
  const share = pick.below(20);
  const repair = share < 4 ? drawRepair(log.faults, result.ends, pick) : [];
  const edit = repair.length > 0 ? repair : (share === 4 ? drawOutage : drawEdit)(contents, pick);
  const interventions = [...result.spec.interventions, ...edit];
  return checkEdits(interventions, cluster).ok ? { ...result.spec, interventions } : null;
}

function listGuaranteed(tolerance: Tolerance, { result, log }: SweptRun): string[] {
  const faults = listUserFaults(result, log);
  const run = observeRun(result, log);
  const claims = Object.values(tolerance.claims).flat();
  return claims.filter((claim) => findBreaches(tolerance, claim, faults, run).length === 0);
}

function listUnexplained(prepared: PreparedRun, result: RunResult): Violation[] {
  const { spec, verdicts } = result;
  const claims = diagnose(prepared, result).flatMap((one) => (one.assumption ? [] : one.claims));
  return verdicts
    .filter(({ claim }) => claims.includes(claim))
    .map(({ claim, sentence }) => {
      const edits = spec.interventions.map((one) => describeIntervention(one)).join('; ');
      return { claim, sentence, edits, link: writeLink({ spec, view: {} }) };
    });
}

/**
 * Fast evaluation of one claim over thousands of runs of one spec. The fingerprint, measures, other
 * claims and payload texts are skipped, and the state machines are built once.
 */
import { ok, err, type Result } from '../../base/result.ts';
import { isExercised, type Claim, type Verdict } from '../../checkers/claims/claim.ts';
import { NEEDS_TIME } from '../../checkers/claims/memory.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { ClaimOutcome } from '../../reports/sample.ts';
import { buildCluster, runCluster, type RunOptions } from '../../run/run.ts';
import type { Cluster, Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';

interface ClaimResult {
  readonly ending: ClaimOutcome;
  /** Index of the last witness event, or -1. */
  readonly lastWitness: number;
  readonly events: number;
}

export interface ClaimRunner {
  /** True if a violation in a prefix of a run is also a violation of the whole run. */
  readonly isFinal: boolean;
  /** @param maxEvents event limit; if omitted, the run continues to its end */
  run(seed: number, options?: RunOptions, maxEvents?: number): ClaimResult;
}

/** Returns an error if the spec's variant has no such claim. */
export function createClaimRunner(
  scenario: Scenario,
  spec: RunSpec,
  name: string,
): Result<ClaimRunner> {
  const { measures: _, ...whole } = buildCluster(scenario, spec);
  const claim = whole.claims.find((one) => one.name === name);
  if (!claim) return err(`The variant ${spec.variant} has no claim “${name}”.`);
  const cluster: Cluster = { ...whole, claims: [claim] };
  const fastOptions = { stepper: standardStepper(), skipFingerprint: true, skipPayloadText: true };
  return ok({
    isFinal: isFinal(claim),
    run(seed, options, maxEvents) {
      const bounded = maxEvents
        ? { ...cluster, bounds: { ...cluster.bounds, events: maxEvents } }
        : cluster;
      const { verdicts, events } = runCluster(
        bounded,
        { ...spec, seed },
        { ...fastOptions, ...options },
      );
      const [verdict] = verdicts;
      return {
        ending: getClaimOutcome(verdict),
        lastWitness: verdict?.witness.at(-1) ?? -1,
        events,
      };
    },
  });
}

export function getClaimOutcome(verdict: Verdict | undefined): ClaimOutcome {
  if (!verdict) return 'unknown';
  return isExercised(verdict) ? verdict.outcome : 'untested';
}

function isFinal({ memory }: Claim): boolean {
  return memory !== undefined && memory !== NEEDS_TIME && !memory.isAboutTheEnd;
}

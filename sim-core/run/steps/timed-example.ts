/** A timed run as a counterexample: its steps up to the violation, which keep their times. */
import { assert } from '../../base/assert.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import type { TimedExample, TimedRun } from '../../lesson/timed-run.ts';
import { MAX_STEPS } from '../../spec/intervention-schema.ts';
import { parseInterventions } from '../../spec/schema.ts';
import type { RunSpec, Step } from '../../spec/spec.ts';
import { openTrace } from '../../trace/trace.ts';
import { extractSteps } from './extract-steps.ts';
import { runCluster } from '../run.ts';
import { withSteps } from '../../spec/steps.ts';
import { findLastEvent, playTimed, toBareSpec } from '../timed/play.ts';

export interface TimedSteps {
  /** A long run has only its first steps here. */
  readonly steps: readonly Step[];
  readonly timed: TimedExample;
}

/** Returns null if the run does not violate the claim, or if no link can hold it. */
export function toTimedSteps(
  whole: Cluster,
  claim: Claim,
  run: TimedRun,
  parameters: RunSpec['parameters'],
): TimedSteps | null {
  const cluster = { ...whole, claims: [claim] };
  const { result } = playTimed(cluster, run, { record: true });
  const [verdict] = result.verdicts;
  if (verdict?.outcome !== 'violated' || !fitsInLink(run)) return null;
  assert(result.trace !== null, 'the run was recorded');
  const trace = openTrace(result.trace);
  const last = findLastEvent(claim, verdict);
  const found = extractSteps(trace).filter(({ event }) => event <= last);
  const steps = found.map(({ step }) => step);
  const ending = last === Infinity && result.ended !== 'quiet' && ({ goesOn: true } as const);
  const listed = withSteps(toBareSpec(run), steps, ending || {});
  const isRepeated = (): boolean => {
    const { followed, verdicts } = runCluster(cluster, listed, { skipFingerprint: true });
    const isOnTime = found.every(({ event }, n) => followed?.taken[n]?.at === trace.at(event));
    return isOnTime && verdicts[0]?.outcome === 'violated' && verdicts[0].code === verdict.code;
  };
  const isListed = fitsInLink(listed) && isRepeated();
  const { seed, interventions } = isListed ? listed : run;
  return {
    steps: isListed ? steps : steps.slice(0, MAX_STEPS / 4),
    timed: { seed, parameters, interventions, length: steps.length },
  };
}

export function withTimedExample(spec: RunSpec, example: TimedExample): RunSpec {
  const { seed, parameters, interventions } = example;
  return { ...spec, seed, parameters, interventions };
}

function fitsInLink({ interventions }: TimedRun): boolean {
  return parseInterventions(interventions).ok;
}

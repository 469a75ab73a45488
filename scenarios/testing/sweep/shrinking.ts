/** Shrinking of a lesson's failing run. The result's link must violate the same claim. */
import { expect, it } from 'vitest';
import type { MinimizeOptions } from '../../../sim-core/explore/shrink/minimize.ts';
import { shrink } from '../../../sim-core/explore/shrink/shrink.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { ShrinkReport } from '../../../sim-core/reports/search.ts';
import { describeSteps, openGuidedTrace } from '../../../sim-core/run/steps/describe-steps.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { run, runCluster, type RunResult } from '../../../sim-core/run/run.ts';
import { withSteps } from '../../../sim-core/spec/steps.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { findFailingRun } from '../failing.ts';

export function checkShrinking(scenario: Scenario): void {
  it('shrinking: the link violates the claim, also when the run continues', () => {
    const long = findFailingRun(scenario);
    expect(long).not.toBeNull();
    const { spec, steps, claim, events } = shrinkRun([scenario, long!], { seeds: 1 });
    const result = replayLink(scenario, spec);
    expect(getOutcome(result, claim)).toBe('violated');
    expect(result).toMatchObject({ events, notApplied: [] });
    expect(getOutcome(run(scenario, withSteps(spec, steps, { goesOn: true })), claim)).toBe(
      'violated',
    );
    const described = describeSteps(openGuidedTrace(scenario, result), steps.length);
    expect(described.map(({ event }) => event)).toEqual(
      result.followed?.taken.map((one) => one?.event),
    );
  });
}

export function shrinkRun(
  [scenario, spec]: readonly [Scenario, RunSpec],
  options: MinimizeOptions,
): ShrinkReport {
  const shrunk = shrink(scenario, spec, options);
  if (!shrunk.ok) throw new Error(shrunk.error);
  return shrunk.value;
}

/** Replays a spec from its link, as a user would. */
export function replayLink(scenario: Scenario, spec: RunSpec): RunResult {
  const link = parseLink(writeLink({ spec, view: {} }));
  const prepared = link.ok ? prepareRun([scenario], link.value.spec) : link;
  if (!prepared.ok) throw new Error(prepared.error);
  return runCluster(prepared.value.cluster, prepared.value.spec, { record: true });
}

export function getOutcome({ verdicts }: RunResult, claim: string): string | undefined {
  return verdicts.find((verdict) => verdict.claim === claim)?.outcome;
}

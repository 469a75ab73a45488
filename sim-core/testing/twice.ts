/**
 * Determinism checks: the same spec must give the same run. Property tests execute their runs
 * through these functions, so every such test also checks determinism.
 */
import { expect } from 'vitest';
import { freezeStepper } from '../kernel/events/frozen.ts';
import { standardStepper } from '../kernel/parts/stepper.ts';
import { run, type RunOptions, type RunResult } from '../run/run.ts';
import type { Scenario } from '../lesson/scenario.ts';
import type { RunSpec } from '../spec/spec.ts';
import { runTiny, type TinyWorld, type ObservedRun } from './tiny.ts';

/** Options that can be reused for two runs, which excludes recorders and schedulers. */
type Options = Pick<RunOptions, 'record' | 'rng' | 'stepper'>;

/**
 * Runs a spec twice and compares the results. The second run records a trace and freezes its
 * states, and neither of these may change the result.
 */
export function runTwice(scenario: Scenario, spec: RunSpec, options: Options = {}): RunResult {
  const once = run(scenario, spec, options);
  const again = run(scenario, spec, {
    ...options,
    record: true,
    stepper: freezeStepper(options.stepper ?? standardStepper()),
  });
  expect(again.fingerprint).toBe(once.fingerprint);
  expect(again.events).toBe(once.events);
  expect(again.verdicts).toEqual(once.verdicts);
  return options.record ? again : once;
}

/** Runs a tiny world twice, and compares every event, draw and state. */
export function runTinyTwice(tiny: TinyWorld): ObservedRun {
  const once = runTiny(tiny);
  const again = runTiny(tiny);
  expect(again.fingerprint).toBe(once.fingerprint);
  // Compare as text, because a field-by-field comparison of thousands of events is slow.
  expect(JSON.stringify(again.events)).toBe(JSON.stringify(once.events));
  expect(again.draws).toEqual(once.draws);
  expect(JSON.stringify(again.states)).toBe(JSON.stringify(once.states));
  return again;
}

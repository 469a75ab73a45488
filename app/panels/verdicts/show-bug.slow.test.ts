/** “Show the bug” finds a run for every buggy or tempting variant, and for a user's protocol. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { HIDDEN_BUGS } from '../../../scenarios/hidden-bugs.ts';
import { SCENARIOS as MODELS } from '../../../scenarios/models/scenarios.ts';
import { loadTrustedScenario } from '../../../sim-core/authoring/source/load-trusted.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { runJob } from '../../../sim-core/jobs/execute.ts';
import { isBuggy, isBugHidden } from '../../../sim-core/lesson/bug.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { toSeedSpec } from '../../../sim-core/run/steps/example.ts';
import { run } from '../../../sim-core/run/run.ts';
import { findSteps } from '../../../sim-core/spec/steps.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { createBugRequest } from './show-bug.ts';

const BUGGY = [...SCENARIOS, ...MODELS].flatMap((scenario) => {
  const { lesson } = scenario;
  const variants = lesson.variants.filter((variant) => isBuggy(lesson, variant));
  return variants.map(({ id }) => ({ scenario, lesson: lesson.id, variant: id }));
});

it.each(BUGGY)('$lesson $variant shows its bug', ({ scenario, variant }) => {
  const found = findBug(scenario, toSeedSpec(scenario, variant, scenario.lesson.seed));
  assert(found !== null, 'a run was found');
  expect(isHiddenIn(scenario, found)).toBe(false);
});

it.each(HIDDEN_BUGS)('$lesson $variant is expected to violate nothing', ({ lesson, variant }) => {
  const variants = SCENARIOS.find((one) => one.lesson.id === lesson)?.lesson.variants;
  const expectations = Object.values(variants?.find(({ id }) => id === variant)?.expect ?? {});
  expect(new Set(expectations.map(({ is }) => is))).toEqual(new Set(['holds']));
});

describe('a user’s protocol', () => {
  const starter = readFileSync(new URL('../../../examples/starter.ts', import.meta.url), 'utf8');
  const search = (source: string, parameters = {}) => {
    const loaded = loadTrustedScenario(source);
    assert(loaded.ok, 'the protocol loads');
    const spec = { ...toSeedSpec(loaded.value, 'forgets-requests', 1), parameters };
    expect(isHiddenIn(loaded.value, spec)).toBe(true);
    const found = findBug(loaded.value, spec);
    if (found) expect(isHiddenIn(loaded.value, found)).toBe(false);
    return found;
  };

  it('shows its bug with another seed', () => {
    expect(search(starter)).toMatchObject({ interventions: [] });
  });

  it('falls back on the model checker if the retry is too late for any seed', () => {
    const found = search(starter.replace("'retry', 30", "'retry', 300"));
    expect(found && findSteps(found)).toMatchObject({ smallest: true });
  });

  it('falls back on the default parameters', () => {
    const source = starter
      .replace("'retry', 30", "'retry', wait")
      .replace('const client', "const wait = sim.parameter('wait', 30, { min: 1, max: 99 });\n$&");
    expect(search(source, { wait: 99 })?.parameters).toEqual({});
  });

  it('has no such run if the variant lacks its bug', () => {
    expect(search(starter.replace('if (!forgets) ', ''))).toBeNull();
  });
});

function findBug(scenario: Scenario, spec: RunSpec): RunSpec | null {
  const result = runJob<'bug'>(createBugRequest(spec), [scenario]);
  assert(result.ok, 'the request is valid');
  return result.value.report?.spec ?? null;
}

function isHiddenIn(scenario: Scenario, spec: RunSpec): boolean {
  const variant = scenario.lesson.variants.find(({ id }) => id === spec.variant);
  assert(variant !== undefined && isBuggy(scenario.lesson, variant), 'the variant is buggy');
  const { verdicts } = run(scenario, spec, { skipFingerprint: true });
  return isBugHidden(scenario.lesson, variant, verdicts);
}

/** Each stored run shows its bug, and the fixed variant survives the same run. */
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { run } from '../../../../sim-core/run/run.ts';
import { getVerdict, loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';
import { loadBugSource, REAL_BUGS } from './real-bugs.ts';

it.each(REAL_BUGS)('$title', async (bug) => {
  const { scenario, spec } = loadSource(await loadBugSource(bug));
  const buggy = run(scenario, { ...spec, ...bug.run, variant: bug.variant });
  expect(buggy.notApplied).toEqual([]);
  expect(getVerdict(buggy, bug.claim).outcome).toBe('violated');
  // In the page, a counterexample's run goes on once its steps show no violation.
  const interventions = bug.run.interventions.map((one) => {
    return one.do === 'steps' ? { ...one, goesOn: true as const } : one;
  });
  const fixed = run(scenario, { ...spec, ...bug.run, interventions });
  expect(fixed.verdicts.filter(({ outcome }) => outcome === 'violated')).toEqual([]);
});

it('lists every model', () => {
  const listed = new Set(REAL_BUGS.map(({ file }) => `${file}.ts`));
  expect([...listed].sort()).toEqual(readdirSync('examples/real-bugs').sort());
});

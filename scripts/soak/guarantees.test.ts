/** Guarantees that apply to a random run. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../sim-core/base/time.ts';
import type { Verdict } from '../../sim-core/checkers/claims/claim.ts';
import { at, when, type ScriptedFault } from '../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../sim-core/network/faults.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import type { Intervention } from '../../sim-core/spec/spec.ts';
import { createPicker } from '../../scenarios/testing/random/pick.ts';
import { findBrokenGuarantees, listGuarantees } from './guarantees.ts';
import { randomFaults } from '../../scenarios/testing/random/random-faults.ts';

const FIVE = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
];
const holds = Object.fromEntries([...FIVE, 'served'].map((claim) => [claim, { is: 'holds' }]));
const lesson = { variants: [{ id: 'usual', expect: holds }] } as unknown as Lesson;

/** Returns the broken guarantees of a run that violates every claim. */
function listBroken(interventions: readonly Intervention[], script: readonly ScriptedFault[] = []) {
  const spec = { scenario: 'a', variant: 'usual', parameters: {}, seed: 1, interventions };
  const verdicts = Object.keys(holds).map((claim) => ({ claim, outcome: 'violated' }) as Verdict);
  return findBrokenGuarantees(lesson, spec, script, verdicts).map(({ claim }) => claim);
}

const inject = (fault: Parameters<typeof at>[1]): Intervention => ({ do: 'fault', at: 5, fault });

describe('a run with injected faults', () => {
  it('must satisfy Raft’s safety properties', () => {
    expect(listBroken([inject(crash('S1')), inject(restart('S1'))])).toEqual(FIVE);
  });

  it('has no guarantees after a server restarts with an empty disk', () => {
    expect(listBroken([inject(crash('S1')), inject(restart('S1', 'empty'))])).toEqual([]);
    const trigger = when({ kind: 'crash' }, restart('$node', 'empty'));
    expect(listBroken([{ do: 'when', ...trigger }])).toEqual([]);
    expect(listBroken([inject(crash('S2'))], [at(ms(3), restart('S1', 'empty'))])).toEqual([]);
  });
});

it('a variant that empties a disk itself must meet all its expectations', () => {
  expect(listBroken([], [at(ms(3), restart('S1', 'empty'))])).toEqual([...FIVE, 'served']);
});

it('a variant that violates one property guarantees the independent ones', () => {
  const breaksOne = { ...holds, 'leader-completeness': { is: 'sometimes' } };
  const guaranteed = (id, variant) => listGuarantees({ id }, { id: variant, expect: breaksOne });
  expect(guaranteed('raft/truncation', 'always')).toHaveLength(4);
  expect(guaranteed('raft/membership', 'as-published')).toEqual([FIVE[1], FIVE[4]]);
});

it('random faults restart a minority of nodes with an empty disk', () => {
  const contents = { nodes: ['A', 'B'], messages: [], timers: [], parts: [], ends: ms(9) };
  const faults = Array.from({ length: 200 }, (_, n) =>
    randomFaults(contents, createPicker(n, 'disks')),
  );
  const restarts = faults.flat().filter((one) => 'fault' in one && one.fault.type === 'restart');
  const emptied = restarts.filter((one) => 'fault' in one && 'disk' in one.fault);
  expect(emptied.length).toBeGreaterThan(3);
  expect(emptied.length).toBeLessThan(restarts.length / 2);
});

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { paxos } from '../../../scenarios/models/paxos.ts';
import { loadTrustedScenario } from '../../../sim-core/authoring/source/load-trusted.ts';
import { searchAll } from '../../../sim-core/explore/exhaustive/search.ts';

test.each([false, true])(
  'Paxos in the API has the built-in model’s states (symmetry: %s)',
  (symmetry) => {
    const source = readFileSync(new URL('./paxos-protocol.ts', import.meta.url), 'utf8');
    const scenario = loadTrustedScenario(source);
    const model = scenario.ok ? scenario.value.minimalModel?.('main') : null;
    if (!model) throw new Error('The protocol should have a model.');
    const { states, steps, widths, findings } = searchAll(model, { symmetry });
    const builtIn = searchAll(paxos.build('keeps-promises'), { symmetry });
    expect(builtIn).toMatchObject({ states, steps, widths, isSymmetric: symmetry });
    expect(findings.map(({ outcome }) => outcome)).toEqual(['holds', 'holds']);
    if (!symmetry) expect(states).toBe(103_676);
  },
);

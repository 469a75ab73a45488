/** Known answers about vector clocks. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listPossible } from '../../../../sim-core/testing/authoring/possibilities.ts';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');
const somePair = (test: string) => `marks.some((a) => marks.some((b) => a !== b && ${test}))`;

it('gives concurrent events incomparable vectors, whose entries count the causal past', () => {
  const past = '(a) => a.node === processes.names[i] && (a === b || sim.happensBefore(a, b))';
  const possible = listPossible(source, {
    incomparable: somePair('!isLess(a.data, b.data) && !isLess(b.data, a.data)'),
    equal: somePair('String(a.data) === String(b.data)'),
    'less, but concurrent': somePair('isLess(a.data, b.data) && !sim.happensBefore(a, b)'),
    miscounted: `marks.some((b) => b.data.some((n, i) => n !== marks.filter(${past}).length))`,
  });
  expect(possible).toEqual(['incomparable']);
});

it.each([
  ['entrywise-max', 'holds', 'holds'],
  ['two-entries', 'holds', 'violated'],
])('%s: the clock condition %s, and its converse: %s', (variant, condition, converse) => {
  const protocol = loadSource(source, variant);
  expect(protocol.find('a-b-implies-v-a-v-b').outcome).toBe(condition);
  expect(protocol.find('v-a-v-b-implies-a-b').outcome).toBe(converse);
});

/** Known answers about the shopping cart. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');
const CLAIMS = ['the-carts-converge', 'no-add-is-lost', 'a-removed-item-stays-removed'];

it.each([
  ['union', ['violated', 'holds', 'violated']],
  ['last-write-wins', ['holds', 'violated', 'violated']],
  ['two-phase-set', ['holds', 'violated', 'holds']],
  // A remove cancels the adds that it has seen, and no others.
  ['or-set', ['holds', 'holds', 'holds']],
])('the search of %s gives %j', (variant, outcomes) => {
  const { findings } = loadSource(source, variant).search();
  expect(CLAIMS.map((id) => findings.find(({ claim }) => claim === id).outcome)).toEqual(outcomes);
});

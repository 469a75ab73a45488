/** The Update Propagation Invariant of van Renesse and Schneider. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');

it('the prefix claim fails if the writer sends its updates to the tail', () => {
  const toTail = source.replace('chain.slice(0, 1)', 'chain.slice(-1)');
  const protocol = loadSource(toTail.replace('#lightcone', 'lightcone'), 'read-at-the-tail');
  const { findings } = protocol.search({ mostBytes: 400_000_000 });
  const prefix = findings.find(({ claim }) => claim === 'a-history-is-a-prefix-of-the-one-before');
  expect(prefix?.outcome).toBe('violated');
});

/** Known answers about the orders of broadcast. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');

const ORDERS = {
  FIFO: 'fifo-q1-before-q2',
  causal: 'causal-q1-before-its-answer',
  total: 'total-one-order-for-all',
};

// Causal order implies FIFO order but not total order, and total order implies neither.
it.each([
  ['deliver-on-arrival', ['violated', 'violated', 'violated']],
  ['fifo', ['holds', 'violated', 'violated']],
  ['causal', ['holds', 'holds', 'violated']],
  ['sequencer-without-fifo-links', ['violated', 'violated', 'holds']],
  ['sequencer-with-fifo-links', ['holds', 'holds', 'holds']],
])('%s: FIFO, causal and total order are %j', (variant, expected) => {
  const { findings } = loadSource(source, variant).search();
  const outcomes = Object.values(ORDERS).map(
    (order) => findings.find(({ claim }) => claim === order)?.outcome,
  );
  expect(outcomes).toEqual(expected);
});

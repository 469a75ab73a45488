/** Known answers about Nakamoto consensus. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createSeedRunner } from '../../../../sim-core/run/run.ts';
import { getVerdict, loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const SOURCE = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');
const BLOCKS = 40;
const SHARE = 0.3;
const SEEDS = 500;

/** The probability that the fork is strictly longer at some time after z honest blocks. */
function computeOdds(z) {
  // Entry h is the probability of h honest blocks and no reversal so far.
  let open = [1];
  let reversed = 0;
  for (let mined = 1; mined <= BLOCKS; mined++) {
    const before = open;
    open = [];
    for (let honest = 0; honest <= mined; honest++) {
      const odds = (before[honest] ?? 0) * SHARE + (before[honest - 1] ?? 0) * (1 - SHARE);
      const isReversed = honest >= z && mined - honest > honest;
      if (isReversed) reversed += odds;
      open.push(isReversed ? 0 : odds);
    }
  }
  return reversed;
}

it.each([
  ['one-confirmation', 1, '30.8'],
  ['six-confirmations', 6, '8.9'],
])('seeded runs of %s match the exact odds', (variant, z, percent) => {
  const odds = computeOdds(z);
  expect((100 * odds).toFixed(1)).toBe(percent);
  const { scenario, spec } = loadSource(SOURCE, variant);
  const runSeed = createSeedRunner(
    scenario,
    { ...spec, parameters: { blocks: BLOCKS } },
    { skipFingerprint: true },
  );
  const reversals = Array.from({ length: SEEDS }, (_, seed) => runSeed(seed + 1)).filter(
    (run) => getVerdict(run, 'a-confirmed-payment-stays').outcome === 'violated',
  );
  const standardError = Math.sqrt((odds * (1 - odds)) / SEEDS);
  expect(Math.abs(reversals.length / SEEDS - odds)).toBeLessThan(3 * standardError);
});

/** Known answers about gossip. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createSeedRunner } from '../../../../sim-core/run/run.ts';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');
const REPLICAS = 30;
const SEEDS = 40;

// Demers et al. derive s = exp(-2(1 - s)) for the share s that is missed, which gives 0.20.
it('a rumour that stops at its first useless call misses about 20% of a large group', () => {
  const large = source.replace('max: 8', `max: ${REPLICAS}`);
  const { scenario, spec } = loadSource(large, 'rumour-mongering');
  let reached = 0;
  const recorder = { event: ({ type }) => void (type === 'marked' && reached++) };
  const parameters = { replicas: REPLICAS, rounds: 25 };
  const runSeed = createSeedRunner(scenario, { ...spec, parameters }, { recorder });
  for (let seed = 1; seed <= SEEDS; seed++) runSeed(seed);
  const missed = 1 - reached / (REPLICAS * SEEDS);
  expect(missed).toBeGreaterThan(0.14);
  expect(missed).toBeLessThan(0.27);
});

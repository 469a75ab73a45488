import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { readPlan } from '../read-plan.ts';
import { NEMESES, readSettings } from './settings.ts';
import { WORKLOADS } from '../workloads/all.ts';
import { HARD_SEED } from './hard-plan.ts';
import { drawPlan, SECOND } from './plan.ts';

function drawFirst(given: object, name = 'broadcast') {
  const settings = readSettings({ timeLimit: 20, rate: 2, ...given }, String).value;
  const workload = { ...WORKLOADS.get(name)(settings).value, name };
  return { settings, plan: drawPlan(settings, workload, settings.seed) };
}

it('gives an explicit seed the plan and the recovery of 0.3.0', () => {
  const hash = createHash('sha256');
  for (const name of WORKLOADS.keys())
    for (const nodeCount of [1, 2, 5])
      for (const seed of [0, 1, 2, 0xffffffff]) {
        const { settings, plan } = drawFirst({ nodeCount, seed, nemesis: NEMESES }, name);
        hash.update(JSON.stringify([settings.recovery, plan]));
      }
  expect(hash.digest('hex').slice(0, 16)).toBe('740a5fd332d83de6');
});

it.each(NEMESES)('ends the hard plan with a long %s, and a longer recovery', (nemesis) => {
  for (const timeLimit of [0.001, 1, 20, 61.5, 3600])
    for (const nodeCount of [2, 5]) {
      const { settings, plan } = drawFirst({ nemesis, timeLimit, nodeCount, rate: 0.01 });
      const short = plan.faults.slice(0, -1);
      const long = plan.faults.at(-1);
      expect(long).toMatchObject({ type: nemesis, until: (timeLimit + 5) * SECOND });
      expect(long.until - long.at).toBeGreaterThanOrEqual(Math.min(timeLimit / 2, 30) * SECOND);
      expect(settings.recovery * SECOND).toBeGreaterThanOrEqual(2 * (long.until - long.at));
      expect(short.at(-1).until).toBeLessThan(long.at);
      expect(readPlan(plan).ok).toBe(true);
    }
});

it('follows the nemesis interval before the long fault', () => {
  const count = (nemesisInterval) => drawFirst({ nemesis: 'loss', nemesisInterval }).plan.faults;
  expect([1, 10, 1000].map((interval) => count(interval).length)).toEqual([6, 2, 2]);
});

it('gives the long faults of several nemeses different nodes', () => {
  const { faults } = drawFirst({ nemesis: 'partition,kill,pause' }).plan;
  expect(faults.slice(-3).map(({ nodes }) => nodes)).toEqual([[0, 1], [1], [2]]);
});

it.each([
  [{ nemesis: 'loss' }, HARD_SEED, 30],
  [{ nemesis: 'loss', seed: '-1' }, HARD_SEED, 30],
  [{ nemesis: 'loss', recovery: 0 }, HARD_SEED, 0],
  [{ nemesis: 'kill', nodeCount: 1 }, HARD_SEED, 30],
  [{ nemesis: 'loss', nodeCount: 1 }, 1, 10],
  [{ nemesis: 'loss', seed: 1 }, 1, 10],
  [{}, 1, 10],
])('starts %j with the seed %i and a recovery of %i s', (given, seed, recovery) => {
  expect(drawFirst(given).settings).toMatchObject({ seed, recovery });
});

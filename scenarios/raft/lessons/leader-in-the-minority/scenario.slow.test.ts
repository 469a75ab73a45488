/** Stability of the majority's leader when the partition heals. */
import { expect, it } from 'vitest';
import { run } from '../../../../sim-core/run/run.ts';
import { scenario as leaderInTheMinority } from './scenario.ts';

const SEEDS = Array.from({ length: 30 }, (_, index) => index + 1);

/** Counts the leaders that step down after the partition heals. */
function countDeposed(variant, seed) {
  let hasHealed = false;
  let deposed = 0;
  const event = ({ kind, type }) => {
    hasHealed ||= kind === 'heal';
    if (hasHealed && kind === 'fact' && type === 'resigns') deposed++;
  };
  const spec = { scenario: leaderInTheMinority.lesson.id, variant, seed, parameters: {} };
  run(leaderInTheMinority, { ...spec, interventions: [] }, { recorder: { event } });
  return deposed;
}

it('a server that rejoins with a higher term deposes a healthy leader', () => {
  expect(SEEDS.filter((seed) => countDeposed('steps-down', seed) === 0)).toEqual([]);
});

it('the leader stays if servers use PreVote', () => {
  expect(SEEDS.filter((seed) => countDeposed('pre-vote', seed) > 0)).toEqual([]);
});

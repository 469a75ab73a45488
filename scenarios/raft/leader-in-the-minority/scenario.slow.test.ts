/** What happens to the leader of the majority when the wall falls. */
import { expect, it } from 'vitest';
import { run } from '../../../sim-core/run/run.ts';
import { scenario as leaderInTheMinority } from './scenario.ts';

const SEEDS = Array.from({ length: 30 }, (_, place) => place + 1);

/** How many leaders resign after the wall has fallen. */
function deposedIn(variant, seed) {
  let hasFallen = false;
  let deposed = 0;
  const event = ({ kind, type }) => {
    hasFallen ||= kind === 'heal';
    if (hasFallen && kind === 'fact' && type === 'resigns') deposed++;
  };
  const spec = { scenario: leaderInTheMinority.lesson.id, variant, seed, parameters: {} };
  run(leaderInTheMinority, { ...spec, interventions: [] }, { recorder: { event } });
  return deposed;
}

it('a healthy leader is deposed by a server that comes back with a newer term', () => {
  expect(SEEDS.filter((seed) => deposedIn('steps-down', seed) === 0)).toEqual([]);
});

it('it stays where a server asks whether it would win before it stands', () => {
  expect(SEEDS.filter((seed) => deposedIn('pre-vote', seed) > 0)).toEqual([]);
});

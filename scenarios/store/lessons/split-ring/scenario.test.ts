/** Tests that clients outlast the longest partition that a user can choose. */
import { expect, it } from 'vitest';
import { run } from '../../../../sim-core/run/run.ts';
import { scenario as splitRing } from './scenario.ts';

it.each([
  ['rejoin', [59, 69]],
  ['quorum', [13, 16, 25, 59]],
])('both puts get a reply when the partition lasts a second: %s', (variant, seeds) => {
  const { id, parameters = [] } = splitRing.lesson;
  const duration = parameters.find(({ name }) => name === 'wall')?.most ?? 0;
  const outcomes = seeds.map((seed) => {
    const ends: string[] = [];
    run(
      splitRing,
      { scenario: id, variant, parameters: { wall: duration }, seed, interventions: [] },
      {
        recorder: {
          event({ kind, type, why }) {
            if (kind === 'end' && type === 'put') ends.push(why);
          },
        },
      },
    );
    return ends.toSorted();
  });
  expect(outcomes).toEqual(seeds.map(() => ['fail', 'ok']));
});

import { expect, it } from 'vitest';
import { READINGS } from '../../../scenarios/readings.ts';
import type { Step } from '../../../sim-core/teaching/pack.ts';
import { listReadings } from './readings.ts';

const STEPS: readonly Step[] = [
  { heading: 'One' },
  { lesson: 'store/counter' },
  { lesson: 'store/counter', seed: 3 },
  { question: 'why', ask: 'Why?' },
  { heading: 'Two' },
  { lesson: 'locks/lock-order', hide: ['text'] },
  { lesson: 'locks/lease' },
];

it.each([
  [0, 'store/counter'],
  [4, 'locks/lease'],
])('lists each visible reading below heading %i once', (index, id) => {
  const reading = READINGS.find(({ lesson }) => lesson === id);
  expect(listReadings(STEPS, STEPS[index]!)).toEqual([reading]);
});

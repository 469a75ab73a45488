import { expect, it } from 'vitest';
import { describeNextStop } from './next-stop.ts';

it('a brief label leaves out only a lesson’s title', () => {
  const stop = { title: 'Counter', href: '#/store/counter' };
  expect(describeNextStop(stop)).toBe('Next lesson: Counter');
  expect(describeNextStop(stop, true)).toBe('Next lesson');
  expect(describeNextStop({ ...stop, kind: 'view' }, true)).toBe('Next: Counter');
});

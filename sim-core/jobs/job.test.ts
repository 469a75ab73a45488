import { expect, it } from 'vitest';
import { TaskQueue } from './job.ts';

it('accepts parts in the order of the plan, up to the first final one', () => {
  const queue = new TaskQueue('abcde');
  const [a, b, c, d] = queue;
  const complete = ([task, done], isFinal = false) => done({ part: task, isFinal });
  complete(d, true);
  complete(b, true);
  complete(c);
  expect([queue.parts, queue.isCutShort, [...queue]]).toEqual([[], false, []]);
  complete(a);
  expect([queue.parts, queue.isCutShort]).toEqual([['a', 'b'], true]);
});

import { expect, it } from 'vitest';
import { toNotApplied } from '../lesson/words/describe-fault.ts';
import { isNotApplied } from './intervention-key.ts';

it('tells apart two edits that have the same description', () => {
  const missed = { do: 'hurry', node: 'A', part: 'client', timer: 'retry', key: 'x', n: 0, at: 5 };
  const applied = { ...missed, key: 'y' };
  const list = [toNotApplied(missed)];
  expect(toNotApplied(applied).sentence).toBe(list[0].sentence);
  expect(isNotApplied({ ...missed }, list)).toBe(true);
  expect(isNotApplied(applied, list)).toBe(false);
});

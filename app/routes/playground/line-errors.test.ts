import { expect, test } from 'vitest';
import { violated } from '../../../sim-core/checkers/claims/claim.ts';
import { listRunErrors, toLineError } from './line-errors.ts';

test('only a verdict with an error code marks a line', () => {
  const verdict = {
    claim: 'safe',
    kind: 'always',
    ...violated('A fails. Line 8: No.', []),
  } as const;
  expect(listRunErrors([verdict, { ...verdict, code: 'still-busy' }])).toEqual([]);
  expect(listRunErrors([{ ...verdict, code: 'handler-error', line: 8 }])).toEqual([
    { line: 8, message: 'A fails. No.' },
  ]);
});

test('a message that only quotes a line marks none', () => {
  expect(toLineError({ error: 'Line 2: mine' })).toEqual({ line: 0, message: 'Line 2: mine' });
});

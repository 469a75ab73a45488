/** The display names of the family's guide. */
import { expect, it } from 'vitest';
import { describeFact } from '../../sim-core/trace/words/facts.ts';
import { FAMILY } from './family.ts';

it('calls the value in the lease’s file the count, as the diagram does', () => {
  const data = { store: 'storage', key: 'file', version: 2, value: 1 };
  const event = { type: 'committed', node: 'file', data };
  expect(describeFact(event, FAMILY.guide)).toBe('file stores count = 1');
});

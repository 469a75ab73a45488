/** Known answers about Lamport clocks. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listPossible } from '../../../../sim-core/testing/authoring/possibilities.ts';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');
const somePair = (test: string) => `marks.some((a) => marks.some((b) => a !== b && ${test}))`;

it('orders related events, but cannot tell that events are concurrent', () => {
  const possible = listPossible(source, {
    'equal timestamps': somePair('a.data === b.data'),
    'smaller, but not before': somePair('a.data < b.data && !sim.happensBefore(a, b)'),
    'smaller, but later in true time': somePair('a.data < b.data && a.time > b.time'),
    'before, but not smaller': somePair('a.data >= b.data && sim.happensBefore(a, b)'),
  });
  expect(possible).toEqual([
    'equal timestamps',
    'smaller, but not before',
    'smaller, but later in true time',
  ]);
});

it('keeps the clock condition and fails its converse, in the search', () => {
  const protocol = loadSource(source, 'the-converse');
  expect(protocol.find('a-b-implies-l-a-l-b').outcome).toBe('holds');
  expect(protocol.find('l-a-l-b-implies-a-b').outcome).toBe('violated');
});

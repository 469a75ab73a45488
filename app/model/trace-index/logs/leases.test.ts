/** Tests of the lease intervals that leaders report. */
import { expect, it } from 'vitest';
import { buildTrace, buildIndex, type EventSpec } from '../../../timeline/testing/build-trace.ts';
import { getLeases } from './leases.ts';

const factAt = (ms: number, node: string, type: string, data: EventSpec['data']) => {
  return { ms, kind: 'fact', node, type, data } as const;
};
const lease = (ms: number, node: string, type: string) => {
  return factAt(ms, node, type, { resource: 'lease', mode: 'exclusive' });
};
const leaderAt = (ms: number, node: string, term: number): EventSpec => {
  return { ms, kind: 'step', node, state: 'leader', context: { currentTerm: term } };
};
const END: EventSpec = { ms: 50, kind: 'note', node: 'S1' };

const listLeases = (events: readonly EventSpec[]) => {
  const { leases } = getLeases(buildIndex(buildTrace(['S1', 'S2'], [...events, END])));
  return leases.map(({ name, from, until }) => `${name} ${from / 1000}-${until / 1000}`);
};

const TERMS = [leaderAt(1, 'S1', 1), { ...factAt(1, 'S1', 'leads', { term: 1 }), cause: 0 }];

it('two leaders can hold a lease at the same time', () => {
  const second = { ...factAt(20, 'S2', 'leads', { term: 2 }), cause: 3 };
  const events = [...TERMS, lease(2, 'S1', 'holds'), leaderAt(20, 'S2', 2), second];
  expect(listLeases([...events, lease(21, 'S2', 'holds'), lease(30, 'S1', 'releases')])).toEqual([
    'lease 2-30',
    'lease 21-50',
  ]);
});

it('a lease continues through a renewal and ends with a crash', () => {
  const renewed = [lease(2, 'S1', 'holds'), lease(9, 'S1', 'holds')];
  const crash: EventSpec = { ms: 12, kind: 'crash', node: 'S1', state: null };
  expect(listLeases([...TERMS, ...renewed, crash])).toEqual(['lease 2-12']);
});

it('the lease of a node that is not leader is ignored', () => {
  expect(listLeases([...TERMS, lease(2, 'S2', 'holds')])).toEqual([]);
});

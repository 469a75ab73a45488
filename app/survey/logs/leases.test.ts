/** Tests of the lease intervals that leaders report. */
import { expect, it } from 'vitest';
import { recorded, surveyed, type WrittenEvent } from '../../timeline/testing/recorded.ts';
import { leasesOf } from './leases.ts';

const says = (ms: number, node: string, type: string, data: WrittenEvent['data']) => {
  return { ms, kind: 'fact', node, type, data } as const;
};
const lease = (ms: number, node: string, type: string) => {
  return says(ms, node, type, { resource: 'lease', mode: 'exclusive' });
};
const leads = (ms: number, node: string, term: number): WrittenEvent => {
  return { ms, kind: 'step', node, state: 'leader', context: { currentTerm: term } };
};
const END: WrittenEvent = { ms: 50, kind: 'note', node: 'S1' };

const toldOf = (events: readonly WrittenEvent[]) => {
  const { leases } = leasesOf(surveyed(recorded(['S1', 'S2'], [...events, END])));
  return leases.map(({ name, from, until }) => `${name} ${from / 1000}-${until / 1000}`);
};

const TERMS = [leads(1, 'S1', 1), { ...says(1, 'S1', 'leads', { term: 1 }), cause: 0 }];

it('two leaders can hold a lease at the same time', () => {
  const second = { ...says(20, 'S2', 'leads', { term: 2 }), cause: 3 };
  const events = [...TERMS, lease(2, 'S1', 'holds'), leads(20, 'S2', 2), second];
  expect(toldOf([...events, lease(21, 'S2', 'holds'), lease(30, 'S1', 'releases')])).toEqual([
    'lease 2-30',
    'lease 21-50',
  ]);
});

it('a lease continues through a renewal and ends with a crash', () => {
  const renewed = [lease(2, 'S1', 'holds'), lease(9, 'S1', 'holds')];
  const crash: WrittenEvent = { ms: 12, kind: 'crash', node: 'S1', state: null };
  expect(toldOf([...TERMS, ...renewed, crash])).toEqual(['lease 2-12']);
});

it('the lease of a node that is not leader is ignored', () => {
  expect(toldOf([...TERMS, lease(2, 'S2', 'holds')])).toEqual([]);
});

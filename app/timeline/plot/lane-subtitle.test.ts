/** Tests of the role below a lane's name. */
import { expect, it } from 'vitest';
import { buildTrace } from '../testing/build-trace.ts';
import { describeRole, getLaneSubtitle } from './lane-subtitle.ts';
import type { Row } from './row-layout.ts';

it.each([
  ['A', 'clients', 'client'],
  ['P1', 'processes', 'process'],
  ['server', 'servers', ''],
  ['cache-1', 'redis', 'redis'],
])('%s of the group “%s” has the subtitle “%s”', (name, group, subtitle) => {
  const row = { name, group, lane: 0, y: 50, strand: null, folded: false } as Row;
  expect(getLaneSubtitle(buildTrace([name], []), [row], row)).toBe(subtitle);
});

it('prefers the guide’s role for a node to that for its group', () => {
  const plain = buildTrace(['A'], []);
  const guide = { lanes: { A: 'monitor', clients: 'writer' } };
  const trace = { ...plain, data: { ...plain.data, guide } };
  const roles = ['A', 'B'].map((name) => describeRole(trace, { name, group: 'clients' }));
  expect(roles).toEqual(['monitor', 'writer']);
});

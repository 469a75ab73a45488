/** Model checking of the store, compared with all its interleavings under faults. */
import { describe, expect, it } from 'vitest';
import { measureCoverage } from '../sim-core/explore/exhaustive/coverage.ts';
import { countOrders, countPaths } from '../sim-core/testing/paths.ts';
import { SCENARIOS as RAFT } from './raft/scenarios.ts';
import { SCENARIOS } from './store/scenarios.ts';

const scenario = (id: string) => SCENARIOS.find(({ lesson }) => lesson.id === id)!;

describe('state paths and interleavings agree in number and in violations', () => {
  it.each([
    ['a server crash', { crashes: 1, mortal: ['server'] }],
    ['a lost message, which breaks its connection', { losses: 1 }],
  ])('with %s', (_, budgets) => {
    const whole = scenario('store/put-versus-update').minimalModel!('both-update')!;
    const config = { ...whole, nodes: whole.nodes.filter(({ name }) => name !== 'B'), budgets };
    const paths = countPaths(config);
    expect(paths.runs).toBeGreaterThan(countPaths({ ...config, budgets: {} }).runs);
    expect(countOrders(config, 3000)).toEqual(paths);
  });

  it('924 interleavings of two clients reach 94 states', () => {
    const config = scenario('store/put-versus-update').minimalModel!('both-update')!;
    expect(countPaths(config).runs).toBe(924);
    const coverage = measureCoverage(scenario('store/put-versus-update'), {
      variant: 'both-update',
      parameters: {},
    });
    expect(coverage.report().known?.states).toBe(94);
  });
});

it('a sampled run is abandoned if a disabled timer keeps it outside the model', () => {
  const jobs = RAFT.find(({ lesson }) => lesson.id === 'raft/jobs')!;
  const coverage = measureCoverage(jobs, { variant: 'in-the-log', parameters: {} });
  coverage.advance(3);
  expect(coverage.report()).toMatchObject({ seeds: 3, known: { states: 386 } });
});

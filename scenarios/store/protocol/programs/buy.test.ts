/** Tests that the time of a buyer's decision does not depend on how it polls. */
import { expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { runCluster } from '../../../../sim-core/run/run.ts';
import { storeClient, storeServer } from '../index.ts';
import { buy, type BuyStrategy } from './buy.ts';

it('decides at the same time however often it polls', () => {
  const moments = [1, 2, 3, 4, 5].map((seed) => getDecisionTime(seed, 'as last seen', 50));
  expect(new Set(moments).size).toBe(5);
  for (const [index, moment] of moments.entries()) {
    expect(getDecisionTime(index + 1, 'as last seen', 10)).toBe(moment);
    expect(getDecisionTime(index + 1, 'after another look', 50)).toBe(moment);
    expect(getDecisionTime(index + 1, 'compare_and_swap', 50)).toBe(moment);
  }
});

function getDecisionTime(seed: number, how: BuyStrategy, poll: number): number {
  const program = buy({ alias: 'offer', how, poll: ms(poll), decide: ms(200) });
  const nodes = [storeClient('A', 'server', [program]), storeServer('server', { offer: '501' })];
  const cluster = {
    nodes,
    network: { links: 'ordered', rules: [] },
    script: [],
    claims: [],
  } as const;
  const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
  let moment = -1;
  const event = ({ kind, type, at }: { kind: string; type: string; at: number }) => {
    if (kind === 'timerFired' && type === 'decide') moment = at;
  };
  runCluster(cluster, spec, { recorder: { event } });
  return moment;
}

/**
 * Timeout figures quoted in the election lesson. Timeouts that differ avoid split votes, and long
 * timeouts keep a leader in place. The thesis requires both: “broadcastTime ≪ electionTimeout”.
 */
import { expect, it } from 'vitest';
import type { Range } from '../../sim-core/base/random/integers.ts';
import { ms } from '../../sim-core/base/time.ts';
import { raftServer, register } from './protocol/index.ts';
import { runCluster } from '../../sim-core/run/run.ts';
import { serverNames } from './lessons/cluster.ts';
import { scenario as election } from './lessons/election/scenario.ts';

const RUNS = 40;

it.each([
  ['of 150 to 300 ms depose a leader in most runs', { low: 150, high: 300 }, 30],
  ['of 600 to 750 ms depose no leader', { low: 600, high: 750 }, 0],
])('with latency up to 100 ms, timeouts %s', (_, timeouts, deposed) => {
  const seeds = Array.from({ length: RUNS }, (_, index) => index + 1);
  expect(seeds.filter((seed) => countLeaders(timeouts, seed) > 1)).toHaveLength(deposed);
});

/** Counts the elections won in a run without crashes. */
function countLeaders({ low, high }: Range, seed: number): number {
  const servers = serverNames(5);
  const electionTimeout = { low: ms(low), high: ms(high) };
  const options = { servers, electionTimeout, heartbeat: ms(100), machine: register() };
  const cluster = {
    ...election.build('five', { travel: 100 }, {}),
    nodes: servers.map((name) => raftServer(name, options)),
    ends: ms(3000),
  };
  const spec = { scenario: '', variant: 'five', parameters: {}, seed, interventions: [] };
  let won = 0;
  runCluster(cluster, spec, {
    recorder: {
      event({ kind, type }) {
        if (kind === 'fact' && type === 'leads') won++;
      },
    },
  });
  return won;
}

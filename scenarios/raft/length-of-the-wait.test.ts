/**
 * What the lesson about elections says of the time-outs: that they differ avoids split votes, and
 * that they are long keeps a leader. The thesis asks for both: “broadcastTime ≪ electionTimeout”.
 */
import { expect, it } from 'vitest';
import type { Range } from '../../sim-core/base/integers.ts';
import { ms } from '../../sim-core/base/time.ts';
import { raftServer, register } from '../../sim-core/protocols/raft/index.ts';
import { runBuilt } from '../../sim-core/run/run.ts';
import { serversNamed } from './cluster.ts';
import { scenario as election } from './election/scenario.ts';

const RUNS = 40;

it.each([
  ['150 to 300 ms, and a leader is deposed in most runs', { low: 150, high: 300 }, 30],
  ['600 to 750 ms, and none is', { low: 600, high: 750 }, 0],
])('messages take up to 100 ms, time-outs %s', (_, timeouts, deposed) => {
  const seeds = Array.from({ length: RUNS }, (_, place) => place + 1);
  expect(seeds.filter((seed) => leadersOf(timeouts, seed) > 1)).toHaveLength(deposed);
});

/** How many elections are won in a run in which no server dies. */
function leadersOf({ low, high }: Range, seed: number): number {
  const servers = serversNamed(5);
  const electionTimeout = { low: ms(low), high: ms(high) };
  const options = { servers, electionTimeout, heartbeat: ms(100), machine: register() };
  const built = {
    ...election.build('five', { travel: 100 }, {}),
    nodes: servers.map((name) => raftServer(name, options)),
    ends: ms(3000),
  };
  const spec = { scenario: '', variant: 'five', parameters: {}, seed, interventions: [] };
  let won = 0;
  runBuilt(built, spec, {
    recorder: {
      event({ kind, type }) {
        if (kind === 'fact' && type === 'leads') won++;
      },
    },
  });
  return won;
}

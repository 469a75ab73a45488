/** Worker thread of `explore --swarm`. It receives search numbers and posts their tallies. */
import { parentPort, workerData } from 'node:worker_threads';
import { assert } from '../sim-core/base/assert.ts';
import type { SwarmTally } from '../sim-core/explore/swarm/report.ts';
import { Swarm } from '../sim-core/explore/swarm/swarm.ts';
import { buildTarget } from './commands/explore/request.ts';
import type { SwarmWorkerData } from './commands/explore/swarm.ts';
import { guardFamily } from './family-guard.ts';
import { getFamilyFolder, loadMatchingScenarios } from './library.ts';
import { loadProtocolScenario } from './protocol/load.ts';

const port = parentPort;
assert(port !== null, 'a worker has a parent port');

// `runSearches` in explore/swarm.ts sets this.
const { request, origin } = workerData as SwarmWorkerData;
let swarm: Swarm | null = null;

port.on('message', (search: number) => {
  const work = (): Promise<SwarmTally> => runSearch(search);
  const tally = getFamilyFolder() === undefined ? work() : guardFamily(work);
  void tally.then((done) => port.postMessage(done));
});

async function runSearch(search: number): Promise<SwarmTally> {
  swarm ??= await createSwarm();
  return swarm.search(search);
}

async function createSwarm(): Promise<Swarm> {
  const protocol = origin && (await loadProtocolScenario(origin));
  assert(protocol?.ok !== false, 'a protocol that the command has loaded also loads in a worker');
  const scenarios = protocol ? [protocol.value] : await loadMatchingScenarios(request.id);
  return new Swarm(buildTarget(request, scenarios).config, request.options);
}

/** Worker thread of `check`. It receives jobs and posts their tallies. */
import { parentPort, workerData } from 'node:worker_threads';
import { assert } from '../sim-core/base/assert.ts';
import { tallyRuns, type Tally } from '../sim-core/explore/tally.ts';
import type { Job } from './worker-pool.ts';
import { guardFamily } from './family-guard.ts';
import { getFamilyFolder, loadMatchingScenarios } from './library.ts';
import { loadProtocolScenario, type ProtocolOrigin } from './protocol/load.ts';

const port = parentPort;
assert(port !== null, 'a worker has a parent port');

// `startWorker` in worker-pool.ts sets this.
const origin = workerData as ProtocolOrigin | null;
const protocol = origin && loadProtocolScenario(origin);

port.on('message', (job: Job) => {
  const tally = getFamilyFolder() === undefined ? runJob(job) : guardFamily(() => runJob(job));
  void tally.then((done) => port.postMessage(done));
});

async function runJob({ scenario: id, seeds, ...lot }: Job): Promise<Tally> {
  if (protocol) {
    const loaded = await protocol;
    assert(loaded.ok, 'a protocol that the command has loaded also loads in a worker');
    return tallyRuns(loaded.value, lot, seeds);
  }
  const scenario = (await loadMatchingScenarios(id)).find(({ lesson }) => lesson.id === id);
  assert(scenario !== undefined, `a job names a known lesson: ${id}`);
  return tallyRuns(scenario, lot, seeds);
}

/** Worker thread of `check`. It receives jobs and posts their tallies. */
import { parentPort } from 'node:worker_threads';
import { assert } from '../sim-core/base/assert.ts';
import { tallyRuns, type Tally } from '../sim-core/explore/tally.ts';
import type { Job } from './worker-pool.ts';
import { guardFamily } from './family-guard.ts';
import { getFamilyFolder, loadMatchingScenarios } from './library.ts';

const port = parentPort;
assert(port !== null, 'a worker has a parent port');

port.on('message', (job: Job) => {
  const tally = getFamilyFolder() === undefined ? runJob(job) : guardFamily(() => runJob(job));
  void tally.then((done) => port.postMessage(done));
});

async function runJob({ scenario: id, seeds, ...lot }: Job): Promise<Tally> {
  const scenario = (await loadMatchingScenarios(id)).find(({ lesson }) => lesson.id === id);
  assert(scenario !== undefined, `a job names a known lesson: ${id}`);
  return tallyRuns(scenario, lot, seeds);
}

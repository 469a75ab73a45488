/** One core's share of a check: a job in, its tally out. */
import { parentPort } from 'node:worker_threads';
import { assert } from '../sim-core/base/assert.ts';
import { tallyRuns, type Tally } from '../sim-core/explore/tally.ts';
import type { Job } from './cores.ts';
import { guardFamily } from './family-guard.ts';
import { familyFolder, scenariosLike } from './library.ts';

const port = parentPort;
assert(port !== null, 'a worker has somebody to report to');

port.on('message', (job: Job) => {
  const tally = familyFolder() === undefined ? runJob(job) : guardFamily(() => runJob(job));
  void tally.then((done) => port.postMessage(done));
});

async function runJob({ scenario: id, seeds, ...lot }: Job): Promise<Tally> {
  const scenario = (await scenariosLike(id)).find(({ lesson }) => lesson.id === id);
  assert(scenario !== undefined, `a job is about a scenario: ${id}`);
  return tallyRuns(scenario, lot, seeds);
}

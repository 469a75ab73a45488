/**
 * Worker script of `benchWorker`, for a browser or Node. For each message it model checks a
 * Raft election, in chunks as the page does.
 */
import { DEFAULT_SEARCH_BYTES } from '../../../app/worker/job-messages.ts';
import { inSlices } from '../../../app/worker/slices.ts';
import { advanceSearch } from '../../../sim-core/explore/exhaustive/advance-search.ts';
import { election } from '../../../scenarios/models/election.ts';
import type { SearchReport } from '../../../sim-core/reports/search.ts';
import { searchStates } from '../../../sim-core/explore/exhaustive/search.ts';

interface Port {
  postMessage(message: unknown): void;
  addEventListener(type: 'message', listener: () => void): void;
}

/** Posts the reports, and then the number of distinct states per second. */
export function serve(port: Port, servers: number): void {
  port.addEventListener('message', () => {
    port.postMessage(measureElection(servers, (report) => port.postMessage(report)));
  });
}

/**
 * Returns distinct states per second, from building the state machines to the last report.
 * @param onReport receives the report of each chunk
 */
function measureElection(servers: number, onReport: (report: SearchReport) => void): number {
  const began = performance.now();
  const config = election.build(election.variants[0].id, servers);
  const search = searchStates(config, { mostBytes: DEFAULT_SEARCH_BYTES });
  const slices = inSlices(advanceSearch(search, election.variants[0].id, {}), (soFar) => soFar);
  for (const soFar of slices) if (soFar) onReport(soFar.report);
  const { reach, states } = search.report();
  if (reach !== 'all') throw new Error('The search did not finish.');
  return (1000 * states) / (performance.now() - began);
}

/**
 * Worker script of `benchWorker`, for a browser or Node. For each message it model checks a
 * three-server Raft election, in chunks as the page does.
 */
import { inPieces, STATES_AT_ONCE } from '../../app/worker/pieces.ts';
import { BYTES_IN_A_TAB } from '../../app/worker/search-messages.ts';
import { election } from '../../scenarios/models/election.ts';
import type { SearchReport } from '../../sim-core/explore/states/report.ts';
import { searchStates } from '../../sim-core/explore/states/search.ts';

interface Port {
  postMessage(message: unknown): void;
  addEventListener(type: 'message', listener: () => void): void;
}

/** Posts the reports, and then the number of distinct states per second. */
export function serve(port: Port): void {
  port.addEventListener('message', () => {
    port.postMessage(electionSpeed((report) => port.postMessage(report)));
  });
}

/**
 * Returns distinct states per second, from building the state machines to the last report.
 * @param tell receives the report of each chunk
 */
function electionSpeed(tell: (report: SearchReport) => void): number {
  const began = performance.now();
  const config = election.build(election.variants[0].id, 3);
  const search = searchStates(config, { mostBytes: BYTES_IN_A_TAB });
  for (const _ of inPieces(() => search.advance(STATES_AT_ONCE))) tell(search.report());
  const { reach, states } = search.report();
  if (reach !== 'all') throw new Error('The search did not finish.');
  return (1000 * states) / (performance.now() - began);
}

/** The `unique-ids` workload: nodes generate ids of any type, and no two are equal. */
import { uniqueIds } from '../../sim-core/checkers/workloads/unique-ids.ts';
import { callOnce, DEFAULT_TIMEOUT, expectAnything } from './calls.ts';
import { nameServers, report } from './report.ts';
import type { TestWorkload } from './workload.ts';

const CLAIM = 'ids-are-unique';
const REPLY = expectAnything('id');

export const UNIQUE_IDS: TestWorkload = {
  claim: CLAIM,
  timeout: DEFAULT_TIMEOUT,
  createGenerator: () => () => ({ type: 'generate' }),
  createClient: () => callOnce((body) => ({ body, name: 'generate', input: null, ...REPLY })),
  check: (history) => report(CLAIM, uniqueIds, nameServers(uniqueIds.check(history, {}), history)),
};

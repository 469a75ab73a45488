/** The `echo` workload: a node returns the payload of each request. */
import { echo } from '../../sim-core/checkers/workloads/echo.ts';
import { callOnce, DEFAULT_TIMEOUT, expectAnything } from './calls.ts';
import { nameServers, report } from './report.ts';
import type { TestWorkload } from './workload.ts';

const CLAIM = 'echoes-match';
const REPLY = expectAnything('echo');

export const ECHO: TestWorkload = {
  claim: CLAIM,
  timeout: DEFAULT_TIMEOUT,
  needsEveryReply: true,
  createGenerator: (draw) => () => ({ type: 'echo', echo: `Please echo ${draw(128)}` }),
  createClient: () =>
    callOnce((body) => ({ body, name: 'echo', input: body['echo'] ?? null, ...REPLY })),
  check(history) {
    // The checker takes a body or a bare payload, so it would accept a body as the payload.
    const bodies = history.map((one) => ({ ...one, value: { echo: one.value } }));
    return report(CLAIM, echo, nameServers(echo.check(bodies, {}), history));
  },
};

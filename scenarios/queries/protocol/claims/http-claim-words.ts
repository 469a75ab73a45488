/** Text of the claims about FlowAPI and its clients. `http-claims.ts` has the monitors. */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';

const FLOWKIT = 'Flowminder/FlowKit';

export const UNKNOWN_TO_THE_OTHER_BACKEND: ClaimInfo = {
  name: 'unknown-to-the-other-backend',
  kind: 'never',
  sentence: 'A query is accepted, and its client later gets a reply that it does not exist.',
  source: 'Interprocess Communication (IPC) Methods - zeromq and redis',
};

export const TWO_JOBS: ClaimInfo = {
  name: 'two-jobs',
  kind: 'never',
  sentence: 'One query occupies two threads, and one of them only waits.',
  source: `${FLOWKIT}, action_handlers.py: run_query`,
};

export const CLIENT_HAS_THE_RESULT: ClaimInfo = {
  name: 'client-has-the-result',
  kind: 'eventually',
  sentence: 'A client gets the result over HTTP.',
  source: `${FLOWKIT}, client.py: get_result`,
};

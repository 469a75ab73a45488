/** Descriptions of the claims about authentication. The monitors are in `auth-claims.ts`. */
import type { ClaimInfo } from '../../../sim-core/checkers/claims/claim.ts';

const DECISION = 'Interprocess Communication (IPC) Methods - zeromq and redis';
const CURVE = 'ZeroMQ, zmq_curve';

export const STRANGER_IS_SERVED: ClaimInfo = {
  name: 'stranger-is-served',
  kind: 'never',
  sentence: 'A stranger calls the server and gets a reply.',
  source: `${DECISION}: “securing inter-container communication”`,
};

export const REJECTED_SILENTLY: ClaimInfo = {
  name: 'refused-in-silence',
  kind: 'never',
  sentence: 'A client is rejected, but its program gets no error.',
  source: CURVE,
};

export const FLOWAPI_IS_ANSWERED: ClaimInfo = {
  name: 'flowapi-is-answered',
  kind: 'eventually',
  sentence: 'FlowAPI calls the server and gets a reply.',
  source: DECISION,
};

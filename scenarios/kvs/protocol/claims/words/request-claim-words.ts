/** Descriptions of the claims about requests through the KVS, which `request-claims.ts` checks. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const PATTERN = 'Flux RFC 9, KVS request and response, L79–85';

export const SERVED_TWICE: ClaimInfo = {
  name: 'served-twice',
  kind: 'never',
  sentence: 'One request is served twice.',
  source: `${PATTERN}: communication that needs to be logged`,
};

export const REQUEST_FORGOTTEN: ClaimInfo = {
  name: 'request-forgotten',
  kind: 'never',
  sentence: 'A request is in the KVS but is never served.',
  source: `${PATTERN}: a touch-point or a trigger SHOULD be provided`,
};

export const EACH_REQUEST_WRITTEN: ClaimInfo = {
  name: 'each-request-written',
  kind: 'eventually',
  sentence: 'Every client gets an ack for writing its request to the KVS.',
  source: 'guards against the other claims holding vacuously',
};

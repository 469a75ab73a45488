/** The words of the claims about requests and responses by way of the KVS: `request-claims.ts`. */
import type { ClaimWords } from '../../checkers/claim.ts';

const PATTERN = 'Flux RFC 9, KVS request and response, L79–85';

export const SERVED_TWICE: ClaimWords = {
  name: 'served-twice',
  kind: 'never',
  sentence: 'One request is served twice.',
  source: `${PATTERN}: communication that needs to be logged`,
};

export const REQUEST_FORGOTTEN: ClaimWords = {
  name: 'request-forgotten',
  kind: 'never',
  sentence: 'A request is in the KVS, and is never served.',
  source: `${PATTERN}: a touch-point or a trigger SHOULD be provided`,
};

export const EACH_REQUEST_WRITTEN: ClaimWords = {
  name: 'each-request-written',
  kind: 'eventually',
  sentence: 'Every client is told that its request is in the KVS.',
  source: 'guards against the other claims holding vacuously',
};

/**
 * Catalogue descriptions of the claims about Flux services and reactors. The checks are in
 * `claims.ts`.
 */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../../sim-core/checkers/claims/measure.ts';

const GUIDELINE = 'Flux RFC 9, General Guidelines, L60–63';

const VACUITY_GUARD = 'guards against the other claims holding vacuously';

export const DEADLOCK: ClaimInfo = {
  name: 'deadlock',
  kind: 'never',
  sentence: 'Services wait for each other in a cycle, and none of them makes progress.',
  source: `${GUIDELINE}: services SHOULD NOT block the reactor any longer than necessary`,
};

export const SHORT_REQUESTS_WAIT: ClaimInfo = {
  name: 'short-requests-wait',
  kind: 'never',
  sentence: 'A request that takes no work waits for a long one.',
  source: `${GUIDELINE}: services SHOULD NOT block the reactor any longer than necessary`,
};

export const HEARTBEAT_HEARD_LATE: ClaimInfo = {
  name: 'heartbeat-heard-late',
  kind: 'never',
  sentence: 'A service handles a heartbeat when the next one is almost due.',
  source: `${GUIDELINE}: services SHOULD NOT block the reactor any longer than necessary`,
};

export const ALL_IS_DONE: ClaimInfo = {
  name: 'all-is-done',
  kind: 'eventually',
  sentence: 'The report and every short request complete.',
  source: VACUITY_GUARD,
};

export const LONGEST_WAIT: MeasureInfo = {
  name: 'longest-wait',
  title: 'Longest wait of a short request',
  unit: 'µs',
};

export const LONGEST_SILENCE: MeasureInfo = {
  name: 'longest-silence',
  title: 'Longest time without a heartbeat',
  unit: 'µs',
  otherwise: 'forever',
};

export const BOTH_ANSWERED: ClaimInfo = {
  name: 'both-answered',
  kind: 'eventually',
  sentence: 'Every call of both clients gets a response.',
  source: `${GUIDELINE}: place an asynchronous request and return to the reactor`,
};

export const BOTH_CALL: ClaimInfo = {
  name: 'both-call',
  kind: 'eventually',
  sentence: 'Both clients call their service.',
  source: VACUITY_GUARD,
};

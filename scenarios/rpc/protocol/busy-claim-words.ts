/**
 * Descriptions of the claims about servers with several clients. The monitors are in
 * `busy-claims.ts`.
 */
import type { ClaimInfo } from '../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../sim-core/checkers/claims/measure.ts';

const REPORT = 'Summary of My Explorative Work on the RPC Library';

export const SHORT_REQUESTS_WAIT: ClaimInfo = {
  name: 'short-requests-wait',
  kind: 'never',
  sentence: 'A short request waits for a long one.',
  source: `${REPORT}: “single threaded”`,
};

export const REPLY_FOR_ANOTHER: ClaimInfo = {
  name: 'answer-for-another',
  kind: 'never',
  sentence: 'A client gets the reply to another client’s request.',
  source: 'ZeroMQ guide, chapter 2: Multithreading with ZeroMQ',
};

export const LONGEST_WAIT: MeasureInfo = {
  name: 'longest-wait',
  title: 'Longest wait of a short request',
  unit: 'µs',
};

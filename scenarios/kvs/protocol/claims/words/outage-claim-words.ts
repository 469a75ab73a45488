/** Descriptions of the claims about broker crashes, which `outage-claims.ts` checks. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

export const OTHERS_ARE_CUT_OFF: ClaimInfo = {
  name: 'others-are-cut-off',
  kind: 'never',
  sentence: 'A client is cut off although its own broker did not fail.',
  source: 'Flux RFC 3, Background: a broker that loses its parent restarts with its subtree',
};

export const COMMITTED_WITHOUT_ACK: ClaimInfo = {
  name: 'done-and-not-told',
  kind: 'never',
  sentence: 'A commit takes effect, but its client gets a connection error.',
  source: 'Flux RFC 6, Exceptional Conditions: messages may be lost when brokers fail',
};

export const ALL_IS_WRITTEN: ClaimInfo = {
  name: 'all-is-written',
  kind: 'eventually',
  sentence: 'Every client eventually completes its writes, whatever happens to its broker.',
  source: 'guards against the other claims holding vacuously',
};

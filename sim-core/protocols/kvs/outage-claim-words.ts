/** The words of the claims about brokers that die. How they are judged is in `outage-claims.ts`. */
import type { ClaimWords } from '../../checkers/claim.ts';

export const OTHERS_ARE_CUT_OFF: ClaimWords = {
  name: 'others-are-cut-off',
  kind: 'never',
  sentence: 'A client is cut off although it was not its own broker that failed.',
  source: 'Flux RFC 3, Background: a broker that loses its parent restarts with its subtree',
};

export const DONE_AND_NOT_TOLD: ClaimWords = {
  name: 'done-and-not-told',
  kind: 'never',
  sentence: 'A commit takes effect, and its client is told that the connection broke.',
  source: 'Flux RFC 6, Exceptional Conditions: messages may be lost where brokers fail',
};

export const ALL_IS_WRITTEN: ClaimWords = {
  name: 'all-is-written',
  kind: 'eventually',
  sentence: 'In the end every client has written what it wanted, whatever befell its broker.',
  source: 'guards against the other claims holding vacuously',
};

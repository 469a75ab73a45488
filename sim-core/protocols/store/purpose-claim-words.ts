/** Description of the claim about producers and a consumer. */
import type { ClaimWords } from '../../checkers/claim.ts';

export const EVERY_CHANGE_ARRIVES: ClaimWords = {
  name: 'every-change-arrives',
  kind: 'eventually',
  sentence: 'A consumer eventually reads every acknowledged change.',
  source: 'wrpme manual, Concurrency, L120: some clients update content while others only consume',
};

/** Description of the claim about producers and a consumer. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

export const EVERY_CHANGE_ARRIVES: ClaimInfo = {
  name: 'every-change-arrives',
  kind: 'eventually',
  sentence: 'A consumer eventually reads every acknowledged change.',
  source: 'wrpme manual, Concurrency, L120: some clients update content while others only consume',
};

/** Descriptions of the claims and measures about clients that act on stale reads. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../../sim-core/checkers/claims/measure.ts';

export const ACTED_ON_AN_OLD_PRICE: ClaimInfo = {
  name: 'acted-on-an-old-price',
  kind: 'never',
  sentence: 'A client buys at a price that has since changed, and the purchase succeeds.',
  source: 'wrpme manual, Concurrency, L121: there is always an update delay',
  conflict: { is: 'silent', when: 'violated' },
};

/** Time from the store reading the price to the store acting on it. */
export const AGE_AT_USE: MeasureInfo = {
  name: 'age-at-use',
  title: 'Age of the price when it is used',
  unit: 'µs',
};

export const LOOKS: MeasureInfo = {
  name: 'looks',
  title: 'Reads of the price',
  unit: 'look',
};

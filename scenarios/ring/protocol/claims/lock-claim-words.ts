/** Descriptions of the claims and measures in `lock-claims.ts`. */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../sim-core/checkers/claims/measure.ts';

export const DEADLOCK: ClaimInfo = {
  name: 'deadlock',
  kind: 'never',
  sentence: 'Two threads of a member wait for each other.',
  source: 'RWLock, 2004: acquire_read',
};

export const RESIZE_WAITS: MeasureInfo = {
  name: 'resize-waits',
  title: 'Time that the new list waited for the lock',
  unit: 'µs',
  otherwise: 'forever',
};

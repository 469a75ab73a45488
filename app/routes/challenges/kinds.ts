/** Display names of challenge kinds and levels. */
import type { ChallengeKind } from '../../../sim-core/teaching/challenge.ts';

export const KIND_LABELS: Readonly<Record<ChallengeKind, string>> = {
  make: 'Make it happen',
  repair: 'Fix it',
  order: 'Order the rules',
  predict: 'Predict it',
};

export const LEVEL_LABELS = {
  1: 'To begin with',
  2: 'One step further',
  3: 'Hard',
  4: 'Very hard',
} as const;

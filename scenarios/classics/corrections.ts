/** Corrections to the classics, which changed released runs or their verdicts. */
import { AGREEMENT_CORRECTIONS } from './corrections/agreement.ts';
import { CLOCKS_CORRECTIONS } from './corrections/clocks.ts';
import { REPLICATION_CORRECTIONS } from './corrections/replication.ts';
import type { Correction, FormerLesson } from '../../sim-core/lesson/correction.ts';

export const CORRECTIONS: readonly Correction[] = [
  ...AGREEMENT_CORRECTIONS,
  ...CLOCKS_CORRECTIONS,
  ...REPLICATION_CORRECTIONS,
];

export const FORMER_LESSONS: readonly FormerLesson[] = [
  { release: '0.2.0', lesson: 'classics/paxos', lacks: ['forgetful-acceptors'] },
];

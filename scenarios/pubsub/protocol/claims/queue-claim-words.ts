/**
 * Descriptions of the claims and measures about full queues. The monitors are in `queue-claims.ts`.
 */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../sim-core/checkers/claims/measure.ts';

const HIGH_WATER_MARK = 'zmq_socket(3), ZMQ_PUB, “Action in mute state”: drop';

export const SLOW_READER_HAS_GAPS: ClaimInfo = {
  name: 'slow-reader-has-gaps',
  kind: 'never',
  sentence: 'The slow subscriber misses messages.',
  source: HIGH_WATER_MARK,
};

export const FAST_READER_HAS_GAPS: ClaimInfo = {
  name: 'fast-reader-has-gaps',
  kind: 'never',
  sentence: 'The fast subscriber misses messages.',
  source: HIGH_WATER_MARK,
};

export const ALL_WAIT_FOR_THE_SLOWEST: ClaimInfo = {
  name: 'all-wait-for-the-slowest',
  kind: 'never',
  sentence: 'P has to wait until a slow subscriber has room for a message.',
  source: 'zmq_setsockopt(3), ZMQ_XPUB_NODROP: block instead of dropping',
};

export const ALL_IS_PUBLISHED: ClaimInfo = {
  name: 'all-is-published',
  kind: 'eventually',
  sentence: 'P publishes all its messages.',
  source: 'guards against the other claims holding vacuously',
};

export const PUBLISHING_TOOK: MeasureInfo = {
  name: 'publishing-took',
  title: 'First to last message',
  unit: 'µs',
};

export const LONGEST_QUEUE: MeasureInfo = {
  name: 'longest-queue',
  title: 'Longest queue',
  unit: 'message',
};

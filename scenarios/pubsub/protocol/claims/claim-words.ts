/**
 * Descriptions of the claims about message delivery, as shown in the catalogue. The monitors are in
 * `claims.ts`.
 */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';

const GUIDE = 'ZeroMQ guide, chapter 2';

const NOT_VACUOUS = 'guards against the other claims holding vacuously';

export const FIRST_MESSAGES_MISSED: ClaimInfo = {
  name: 'first-messages-missed',
  kind: 'never',
  sentence: 'A subscriber misses the first messages.',
  source: `${GUIDE}, “Getting the Message Out”: the subscriber will always miss the first messages`,
};

export const NOTHING_LEFT_OUT: ClaimInfo = {
  name: 'nothing-left-out',
  kind: 'always',
  sentence: 'After its first message, a subscriber receives all the rest, in order.',
  source: 'zmq_socket(3), ZMQ_PUB: messages are dropped only if a queue is full',
};

export const PUBLISHING_BEGINS: ClaimInfo = {
  name: 'publishing-begins',
  kind: 'eventually',
  sentence: 'P publishes its messages.',
  source: NOT_VACUOUS,
};

export const LAST_IS_HEARD: ClaimInfo = {
  name: 'last-is-heard',
  kind: 'eventually',
  sentence: 'A subscriber that receives any message also receives the last one.',
  source: NOT_VACUOUS,
};

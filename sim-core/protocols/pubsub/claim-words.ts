/**
 * Descriptions of the claims about message delivery, as shown in the catalogue. The monitors are in
 * `claims.ts`.
 */
import type { ClaimWords } from '../../checkers/claim.ts';

const GUIDE = 'ZeroMQ guide, chapter 2';

const SOMETHING_HAPPENS = 'guards against the other claims holding vacuously';

export const FIRST_MESSAGES_MISSED: ClaimWords = {
  name: 'first-messages-missed',
  kind: 'never',
  sentence: 'A subscriber misses the first messages.',
  source: `${GUIDE}, “Getting the Message Out”: the subscriber will always miss the first messages`,
};

export const NOTHING_LEFT_OUT: ClaimWords = {
  name: 'nothing-left-out',
  kind: 'always',
  sentence: 'After its first message, a subscriber receives all the rest, in order.',
  source: 'zmq_socket(3), ZMQ_PUB: messages are dropped only if a queue is full',
};

export const PUBLISHING_BEGINS: ClaimWords = {
  name: 'publishing-begins',
  kind: 'eventually',
  sentence: 'P publishes its messages.',
  source: SOMETHING_HAPPENS,
};

export const LAST_IS_HEARD: ClaimWords = {
  name: 'last-is-heard',
  kind: 'eventually',
  sentence: 'A subscriber that receives any message also receives the last one.',
  source: SOMETHING_HAPPENS,
};

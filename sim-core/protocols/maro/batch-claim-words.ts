/** Descriptions of the claims about batches. The checks are in `batch-claims.ts`. */
import type { ClaimWords } from '../../checkers/claim.ts';

const DOCUMENT = 'MARO, Distributed Communication: Conditional Event Register Table';
const BUILT = 'MARO v0.3, registry_table.py';

export const FIRED_WITHOUT_EVERYONE: ClaimWords = {
  name: 'fired-without-everyone',
  kind: 'never',
  sentence: 'The handler gets enough updates, but none from one of the workers.',
  source: `${BUILT}: it counts messages, not senders`,
};

export const HANDLER_IS_CALLED: ClaimWords = {
  name: 'handler-is-called',
  kind: 'eventually',
  sentence: 'The condition is met, and its handler is called.',
  source: DOCUMENT,
};

export const BATCH_MIXES_ROUNDS: ClaimWords = {
  name: 'batch-mixes-rounds',
  kind: 'never',
  sentence: 'A batch has replies from two rounds.',
  source: `${BUILT}: messages left over from one batch wait for the next`,
};

export const FIRES_TOO_EARLY: ClaimWords = {
  name: 'fires-too-early',
  kind: 'never',
  sentence: 'The handler is called with fewer messages than its condition requires.',
  source: `${BUILT}, _get_request_message_number: it rounds down and caps at the number of peers`,
};

export const NEVER_FIRES: ClaimWords = {
  name: 'never-fires',
  kind: 'never',
  sentence: 'All workers have replied, but the handler is never called.',
  source: `${BUILT}: a requirement of 0 is met immediately, with no message`,
};

export const HIDES_WHAT_STANDS_AFTER_IT: ClaimWords = {
  name: 'hides-what-stands-after-it',
  kind: 'never',
  sentence: 'A part of an OR has all its messages, but the handler is not called.',
  source: `${BUILT}, _conditional_event_satisfied: the first part that is ready is taken`,
};

export const EVERY_MESSAGE_FAILS: ClaimWords = {
  name: 'every-message-fails',
  kind: 'never',
  sentence: 'The table fails when a message arrives.',
  source: `${BUILT}: a source that is not a type raises KeyError on every get`,
};

export const STRANGER_COUNTED: ClaimWords = {
  name: 'stranger-counted',
  kind: 'never',
  sentence: 'A batch for workers has a message from a process that is not a worker.',
  source: `${BUILT}, push_message: the source may occur anywhere in the sender’s name`,
};

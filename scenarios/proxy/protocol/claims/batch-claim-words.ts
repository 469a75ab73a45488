/** Descriptions of the claims about batches. The checks are in `batch-claims.ts`. */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';

const DOCUMENT = 'MARO, Distributed Communication: Conditional Event Register Table';
const SOURCE = 'MARO v0.3, registry_table.py';

export const FIRED_WITHOUT_EVERYONE: ClaimInfo = {
  name: 'fired-without-everyone',
  kind: 'never',
  sentence: 'The handler gets enough updates, but none from one of the workers.',
  source: `${SOURCE}: it counts messages, not senders`,
};

export const HANDLER_IS_CALLED: ClaimInfo = {
  name: 'handler-is-called',
  kind: 'eventually',
  sentence: 'The condition is met, and its handler is called.',
  source: DOCUMENT,
};

export const BATCH_MIXES_ROUNDS: ClaimInfo = {
  name: 'batch-mixes-rounds',
  kind: 'never',
  sentence: 'A batch has replies from two rounds.',
  source: `${SOURCE}: messages left over from one batch wait for the next`,
};

export const FIRES_TOO_EARLY: ClaimInfo = {
  name: 'fires-too-early',
  kind: 'never',
  sentence: 'The handler is called with fewer messages than its condition requires.',
  source: `${SOURCE}, _get_request_message_number: it rounds down and caps at the number of peers`,
};

export const NEVER_FIRES: ClaimInfo = {
  name: 'never-fires',
  kind: 'never',
  sentence: 'All workers have replied, but the handler is never called.',
  source: `${SOURCE}: a requirement of 0 is met immediately, with no message`,
};

export const HIDES_WHAT_STANDS_AFTER_IT: ClaimInfo = {
  name: 'hides-what-stands-after-it',
  kind: 'never',
  sentence: 'A part of an OR has all its messages, but the handler is not called.',
  source: `${SOURCE}, _conditional_event_satisfied: the first part that is ready is taken`,
};

export const EVERY_MESSAGE_FAILS: ClaimInfo = {
  name: 'every-message-fails',
  kind: 'never',
  sentence: 'The table fails when a message arrives.',
  source: `${SOURCE}: a source that is not a type raises KeyError on every get`,
};

export const STRANGER_COUNTED: ClaimInfo = {
  name: 'stranger-counted',
  kind: 'never',
  sentence: 'A batch for workers has a message from a process that is not a worker.',
  source: `${SOURCE}, push_message: the source may occur anywhere in the sender’s name`,
};

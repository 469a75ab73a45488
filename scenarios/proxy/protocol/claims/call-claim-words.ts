/** Descriptions of the claims about calls and sessions. The checks are in `call-claims.ts`. */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';

const DOCUMENT = 'MARO, Distributed Communication: Communication Primitives';
const SOURCE = 'MARO v0.3, proxy.py, receive_by_id';

export const WAITS_FOREVER: ClaimInfo = {
  name: 'waits-for-ever',
  kind: 'never',
  sentence: 'A call waits for a reply that never arrives.',
  source: `${SOURCE}: without a timeout it returns only when all replies have arrived`,
};

export const WAITS_FOR_THE_DEAD: ClaimInfo = {
  name: 'waits-for-the-dead',
  kind: 'never',
  sentence: 'A call waits forever for a dead process.',
  source: `${SOURCE}: a blocked call does not check which peers are alive`,
};

export const DEADLOCK: ClaimInfo = {
  name: 'deadlock',
  kind: 'never',
  sentence: 'Calls wait for each other in a cycle.',
  source: `${SOURCE}: other messages that arrive during the wait go into a cache`,
};

export const ARRIVED_AND_NEVER_HANDLED: ClaimInfo = {
  name: 'arrived-and-never-handled',
  kind: 'never',
  sentence: 'A message arrives, but the program never sees it.',
  source: `${SOURCE}: the receive loop never checks the cache`,
};

export const ACK_TAKEN_FOR_THE_RESULT: ClaimInfo = {
  name: 'acknowledgement-taken-for-the-result',
  kind: 'never',
  sentence: 'A call for a task returns, but the task is not done yet.',
  source: `${SOURCE}: it counts replies and ignores their stage`,
};

export const WAITS_FOR_ITS_TURN: ClaimInfo = {
  name: 'waits-for-its-turn',
  kind: 'never',
  sentence: 'A worker gets its task only when another one has finished.',
  source: `${DOCUMENT}: send waits for the reply`,
};

export const GOES_ON_AT_ONCE: ClaimInfo = {
  name: 'goes-on-at-once',
  kind: 'always',
  sentence: 'The master starts its own work while its message is still in flight.',
  source: `${DOCUMENT}: isend returns immediately`,
};

export const WORKS_AFTER_STOP: ClaimInfo = {
  name: 'works-after-stop',
  kind: 'never',
  sentence: 'A worker starts a task that was sent after the stop message.',
  source: 'MARO v0.3, zmq_driver.py: unicast is read before broadcast',
};

export const WORK_IS_DONE: ClaimInfo = {
  name: 'work-is-done',
  kind: 'eventually',
  sentence: 'Each running worker finishes some work.',
  source: 'guards against the other claims holding vacuously',
};

export const ALL_ASK: ClaimInfo = {
  name: 'all-ask',
  kind: 'eventually',
  sentence: 'Each process sends a request and waits for a reply.',
  source: 'guards against the other claims holding vacuously',
};

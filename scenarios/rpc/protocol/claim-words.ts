/** Descriptions of the claims about clients and servers. The monitors are in `claims.ts`. */
import type { ClaimInfo } from '../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../sim-core/checkers/claims/measure.ts';

const REPORT = 'Summary of My Explorative Work on the RPC Library: RPCClient and RPCServer';
const GUIDE = 'ZeroMQ guide, chapter 4: Client-Side Reliability (Lazy Pirate Pattern)';

export const WAITS_FOREVER: ClaimInfo = {
  name: 'waits-for-ever',
  kind: 'never',
  sentence: 'A client waits for a reply that will never come.',
  source: `${REPORT}: “the thread will be blocked forever”`,
};

export const ANSWERED_OR_GIVEN_UP: ClaimInfo = {
  name: 'answered-or-given-up',
  kind: 'eventually',
  sentence: 'Every request gets a reply, or its client gives up.',
  source: GUIDE,
};

export const ANOTHER_IS_SERVED: ClaimInfo = {
  name: 'another-is-served',
  kind: 'eventually',
  sentence: 'The server replies to another client.',
  source: REPORT,
};

export const THREE_SENDS_AT_MOST: ClaimInfo = {
  name: 'three-sends-at-most',
  kind: 'always',
  sentence: 'A request is sent at most three times.',
  source: `${GUIDE}, REQUEST_RETRIES`,
};

export const LATE_REPLY_TAKEN: ClaimInfo = {
  name: 'late-reply-taken-for-the-new-one',
  kind: 'never',
  sentence: 'A client mistakes the reply to an earlier request for the reply to the current one.',
  source: 'zmq_setsockopt(3), ZMQ_REQ_RELAXED and ZMQ_REQ_CORRELATE',
};

export const RESPONSE_AFTER_RECONNECT: ClaimInfo = {
  name: 'response-after-reconnect',
  kind: 'eventually',
  sentence: 'A client that has lost its connection gets a reply after it reconnects.',
  source: `${REPORT}: “testing if it can get a response after reconnecting”`,
};

export const SENT_AFTER_GIVING_UP: ClaimInfo = {
  name: 'sent-after-giving-up',
  kind: 'never',
  sentence: 'A request is sent after its client has given up.',
  source: 'zmq_setsockopt(3), ZMQ_LINGER',
};

export const EXECUTED_TWICE: ClaimInfo = {
  name: 'executed-twice',
  kind: 'never',
  sentence: 'A request is executed twice.',
  source: 'ZeroMQ guide, chapter 4: Idempotent Services',
};

export const NEVER_EXECUTED: ClaimInfo = {
  name: 'never-executed',
  kind: 'never',
  sentence: 'A request that the server has received is never executed.',
  source: 'ZeroMQ guide, chapter 4: Idempotent Services',
};

export const EXECUTED_IF_ACKNOWLEDGED: ClaimInfo = {
  name: 'executed-if-acknowledged',
  kind: 'always',
  sentence: 'Every acknowledged request has been executed.',
  source: 'ZeroMQ guide, chapter 4: Idempotent Services',
};

export const DONE_TOO_LATE: ClaimInfo = {
  name: 'done-too-late',
  kind: 'never',
  sentence: 'The server executes a request after its client has given up.',
  source: GUIDE,
};

export const GIVES_UP_AGAIN: ClaimInfo = {
  name: 'gives-up-again',
  kind: 'never',
  sentence: 'A client gives up twice in a row.',
  source: GUIDE,
};

export const CLIENT_GIVES_UP: ClaimInfo = {
  name: 'client-gives-up',
  kind: 'never',
  sentence: 'A client gives up without a reply.',
  source: GUIDE,
};

export const DEADLOCK: ClaimInfo = {
  name: 'deadlock',
  kind: 'never',
  sentence: 'Two services wait for each other’s replies forever.',
  source: 'Summary of My Explorative Work on the RPC Library: “very deadlock prone”',
};

export const BOTH_ASK: ClaimInfo = {
  name: 'both-ask',
  kind: 'eventually',
  sentence: 'Each of the two services calls the other.',
  source: 'Summary of My Explorative Work on the RPC Library: “very deadlock prone”',
};

export const SOME_ARE_ANSWERED: ClaimInfo = {
  name: 'some-are-answered',
  kind: 'eventually',
  sentence: 'At least one client gets a reply.',
  source: `${REPORT}: Should you use this?`,
};

// Descriptions of the measures, which are computed in `measures.ts`.

export const TIMES_WORKED: MeasureInfo = {
  name: 'times-worked',
  title: 'Server executions',
  unit: 'time',
};

export const LONGEST_WAIT: MeasureInfo = {
  name: 'longest-wait',
  title: 'Longest client wait',
  unit: 'µs',
  otherwise: 'forever',
};

export const NEVER_ANSWERED: MeasureInfo = {
  name: 'never-answered',
  title: 'Requests without a reply',
  unit: 'request',
};

export const NEVER_DONE: MeasureInfo = {
  name: 'never-done',
  title: 'Requests never executed',
  unit: 'request',
};

export const DONE_TWICE: MeasureInfo = {
  name: 'done-twice',
  title: 'Requests executed twice',
  unit: 'request',
};

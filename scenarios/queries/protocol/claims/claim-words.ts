/** Text of the claims about queries and their cache. `claims.ts` has the monitors. */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../sim-core/checkers/claims/measure.ts';

/** Result of an operation that computed the query itself. It is hashed, so it cannot change. */
export const COMPUTED = 'worked out';

const FLOWKIT = 'Flowminder/FlowKit';
const DECISION = 'Interprocess Communication (IPC) Methods - zeromq and redis';

export const PAID_TWICE: ClaimInfo = {
  name: 'paid-twice',
  kind: 'never',
  sentence: 'The database computes the same query twice.',
  source: `${DECISION}: “instead of running it again”`,
};

export const DEADLOCK: ClaimInfo = {
  name: 'deadlock',
  kind: 'never',
  sentence: 'Queries wait for each other in a cycle.',
  source: `${FLOWKIT}, issue 2390`,
};

export const WAITS_FOR_EVER: ClaimInfo = {
  name: 'waits-for-ever',
  kind: 'never',
  sentence: 'A user waits for a result that never arrives.',
  source: `${FLOWKIT}, issue 4053`,
};

export const RETURNED_WITHOUT_RESULT: ClaimInfo = {
  name: 'returned-without-result',
  kind: 'never',
  sentence: 'A user’s wait for a submitted query ends before its result exists.',
  source: `${FLOWKIT}, query_state.py: wait_until_complete`,
};

export const OLD_OWNER_ENDS_NEW_RUN: ClaimInfo = {
  name: 'old-owner-ends-the-new-run',
  kind: 'never',
  sentence: 'A process whose run was cancelled reports the outcome of the next run.',
  source: `${FLOWKIT}, query_state.py: finish, error`,
};

export const A_RESULT_IS_THERE: ClaimInfo = {
  name: 'a-result-is-there',
  kind: 'eventually',
  sentence: 'A query is computed.',
  source: FLOWKIT,
};

export const FAILED_THOUGH_THERE: ClaimInfo = {
  name: 'failed-though-there',
  kind: 'never',
  conflict: { is: 'silent', when: 'violated' },
  sentence: 'The registry marks a query as failed although its result exists.',
  source: `${FLOWKIT}, query_state.py: error`,
};

export const ACCEPTED_AND_NEVER_RUN: ClaimInfo = {
  name: 'accepted-and-never-run',
  kind: 'never',
  sentence: 'A query is accepted but never computed.',
  source: `${FLOWKIT}, issue 4053`,
};

export const NEVER_RUN_AGAIN: ClaimInfo = {
  name: 'never-run-again',
  kind: 'never',
  sentence: 'A query that has failed once is accepted again but never rerun.',
  source: `${FLOWKIT}, issue 2035`,
};

export const AN_ERROR_FOR_A_RESULT: ClaimInfo = {
  name: 'error-for-a-result',
  kind: 'never',
  sentence: 'A user who asks for a result gets an error.',
  source: FLOWKIT,
};

export const ANOTHER_ASKS: ClaimInfo = {
  name: 'another-asks',
  kind: 'eventually',
  sentence: 'A second user asks for the same result.',
  source: DECISION,
};

export const IS_ACCEPTED: ClaimInfo = {
  name: 'is-accepted',
  kind: 'eventually',
  sentence: 'A user’s query is accepted.',
  source: FLOWKIT,
};

export const TWO_OWNERS: ClaimInfo = {
  name: 'two-owners',
  kind: 'never',
  sentence: 'Two processes create the same table at the same time.',
  source: `${FLOWKIT}, issue 636`,
};

// Measure of the total time that the database spends on queries.

export const DATABASE_SECONDS: MeasureInfo = {
  name: 'database-seconds',
  title: 'Total time of the database’s queries',
  unit: 'µs',
  otherwise: 'a query never ends',
};

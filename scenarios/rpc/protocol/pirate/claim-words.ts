/** Descriptions of the claims about jobs and workers. The monitors are in `claims.ts`. */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';

const GUIDE = 'ZeroMQ guide, chapter 4';

export const JOB_GIVEN_TO_A_BUSY_WORKER: ClaimInfo = {
  name: 'job-given-to-a-busy-worker',
  kind: 'never',
  sentence: 'The queue gives a job to a worker that still has another one.',
  source: `${GUIDE}, Paranoid Pirate Pattern, \`ppqueue.py\``,
};

export const JOB_GIVEN_TO_A_DEAD_WORKER: ClaimInfo = {
  name: 'job-given-to-a-ghost',
  kind: 'never',
  sentence: 'The queue gives a job to a socket that no worker reads any more.',
  source: `${GUIDE}, Paranoid Pirate Pattern, \`ppworker.py\``,
};

export const EXECUTED_TWICE: ClaimInfo = {
  name: 'executed-twice',
  kind: 'never',
  sentence: 'The same request is executed twice.',
  source: `${GUIDE}, Idempotent Services`,
};

export const WORKERS_WAIT_FOREVER: ClaimInfo = {
  name: 'waits-for-ever',
  kind: 'never',
  sentence: 'The queue has restarted, and its workers wait for jobs that never come.',
  source: `${GUIDE}, Robust Reliable Queuing (Paranoid Pirate Pattern)`,
};

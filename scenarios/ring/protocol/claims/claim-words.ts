/** Descriptions of the ring claims, as shown in the catalogue. */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../sim-core/checkers/claims/measure.ts';

const DOCUMENT = 'Summary of My Explorative Work on the RPC Library, MasterServer';

export const STOPPED_BEFORE_PHASE_2: ClaimInfo = {
  name: 'stopped-before-phase-2',
  kind: 'always',
  sentence: 'All members have stopped when the Master starts phase 2.',
  source: `${DOCUMENT}: “once every server is stopped and synchronized”`,
};

export const RESUMED_MEETS_UNSYNCHRONISED: ClaimInfo = {
  name: 'resumed-meets-unsynchronised',
  kind: 'never',
  sentence: 'The Master resumes the ring before all members are synchronised.',
  source: `${DOCUMENT}: “stopped and synchronized, then the server should resume”`,
};

export const TWO_MEMBER_LISTS_AT_WORK: ClaimInfo = {
  name: 'two-member-lists-at-work',
  kind: 'never',
  sentence: 'Two members use different lists at the same time.',
  source: `${DOCUMENT}: phase 2, “normalize the cluster to a synchronized state”`,
};

export const SYNC_TO_BELOW_DONE: ClaimInfo = {
  name: 'sync_to-below-done',
  kind: 'never',
  sentence: 'The new list covers a job that has already run.',
  source: `${DOCUMENT}: phase 2, \`sync_to\`, which we interpret as the last completed job`,
};

export const MEMBER_STOPPED_FOREVER: ClaimInfo = {
  name: 'member-stands-for-ever',
  kind: 'never',
  sentence: 'A member stops and never resumes.',
  source: `${DOCUMENT}: “to prevent any deadlocks in this protocol”`,
};

export const MASTER_BELIEVES_ALL_IS_WELL: ClaimInfo = {
  name: 'master-believes-all-is-well',
  kind: 'never',
  sentence: 'A member stays stopped forever while the Master believes that the ring is running.',
  source: `${DOCUMENT}: “this only needs to be done up to phase 2”`,
};

export const JOB_NEVER_RUN: ClaimInfo = {
  name: 'job-never-run',
  kind: 'never',
  sentence: 'A job is never run.',
  source: 'the same document, RPC Protocol: “you dont want to lose any jobs”',
};

export const EXECUTED_TWICE: ClaimInfo = {
  name: 'executed-twice',
  kind: 'never',
  sentence: 'A job is run twice.',
  source: 'the same document, RPC Protocol: “each operation … is not lost, or duplicated”',
};

export const THE_RESIZE_BEGINS: ClaimInfo = {
  name: 'the-resize-begins',
  kind: 'eventually',
  sentence: 'The Master tells a member to stop, and it stops.',
  source: `${DOCUMENT}: phase 1, “initialize a ring resizing”`,
};

export const RING_STOPPED_FOREVER: ClaimInfo = {
  name: 'ring-stopped-for-ever',
  kind: 'never',
  sentence: 'All live members stay stopped forever.',
  source: `${DOCUMENT}: “what happens when a server dies during the resizing process”`,
};

export const THE_RING_RESUMES: ClaimInfo = {
  name: 'the-ring-resumes',
  kind: 'eventually',
  sentence: 'All jobs are eventually run.',
  source: `${DOCUMENT}: “we can use the health checks to prevent any deadlocks”`,
};

export const TWO_MASTERS: ClaimInfo = {
  name: 'two-masters',
  kind: 'never',
  sentence: 'Two Masters act at the same time, and neither has a higher term.',
  source: 'our addition: the document has one Master and does not consider its failure',
};

export const RESULT_RECORDED_TWICE: ClaimInfo = {
  name: 'result-recorded-twice',
  kind: 'never',
  sentence: 'A second result is recorded for the same job.',
  source: 'the same document, RPC Protocol: “each operation … is not lost, or duplicated”',
};

export const SUBMITTED_ONCE_RUN_TWICE: ClaimInfo = {
  name: 'handed-in-once-run-twice',
  kind: 'never',
  sentence: 'A client submits one job, and it runs twice under two numbers.',
  source:
    'the same document, RPCClient: it “will poll the server again up to a set number of times”',
};

export const LIVING_MEMBER_DROPPED: ClaimInfo = {
  name: 'living-member-dropped',
  kind: 'never',
  sentence: 'The Master drops a member that is alive.',
  source: `${DOCUMENT}: “periodic pings to all clients to check their livelihood”`,
};

export const TIME_TO_DETECT: MeasureInfo = {
  name: 'time-to-detect',
  title: 'Time to detect the crash',
  unit: 'µs',
  otherwise: 'forever',
};

export const FALSE_SUSPICIONS: MeasureInfo = {
  name: 'false-suspicions',
  title: 'Live members declared dead',
  unit: 'time',
};

export const STOPPED_TIME: MeasureInfo = {
  name: 'stood-still',
  title: 'Total time that members were stopped',
  unit: 'µs',
  otherwise: 'forever',
};

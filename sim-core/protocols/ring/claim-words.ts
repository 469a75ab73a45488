/** The words of the claims about a ring: what a catalogue shows of them. */
import type { ClaimWords } from '../../checkers/claim.ts';
import type { MeasureWords } from '../../checkers/measure.ts';

const DOCUMENT = 'Summary of My Explorative Work on the RPC Library, MasterServer';

export const STOPPED_BEFORE_PHASE_2: ClaimWords = {
  name: 'stopped-before-phase-2',
  kind: 'always',
  sentence: 'When the Master begins phase 2, all members have stopped.',
  source: `${DOCUMENT}: “once every server is stopped and synchronized”`,
};

export const RESUMED_MEETS_UNSYNCHRONISED: ClaimWords = {
  name: 'resumed-meets-unsynchronised',
  kind: 'never',
  sentence: 'The Master lets the ring go on before all members are synchronised.',
  source: `${DOCUMENT}: “stopped and synchronized, then the server should resume”`,
};

export const TWO_MEMBER_LISTS_AT_WORK: ClaimWords = {
  name: 'two-member-lists-at-work',
  kind: 'never',
  sentence: 'Two members work by different lists at the same time.',
  source: `${DOCUMENT}: phase 2, “normalize the cluster to a synchronized state”`,
};

export const SYNC_TO_BELOW_DONE: ClaimWords = {
  name: 'sync_to-below-done',
  kind: 'never',
  sentence: 'The new list is for a job that has already been run.',
  source: `${DOCUMENT}: phase 2, \`sync_to\`; that it is the last job done is our reading`,
};

export const MEMBER_STANDS_FOR_EVER: ClaimWords = {
  name: 'member-stands-for-ever',
  kind: 'never',
  sentence: 'A member stops, and never goes on again.',
  source: `${DOCUMENT}: “to prevent any deadlocks in this protocol”`,
};

export const MASTER_BELIEVES_ALL_IS_WELL: ClaimWords = {
  name: 'master-believes-all-is-well',
  kind: 'never',
  sentence: 'A member stands still for ever, but the Master believes that the ring is at work.',
  source: `${DOCUMENT}: “this only needs to be done up to phase 2”`,
};

export const JOB_NEVER_RUN: ClaimWords = {
  name: 'job-never-run',
  kind: 'never',
  sentence: 'A job is never run.',
  source: 'the same document, RPC Protocol: “you dont want to lose any jobs”',
};

export const EXECUTED_TWICE: ClaimWords = {
  name: 'executed-twice',
  kind: 'never',
  sentence: 'A job is run twice.',
  source: 'the same document, RPC Protocol: “each operation … is not lost, or duplicated”',
};

export const THE_RESIZE_BEGINS: ClaimWords = {
  name: 'the-resize-begins',
  kind: 'eventually',
  sentence: 'The Master tells a member to stop, and it stops.',
  source: `${DOCUMENT}: phase 1, “initialize a ring resizing”`,
};

export const RING_STOPPED_FOR_EVER: ClaimWords = {
  name: 'ring-stopped-for-ever',
  kind: 'never',
  sentence: 'All living members stand still for ever.',
  source: `${DOCUMENT}: “what happens when a server dies during the resizing process”`,
};

export const THE_RING_RESUMES: ClaimWords = {
  name: 'the-ring-resumes',
  kind: 'eventually',
  sentence: 'All jobs are run in the end.',
  source: `${DOCUMENT}: “we can use the health checks to prevent any deadlocks”`,
};

export const TWO_MASTERS: ClaimWords = {
  name: 'two-masters',
  kind: 'never',
  sentence: 'Two Masters act at the same time, and neither has a higher number.',
  source: 'our reading: the document knows one Master, and not that it may die',
};

export const RESULT_RECORDED_TWICE: ClaimWords = {
  name: 'result-recorded-twice',
  kind: 'never',
  sentence: 'A second result is recorded for the same job.',
  source: 'the same document, RPC Protocol: “each operation … is not lost, or duplicated”',
};

export const HANDED_IN_ONCE_RUN_TWICE: ClaimWords = {
  name: 'handed-in-once-run-twice',
  kind: 'never',
  sentence: 'A client hands in one job, and it is run twice, under two numbers.',
  source:
    'the same document, RPCClient: it “will poll the server again up to a set number of times”',
};

export const LIVING_MEMBER_DROPPED: ClaimWords = {
  name: 'living-member-dropped',
  kind: 'never',
  sentence: 'The Master gives up a member that is alive.',
  source: `${DOCUMENT}: “periodic pings to all clients to check their livelihood”`,
};

export const TIME_TO_DETECT: MeasureWords = {
  name: 'time-to-detect',
  title: 'Until the Master noticed the death',
  unit: 'µs',
};

export const FALSE_SUSPICIONS: MeasureWords = {
  name: 'false-suspicions',
  title: 'Living members taken for dead',
  unit: 'time',
};

export const STOOD_STILL: MeasureWords = {
  name: 'stood-still',
  title: 'Members stood still, in total',
  unit: 'µs',
  otherwise: 'for ever',
};

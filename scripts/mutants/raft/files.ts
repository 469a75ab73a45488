/** Where mistakes are planted in Raft, and the tests that notice them. */
const FOLDER = 'sim-core/protocols/raft';

export const APPLYING = `${FOLDER}/applying.ts`;
export const CALLS = `${FOLDER}/remote-calls.ts`;
export const CONFIGURATION = `${FOLDER}/configuration.ts`;
export const ELECTIONS = `${FOLDER}/elections.ts`;
export const JOBS = `${FOLDER}/jobs/jobs.ts`;
export const LEADER = `${FOLDER}/leader.ts`;
export const LOG = `${FOLDER}/log.ts`;
export const MEMBERSHIP = `${FOLDER}/membership.ts`;
export const OPTIONS = `${FOLDER}/index.ts`;
export const READS = `${FOLDER}/reads.ts`;
export const REPLICATION = `${FOLDER}/replication.ts`;
export const RULES = `${FOLDER}/rules.ts`;
export const SERVER = `${FOLDER}/server.machine.ts`;
export const SESSIONS = `${FOLDER}/sessions.ts`;
export const SNAPSHOTS = `${FOLDER}/snapshots.ts`;
export const TIME = `${FOLDER}/time.ts`;
export const TRANSFER = `${FOLDER}/transfer.ts`;

export const ANSWERS = [`${FOLDER}/known-answers.test.ts`];
export const CHANGES = [`${FOLDER}/membership.test.ts`];
export const JOB_TESTS = [`${FOLDER}/jobs/jobs.test.ts`];
export const LAWS = [`${FOLDER}/laws.test.ts`];
export const LEASES = [`${FOLDER}/leases.test.ts`];
export const PARTS = [`${FOLDER}/parts.test.ts`];
export const RULE_TESTS = [`${FOLDER}/rules.test.ts`];
export const SESSION_TESTS = [`${FOLDER}/sessions.test.ts`];
export const STORIES = [`${FOLDER}/stories.test.ts`];
export const TABLES = [`${FOLDER}/elections.test.ts`];

/** A mistake for each rule of sessions that expire, and of jobs in the log. */
import { edit, type Mutant } from '../mutant.ts';
import {
  APPLYING,
  JOBS,
  JOB_TESTS,
  LEADER,
  SESSIONS,
  SESSION_TESTS,
  STORIES,
  TIME,
} from './files.ts';

export const SESSION_MUTANTS: readonly Mutant[] = [
  {
    name: 'raft: an unknown session is a new one',
    edits: [edit(SESSIONS, 'return timeout === null || isCareless;', 'return true;')],
    tests: SESSION_TESTS,
  },
  {
    name: 'raft: a session never expires',
    edits: [edit(SESSIONS, 'return now - lastActive <= timeout;', 'return true;')],
    tests: SESSION_TESTS,
  },
  {
    name: 'raft: the cluster’s time begins anew with each leader',
    edits: [edit(TIME, 'log.at(-1)?.clock ?? snapshot?.clock ?? 0', '0')],
    tests: SESSION_TESTS,
  },
  {
    name: 'raft jobs: what a worker says of an earlier assignment counts',
    edits: [edit(JOBS, '!fences || (job.assignment === assignment &&', '!fences || (true &&')],
    tests: JOB_TESTS,
  },
  {
    name: 'raft: a command does not keep its session alive',
    edits: [
      edit(
        SESSIONS,
        '{ ...last, lastActive: now }',
        '{ ...last, lastActive: before?.lastActive ?? now }',
      ),
    ],
    tests: SESSION_TESTS,
  },
  {
    name: 'raft: an earlier command gets the last one’s response',
    edits: [
      edit(
        SESSIONS,
        'session.sequenceNum === command.sequenceNum || rules.timeout === null',
        'true',
      ),
    ],
    tests: SESSION_TESTS,
  },
  {
    name: 'raft: sessions expire by the server’s own clock',
    edits: [edit(APPLYING, 'isOwnClock ? ownTime', 'true ? ownTime')],
    tests: SESSION_TESTS,
  },
  {
    name: 'raft: entries bear no new time',
    edits: [edit(LEADER, 'sessionsExpire ? [update(tellTime)] : []', '[]')],
    tests: STORIES,
  },
  {
    name: 'raft jobs: a job is given away twice under one assignment',
    edits: [edit(JOBS, 'last + 1;', '1;')],
    tests: JOB_TESTS,
  },
  {
    name: 'raft jobs: a job is given away while a worker has it',
    edits: [edit(JOBS, '(job.worker === null || job.worker === worker)', 'true')],
    tests: JOB_TESTS,
  },
  {
    name: 'raft jobs: a suspicion loses the steps that were done',
    edits: [edit(JOBS, 'NEW), worker: null }', 'NEW), worker: null, step: 0 }')],
    tests: JOB_TESTS,
  },
  {
    name: 'raft jobs: a job gets a second result',
    edits: [edit(JOBS, 'assignment && isUnfinished(job))', 'assignment)')],
    tests: JOB_TESTS,
  },
  {
    name: 'raft jobs: a job that is added again begins anew',
    edits: [edit(JOBS, 'state[command.job] ? refused(state) : ', '')],
    tests: JOB_TESTS,
  },
];

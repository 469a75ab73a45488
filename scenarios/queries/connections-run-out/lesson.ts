/** Each job has a connection, and needs another one to finish. */
import {
  A_RESULT_IS_THERE,
  DEADLOCK,
  IS_ACCEPTED,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

export const lesson: Lesson = {
  id: 'queries/connections-run-out',
  title: 'Three jobs, three connections',
  alsoCalled: ['connection pool exhaustion', 'hold and wait', 'One connection short', 'deadlock'],
  theme: 'waiting',
  question: 'Three jobs, three connections. To finish, each needs a second one. How many finish?',
  source: { document: FLOWKIT, where: 'pull request 5520' },
  text: [
    prose`A job makes its table over one connection to the database, and keeps that connection until
      the commit. It writes a record of its work over a second one. **If every connection is in use
      by a job, none is left for the records.** There is no time-out, so the jobs wait for ever, and
      the database is idle.`,
    prose`FlowKit has five threads and six connections. So one connection is left over, and the jobs
      take turns with it. But others use the same connections. If a colleague has a transaction
      open, and waits for one of the jobs’ results, that last connection is taken, and the jobs are
      stuck again.`,
    prose`No second connection is needed: a job can write its record over the connection that it
      has. Then the number of connections does not matter.`,
  ],
  footnote: prose`It was reported that clearing and storing could get stuck, and the pull request
    fixed that. How the connections run out is our conclusion from the code.`,
  advice: 'Take all that you need at once, or wait for nothing while you hold something.',
  isOurAdvice: true,
  challenge: 'With *one more*, find a run in which the colleague is not in the way.',
  goal: {
    variant: 'one-more',
    by: 'seed',
    keeps: ['deadlock', 'a-result-is-there'],
    why: prose`The colleague came when a job had already finished. A spare connection helps only as
      long as it is free.`,
  },
  seed: 1,
  parameters: [],
  picture: {
    messages: ['CREATE TABLE', 'INSERT', 'COMMIT'],
    holds: [{ name: 'third connection', part: 'database', path: ['taken', '2', 'by'] }],
  },
  claims: [DEADLOCK, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'as-many-as-jobs',
      title: 'as many as jobs',
      ends: 'none finishes',
      expect: { deadlock: breaks, 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', type: 'wants' },
          text: prose`The first job has its table, and needs a connection for its record. All
            connections are in use.`,
        },
        {
          when: { violated: 'deadlock' },
          text: 'Now the last job needs a second connection, too. None of them will give one back.',
        },
      ],
    },
    {
      id: 'one-more',
      title: 'one more',
      ends: 'until someone else takes it',
      expect: { deadlock: sometimes(52), 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'begin', type: 'report' },
          text: prose`A colleague opens a transaction, and waits for Q1. That takes the spare
            connection.`,
        },
        {
          when: { violated: 'deadlock' },
          text: 'The jobs wait for a connection, and the colleague waits for a job.',
        },
      ],
      otherwise: 'The colleague came when a job had already finished.',
    },
    {
      id: 'its-own',
      title: 'over the job’s own',
      ends: 'all finish',
      expect: { deadlock: holds, 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', type: 'executed', nth: 3 },
          text: 'All three are done. Each has written its record over the connection that it had.',
        },
      ],
    },
  ],
};

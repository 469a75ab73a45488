/**
 * Lesson on connection pool exhaustion. Each job holds a connection and needs a second one to
 * finish.
 */
import { A_RESULT_IS_THERE, DEADLOCK, IS_ACCEPTED } from '../../protocol/claims/claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

export const lesson: Lesson = {
  id: 'queries/connections-run-out',
  title: 'Three jobs, three connections',
  concept: 'Connection pool exhaustion',
  alsoCalled: ['connection pool exhaustion', 'hold and wait', 'One connection short', 'deadlock'],
  theme: 'waiting',
  level: 'intermediate',
  setting: prose`Process A runs jobs that build tables in the database FlowDB, and tracks them in
    Redis. A job holds one pooled connection until it has also written a record of its work, and
    waits without a timeout if it needs a connection and none is free.`,
  explanation: prose`A task that holds one pooled resource while it waits for another can deadlock
    with its peers. Once such tasks have emptied the pool, none can finish, so none returns what it
    holds. This is the hold-and-wait condition.`,
  reading: {
    title: 'Spring Framework, Transaction Propagation',
    url: 'https://github.com/spring-projects/spring-framework/blob/1581ec93be3bd8a27dc73170cbe1fce03077579e/framework-docs/modules/ROOT/pages/data-access/transaction/declarative/tx-propagation.adoc',
  },
  fix: {
    variant: 'its-own',
    text: prose`A job now writes its record over the connection that it already holds. It never
      waits for a connection while it holds one, so the size of the pool no longer matters.`,
  },
  question:
    'Three jobs each hold one of three connections. Each job needs a second connection before it can finish. How many jobs finish?',
  source: { document: FLOWKIT, where: 'pull request 5520' },
  text: [
    prose`A job creates its table over one database connection and holds that connection until it
      commits. It writes a record of its work over a second connection. **If the jobs hold every
      connection, none is left for the records.** There is no timeout, so the jobs wait forever
      while the database is idle.`,
    prose`FlowKit has five threads and six connections, so the jobs take turns using the spare
      connection. But other users share the pool. If a colleague opens a transaction and waits for
      the result of one of the jobs, the spare connection is taken and the jobs deadlock again.`,
    prose`A job does not need a second connection. It can write its record over the one that it
      holds. Then the number of connections does not matter.`,
  ],
  footnote: prose`The bug report says that clearing and storing could hang, and the pull request
    fixed that. We inferred from the code how the pool is exhausted.`,
  advice: 'Acquire everything that you need at once, or never wait while you hold a resource.',
  isOurAdvice: true,
  challenge: prose`In the variant *one spare connection*, a colleague also uses the pool. Find a run
    without a deadlock.`,
  goal: {
    variant: 'one-more',
    by: 'seed',
    keeps: ['deadlock', 'a-result-is-there'],
    why: prose`The colleague arrived after a job had finished. A spare connection helps only while
      it is free.`,
  },
  seed: 1,
  parameters: [],
  picture: {
    messages: ['CREATE TABLE', 'INSERT', 'COMMIT'],
    holds: [{ name: 'pool', part: 'database', path: ['taken', '*', 'by'] }],
  },
  claims: [DEADLOCK, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'as-many-as-jobs',
      title: 'a second connection, no spare',
      kind: 'buggy',
      rule: 'The pool has three connections, and a job writes its record over a second connection.',
      ends: 'none finishes',
      expect: { deadlock: breaks, 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', part: 'database', type: 'holds' },
          text: 'Job {by} takes a connection, and holds it until it commits.',
          label: '{by} takes connection 1/3',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', part: 'database', type: 'holds', nth: 3 },
          text: 'Job {by} takes the last connection.',
          label: 'All 3 connections are held',
        },
        {
          when: { kind: 'fact', type: 'wants' },
          text: prose`Job {by} has created its table and needs a connection for its record, but all
            connections are in use.`,
          label: '{by} needs one more',
        },
        {
          when: { violated: 'deadlock' },
          text: prose`Now {by}, the last job, needs a second connection too, and no job will release
            its first.`,
          soFar: prose`Now {by}, the last job, needs a second connection too, and every job still
            holds its first.`,
          label: 'All 3 wait for a connection',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'one-more',
      title: 'one spare connection',
      kind: 'tempting',
      rule: 'The pool has four connections, and a job writes its record over a second connection.',
      ends: 'works until the spare is taken',
      expect: { deadlock: sometimes(52), 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'begin', type: 'report' },
          text: prose`The colleague needs a pooled connection too, for a transaction that stays open
            until Q1’s result exists.`,
          label: 'Colleague uses the pool too',
          looksBeyond: true,
        },
        {
          when: { violated: 'deadlock' },
          text: prose`The jobs wait for a connection, and the colleague holds the spare one and
            waits for job Q1.`,
          label: 'All wait for each other',
          looksBeyond: true,
        },
      ],
      otherwise: 'The colleague arrived after a job had finished.',
    },
    {
      id: 'its-own',
      title: 'reuse the connection',
      kind: 'fixed',
      rule: prose`The pool has three connections, and a job writes its record over the one that it
        holds.`,
      ends: 'all finish',
      expect: { deadlock: holds, 'is-accepted': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'fact', part: 'database', type: 'holds', nth: 3 },
          text: 'Job {by} takes the last connection.',
          label: 'All 3 connections are held',
        },
        {
          when: { kind: 'deliver', node: 'FlowDB', type: 'INSERT' },
          text: 'Job {by} writes its record over the connection that it holds, without waiting.',
          label: 'Reuses its connection',
        },
        {
          when: { kind: 'fact', type: 'executed', nth: 3 },
          text: prose`The last table, {request}, is built, and its job also has a connection for its
            record.`,
          label: 'All three are built',
          looksBeyond: true,
        },
      ],
    },
  ],
};

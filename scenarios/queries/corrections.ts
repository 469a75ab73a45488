/** Corrections to FlowKit, which changed released runs or their verdicts. */
import type { Correction } from '../../sim-core/lesson/correction.ts';

const inQueries = (names: string) => names.split(' ').map((name) => `queries/${name}`);

const OVER_HTTP = inQueries('run-poll-get error-is-for-ever lost-request');

const WITH_SUBMISSIONS = inQueries('lock-too-late check-then-wait');

const WITH_DEADLOCKS = inQueries('pool-deadlock cleared-while-read connections-run-out');

const QUERIES = [
  ...OVER_HTTP,
  ...WITH_SUBMISSIONS,
  ...WITH_DEADLOCKS,
  ...inQueries('one-process-lock run-it-again ask-the-database half-built-machine'),
  ...inQueries('cancel-and-rerun dead-owner redis-lost'),
];

export const CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: ['queries/dead-owner'],
    events: [{ kind: 'clock', node: 'Redis' }],
    sentence: 'A key now expires even if Redis’s clock was set back to before the run’s start.',
  },
  {
    after: '0.2.0',
    lessons: QUERIES,
    events: [{ kind: 'restart', node: 'FlowDB' }],
    sentence: 'FlowDB now keeps its committed tables and rows when it restarts.',
  },
  {
    after: '0.2.0',
    lessons: QUERIES,
    events: [
      { kind: 'linkDown', peer: 'Redis' },
      { kind: 'linkDown', peer: 'FlowDB' },
      { kind: 'linkDown', peer: 'copy' },
      { kind: 'restart' },
    ],
    sentence:
      'A broken connection to Redis or FlowDB now gives an error, and ends the open transaction.',
  },
  {
    after: '0.2.0',
    lessons: OVER_HTTP,
    events: [
      { kind: 'linkDown', node: 'C' },
      { kind: 'linkDown', node: 'D' },
      { kind: 'restart', node: 'C' },
      { kind: 'restart', node: 'D' },
      { kind: 'duplicate' },
    ],
    sentence:
      'An HTTP request now fails if its connection breaks, and takes only its own response.',
  },
  {
    after: '0.2.0',
    lessons: ['queries/cancel-and-rerun'],
    variants: ['numbered'],
    events: [
      { kind: 'send', node: 'A', data: { script: 'error' } },
      { kind: 'send', node: 'B', data: { script: 'error' } },
    ],
    sentence: 'Redis now rejects a cancelled run’s report while the query is being reset.',
  },
  {
    after: '0.2.0',
    lessons: ['queries/dead-owner'],
    variants: ['lease'],
    events: [{ kind: 'send', node: 'Redis', data: { value: 'queued' } }],
    sentence: 'A waiting user now starts a query that stays queued.',
  },
  {
    after: '0.2.0',
    lessons: WITH_SUBMISSIONS,
    events: [{ kind: 'linkDown' }],
    claims: ['returned-without-result'],
    sentence: 'A submission that fails no longer counts as a submission.',
  },
  {
    after: '0.2.0',
    lessons: WITH_DEADLOCKS,
    events: [{ kind: 'restart' }, { kind: 'linkDown', peer: 'FlowDB' }],
    claims: ['deadlock'],
    sentence: 'Locks and waits that a fault has ended no longer count as a deadlock.',
  },
  {
    after: '0.2.0',
    lessons: inQueries('run-poll-get ask-the-database'),
    events: [{ kind: 'restart' }],
    claims: ['two-jobs', 'another-asks'],
    sentence: 'A job or a user that starts again after a restart is no longer counted twice.',
  },
  {
    after: '0.2.0',
    lessons: inQueries('half-built-machine redis-lost'),
    events: [{ kind: 'restart', node: 'FlowDB' }],
    claims: ['two-owners'],
    sentence: 'A transaction that FlowDB lost in a crash no longer counts as an owner.',
  },
  {
    after: '0.2.0',
    lessons: ['queries/cancel-and-rerun'],
    events: [{ kind: 'lose' }, { kind: 'crash' }],
    claims: ['failed-though-there'],
    sentence: 'A result that was rolled back no longer counts as existing.',
  },
  {
    after: '0.2.0',
    lessons: ['queries/error-is-for-ever'],
    events: [
      { kind: 'crash' },
      { kind: 'lose' },
      { kind: 'delay' },
      { kind: 'pause' },
      { kind: 'linkDown', nth: 3 },
    ],
    claims: ['never-run-again'],
    sentence: 'A query now counts as never rerun only if it failed and was then accepted again.',
  },
];

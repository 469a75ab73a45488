/** Lesson on losing coordination state. Redis loses the registry of running queries. */
import {
  AN_ERROR_FOR_A_RESULT,
  A_RESULT_IS_THERE,
  PAID_TWICE,
  TWO_OWNERS,
} from '../../protocol/claims/claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { DECISION } from '../documents.ts';
import { entersState } from '../patterns.ts';

const emptied: Beat = {
  when: { kind: 'restart', node: 'Redis' },
  text: 'Redis restarts without persistence, so the registry is empty while A is still running Q.',
  label: 'Redis restarts empty',
  looksBeyond: true,
};

const twoOwners: Beat = {
  when: { violated: 'two-owners' },
  text: 'B finds no record that Q is running, so it starts creating the same table as A.',
  label: 'A and B both build table Q',
  looksBeyond: true,
};

const NO_RACE = 'A had finished before B asked.';

export const lesson: Lesson = {
  id: 'queries/redis-lost',
  title: 'The query registry is lost',
  concept: 'Single point of failure',
  alsoCalled: [
    'The list of running queries is lost',
    'cache loss',
    'failover',
    'split state',
    'source of truth',
    'amnesia',
  ],
  theme: 'membership',
  level: 'intermediate',
  setting: prose`Processes A and B build query results as tables in the database FlowDB, where a
    table is visible only once it is finished. The registry in Redis, never saved to disk, is their
    only record of running queries.`,
  explanation: prose`A store that coordinates processes is critical for safety as well as
    availability. If it is down, no process can proceed. If it returns without its data, it gives
    running work to a second owner, and the first is never notified.`,
  reading: {
    title: 'Redis, Distributed Locks with Redis',
    url: 'https://github.com/redis/redis-doc/blob/0bc34278efa31a5941125fa1489a1a80b2b0a7a7/docs/manual/patterns/distributed-locks.md',
  },
  fix: {
    text: prose`No variant fixes this: a resync restores only finished queries, and an asynchronous
      replica can be stale. Real systems keep ownership in the database itself, or in a durable,
      consensus-based store such as etcd.`,
  },
  question: prose`A registry records which process is running which query. The registry is lost
    while process A runs a query that process B also needs. What does B do?`,
  source: { document: DECISION, where: 'Consequences' },
  text: [
    prose`FlowKit keeps its query registry in Redis, a small database. FlowKit’s decision record
      names one consequence: “to manage an additional docker container for redis”. The registry
      decides which process runs which query. For a time, Redis was the only container that was not
      restarted automatically, and it saved nothing to disk.`,
    prose`**The state of a query now lives in two places: its table and the registry.** If the
      registry is emptied, a finished query looks as if it had never run, and a running query may be
      started again. Failing over to a stale replica is no better, because the registry then shows
      an outdated state.`,
    prose`Finished queries can be registered again, because their tables exist. This resync must
      happen before the first process asks and while no query is running, since unfinished work has
      no visible table. If Redis is not restarted at all, users get errors, and A cannot report that
      it has finished.`,
  ],
  footnote: prose`FlowKit’s issue 636 reports results that were recomputed after Redis was emptied.
    The registry is not rebuilt automatically today. The replica is our addition. The resync was
    sampled over many seeds, not checked in every interleaving.`,
  advice: 'Keep one source of truth, so that everything else can be rebuilt from it.',
  isOurAdvice: true,
  challenge: prose`Should the tables or the registry be the source of truth? What would that source
    of truth have to contain?`,
  goal: null,
  seed: 16,
  parameters: [],
  picture: {
    lanes: { copy: 'replica' },
    messages: ['EVAL', 'SELECT', 'CREATE TABLE', 'COMMIT'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'] }],
  },
  claims: [TWO_OWNERS, PAID_TWICE, AN_ERROR_FOR_A_RESULT, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'flushed',
      title: 'restart without persistence',
      kind: 'buggy',
      rule: prose`Redis restarts before B asks, and a process that finds no record of a query builds
        its table, unless the table exists.`,
      ends: 'two owners',
      expect: {
        'two-owners': sometimes(57),
        'paid-twice': sometimes(29),
        'a-result-is-there': holds,
      },
      story: [
        {
          when: entersState('Q', 'executing'),
          text: 'The registry records that Q is executing.',
          label: 'A becomes Q’s owner',
        },
        emptied,
        {
          when: { ...entersState('Q', 'executing'), after: { kind: 'restart', node: 'Redis' } },
          text: 'The registry has no record of A’s run, so it lets B execute Q.',
          label: 'So B may execute Q too',
        },
        twoOwners,
        {
          when: { kind: 'end', node: 'B', type: 'get', data: { value: 'from its table' } },
          text: 'B reads the result from the table that A created.',
          label: 'B reads A’s table',
        },
      ],
      otherwise: NO_RACE,
    },
    {
      id: 'failed-over',
      title: 'failover to a stale replica',
      kind: 'tempting',
      rule: prose`A replica, copy, that has missed every write takes over, and a process that finds
        no record of a query builds its table, unless the table exists.`,
      ends: 'two owners',
      expect: {
        'two-owners': sometimes(52),
        'paid-twice': sometimes(26),
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'note', node: 'copy' },
          text: prose`The replica takes over, but it had been cut off from the primary, so it knows
            nothing about Q.`,
          label: 'Stale replica takes over',
          looksBeyond: true,
        },
        twoOwners,
      ],
      otherwise: NO_RACE,
    },
    {
      id: 'down',
      title: 'Redis stays down',
      kind: 'buggy',
      rule: 'Redis stays down, and a process must ask Redis before it reads or builds a table.',
      ends: 'errors for everyone',
      expect: { 'error-for-a-result': breaks, 'two-owners': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'crash', node: 'Redis' },
          text: 'Redis crashes while A is running Q.',
          label: 'Redis crashes',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', type: 'executed', data: { request: 'Q' } },
          text: 'FlowDB has computed Q, but A cannot record that in the registry.',
          label: 'Q is done, but unrecorded',
          looksBeyond: true,
        },
        {
          when: { violated: 'error-for-a-result' },
          text: 'B asks for the result and gets a `ConnectionError`.',
          label: 'B gets a ConnectionError',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'forgotten',
      title: 'restart after A finishes',
      kind: 'buggy',
      rule: prose`Redis restarts before B asks, and a process that finds no record of a query
        computes it without looking for its table.`,
      ends: 'computed again',
      expect: { 'two-owners': holds, 'paid-twice': breaks, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'restart', node: 'Redis' },
          text: 'Q has been computed and its table exists, but Q is no longer in the registry.',
          label: 'Redis forgets that Q is done',
          looksBeyond: true,
        },
        {
          when: { violated: 'paid-twice' },
          text: 'So B computes Q again, although its table exists.',
          label: 'Q is computed twice',
        },
      ],
    },
    {
      id: 'resync',
      title: 'resync after A finishes',
      kind: 'correct',
      rule: prose`Redis restarts, and before B asks, an operator registers every query whose table
        exists as completed.`,
      ends: 'as before',
      expect: { 'two-owners': holds, 'paid-twice': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { kind: 'end', type: 'resync' },
          text: 'All queries whose tables exist have been registered again.',
          label: 'Registry rebuilt from tables',
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: 'B reads the result from its table.',
          label: 'B reads the table',
        },
      ],
    },
    {
      id: 'resync-too-early',
      title: 'resync while A works',
      kind: 'tempting',
      rule: prose`Redis restarts and is at once refilled from the visible tables, and a process that
        finds no record of a query builds its table, unless it exists.`,
      ends: 'two owners',
      expect: {
        'two-owners': sometimes(56),
        'paid-twice': sometimes(30),
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'end', type: 'resync' },
          text: prose`The finished queries have been registered, but the table that A is creating
            does not exist yet.`,
          label: 'Resync misses the running Q',
          looksBeyond: true,
        },
        twoOwners,
      ],
      otherwise: NO_RACE,
    },
  ],
};

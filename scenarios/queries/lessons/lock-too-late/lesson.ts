/** Lesson on late locking. Queued work does not hold its lock yet. */
import {
  A_RESULT_IS_THERE,
  IS_ACCEPTED,
  PAID_TWICE,
  RETURNED_WITHOUT_RESULT,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { FLOWKIT } from '../documents.ts';
import { callsScript, entersState, replyToScript } from '../patterns.ts';

export const lesson: Lesson = {
  id: 'queries/lock-too-late',
  title: 'The fourth query has to wait',
  concept: 'Job deduplication',
  alsoCalled: ['lock acquired too late', 'task queue', 'Queued but not registered'],
  theme: 'exactly-once',
  level: 'intermediate',
  setting: prose`Process A runs queries in the database FlowDB on a pool of three threads, and
    locks a query by marking it in Redis. A user who needs an unfinished result waits if the query
    is locked, and otherwise computes a private copy at once, outside the pool.`,
  explanation: prose`A lock prevents duplicate work only from the moment it is taken. If a job takes
    its lock when it starts, the job is invisible for as long as it waits in the queue, and that
    wait is longest when the system is busiest.`,
  reading: {
    title: 'GitLab, Sidekiq idempotent jobs',
    url: 'https://docs.gitlab.com/development/sidekiq/idempotent_jobs',
  },
  fix: {
    variant: 'queued',
    text: prose`The query is now marked as *queued* as soon as it is submitted. The mark covers both
      the wait and the run, so the colleague finds it and waits.`,
  },
  question: prose`A query has been submitted and is waiting for a thread. A colleague needs the same
    query. What does the colleague see?`,
  source: { document: FLOWKIT, where: 'issues 280 and 283' },
  text: [
    prose`Three queries can run at a time, and four are submitted. Each query takes its lock when
      its job starts. The fourth has no lock yet, because its job is waiting for a thread. **A
      colleague who needs the same query finds no lock and computes the query at once.** When the
      job gets a thread, the query is computed again.`,
    prose`The lock is correct, but it is taken too late. A query may wait in the queue for a long
      time before its job starts. So a query needs one more state, *queued*, which the submitting
      process writes immediately.`,
    prose`This bug was reported for FlowKit in 2019: of 50 queries submitted to a pool of five
      threads, 45 had no lock. That is why FlowKit now has a registry of query states.`,
  ],
  advice: 'Take the lock when the work is submitted, not when it starts.',
  isOurAdvice: true,
  challenge:
    'In the variant *lock when the job starts*, find a run in which the lock is taken in time.',
  goal: {
    variant: 'when-it-starts',
    by: 'seed',
    keeps: ['paid-twice', 'is-accepted'],
    why: prose`The colleague arrived after the job had started. With an empty queue, that is always
      the case, which is why tests miss this bug.`,
  },
  seed: 2,
  parameters: [],
  picture: {
    messages: ['SELECT', 'CREATE TABLE'],
    holds: [{ name: 'Q4', part: 'redis', path: ['db', 'Q4-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [PAID_TWICE, RETURNED_WITHOUT_RESULT, IS_ACCEPTED, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'when-it-starts',
      title: 'lock when the job starts',
      kind: 'buggy',
      rule: 'A submitted query takes its lock only when it gets a thread.',
      ends: 'computed twice',
      expect: {
        'paid-twice': sometimes(44),
        'returned-without-result': sometimes(44),
        'is-accepted': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: { kind: 'fact', part: 'pool', type: 'wants', data: { by: 'Q4' } },
          text: 'All three threads are busy, so Q4 waits for one and has no lock yet.',
          label: 'No thread for Q4, so no lock',
        },
        {
          when: { kind: 'begin', type: 'get' },
          text: 'A colleague needs Q4, which has been submitted.',
          label: 'A colleague needs Q4',
          messages: [callsScript('A', 'look'), replyToScript('A', 'look')],
        },
        {
          when: { kind: 'begin', type: 'SELECT' },
          text: 'The colleague finds no lock and starts computing Q4.',
          label: 'No lock: colleague runs Q4',
          looksBeyond: true,
        },
        {
          when: { ...entersState('Q4', 'executing'), after: { kind: 'begin', type: 'SELECT' } },
          text: 'The job gets a thread and only now locks Q4, by marking it in Redis.',
          label: 'The job locks Q4, too late',
          looksBeyond: true,
        },
        {
          when: { violated: 'paid-twice' },
          text: 'Q4 has been computed a second time.',
          label: 'Q4 is computed twice',
        },
        {
          when: { kind: 'end', type: 'get', data: { value: 'from its table' } },
          text: 'Q4 had taken its lock in time, so the colleague reads the pool’s result.',
          label: 'Colleague reads the table',
          looksBeyond: true,
        },
      ],
      otherwise: 'When the colleague arrived, Q4 was already running or done.',
    },
    {
      id: 'queued',
      title: 'lock when the job is submitted',
      kind: 'fixed',
      rule: 'A query is locked, with the state *queued*, as soon as it is submitted.',
      ends: 'the colleague waits',
      expect: {
        'returned-without-result': holds,
        'is-accepted': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: entersState('Q4', 'queued'),
          text: 'Q4 is marked as *queued* as soon as it is submitted.',
          label: 'Q4 is marked as queued',
        },
        {
          when: { kind: 'fact', type: 'awaits' },
          text: prose`Redis says that Q4 is *queued* or *executing*, so the colleague waits and
            polls every second.`,
          label: 'The colleague waits for Q4',
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: 'The result exists, and the colleague reads it from its table.',
          label: 'Colleague reads the table',
        },
      ],
    },
  ],
};

/**
 * Duplicate execution. A retry can repeat the work. Whether an idempotency key prevents that
 * depends on when the server persists it.
 */
import {
  ANSWERED_OR_GIVEN_UP,
  EXECUTED_IF_ACKNOWLEDGED,
  EXECUTED_TWICE,
  NEVER_EXECUTED,
  WAITS_FOREVER,
} from '../../protocol/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { NUMBERED_LABELS } from '../labels.ts';

const always = {
  'executed-if-acknowledged': holds,
  'answered-or-given-up': holds,
  'waits-for-ever': holds,
};

const silence: readonly Beat[] = [
  {
    when: { kind: 'crash', node: 'S', after: { kind: 'fact', type: 'executed' } },
    text: 'S crashes, but the work that it has already done is not undone.',
    label: 'S crashes; its work remains',
  },
  {
    when: { kind: 'timerFired', node: 'C', type: 'patience' },
    text: prose`After 2.5 s without a reply, C retries with the same request number, since it cannot
      tell a lost message from a crashed or slow server.`,
    label: 'C times out and retries',
  },
];

const twice: Beat = {
  when: { violated: 'executed-twice' },
  text: 'S executes request {request} a second time.',
  label: 'S executes it again',
};

const NO_VIOLATION = 'No request was executed twice this time.';

export const lesson: Lesson = {
  id: 'rpc/executed-twice',
  title: 'Retrying a request',
  concept: 'Idempotency keys',
  alsoCalled: [
    'Executed twice',
    'idempotency key',
    'at least once',
    'at most once',
    'duplicate payment',
    'exactly once',
    'retry',
    'deduplication',
    'Ask again',
  ],
  theme: 'exactly-once',
  level: 'beginner',
  setting: prose`Client C sends jobs to server S, and makes up to three attempts at each, waiting
    2.5 s for a reply. S may be slow, and may crash during a job or just after it, but it never
    crashes in all three attempts.`,
  explanation: prose`A missing reply does not say whether the work was done. A client that retries
    therefore gets at-least-once execution, unless the server can recognise the retry by a key that
    survives a crash.`,
  reading: {
    title: 'Stripe, Idempotent requests',
    url: 'https://docs.stripe.com/idempotency',
  },
  fix: {
    variant: 'key-with-the-effect',
    text: prose`Each job carries a key, which S writes to disk in the same atomic write as the job’s
      effect. After a crash, either both exist or neither does, so S can safely answer a retry with
      the stored result.`,
  },
  question: 'A client got no reply, so it retried. How many times was its request executed?',
  source: { document: 'ZeroMQ guide, chapter 4', where: 'Idempotent Services' },
  text: [
    prose`A client retries when it gets no reply in time. But a missing reply does not mean that
      nothing was executed. The server may have crashed *after* the work, its reply may have been
      lost, or it may just be slow. The work is then done twice.`,
    prose`So each request gets a key that stays the same on every retry, and the server remembers
      the key and the result. **What matters is when the server writes the key to disk.** A key that
      is only in memory is lost in a crash, exactly when it is needed. If the key is written before
      the work, a crash in between leaves a request that looks executed but never was. Only a key
      that is written *together with the effect*, in one atomic write, is always correct.`,
    prose`Even an atomic write is enough only for one request at a time. With several threads, a
      retry can arrive while another thread is still working on the first copy. There is no result
      yet, so the key is not found. A multithreaded server has to record that it has started, and
      make the second copy wait.`,
  ],
  footnote: prose`The effect here is a counter on the server’s disk. An external effect, such as a
    letter or a payment, cannot be part of the same write as the key. In that case the external
    system has to know the key.`,
  advice: prose`To handle duplicates, the server stamps each client request with a unique number,
    stores its reply under that number, and checks for a stored reply before it does the work.`,
  challenge: prose`In the variant *idempotency key in memory*, set the slider to 0, so that no
    request is slow and only crashes remain. Find a run in which the key does not help.`,
  goal: {
    variant: 'key-in-memory',
    by: { slow: [0, 0] },
    shows: [{ violated: 'executed-twice' }],
    why: prose`A key in memory helps if the work is slow or a reply is lost. But it does not survive
      a crash, and here a crash caused C’s retry.`,
  },
  seed: 3,
  parameters: [
    {
      name: 'slow',
      title: 'Slow requests per 100',
      unit: 'times',
      least: 0,
      most: 100,
      usual: 10,
    },
  ],
  picture: {
    holds: [{ name: 'jobs done', part: 'server', path: ['effects'], nodes: ['S'] }],
    labels: NUMBERED_LABELS,
  },
  claims: [
    EXECUTED_TWICE,
    NEVER_EXECUTED,
    EXECUTED_IF_ACKNOWLEDGED,
    ANSWERED_OR_GIVEN_UP,
    WAITS_FOREVER,
  ],
  variants: [
    {
      id: 'at-least-once',
      title: 'at least once (no key)',
      kind: 'buggy',
      rule: 'S executes every request that it receives, and keeps no record of earlier requests.',
      ends: 'executed twice',
      expect: { ...always, 'executed-twice': sometimes(45), 'never-executed': holds },
      story: [
        {
          when: { kind: 'end', node: 'C', why: 'ok' },
          unless: { kind: 'timerFired', node: 'C', type: 'patience' },
          text: 'The first reply arrives in time, so C does not retry that job.',
          label: 'Reply in time: no retry',
        },
        ...silence,
        twice,
        {
          when: { kind: 'end', node: 'C', why: 'ok', nth: 3 },
          unless: { kind: 'fact', type: 'executed', nth: 4 },
          text: 'C has all three replies, and the server has executed three jobs.',
          label: 'Three jobs, three executions',
          looksBeyond: true,
        },
      ],
      otherwise: NO_VIOLATION,
    },
    {
      id: 'key-in-memory',
      title: 'idempotency key in memory',
      kind: 'tempting',
      rule: prose`S remembers the keys of finished jobs in memory, and does not execute those jobs
        again.`,
      ends: 'executed twice after a crash',
      expect: { ...always, 'executed-twice': sometimes(26), 'never-executed': holds },
      story: [...silence, twice],
      otherwise: NO_VIOLATION,
    },
    {
      id: 'key-with-the-effect',
      title: 'idempotency key, atomic with the effect',
      kind: 'fixed',
      rule: prose`S saves a job’s key and its effect in one atomic write, and does not execute a job
        whose key is on disk.`,
      ends: 'executed once',
      expect: { ...always, 'executed-twice': holds, 'never-executed': holds },
      story: [
        ...silence,
        {
          when: { kind: 'fact', type: 'recalled' },
          text: prose`S finds the key on its disk, and sends the stored reply without executing the
            job again.`,
          label: 'Key found: stored reply sent',
        },
      ],
      otherwise: 'Every reply arrived in time.',
    },
    {
      id: 'at-most-once',
      title: 'at most once (key saved first)',
      kind: 'tempting',
      rule: prose`S saves a job’s key to disk before it starts the work, and never starts a job
        whose key is on disk.`,
      ends: 'may never be executed',
      expect: { ...always, 'executed-twice': holds, 'never-executed': sometimes(18) },
      story: [
        {
          when: { kind: 'crash', node: 'S' },
          text: prose`S crashes, and its disk holds the key of every job that it has started,
            finished or not.`,
          label: 'S crashes; key is on disk',
        },
        {
          when: { kind: 'end', node: 'C', why: 'info' },
          text: prose`S has recognised C’s retry and will not start the job again, so C never learns
            whether the request was executed.`,
          soFar: prose`S has recognised C’s retry and does not start the job again, so C cannot tell
            whether the request was executed.`,
          label: 'C never learns the outcome',
          looksBeyond: true,
        },
      ],
      otherwise: 'The server did not crash in the middle of a request.',
    },
    {
      id: 'two-at-a-time',
      title: 'idempotency key, concurrent threads',
      kind: 'tempting',
      rule: prose`Here S does not crash, but it runs each request in its own thread and saves the
        key only when the job is done.`,
      ends: 'executed twice, concurrently',
      expect: { ...always, 'executed-twice': sometimes(27), 'never-executed': holds },
      story: [
        {
          when: { kind: 'open', node: 'S' },
          text: prose`The server starts a thread for C’s request, but the key is stored only with
            the result.`,
          label: 'Each request gets a thread',
        },
        {
          when: { kind: 'timerFired', node: 'C', type: 'patience' },
          text: prose`The work takes longer than C’s timeout, so C retries, and a second thread
            looks up the key, which is not there yet.`,
          soFar: 'The work takes longer than C’s timeout, so C retries.',
          label: 'C retries; no key yet',
          looksBeyond: true,
        },
        twice,
      ],
      otherwise: 'No request was slow this time.',
    },
  ],
};

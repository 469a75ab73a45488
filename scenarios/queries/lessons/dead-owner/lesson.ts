/** Lesson on orphaned jobs. The registry shows a query as executing after its owner has crashed. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  A_RESULT_IS_THERE,
  OLD_OWNER_ENDS_NEW_RUN,
  PAID_TWICE,
  WAITS_FOR_EVER,
} from '../../protocol/claims/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { FLOWKIT } from '../documents.ts';
import { callsScript, entersState, replyToScript } from '../patterns.ts';

const retry: Pattern = { ...callsScript('A', 'execute'), after: { kind: 'restart', node: 'A' } };

const crashBeat: Beat = {
  when: { kind: 'crash', node: 'A' },
  text: prose`A crashes and never commits, so FlowDB discards Q’s table once it is built, but Redis
    still says *executing*.`,
  soFar: 'A crashes before it commits, but Redis still says *executing*.',
  label: 'A crashes during Q',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'queries/dead-owner',
  title: 'A query whose process crashes',
  concept: 'Orphaned job',
  alsoCalled: [
    'A query whose process dies',
    'orphaned job',
    'heartbeat',
    'stuck job',
    'Executing forever',
  ],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`Processes A and B run queries in the database FlowDB. A process marks its query as
    *executing* in Redis, a separate store that does not monitor its clients, and changes the mark
    when the query ends.`,
  explanation: prose`A crashed process cannot clean up after itself. If only the owner ever removes
    its “in progress” marker, the marker outlives the owner, and everyone else waits for work that
    no process is doing.`,
  reading: {
    title: 'Amazon SQS, Visibility Timeout',
    url: 'https://github.com/awsdocs/amazon-sqs-developer-guide/blob/0311141f627a299f9108367bc57bf5d0aeeb7d0e/doc_source/sqs-visibility-timeout.md',
  },
  fix: {
    variant: 'lease',
    text: prose`The mark is now a lease that its owner must keep renewing, so it expires after a
      crash and another process can run the query. Each run has a number, its fencing token, so
      Redis can reject an owner that was only paused.`,
  },
  question: prose`Process A marks a query as executing and then crashes. How long does the query
    stay in that state?`,
  source: { document: FLOWKIT, where: 'issue 4053' },
  text: [
    prose`FlowKit’s registry in Redis holds the state of each query. When a query ends, only the
      process that executed it updates the state. **If that process crashes, the state stays
      *executing*.** Submitting the query again starts nothing, because the query appears to be
      running. A process that needs the result polls every second, forever.`,
    prose`Could a process reset all *executing* queries at startup? It would also reset queries that
      another process is still running, and that work would be done twice. The registry cannot tell
      a crashed process from a slow one.`,
    prose`With a *lease*, the registry usually can tell them apart. The state *executing* expires
      after 1.5 seconds unless the process renews it, which a live process keeps doing. Once the
      state has expired, another process may run the query. The first process may only have been
      slow and may still be working. So each run has a number, and reports from old runs are
      rejected. The state *queued* has no lease, so a user who keeps finding it starts the query.`,
  ],
  footnote: prose`This bug was reported for FlowKit as “Stuck executing” and is open at the time of
    writing. A later version resets queries when a process shuts down, which does not help if the
    process is killed. The lease variant was sampled over many seeds, not checked in every
    interleaving.`,
  advice: 'A marker that means “I am working on it” must expire automatically.',
  challenge: prose`How long should the lease be? What are the costs of a short lease and of a long
    one?`,
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    messages: ['CREATE TABLE', 'SELECT'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [WAITS_FOR_EVER, PAID_TWICE, OLD_OWNER_ENDS_NEW_RUN, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'as-built',
      title: 'a mark without expiry',
      kind: 'buggy',
      rule: prose`The mark has no time limit, and a process that restarts remembers nothing and
        cleans nothing up.`,
      ends: 'executing forever',
      expect: {
        'waits-for-ever': breaks,
        'old-owner-ends-the-new-run': holds,
        'a-result-is-there': holds,
      },
      story: [
        {
          when: entersState('Q', 'executing'),
          text: 'A marks Q as *executing*, and only A will ever change that state.',
          soFar: 'A marks Q as *executing*, and only A may change that state.',
          label: 'A marks Q as executing',
          looksBeyond: true,
        },
        crashBeat,
        {
          when: { violated: 'waits-for-ever' },
          text: 'B needs the result of Q, and waits because Redis says that Q is executing.',
          label: 'B waits for Q',
          messages: [callsScript('B', 'look'), replyToScript('B', 'look')],
          looksBeyond: true,
        },
        {
          when: { kind: 'restart', node: 'A' },
          text: prose`A restarts and has forgotten that it was running Q, which it needs too, so it
            waits for itself.`,
          soFar: 'A restarts and has forgotten that it was running Q, which it needs too.',
          label: 'A restarts, has forgotten Q',
          messages: [retry, { kind: 'deliver', node: 'A', type: 'reply', after: retry }],
          looksBeyond: true,
        },
        {
          when: {
            kind: 'deliver',
            node: 'B',
            type: 'reply',
            data: { value: 'executing' },
            after: { kind: 'restart', node: 'A' },
          },
          text: prose`B polls again, and Q’s state is still *executing* although no process is
            running it.`,
          soFar: 'B polls again, and Q is still *executing* although no process is running it.',
          label: 'Q stays “executing” forever',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'reset-at-start',
      title: 'reset at startup',
      kind: 'tempting',
      rule: 'The mark has no time limit, but a process that starts resets every *executing* query.',
      ends: 'B’s work is done twice',
      expect: { 'waits-for-ever': holds, 'paid-twice': breaks, 'a-result-is-there': holds },
      story: [
        crashBeat,
        {
          when: { kind: 'begin', type: 'tidy', nth: 2 },
          text: prose`A restarts and resets all executing queries: its own Q, and also P, which B is
            running.`,
          soFar: 'A restarts and begins to reset all executing queries, although B is running P.',
          label: 'A resets B’s P as well',
          messages: [{ ...callsScript('A', 'tidy'), after: { kind: 'restart', node: 'A' } }],
          looksBeyond: true,
        },
        {
          when: { violated: 'paid-twice' },
          text: 'P has been computed twice, not counting any work that A’s crash has discarded.',
          label: 'P is computed twice',
        },
      ],
    },
    {
      id: 'lease',
      title: 'a lease with fencing tokens',
      kind: 'fixed',
      rule: prose`The mark is a lease that expires 1.5 s after its owner last renewed it, and
        reports from older runs are rejected.`,
      ends: 'released after a while',
      expect: {
        'waits-for-ever': holds,
        'old-owner-ends-the-new-run': holds,
        'paid-twice': holds,
        'a-result-is-there': holds,
      },
      story: [
        crashBeat,
        {
          when: { kind: 'timerFired', node: 'Redis', type: 'expiry' },
          text: prose`A has not renewed its lease on Q, so the state has expired and any process may
            run Q.`,
          label: 'A’s lease on Q expires',
          messages: [callsScript('A', 'renew')],
          looksBeyond: true,
        },
        {
          when: { kind: 'pause', node: 'B' },
          text: prose`B is only paused, but its lease on query P will expire anyway, and A will take
            P over.`,
          soFar: 'B is only paused, but it cannot renew its lease on query P meanwhile.',
          label: 'B is paused',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'B', type: 'get', why: 'ok' },
          text: 'B has its result.',
          label: 'B gets the result of Q',
        },
      ],
    },
  ],
};

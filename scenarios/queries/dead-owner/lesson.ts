/** The list says that A executes a query, and A is dead. */
import {
  A_RESULT_IS_THERE,
  OLD_OWNER_ENDS_NEW_RUN,
  PAID_TWICE,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../vocabulary.ts';
import { FLOWKIT } from '../documents.ts';

const dies: Beat = {
  when: { kind: 'crash', node: 'A' },
  text: prose`A dies while it makes the table. The database notices, and removes the unfinished
    table. But the list still says *executing*.`,
};

export const lesson: Lesson = {
  id: 'queries/dead-owner',
  title: 'A query whose process dies',
  alsoCalled: ['orphaned job', 'heartbeat', 'stuck job', 'Executing, for ever'],
  theme: 'waiting',
  question: prose`A says that it is executing a query, and dies. How long will the list of queries
    say so?`,
  source: { document: FLOWKIT, where: 'issue 4053' },
  text: [
    prose`FlowKit’s list in Redis says which state each query is in. Only the process that executes
      a query changes its state when it is done. **If that process dies, the state stays
      *executing*.** If you ask for the query again, nothing starts, because it seems to be running.
      A process that needs the result checks again every second, for ever.`,
    prose`Could a process reset all queries that are *executing* when it starts? Then it also resets
      those that another process is working on at that moment, and that work is done twice. The list
      cannot tell whether a process is dead or slow.`,
    prose`With a *lease*, it mostly can. The state *executing* expires after a second and a half,
      and the process renews it as long as it lives. When the state has expired, another process may
      run the query. The first one may only have been slow, and still be working. So each run has a
      number, and what an old run says is refused.`,
  ],
  footnote: prose`This was reported for FlowKit as “Stuck executing”, and is open at the time of
    writing. A later version resets queries when a process is shut down. That does not help if it is
    killed. That the lease helps was checked with many seeds, and not in every possible order of
    events.`,
  advice: 'A note that says “I am working on it” has to expire by itself.',
  challenge: prose`How long should the lease be? What does a short one cost, and what does a long
    one?`,
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    messages: ['EVAL', 'CREATE TABLE', 'COMMIT'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'], nodes: ['Redis'] }],
  },
  claims: [WAITS_FOR_EVER, PAID_TWICE, OLD_OWNER_ENDS_NEW_RUN, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'as-built',
      title: 'as built',
      ends: 'executing, for ever',
      expect: {
        'waits-for-ever': breaks,
        'old-owner-ends-the-new-run': holds,
        'a-result-is-there': holds,
      },
      story: [
        dies,
        {
          when: { violated: 'waits-for-ever' },
          text: 'B needs the result of Q. The list says that it is being executed, so B waits.',
        },
        {
          when: { kind: 'restart', node: 'A' },
          text: prose`A is back, and has forgotten that it was working on Q. It needs Q as well, and
            waits for itself.`,
        },
      ],
    },
    {
      id: 'reset-at-start',
      title: 'reset at the start',
      ends: 'B’s work is done twice',
      expect: { 'waits-for-ever': holds, 'paid-twice': breaks, 'a-result-is-there': holds },
      story: [
        dies,
        {
          when: { kind: 'begin', type: 'tidy', nth: 2 },
          text: prose`A is back, and resets all queries that are being executed: its own Q, and P,
            which B is working on.`,
        },
        {
          when: { violated: 'paid-twice' },
          text: 'P has been worked out twice.',
        },
      ],
    },
    {
      id: 'lease',
      title: 'a lease, and a number',
      ends: 'free after a while',
      expect: {
        'waits-for-ever': holds,
        'old-owner-ends-the-new-run': holds,
        'paid-twice': holds,
        'a-result-is-there': holds,
      },
      story: [
        dies,
        {
          when: { kind: 'timerFired', node: 'Redis', type: 'expiry' },
          text: prose`A lease has not been renewed. The state is gone, and another process may run
            the query.`,
        },
        {
          when: { kind: 'pause', node: 'B' },
          text: prose`B is not dead, only paused. Its lease on P expires all the same, and A works
            out P.`,
        },
        {
          when: { kind: 'end', node: 'B', type: 'get', why: 'ok' },
          text: 'B has its result.',
        },
      ],
    },
  ],
};

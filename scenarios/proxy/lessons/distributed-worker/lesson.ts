/** Lesson: the documented `dist` example works in only one of four releases. */
import { ALL_ASK, WAITS_FOREVER } from '../../protocol/claims/call-claim-words.ts';
import { UNTIL_IT_IS_HANDLED } from '../../protocol/claims/measure-words.ts';
import { LOOP_ENDS } from '../../protocol/claims/process-claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

const ends = { 'loop-ends': breaks, 'waits-for-ever': breaks, 'all-ask': holds };
const works = { 'loop-ends': holds, 'waits-for-ever': holds, 'all-ask': holds };

const waits: Beat = {
  when: { violated: 'waits-for-ever' },
  text: 'The master waits for two results and will get neither.',
  label: 'Waits for results forever',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'proxy/distributed-worker',
  title: 'An example from the manual',
  concept: 'Uncaught exception in an event loop',
  alsoCalled: ['event loop', 'head-of-line blocking', 'untested example', 'decorator'],
  theme: 'gathering',
  level: 'beginner',
  setting: prose`worker_1 is a single-threaded event loop that catches no exceptions, and nothing
    restarts it. It has a handler that answers the master’s \`rollout\` requests, and none for
    \`hello\`.`,
  explanation: prose`All requests share one event loop, so an exception that escapes from one of
    them ends the whole process. Callers get no error reply, and without a timeout they cannot
    tell a dead server from a slow one.`,
  reading: {
    title: 'Node.js, Process: the uncaughtException event',
    url: 'https://github.com/nodejs/node/blob/0002ef994982814b5c0809df47c772ae2d599829/doc/api/process.md',
  },
  fix: {
    variant: 'documented',
    text: prose`The loop now calls the handler correctly, so it survives and serves both requests
      in turn. A robust server would also turn a handler’s exception into an error reply.`,
  },
  question: prose`A worker runs an example from the library’s manual and gets two requests. How
    many does it answer?`,
  source: { document: COMMUNICATION, where: 'Distributed Decorator' },
  text: [
    prose`MARO’s \`dist\` decorator lets another process use a local class. You give it a *proxy*,
      which sends and receives messages, and a handler for each event, such as
      \`{"master:rollout:1": on_rollout}\`. \`launch()\` runs a single loop that reads a message and
      calls the handlers whose events are complete.`,
    prose`Of the releases that we ran, the documented example works only in 0.2.0a1. In v0.1, the
      dictionary’s keys and values have to be swapped, and then the first message of any kind raises
      a \`TypeError\`. In v0.3, the first message that completes an event raises the same error.
      **The loop catches no errors, so the process exits and its callers wait forever.**`,
    prose`Where the example works, it handles one message at a time. No message is read while a slow
      handler runs. Messages queue up in the socket, and their senders wait for replies.`,
  ],
  footnote: prose`The variants differ only in how \`dist\` calls the handlers. The messages are the
    same.`,
  advice: prose`Run the examples in your manual as tests.`,
  isOurAdvice: true,
  challenge: prose`In the variant *correct dispatch (0.2.0a1)*, can the second request be handled
    before the first? Try it.`,
  goal: null,
  seed: 1,
  parameters: [],
  claims: [LOOP_ENDS, WAITS_FOREVER, ALL_ASK],
  measures: [UNTIL_IT_IS_HANDLED],
  pairs: [
    {
      name: 'deaf',
      sentence: 'With a slow handler, a request waits longer before it is handled.',
      measure: UNTIL_IT_IS_HANDLED.name,
      less: 'documented',
      than: 'long-handler',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'v0.3',
      title: 'faulty handler call (v0.3)',
      kind: 'buggy',
      rule: prose`The loop skips messages without a handler, but has one bug: it calls handlers
        with the wrong arguments, which raises a \`TypeError\`.`,
      ends: 'exits on the first event',
      expect: ends,
      story: [
        {
          when: { kind: 'deliver', node: 'worker_1', type: 'hello' },
          text: 'A hello message arrives, and worker_1’s loop skips it because it has no handler.',
          label: 'No handler, so no harm',
        },
        {
          when: { violated: 'loop-ends' },
          text: 'The first request’s handler is called with the wrong arguments, and {node} exits.',
          label: 'Bad handler call: it exits',
        },
        waits,
      ],
    },
    {
      id: 'v0.1',
      title: 'faulty dispatch (v0.1)',
      kind: 'buggy',
      rule: 'The loop has one bug: dispatching any message raises a `TypeError`.',
      ends: 'exits on the first message',
      expect: ends,
      story: [
        {
          when: { violated: 'loop-ends' },
          text: 'The first message is a hello, and it crashes {node}.',
          label: 'TypeError: worker_1 exits',
        },
        waits,
      ],
    },
    {
      id: 'documented',
      title: 'correct dispatch (0.2.0a1)',
      kind: 'fixed',
      rule: prose`The loop skips messages without a handler, and other messages wait in the socket
        while a handler runs.`,
      ends: 'works',
      expect: works,
      story: [
        {
          when: { kind: 'begin', type: 'on_rollout' },
          text: 'The first request arrives, and its handler is called.',
          label: 'Request 1 is handled',
        },
        {
          when: { kind: 'begin', type: 'on_rollout', nth: 2 },
          text: '{node} has replied to the first request, and its loop now reads the second.',
          label: 'Request 2 is handled',
        },
        {
          when: { kind: 'end', node: 'master', type: 'receive_by_id', why: 'ok' },
          text: 'The master has both results.',
          label: 'Both results have arrived',
        },
      ],
    },
    {
      id: 'long-handler',
      title: 'slow handler (0.2.0a1)',
      kind: 'correct',
      rule: prose`The loop skips messages without a handler, and other messages wait in the socket
        while the handler runs for 300 to 400 ms.`,
      ends: 'requests have to wait',
      expect: works,
      story: [
        {
          when: { kind: 'deliver', node: 'worker_1', type: 'rollout', nth: 2 },
          text: 'The second request arrives, but {node} reads no messages while its handler runs.',
          label: 'Request 2 has to wait',
        },
        {
          when: { kind: 'begin', type: 'on_rollout', nth: 2 },
          text: 'The handler has finished, so now the second request is handled.',
          label: 'Request 2 is handled at last',
        },
      ],
    },
  ],
};

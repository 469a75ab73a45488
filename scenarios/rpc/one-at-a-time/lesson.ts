/** One thread, and two clients: who waits for whom? */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  ANSWER_FOR_ANOTHER,
  LONGEST_WAIT,
  SHORT_REQUESTS_WAIT,
} from '../../../sim-core/protocols/rpc/busy-claim-words.ts';
import {
  ANSWERED_OR_GIVEN_UP,
  THREE_SENDS_AT_MOST,
} from '../../../sim-core/protocols/rpc/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';

const asked: Pattern = { kind: 'deliver', node: 'S', peer: 'A', type: 'request' };

const ownAnswers = {
  'answer-for-another': holds,
  'three-sends-at-most': holds,
  'answered-or-given-up': holds,
};

const SPARED = 'None of B’s requests had to wait for A’s.';

export const lesson: Lesson = {
  id: 'rpc/one-at-a-time',
  title: 'A long request and a short one',
  alsoCalled: [
    'One at a time',
    'head-of-line blocking',
    'single-threaded server',
    'load balancing',
    'round robin',
  ],
  theme: 'waiting',
  question: 'The server is working on A’s long request. When does B get the answer to a short one?',
  source: {
    document: 'Summary of My Explorative Work on the RPC Library',
    where: 'Should you use this? Against',
  },
  text: [
    prose`An \`RPCServer\` has one thread and a \`REP\` socket: it takes a request, works, answers,
      and only then takes the next one. A’s request takes a second, unless you change that, and each
      of B’s takes 20 ms. If A comes first, B has to wait.`,
    prose`More workers help, but only if the request goes to a free one. A *proxy* gives requests to
      the workers **in turn**, as ZeroMQ’s sockets usually do. It does not know which of them are
      busy. So sooner or later a request of B’s goes to the worker that has A’s, even if another
      worker is idle. With a *list of ready workers*, each worker reports when it is done, and gets
      the next request only then.`,
    prose`With a thread for each request, as in a web server, no request waits for another one. But
      the number of threads has no limit, either. With ZeroMQ, those threads must not share a
      socket: an answer consists of several frames, and the frames of two threads would mix.`,
  ],
  footnote: prose`ZeroMQ forbids using a socket in two threads, and promises nothing if you do:
    often the program just aborts. Mixed frames are the mildest outcome. To make them visible, a
    thread here writes the address of its answer when it begins, and the result when it is done.`,
  advice: 'Single threaded by default; annoying to multithread.',
  challenge: prose`With *workers in turn*, add workers until B never has to wait. How many does it
    take, and why are two enough with a list?`,
  goal: {
    variant: 'round-robin',
    by: { workers: [5, 8] },
    keeps: ['short-requests-wait'],
    why: prose`There are five requests in all, and now each goes to a worker of its own. A sixth
      request would go to the first worker again, busy or not.`,
  },
  seed: 9,
  parameters: [
    { name: 'work', title: 'A’s request takes', unit: 'ms', least: 0, most: 2000, usual: 1000 },
    { name: 'workers', title: 'Workers', unit: 'servers', least: 1, most: 8, usual: 2 },
  ],
  picture: { messages: ['request', 'reply'] },
  claims: [SHORT_REQUESTS_WAIT, ANSWER_FOR_ANOTHER, THREE_SENDS_AT_MOST, ANSWERED_OR_GIVEN_UP],
  measures: [LONGEST_WAIT],
  pairs: [
    {
      name: 'no-detour',
      sentence: 'Threads answer B sooner than workers behind a queue: two messages fewer.',
      measure: 'longest-wait',
      less: 'threads',
      than: 'ready-list',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'rep',
      title: 'one thread',
      ends: 'B waits for A',
      expect: { ...ownAnswers, 'short-requests-wait': sometimes(50) },
      story: [
        {
          when: asked,
          text: prose`The server has A’s request, and works on it. Until it is done, its only thread
            takes no other request.`,
        },
        {
          when: { violated: 'short-requests-wait' },
          text: prose`B gets its answer at last. The work for it took 20 ms. The rest of the time
            the server worked for A.`,
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'round-robin',
      title: 'workers in turn',
      ends: 'B waits beside an idle worker',
      expect: { ...ownAnswers, 'short-requests-wait': sometimes(37) },
      story: [
        {
          when: asked,
          text: 'The proxy passes A’s request to the worker whose turn it is.',
        },
        {
          when: { violated: 'short-requests-wait' },
          text: prose`It was that worker’s turn again, so B’s request went there, and had to wait
            for A’s. It did not matter whether another worker was idle.`,
        },
      ],
      otherwise: prose`None of B’s requests went to the worker that was busy with A’s.`,
    },
    {
      id: 'ready-list',
      title: 'a list of ready workers',
      ends: 'on time',
      expect: { ...ownAnswers, 'short-requests-wait': holds },
      story: [
        {
          when: asked,
          text: prose`A’s request goes to the first worker on the list. That worker is off the list
            until it has answered.`,
        },
        {
          when: { kind: 'end', node: 'B', nth: 4 },
          text: 'B has all its answers. Each of its requests went to a worker that was free.',
        },
      ],
    },
    {
      id: 'threads',
      title: 'a thread per request',
      ends: 'on time',
      expect: { ...ownAnswers, 'short-requests-wait': holds },
      story: [
        {
          when: { kind: 'open', node: 'S', after: asked },
          text: 'A’s request gets a thread of its own. The server goes on listening.',
        },
        {
          when: { kind: 'end', node: 'B', nth: 4 },
          text: 'B has all its answers, and never had to wait for A.',
        },
      ],
    },
    {
      id: 'shared-socket',
      title: 'the threads share a socket',
      ends: 'answers get mixed up',
      expect: { ...ownAnswers, 'answer-for-another': sometimes(48) },
      story: [
        {
          when: asked,
          text: prose`The thread for A’s request writes the address of its answer to the socket, and begins
            to work.`,
        },
        {
          when: { violated: 'answer-for-another' },
          text: prose`Two threads have written to the socket at the same time. ZeroMQ took one
            thread’s result for the next frame of the other one’s message, and sent it to the wrong
            client. The right client gets nothing, and will ask again after 2.5 s.`,
        },
      ],
      otherwise: 'No two threads wrote an answer at the same time.',
    },
  ],
};

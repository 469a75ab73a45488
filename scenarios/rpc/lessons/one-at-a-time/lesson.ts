/** Head-of-line blocking. Two clients share a single-threaded server. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  REPLY_FOR_ANOTHER,
  LONGEST_WAIT,
  SHORT_REQUESTS_WAIT,
} from '../../protocol/busy-claim-words.ts';
import { ANSWERED_OR_GIVEN_UP, THREE_SENDS_AT_MOST } from '../../protocol/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';

const longRequest: Pattern = { kind: 'deliver', node: 'S', peer: 'A', type: 'request' };

const ownReplies = {
  'answer-for-another': holds,
  'three-sends-at-most': holds,
  'answered-or-given-up': holds,
};

const NO_VIOLATION = 'None of B’s requests had to wait for A’s.';

export const lesson: Lesson = {
  id: 'rpc/one-at-a-time',
  title: 'A long request and a short one',
  concept: 'Head-of-line blocking',
  alsoCalled: ['One at a time', 'single-threaded server', 'load balancing', 'round robin'],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`A and B are clients of server S, and call it at random times within about two
    seconds. No message is lost, and no node crashes.`,
  explanation: prose`When requests share one queue and one thread, a slow request delays everything
    behind it. A short request’s latency then depends on what arrived before it, and not on its own
    cost.`,
  reading: {
    title: 'MDN, Head-of-line blocking',
    url: 'https://developer.mozilla.org/en-US/docs/Glossary/Head_of_line_blocking',
  },
  fix: {
    variant: 'ready-list',
    text: prose`S now has several workers, and gives a request only to one that has reported that it
      is idle. A’s long request occupies one worker, and B’s requests go to another.`,
  },
  question:
    'A server is working on client A’s long request. When does client B get the reply to a short request?',
  source: {
    document: 'Summary of My Explorative Work on the RPC Library',
    where: 'Should you use this? Against',
  },
  text: [
    prose`An \`RPCServer\` has one thread and a \`REP\` socket. It receives a request, does the
      work, replies, and only then receives the next request. Client A’s request takes a second by
      default, and each of client B’s requests takes 20 ms. If A comes first, B has to wait.`,
    prose`More workers help, but only if the request goes to an idle one. A *proxy* distributes
      requests **round-robin**, as ZeroMQ’s sockets usually do. The proxy does not know which
      workers are busy. So sooner or later one of B’s requests goes to the worker that has A’s
      request, even if another worker is idle. With a *list of ready workers*, each worker reports
      when it has finished, and only then gets the next request.`,
    prose`With a thread per request, as in a web server, no request waits for another. But the
      number of threads is unbounded. With ZeroMQ, those threads must not share a socket: a reply
      consists of several frames, and the frames of two threads would interleave.`,
  ],
  footnote: prose`ZeroMQ forbids using a socket from two threads, and guarantees nothing if you do.
    Often the program just aborts. Interleaved frames are the mildest outcome. To make them visible,
    a thread here writes the address of its reply when it starts, and the result when it finishes.`,
  advice: 'Single threaded by default; annoying to multithread.',
  challenge: prose`In the variant *round-robin workers*, add workers until B never has to wait. How
    many does it take, and why are two enough in the variant *load balancing to idle workers*?`,
  goal: {
    variant: 'round-robin',
    by: { workers: [5, 8] },
    keeps: ['short-requests-wait'],
    why: prose`There are five requests in total, and now each goes to a different worker. A sixth
      request would go to the first worker again, busy or not.`,
  },
  seed: 9,
  parameters: [
    { name: 'work', title: 'A’s request takes', unit: 'ms', least: 0, most: 2000, usual: 1000 },
    { name: 'workers', title: 'Workers', unit: 'servers', least: 1, most: 8, usual: 2 },
  ],
  picture: {
    labels: {
      messages: { request: ['{body.client=A}long request', '{body.client=B}short request'] },
    },
  },
  claims: [SHORT_REQUESTS_WAIT, REPLY_FOR_ANOTHER, THREE_SENDS_AT_MOST, ANSWERED_OR_GIVEN_UP],
  measures: [LONGEST_WAIT],
  pairs: [
    {
      name: 'no-detour',
      sentence:
        'Threads reply to B sooner than workers behind a queue, because they need two fewer messages.',
      measure: 'longest-wait',
      less: 'threads',
      than: 'ready-list',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'rep',
      title: 'single thread',
      kind: 'buggy',
      rule: 'S has one thread, which finishes a request and replies before it reads the next.',
      ends: 'B waits for A',
      expect: { ...ownReplies, 'short-requests-wait': sometimes(50) },
      story: [
        {
          when: { kind: 'end', node: 'B', nth: 4 },
          unless: longRequest,
          text: 'B has all four replies before A’s request arrives.',
          label: 'B is done before A calls',
          looksBeyond: true,
        },
        {
          when: longRequest,
          text: prose`A’s long request reaches S, whose only thread finishes each request before it
            reads the next.`,
          label: 'S’s only thread works for A',
        },
        {
          when: { kind: 'deliver', node: 'S', peer: 'B', type: 'request', after: longRequest },
          unless: { kind: 'fact', type: 'executed', data: { request: 'A#1' } },
          text: 'B’s request arrives, and waits in the server’s socket.',
          label: 'B’s request queues behind it',
        },
        {
          when: { violated: 'short-requests-wait' },
          text: prose`B finally gets its reply: B’s work took only 20 ms, but S had to finish A’s
            request first.`,
          label: 'Late reply for 20 ms of work',
        },
        {
          when: { kind: 'end', node: 'A' },
          unless: { kind: 'deliver', node: 'S', peer: 'B', type: 'request', after: longRequest },
          text: 'A gets its reply, and no request arrived while the server was working on A’s.',
          label: 'A’s request delayed no one',
          looksBeyond: true,
        },
      ],
      otherwise: NO_VIOLATION,
    },
    {
      id: 'round-robin',
      title: 'round-robin workers',
      kind: 'tempting',
      rule: prose`S hands requests to its workers (W1, W2 and so on) in strict rotation, and each
        worker handles one at a time.`,
      ends: 'B waits while a worker is idle',
      expect: { ...ownReplies, 'short-requests-wait': sometimes(37) },
      story: [
        {
          when: longRequest,
          text: 'The proxy, S, forwards A’s request to the next worker in turn.',
          label: 'A’s request takes a worker',
        },
        {
          when: { violated: 'short-requests-wait' },
          text: prose`The worker with A’s request was next in turn, so B’s request had to wait
            there, whether or not another worker was idle.`,
          label: 'B waited behind A’s request',
        },
      ],
      otherwise: prose`None of B’s requests went to the worker that was busy with A’s.`,
    },
    {
      id: 'ready-list',
      title: 'load balancing to idle workers',
      kind: 'fixed',
      rule: prose`S hands each request to one of its workers (W1, W2 and so on) that has reported
        that it is idle.`,
      ends: 'on time',
      expect: { ...ownReplies, 'short-requests-wait': holds },
      story: [
        {
          when: longRequest,
          text: prose`A’s request goes to the first worker on S’s idle list, and S takes that worker
            off the list until it has replied.`,
          label: 'A’s request takes a worker',
        },
        {
          when: { kind: 'end', node: 'B', after: longRequest },
          unless: { kind: 'fact', type: 'executed', data: { request: 'A#1' } },
          text: 'B gets a reply while A’s request is still running.',
          label: 'Another worker serves B',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'B', nth: 4 },
          text: 'B has all its replies, and each of its requests went to an idle worker.',
          label: 'Only idle workers served B',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'threads',
      title: 'thread per request',
      kind: 'fixed',
      rule: 'S starts a thread for each request, and sends each reply as a whole.',
      ends: 'on time',
      expect: { ...ownReplies, 'short-requests-wait': holds },
      story: [
        {
          when: { kind: 'open', node: 'S', after: longRequest },
          text: 'A’s request gets its own thread, and the server keeps listening.',
          label: 'A’s request gets a thread',
        },
        {
          when: { kind: 'end', node: 'B', nth: 4 },
          text: 'B has all its replies, and never had to wait for A.',
          label: 'B never waited for A',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'shared-socket',
      title: 'threads sharing a socket',
      kind: 'buggy',
      rule: prose`S starts a thread for each request, which writes the reply’s address to a shared
        socket at the start, and the result at the end.`,
      ends: 'replies get mixed up',
      expect: { ...ownReplies, 'answer-for-another': sometimes(48) },
      story: [
        {
          when: longRequest,
          text: prose`The thread for A’s request writes the address of its reply to the socket, and
            starts working.`,
          label: 'A’s thread writes an address',
        },
        {
          when: { violated: 'answer-for-another' },
          text: prose`Two threads wrote to the socket at once, so ZeroMQ joined their frames and
            sent {body.client}’s result to {node}, the wrong client.`,
          label: 'Gets another client’s reply',
          looksBeyond: true,
        },
      ],
      otherwise: 'No two threads wrote a reply at the same time.',
    },
  ],
};

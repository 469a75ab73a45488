/** Hung RPC. A call that never returns, and the Lazy Pirate pattern that fixes it. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  ANOTHER_IS_SERVED,
  ANSWERED_OR_GIVEN_UP,
  THREE_SENDS_AT_MOST,
  WAITS_FOREVER,
} from '../../protocol/claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';

const retry: Pattern = { kind: 'timerFired', node: 'C', type: 'patience' };
const reply: Pattern = { kind: 'end', node: 'C', why: 'ok' };

const crashBeats: readonly Beat[] = [
  {
    when: { kind: 'deliver', node: 'S', peer: 'C', type: 'request' },
    text: 'S receives C’s request, and holds it only in memory.',
    label: 'S receives C’s request',
  },
  {
    when: { violated: 'waits-for-ever' },
    text: prose`S crashes before C has a reply, and C’s socket, which has already sent the request,
      has no copy to resend.`,
    label: 'Crash: C’s request is lost',
    looksBeyond: true,
  },
];

const allHold = {
  'waits-for-ever': holds,
  'answered-or-given-up': holds,
  'another-is-served': holds,
  'three-sends-at-most': holds,
};

const NO_VIOLATION = prose`The server crashed before it received C’s request, or after it had
  replied. In the first case, the request stayed in C’s socket and was served later. C waits forever
  only if the server crashes between receiving the request and replying.`;

const answered: Beat = {
  when: reply,
  text: 'C gets its reply.',
  label: 'C gets its reply',
  isContext: true,
};

const crashes: Beat = {
  when: { kind: 'crash', node: 'S' },
  text: 'The server crashes, and loses any request that it holds.',
  label: 'S crashes',
  isContext: true,
};

export const lesson: Lesson = {
  id: 'rpc/blocked-forever',
  title: 'A restart during a call',
  concept: 'RPC timeouts',
  alsoCalled: ['Blocked forever', 'hung RPC', 'recv without a timeout', 'lost request'],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`Server S and its clients C and D use ZeroMQ, a messaging library. It reconnects
    automatically and queues new requests until then, but it never resends a message or reports a
    broken connection.`,
  explanation: prose`Reconnecting restores the connection, but not the requests that the server held
    when it crashed. To the client, a lost request looks exactly like a slow reply, so only a
    timeout can end the wait.`,
  reading: {
    title: 'gRPC, Deadlines',
    url: 'https://grpc.io/docs/guides/deadlines',
  },
  fix: {
    variant: 'lazy-pirate',
    text: prose`C now waits at most 2.5 s, then resends its request on a new socket, and gives up
      after three attempts. C’s call ends, with a reply or an error. A retry may repeat the work,
      so the request must be safe to repeat.`,
  },
  question: 'A server crashes during a call and restarts. Does the client get its reply?',
  source: { document: 'Summary of My Explorative Work on the RPC Library', where: 'RPCClient' },
  text: [
    prose`Client C sends a request over ZeroMQ’s \`REQ\` socket and waits. The server crashes and
      restarts. ZeroMQ reconnects automatically, and sends any request that was still queued in C’s
      socket. So it looks as if nothing can be lost.`,
    prose`But a request that the server *had already received* is lost in the crash, and **ZeroMQ
      never resends a message**. C is blocked in \`recv\`. C cannot even retry, because \`REQ\`
      allows no second request until the reply arrives (the error is \`EFSM\`). Another client, D,
      sends a request a moment later and gets a reply.`,
    prose`The client that the ZeroMQ guide calls the *Lazy Pirate* waits for 2.5 s, closes its
      socket, opens a new one and retries. It gives up after three attempts. At least the program
      then learns that there was no reply.`,
  ],
  advice: prose`Instead of suspending and waiting for a response, it will poll the server for a set
    amount of time. If that fails, then it will reset its connection to the server and poll again up
    to a set number of times.`,
  challenge: prose`In the variant *timeout and retry (Lazy Pirate)*, how long can the server be down
    before C gives up? Move the slider until C gets no reply.`,
  goal: {
    variant: 'lazy-pirate',
    by: { away: [8000, 12_000] },
    shows: [{ kind: 'end', node: 'C', why: 'info' }],
    keeps: ['waits-for-ever'],
    why: prose`C makes three attempts and waits 2.5 s for each, so it gives up after 7.5 s. If the
      server restarts shortly before that, the reply may still arrive too late.`,
  },
  seed: 5,
  parameters: [
    {
      name: 'away',
      title: 'Server restarts after',
      unit: 'ms',
      least: 100,
      most: 12_000,
      usual: 300,
    },
  ],
  picture: {},
  claims: [WAITS_FOREVER, ANSWERED_OR_GIVEN_UP, ANOTHER_IS_SERVED, THREE_SENDS_AT_MOST],
  variants: [
    {
      id: 'no-time-out',
      title: 'no timeout',
      kind: 'buggy',
      rule: 'C sends one request, and waits for the reply without a timeout.',
      ends: 'waits forever',
      expect: {
        'waits-for-ever': sometimes(43),
        'another-is-served': holds,
        'three-sends-at-most': holds,
      },
      story: [
        {
          when: { kind: 'crash', node: 'S' },
          unless: { kind: 'send', node: 'C', type: 'request' },
          text: 'The server crashes before C has sent its request.',
          label: 'S crashes before the request',
          looksBeyond: true,
        },
        ...crashBeats,
        {
          when: { kind: 'end', node: 'D', why: 'ok' },
          unless: reply,
          text: 'The server is running again and replies to D, but C is still waiting.',
          label: 'D is served; C still waits',
          looksBeyond: true,
        },
        answered,
      ],
      otherwise: NO_VIOLATION,
    },
    {
      id: 'missing-frame',
      title: 'missing delimiter frame',
      kind: 'buggy',
      rule: prose`C has no timeout, and its request lacks the empty first frame that the server’s
        socket requires.`,
      ends: 'the request is dropped',
      expect: {
        'waits-for-ever': breaks,
        'another-is-served': holds,
        'three-sends-at-most': holds,
      },
      story: [
        {
          when: { kind: 'deliver', node: 'S', type: 'request' },
          text: prose`The server’s \`REP\` socket silently drops C’s request, because it expects an
            empty delimiter frame, which C’s \`DEALER\` socket does not add.`,
          label: 'No delimiter: S drops it',
        },
        {
          when: { kind: 'end', node: 'D', why: 'ok' },
          text: prose`D’s \`REQ\` socket adds the empty frame automatically, so D gets a reply (no
            process crashed in this run).`,
          label: 'D is served; C still waits',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'lazy-pirate',
      title: 'timeout and retry (Lazy Pirate)',
      kind: 'fixed',
      rule: prose`C waits 2.5 s for a reply and then retries on a new socket, making three attempts
        at most.`,
      ends: 'gets a reply or gives up',
      expect: allHold,
      story: [
        crashes,
        {
          when: retry,
          text: prose`C has had no reply for 2.5 s, so it closes its socket, opens a new one and
            retries.`,
          label: 'C times out and retries',
        },
        {
          when: { kind: 'end', node: 'C', why: 'info' },
          text: prose`C gives up after three attempts and 7.5 s, without knowing whether its request
            was executed.`,
          label: 'C gives up',
        },
        answered,
      ],
      otherwise: 'C got its reply in time, and never had to retry.',
    },
    {
      id: 'backoff',
      title: 'timeout and retry with backoff',
      kind: 'fixed',
      rule: prose`C makes three attempts at most, and waits about 2.5 s, 5 s and 10 s for their
        replies.`,
      ends: 'gets a reply or gives up later',
      expect: allHold,
      story: [
        crashes,
        {
          when: retry,
          text: prose`C has had no reply, so it retries and waits about twice as long, with a random
            jitter that keeps clients from all retrying together.`,
          label: 'C retries, and waits longer',
        },
        answered,
      ],
      otherwise: 'C got its reply in time, and never had to retry.',
    },
  ],
};

/** A request that never returns, and the Lazy Pirate. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  ANOTHER_IS_SERVED,
  ANSWERED_OR_GIVEN_UP,
  THREE_SENDS_AT_MOST,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/rpc/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const asksAgain: Pattern = { kind: 'timerFired', node: 'C', type: 'patience' };

const dies: readonly Beat[] = [
  {
    when: { kind: 'deliver', node: 'S', peer: 'C', type: 'request' },
    text: 'The server has C’s request, and begins to work on it.',
  },
  {
    when: { violated: 'waits-for-ever' },
    text: prose`The server dies, and C’s request is lost. There is no copy of it: C’s socket has
      sent it already.`,
  },
];

const patient = {
  'waits-for-ever': holds,
  'answered-or-given-up': holds,
  'another-is-served': holds,
  'three-sends-at-most': holds,
};

const SPARED = prose`The server died before it had C’s request, or after it had answered. If it was
  before, the request waited in C’s socket, and was answered later. C waits for ever only if it was
  in between.`;

export const lesson: Lesson = {
  id: 'rpc/blocked-forever',
  title: 'A restart during a call',
  alsoCalled: ['Blocked for ever', 'hung RPC', 'recv without a timeout', 'lost request'],
  theme: 'waiting',
  question: 'The server dies and comes back. Does the client get its answer?',
  source: { document: 'Summary of My Explorative Work on the RPC Library', where: 'RPCClient' },
  text: [
    prose`C asks a server over ZeroMQ’s \`REQ\` socket, and waits. The server dies, and is started
      again. ZeroMQ connects again by itself, and sends a request that was still in C’s socket. So
      it looks as if nothing could be lost.`,
    prose`But a request that the server *had received* is lost with it, and **ZeroMQ sends nothing a
      second time**. C waits in \`recv\`. It cannot even ask again: after a request, \`REQ\` allows
      no other one until the answer is there (the error is \`EFSM\`). D asks a moment later, and is
      answered.`,
    prose`A client that the ZeroMQ guide calls the *Lazy Pirate* waits for 2.5 s, closes its socket,
      opens a new one and asks again, three times in all. Then it gives up. At least the program is
      told that it got no answer.`,
  ],
  advice: prose`Instead of suspending and waiting for a response, it will poll the server for a set
    amount of time. If that fails, then it will reset its connection to the server and poll again up
    to a set number of times.`,
  challenge: prose`How long may the server be down before the Lazy Pirate gives up? Move the slider
    until C gets no answer.`,
  goal: {
    variant: 'lazy-pirate',
    by: { away: [8000, 12_000] },
    shows: [{ kind: 'end', node: 'C', why: 'info' }],
    keeps: ['waits-for-ever'],
    why: prose`C asks three times and waits for 2.5 s each time, so it gives up after 7.5 s. If the
      server is back shortly before that, its answer may still come too late.`,
  },
  seed: 5,
  parameters: [
    {
      name: 'away',
      title: 'The server is back after',
      unit: 'ms',
      least: 100,
      most: 12_000,
      usual: 300,
    },
  ],
  picture: { messages: ['request', 'reply'] },
  claims: [WAITS_FOR_EVER, ANSWERED_OR_GIVEN_UP, ANOTHER_IS_SERVED, THREE_SENDS_AT_MOST],
  variants: [
    {
      id: 'no-time-out',
      title: 'no time-out',
      ends: 'waits for ever',
      expect: {
        'waits-for-ever': sometimes(43),
        'another-is-served': holds,
        'three-sends-at-most': holds,
      },
      story: [
        ...dies,
        {
          when: { kind: 'end', node: 'D', why: 'ok' },
          text: 'The server is running, and answers D. C is connected, too, and still waits.',
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'missing-frame',
      title: 'a request without its empty frame',
      ends: 'the request is dropped',
      expect: {
        'waits-for-ever': breaks,
        'another-is-served': holds,
        'three-sends-at-most': holds,
      },
      story: [
        {
          when: { kind: 'deliver', node: 'S', type: 'request' },
          text: prose`C uses a \`DEALER\` socket, which puts nothing in front of a message. The
            server’s \`REP\` socket expects an empty frame there, and drops the request without an
            error.`,
        },
        {
          when: { kind: 'end', node: 'D', why: 'ok' },
          text: prose`D’s \`REQ\` socket adds the empty frame by itself, and D is answered. No
            process died here.`,
        },
      ],
    },
    {
      id: 'lazy-pirate',
      title: 'Lazy Pirate',
      ends: 'answered, or given up',
      expect: patient,
      story: [
        {
          when: asksAgain,
          text: prose`C has had no answer for 2.5 s. It closes its socket, opens a new one, and asks
            again.`,
        },
        {
          when: { kind: 'end', node: 'C', why: 'info' },
          text: prose`C has asked three times, and gives up after 7.5 s. It does not know whether
            its request was carried out.`,
        },
      ],
      otherwise: 'C got its answer in time, and never had to ask again.',
    },
    {
      id: 'backoff',
      title: 'Lazy Pirate, longer each time',
      ends: 'answered, or given up later',
      expect: patient,
      story: [
        {
          when: asksAgain,
          text: prose`C has had no answer, and asks again. Now it waits twice as long, and a random
            time more or less, so that clients that began together do not all ask again together.`,
        },
      ],
      otherwise: 'C got its answer in time, and never had to ask again.',
    },
  ],
};

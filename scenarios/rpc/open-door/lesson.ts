/** Who may ask a server that listens on a port? */
import { WAITS_FOR_EVER } from '../../../sim-core/protocols/rpc/claim-words.ts';
import {
  FLOWAPI_IS_ANSWERED,
  REFUSED_IN_SILENCE,
  STRANGER_IS_SERVED,
} from '../../../sim-core/protocols/rpc/door-claim-words.ts';
import { breaks, holds, observed, prose, type Beat, type Lesson } from '../../vocabulary.ts';

const answered: Beat = {
  when: { violated: 'stranger-is-served' },
  text: 'The stranger gets an answer, just as FlowAPI does. The server did not check who asked.',
};

export const lesson: Lesson = {
  id: 'rpc/open-door',
  title: 'Who may ask the server?',
  alsoCalled: [
    'CURVE',
    'ZAP',
    'mutual authentication',
    'trusted network',
    'missing authentication',
  ],
  theme: 'membership',
  question: prose`FlowAPI checks its users. What happens if a stranger asks the server behind it
    directly?`,
  source: {
    document: 'Interprocess Communication (IPC) Methods - zeromq and redis',
    where: 'Consequences',
  },
  text: [
    prose`FlowAPI, the web server of FlowKit, checks each user’s token, and passes on what is
      allowed. FlowMachine, the server behind it, does whatever it is asked: its messages contain no
      user and no token. **And it listens on every network address.** Its Docker compose file even
      made the port reachable from outside. Anyone who can reach the port can run any query, and see
      what others have asked for. (They get no results: for those they need the database’s
      password.)`,
    prose`ZeroMQ can encrypt its connections with keys, called *CURVE*. They prove to the clients
      that this is the right **server**. They do not prove who the clients are: any client that
      knows the server’s public key gets in, with a key that it has just made for itself. It looks
      closed, but it is open. The server also needs a list of the clients’ keys.`,
    prose`But a client that is refused gets no error. Its call stays open, just as if the server
      were dead. So one wrong letter in a key looks like an outage. Only a socket monitor, which few
      programs have, is told the reason.`,
  ],
  footnote: prose`FlowKit’s decision record mentions this: it is “necessary to deal with securing
    inter-container communication”. The requests and answers here are those of the RPC library. That
    the list keeps strangers out was checked with many seeds, and in all states.`,
  advice: 'The server’s key proves who the server is. A list of keys says which clients may ask.',
  isOurAdvice: true,
  challenge: prose`Compare *a wrong key* with a server that is down. How could the client tell them
    apart?`,
  goal: null,
  seed: 1,
  parameters: [],
  picture: { messages: ['request', 'reply'] },
  claims: [STRANGER_IS_SERVED, REFUSED_IN_SILENCE, WAITS_FOR_EVER, FLOWAPI_IS_ANSWERED],
  variants: [
    {
      id: 'no-keys',
      title: 'no keys',
      ends: 'open to all',
      expect: {
        'stranger-is-served': breaks,
        'refused-in-silence': holds,
        'flowapi-is-answered': holds,
      },
      story: [answered],
    },
    {
      id: 'keys',
      title: 'keys, and no list',
      ends: 'open to all who have the server’s key',
      expect: {
        'stranger-is-served': breaks,
        'refused-in-silence': holds,
        'flowapi-is-answered': holds,
      },
      story: [
        {
          when: { violated: 'stranger-is-served' },
          text: prose`The stranger has made a key for itself, and knows the server’s public key.
            That is enough.`,
        },
      ],
    },
    {
      id: 'allow-list',
      title: 'keys, and a list',
      ends: 'only FlowAPI gets in',
      expect: {
        'stranger-is-served': holds,
        'refused-in-silence': observed(breaks),
        'flowapi-is-answered': holds,
      },
      story: [
        {
          when: { kind: 'send', node: 'FlowMachine', type: 'zmtp.error' },
          text: 'The stranger’s key is not on the list. Its request is never sent.',
        },
        {
          when: { kind: 'end', node: 'FlowAPI' },
          text: 'FlowAPI’s key is on the list, and it gets its answer.',
        },
      ],
    },
    {
      id: 'wrong-key',
      title: 'a wrong key',
      ends: 'looks like a dead server',
      expect: {
        'refused-in-silence': breaks,
        'waits-for-ever': breaks,
        'flowapi-is-answered': holds,
      },
      story: [
        {
          when: { kind: 'send', node: 'FlowMachine', type: 'zmtp.error' },
          text: prose`A second FlowAPI was set up with one wrong letter in the server’s key. Its
            connection is refused, and its socket tries again and again.`,
        },
        {
          when: { violated: 'waits-for-ever' },
          text: 'Its program gets no error. It waits, as it would for a dead server.',
        },
      ],
    },
  ],
};

/** Missing authentication. Anyone who can reach a server's port can call it. */
import { WAITS_FOREVER } from '../../protocol/claim-words.ts';
import {
  FLOWAPI_IS_ANSWERED,
  REJECTED_SILENTLY,
  STRANGER_IS_SERVED,
} from '../../protocol/auth-claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';

const calls: Beat = {
  when: { kind: 'send', node: 'Stranger', type: 'request' },
  text: 'A stranger bypasses FlowAPI, and sends a request straight to FlowMachine.',
  label: 'Stranger bypasses FlowAPI',
};

const executes: Beat = {
  when: { kind: 'fact', type: 'executed', data: { request: 'Stranger#1' } },
  text: 'FlowMachine executes the request, which contains no user and no token.',
  label: 'Runs it: no authentication',
};

const answered: Beat = {
  when: { violated: 'stranger-is-served' },
  text: prose`The stranger gets a reply just as FlowAPI does, because the server did not check who
    sent the request.`,
  label: 'Stranger gets a reply',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'rpc/open-door',
  title: 'Who may call the server?',
  concept: 'Service-to-service authentication',
  alsoCalled: [
    'CURVE',
    'ZAP',
    'mutual authentication',
    'trusted network',
    'missing authentication',
    'Who may ask the server?',
  ],
  theme: 'membership',
  level: 'beginner',
  setting: prose`FlowAPI is a web gateway that checks each user’s login, and forwards permitted
    requests to the back-end server FlowMachine. Any other machine, such as Stranger, can also reach
    FlowMachine’s port.`,
  explanation: prose`A check at the gateway protects only the requests that pass through the
    gateway. A back end that does not authenticate its own callers trusts everyone who can reach its
    port.`,
  reading: {
    title: 'OWASP, Microservices Security Cheat Sheet',
    url: 'https://github.com/OWASP/CheatSheetSeries/blob/48c8b8503c4da90a6ad6ebfd9ff09cbeed4fcb9c/cheatsheets/Microservices_Security_Cheat_Sheet.md',
  },
  fix: {
    variant: 'allow-list',
    text: prose`Both ends now prove their identity with keys, and FlowMachine accepts only the
      client keys on its allow list. A stranger’s connection is refused before it can send a
      request.`,
  },
  question: prose`FlowAPI authenticates its users. What happens if a stranger bypasses FlowAPI and
    calls the server behind it?`,
  source: {
    document: 'Interprocess Communication (IPC) Methods - zeromq and redis',
    where: 'Consequences',
  },
  text: [
    prose`FlowAPI, FlowKit’s web server, checks each user’s token and forwards the requests that are
      allowed. FlowMachine, the server behind it, executes every request, because the messages
      contain no user and no token. **And FlowMachine listens on every network address.** Its Docker
      compose file even exposed the port to the outside. Anyone who can reach the port can run any
      query, and see what others have queried. (They cannot get the results, which require the
      database password.)`,
    prose`ZeroMQ can encrypt its connections with a mechanism called *CURVE*. Its keys prove to
      clients that they have reached the right **server**. They do not prove who the clients are:
      any client that knows the server’s public key gets in, with a key that it has just generated.
      The server looks closed, but it is open. It also needs an allow list of client keys.`,
    prose`But a rejected client gets no error. Its call hangs, just as if the server were down. So
      one wrong character in a key looks like an outage. Only a socket monitor reports the reason,
      and few programs have one.`,
  ],
  footnote: prose`FlowKit’s decision record mentions the problem: it is “necessary to deal with
    securing inter-container communication”. The requests and replies here are those of the RPC
    library. Both random testing and model checking confirm that the allow list keeps strangers
    out.`,
  advice:
    'The server’s key proves who the server is. An allow list of keys says which clients may call it.',
  isOurAdvice: true,
  challenge: prose`Compare the variant *mistyped server key* with a server that is down. How could
    the client tell the two cases apart?`,
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    lanes: {
      FlowAPI: 'gateway',
      'FlowAPI 2': 'gateway',
      Stranger: 'outsider',
      FlowMachine: 'backend',
    },
  },
  claims: [STRANGER_IS_SERVED, REJECTED_SILENTLY, WAITS_FOREVER, FLOWAPI_IS_ANSWERED],
  variants: [
    {
      id: 'no-keys',
      title: 'no authentication',
      kind: 'buggy',
      rule: prose`Connections to FlowMachine use no keys, and the forwarded requests carry no
        credentials.`,
      ends: 'open to all',
      expect: {
        'stranger-is-served': breaks,
        'refused-in-silence': holds,
        'flowapi-is-answered': holds,
      },
      story: [calls, executes, answered],
    },
    {
      id: 'keys',
      title: 'server authentication only',
      kind: 'tempting',
      rule: prose`Connections are encrypted, and a client needs FlowMachine’s public key, which is
        no secret, and any key of its own.`,
      ends: 'open to anyone with the server’s key',
      expect: {
        'stranger-is-served': breaks,
        'refused-in-silence': holds,
        'flowapi-is-answered': holds,
      },
      story: [
        calls,
        {
          when: { violated: 'stranger-is-served' },
          text: prose`The stranger needs only the server’s public key and a key that it has
            generated itself.`,
          label: 'Any client key is accepted',
        },
      ],
    },
    {
      id: 'allow-list',
      title: 'mutual authentication (allow list)',
      kind: 'fixed',
      rule: prose`FlowMachine accepts only the client keys on its allow list, and a refused
        connection is not reported to the calling program.`,
      ends: 'only FlowAPI gets in',
      expect: {
        'stranger-is-served': holds,
        'refused-in-silence': observed(breaks),
        'flowapi-is-answered': holds,
      },
      story: [
        {
          when: { kind: 'send', node: 'FlowMachine', type: 'zmtp.error' },
          text: 'The stranger’s key is not on the list, so its request is never sent.',
          soFar: 'The stranger’s key is not on the list, so its connection is refused.',
          label: 'Stranger’s key is not listed',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'FlowAPI' },
          text: 'FlowAPI’s key is on the list, so it gets its reply.',
          label: 'FlowAPI is served',
        },
      ],
    },
    {
      id: 'wrong-key',
      title: 'mistyped server key',
      kind: 'buggy',
      rule: prose`Both ends check each other’s keys, and a refused connection is not reported to the
        calling program.`,
      ends: 'looks like a dead server',
      expect: {
        'refused-in-silence': breaks,
        'waits-for-ever': breaks,
        'flowapi-is-answered': holds,
      },
      story: [
        {
          when: { kind: 'send', node: 'FlowMachine', type: 'zmtp.error' },
          text: prose`FlowAPI 2 has one wrong character in the server’s key, so its connection is
            refused, and its socket keeps retrying.`,
          soFar: prose`FlowAPI 2 has one wrong character in the server’s key, so its connection is
            refused.`,
          label: 'Wrong server key: refused',
          looksBeyond: true,
        },
        {
          when: { violated: 'waits-for-ever' },
          text: 'FlowAPI 2’s program gets no error and waits, just as it would for a dead server.',
          label: 'No error: waits forever',
          looksBeyond: true,
        },
      ],
    },
  ],
};

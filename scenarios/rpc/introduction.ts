/** How RPC works: two clients connect to a server, and each makes one call. */
import type { Introduction } from '../../sim-core/lesson/introduction.ts';
import { prose } from '../shared/vocabulary.ts';

export const introduction: Introduction = {
  title: 'Remote procedure calls',
  scope: 'rpc',
  setting: prose`A remote procedure call (RPC) runs a function on another machine. Clients C and D
    call server S through ZeroMQ, a messaging library.`,
  summary: prose`A call is two messages, a request and a reply. The client sees only the reply, so
    while it waits, it cannot tell a slow server from a crash or a lost message.`,
  run: { scenario: 'rpc/blocked-forever', variant: 'no-time-out', seed: 5, parameters: {} },
  picture: {
    holds: [{ name: 'executed', part: 'server', path: ['effects'], nodes: ['S'] }],
  },
  story: [
    {
      when: { kind: 'deliver', type: 'zmtp.ready', node: 'C' },
      text: 'ZeroMQ connects C and D to S, with one handshake each.',
      label: 'Connected',
      messages: [1, 2, 3, 4].map((nth) => ({ kind: 'send', type: 'zmtp.ready', nth })),
    },
    {
      when: { kind: 'send', type: 'request', node: 'C' },
      text: 'C makes a call: it sends a request to S, and blocks until a reply arrives.',
      label: 'C calls S',
    },
    {
      when: { kind: 'fact', type: 'executed', node: 'S', data: { request: 'C#1' } },
      text: 'S executes its first request, C’s, and sends the result in a reply.',
      label: 'S executes it',
    },
    {
      when: { kind: 'end', type: 'call', node: 'C', why: 'ok' },
      text: 'The reply reaches C and the call returns, so only now does C know that S executed it.',
      label: 'C continues',
    },
    {
      when: { kind: 'end', type: 'call', node: 'D', why: 'ok' },
      text: 'D calls S in the same way, so S has executed 2 requests, each exactly once.',
      label: 'D has its reply',
      messages: [{ kind: 'send', type: 'request', node: 'D' }],
    },
  ],
};

/** Two services that ask each other: do not block the reactor. */
import {
  BOTH_ANSWERED,
  BOTH_CALL,
  DEADLOCK,
} from '../../../sim-core/protocols/flux/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';

const goesOn = { deadlock: holds, 'both-answered': holds, 'both-call': holds };

export const lesson: Lesson = {
  id: 'kvs/blocked-reactor',
  title: 'How a service waits',
  alsoCalled: ['A blocked reactor', 'circular wait', 'blocked event loop', 'reentrant RPC'],
  theme: 'waiting',
  question: 'Two services ask each other, and each waits for its answer. Who answers?',
  source: { document: 'Flux RFC 9', where: 'General Guidelines, L60–63' },
  text: [
    prose`\`jobs\` starts jobs, and asks \`nodes\` how many nodes are free. \`nodes\` takes nodes
      out of service, and asks \`jobs\` what is still running. Each service is one thread with one
      loop, its *reactor*: it takes a message, handles it, and takes the next.`,
    prose`A handler that sends a request and *blocks* until the answer comes stops the whole loop.
      If one service does that, it only costs time. But if both do it within the same few
      milliseconds, each waits for an answer that only the other’s loop could give. Nothing crashed, no message was lost, and still neither will ever go on.`,
    prose`The cure is to return to the reactor. An *asynchronous* request leaves a note of what to
      do with the answer. A *coroutine* does the same, and reads as if it waited.`,
  ],
  footnote: prose`RFC 9 gives the rule and no example: the two services are ours. It still recommends coroutines, but flux-core removed its coroutine handlers in 2017. There an asynchronous request and \`flux_future_then\` are the way.`,
  advice: prose`Prefer to place an asynchronous request or RPC and return to the reactor rather than
    block for a reply.`,
  challenge: prose`Take a run of “blocking RPC” that goes well, and delay one message so that it
    locks up. Can you do the same to “asynchronous”?`,
  goal: {
    variant: 'blocking',
    by: 'hand',
    shows: [{ violated: 'deadlock' }],
    why: prose`Now each waits for the other. No message can do that to “asynchronous”: there, a
      node that waits still listens.`,
  },
  seed: 23,
  parameters: [
    { name: 'think', title: 'Before a call up to', unit: 'ms', least: 0, most: 1000, usual: 200 },
  ],
  claims: [DEADLOCK, BOTH_ANSWERED, BOTH_CALL],
  variants: [
    {
      id: 'blocking',
      title: 'blocking RPC',
      ends: 'deadlock',
      expect: { deadlock: sometimes(25), 'both-answered': sometimes(25), 'both-call': holds },
      story: [
        {
          when: { kind: 'fact', type: 'awaits', node: 'rank1' },
          text: prose`\`jobs\` has sent its question to \`nodes\`, and blocks. From now on its
            reactor takes nothing but the answer.`,
        },
        {
          when: { kind: 'fact', type: 'awaits', node: 'rank2' },
          text: prose`\`nodes\` has sent its question to \`jobs\`, and blocks in the same way.`,
        },
        {
          when: { violated: 'deadlock' },
          text: prose`Now both are blocked at once. Each has the other’s question in its inbox, and could answer it at once. But neither takes it: both wait for an answer first.`,
        },
      ],
      otherwise:
        'It went well this time: whenever one service blocked, the other was free to answer.',
    },
    {
      id: 'asynchronous',
      title: 'asynchronous',
      ends: 'answered',
      expect: goesOn,
      story: [
        {
          when: { kind: 'send', node: 'rank1', type: 'nodes.free' },
          text: prose`\`jobs\` sends its question, keeps A’s request for later, and returns to the
            reactor.`,
        },
        {
          when: { kind: 'send', node: 'rank1', type: 'jobs.running response' },
          text: prose`Asked what is still running, \`jobs\` answers at once, whatever it may be
            waiting for.`,
        },
        {
          when: { kind: 'end', node: 'A' },
          text: prose`The answer from \`nodes\` is just one more message. Its matchtag says which
            request it belongs to, and A gets its own answer.`,
        },
      ],
    },
    {
      id: 'coroutine',
      title: 'coroutine',
      ends: 'answered',
      expect: goesOn,
      story: [
        {
          when: { kind: 'open', node: 'rank1' },
          text: prose`Each request has a handler of its own, which reads from top to bottom: ask,
            wait, answer. Only this handler waits. The reactor goes on.`,
        },
        {
          when: { kind: 'send', node: 'rank1', type: 'jobs.running response' },
          text: prose`Asked what is still running, \`jobs\` answers at once, whichever of its
            handlers is waiting.`,
        },
        {
          when: { kind: 'close', node: 'rank1' },
          text: prose`The answer has come. The handler goes on where it stopped, answers A, and is
            gone.`,
        },
      ],
    },
  ],
};

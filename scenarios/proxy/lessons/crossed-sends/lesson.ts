/** Lesson: two processes deadlock, each holding the other's request and waiting for a reply. */
import { ALL_ASK, DEADLOCK, WAITS_FOREVER } from '../../protocol/claims/call-claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

function sendsFirst(node: string, other: string): Beat {
  return {
    when: { kind: 'begin', node, type: 'send' },
    unless: { kind: 'begin', node: other, type: 'send' },
    text: `${node} sends its request, and serves no requests until ${other} has replied.`,
    label: `${node} blocks until ${other} replies`,
  };
}

export const lesson: Lesson = {
  id: 'proxy/crossed-sends',
  title: 'Two processes that call each other',
  concept: 'Distributed deadlock',
  alsoCalled: [
    'deadlock',
    'call cycle',
    'MPI_Send deadlock',
    'circular wait',
    'Two processes that ask each other',
  ],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`A and B are single-threaded processes that serve each other’s requests. Messages
    arrive in order and are never lost, and a wait for a reply has no timeout.`,
  explanation: prose`A process that blocks on a call cannot serve calls. If two processes call
    each other at about the same time, each waits for the other. This circular wait needs no locks
    and no lost message.`,
  reading: {
    title: 'Microsoft Orleans, Request scheduling',
    url: 'https://learn.microsoft.com/en-us/dotnet/orleans/grains/request-scheduling',
  },
  fix: {
    variant: 'serve-one',
    text: prose`Each process now sends without blocking, and serves the other’s request before it
      waits for its own reply. Neither waits while it owes a reply, so there is no cycle.`,
  },
  question: 'Processes A and B each send the other a request. Which of them gets a reply?',
  source: { document: COMMUNICATION, where: 'Communication Primitives' },
  text: [
    prose`In MARO, a process sends its messages through a *proxy*. The \`send\` call is “a blocking,
      one-to-one sending mode. It will watch and collect the reply message from the remote peer.”
      Process A sends a request to process B with \`send\`. Once A has the reply, it serves requests
      from others. B does the same.`,
    prose`If one process sends its request while the other is serving, all is well. But if both send
      at about the same time, **both requests arrive and neither gets a reply**. Each proxy waits
      for the reply to its own request and puts the other’s request into a cache. Both wait
      forever.`,
    prose`It looks better to send with the non-blocking \`isend\`, serve messages until no more
      arrive, and then fetch the reply with \`receive_by_id\`. But the serving loop reads every
      message, including the reply that the program wants to fetch afterwards. With two processes,
      it is enough to serve exactly one message and then fetch the reply.`,
  ],
  footnote: prose`Serving exactly one message works because messages between two processes arrive in
    order: B sent its request before its reply, so the request is read first. With a third process,
    keep serving until you see the reply that you are waiting for.`,
  advice: prose`Do not block on a reply while others are waiting for yours.`,
  isOurAdvice: true,
  challenge: 'In the variant *blocking calls*, find a run in which both processes get a reply.',
  goal: {
    variant: 'crossed',
    by: 'seed',
    keeps: ['deadlock', 'waits-for-ever', 'all-ask'],
    why: prose`One process replied to the other before sending its own request. The busier the
      processes are, the more often they send at the same time, so the program fails under load.`,
  },
  seed: 1,
  parameters: [
    { name: 'spread', title: 'Each sends within', unit: 'ms', least: 0, most: 30, usual: 22 },
  ],
  claims: [DEADLOCK, WAITS_FOREVER, ALL_ASK],
  variants: [
    {
      id: 'crossed',
      title: 'blocking calls',
      kind: 'buggy',
      rule: prose`Each serves any request that has already arrived, then sends its own with
        \`send\`, which serves nothing until the reply comes, and afterwards resumes serving.`,
      ends: 'wait for each other',
      expect: { deadlock: sometimes(48), 'waits-for-ever': sometimes(48), 'all-ask': holds },
      story: [
        sendsFirst('A', 'B'),
        sendsFirst('B', 'A'),
        {
          when: { violated: 'deadlock' },
          text: 'A and B have both sent a request, and each waits for the other’s reply.',
          label: 'Both are blocked in send()',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', type: 'dropped', nth: 2 },
          text: prose`Both requests have arrived, but \`send\` accepts only its own reply, so
            neither request will ever be served.`,
          soFar: prose`Both requests have arrived, but \`send\` accepts only its own reply, so
            neither request is served.`,
          label: 'Neither request is served',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'send', why: 'ok' },
          text: '{node}’s request was served before the second was sent, so {node} is free again.',
          label: 'First reply ends the wait',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'send', why: 'ok', nth: 2 },
          text: '{node}’s request has been served too.',
          label: 'Both have their replies',
          looksBeyond: true,
        },
      ],
      otherwise: 'One of them replied before sending its own request.',
    },
    {
      id: 'until-quiet',
      title: 'non-blocking, serve until idle',
      kind: 'tempting',
      rule: prose`Each sends without blocking, reads messages until none has come for 50 ms,
        discarding all but requests, and then waits for its reply.`,
      ends: 'the reply is discarded',
      expect: { deadlock: holds, 'waits-for-ever': breaks, 'all-ask': holds },
      story: [
        {
          when: { kind: 'deliver', type: 'answer' },
          text: prose`{peer}’s reply arrives, and {node}’s loop reads it like any other message and
            continues.`,
          label: 'The loop discards a reply',
        },
        {
          when: { violated: 'waits-for-ever' },
          text: prose`{node}’s program now tries to fetch its reply, but the loop has already
            consumed it.`,
          label: 'Waits for a consumed reply',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'serve-one',
      title: 'non-blocking, serve one request',
      kind: 'fixed',
      rule: 'Each sends without blocking, serves exactly one request, and then waits for its reply.',
      ends: 'both get a reply',
      expect: { deadlock: holds, 'waits-for-ever': holds, 'all-ask': holds },
      story: [
        {
          when: { kind: 'send', type: 'question', nth: 2 },
          text: 'A and B have both sent a request, but neither is blocked on its reply.',
          label: 'Both send without blocking',
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', type: 'answer' },
          text: prose`The first reply arrives at {node}, because {peer} served the request before
            waiting for its own reply.`,
          label: 'A reply arrives',
        },
        {
          when: { kind: 'end', type: 'receive_by_id', nth: 2 },
          text: 'A and B both have their replies.',
          label: 'Both have their replies',
          looksBeyond: true,
        },
      ],
    },
  ],
};

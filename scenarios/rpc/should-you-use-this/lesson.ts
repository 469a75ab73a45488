/** The last question of the library's author: should you use this? */
import {
  ANSWERED_OR_GIVEN_UP,
  DONE_TWICE,
  EXECUTED_TWICE,
  LONGEST_WAIT,
  NEVER_ANSWERED,
  NEVER_DONE,
  SOME_ARE_ANSWERED,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/rpc/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const restarts: Beat = {
  when: { kind: 'crash', node: 'S' },
  text: 'Six clients have asked, and the server dies. It is back 0.3 s later.',
};

export const lesson: Lesson = {
  id: 'rpc/should-you-use-this',
  title: 'Should you use this?',
  alsoCalled: ['exactly once', 'at least once'],
  theme: 'exactly-once',
  question: 'Ten clients, one restart, and four ways to build the server. Which one would you use?',
  source: {
    document: 'Summary of My Explorative Work on the RPC Library',
    where: 'Take Away: Should you use this?',
  },
  text: [
    prose`The author of the library ends with this question, and thinks that a small web server,
      built with Flask, would do the same in less time. Here, ten clients have one job each. A job
      takes 0.2 s, and one in ten takes 3 s. The server restarts once, and now and then a connection
      breaks. All four ways are tried under the same conditions.`,
    prose`*REQ and REP* takes the least code, but a client whose request was lost waits for ever.
      The *Lazy Pirate*, a client that asks again and gives up after three times, never waits for
      ever. But some jobs are done twice, and all clients have to wait for a slow job. With *a
      thread for each request*, as in a web server, no client waits for another one’s job, and a
      client is told at once when its connection breaks. Then its program decides what to do. If it
      asks again, a job may be done twice.`,
    prose`*Raft with sessions*, a log that three servers agree on, loses no job and does none twice.
      But it needs three servers. That is also the author’s last thought: these jobs need what a
      consensus algorithm promises.`,
  ],
  footnote: prose`Raft’s commands take no time here: it records a job, and does not do the work, so
    do not compare its waiting times. The author also mentions Rabit, which is a library for
    all-reduce, and does not answer requests.`,
  advice: prose`In my opinion, I think you could accomplish the same amount of work with flask in
    less time, and it would be more stable.`,
  challenge: prose`Look at the measures of all four. For which of your own systems would the first
    one be enough?`,
  goal: null,
  seed: 1,
  parameters: [],
  picture: {
    messages: ['request', 'reply', 'ClientRequest', 'ClientReply'],
  },
  claims: [WAITS_FOR_EVER, EXECUTED_TWICE, SOME_ARE_ANSWERED, ANSWERED_OR_GIVEN_UP],
  measures: [NEVER_ANSWERED, NEVER_DONE, DONE_TWICE, LONGEST_WAIT],
  pairs: [
    {
      name: 'fewer-in-vain-by-threads',
      sentence: 'With a thread for each request, fewer requests are left without an answer.',
      measure: 'never-answered',
      less: 'thread-per-request',
      than: 'req-and-rep',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'req-and-rep',
      title: 'REQ and REP',
      ends: 'some wait for ever',
      expect: { 'waits-for-ever': breaks, 'executed-twice': holds, 'some-are-answered': holds },
      story: [
        restarts,
        {
          when: { violated: 'waits-for-ever' },
          text: 'This client’s request was lost when the server died. It will wait for ever.',
        },
      ],
    },
    {
      id: 'lazy-pirate',
      title: 'Lazy Pirate',
      ends: 'some done twice',
      expect: {
        'waits-for-ever': holds,
        'executed-twice': sometimes(62),
        'answered-or-given-up': holds,
      },
      story: [
        restarts,
        {
          when: { violated: 'executed-twice' },
          text: 'A client had to ask again, and its job is done a second time.',
        },
      ],
      otherwise: 'No job was done twice this time.',
    },
    {
      id: 'thread-per-request',
      title: 'a thread for each request',
      ends: 'errors at once',
      expect: {
        'waits-for-ever': holds,
        'executed-twice': sometimes(20),
        'some-are-answered': holds,
      },
      story: [
        restarts,
        {
          when: { kind: 'step', type: 'link.down', enters: 'refused' },
          text: prose`A client is told at once that its connection is broken. Its program can decide
            what to do.`,
        },
      ],
      otherwise: 'No job was done twice this time.',
    },
    {
      id: 'raft-with-sessions',
      title: 'Raft with sessions',
      ends: 'each done once',
      expect: { 'waits-for-ever': holds, 'executed-twice': holds, 'some-are-answered': holds },
      story: [
        {
          when: { kind: 'crash', node: 'S' },
          text: 'One of the three servers dies. It is back 0.3 s later.',
        },
        {
          when: { kind: 'fact', type: 'leads', after: { kind: 'crash' } },
          text: 'Another server leads now. All that was committed is in its log, too.',
        },
      ],
    },
  ],
};

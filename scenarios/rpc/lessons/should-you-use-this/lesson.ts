/**
 * Comparison of four server designs, after the closing question of the library's author: should you
 * use this?
 */
import {
  ANSWERED_OR_GIVEN_UP,
  DONE_TWICE,
  EXECUTED_TWICE,
  LONGEST_WAIT,
  NEVER_ANSWERED,
  NEVER_DONE,
  SOME_ARE_ANSWERED,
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

const restarts: Beat = {
  when: { kind: 'crash', node: 'S' },
  text: 'S crashes 50 ms after the sixth request arrives, and restarts 0.3 s later.',
  soFar: 'S crashes 50 ms after the sixth request arrives.',
  label: 'S crashes',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'rpc/should-you-use-this',
  title: 'Choosing a server design',
  concept: 'RPC failure semantics',
  alsoCalled: ['exactly once', 'at least once', 'Should you use this?'],
  theme: 'exactly-once',
  level: 'intermediate',
  setting: prose`Clients C1 to C10 each send one job to server S, over connections that occasionally
    break. S crashes 50 ms after the sixth request arrives, and restarts 0.3 s later.`,
  explanation: prose`A crash leaves a caller unsure whether its request ran. Never retrying gives
    at-most-once execution and loses jobs. Retrying gives at-least-once execution and repeats jobs.
    Exactly-once needs retries and a durable record of requests.`,
  reading: {
    title: 'Ongaro, Consensus: Bridging Theory and Practice, Client interaction',
    url: 'https://github.com/ongardie/dissertation/blob/2996601b0eccaa5eb379353cfc1fca3f1ff1dd92/clients/clients.tex',
  },
  fix: {
    variant: 'raft-with-sessions',
    text: prose`Clients retry, and three servers replicate a log that records each client’s latest
      request number. The log survives the crash, so no job is lost, and a retry is recognised
      instead of being executed again.`,
    seed: 12,
  },
  question:
    'Ten clients call a server that restarts once. Which of four server designs would you use?',
  source: {
    document: 'Summary of My Explorative Work on the RPC Library',
    where: 'Take Away: Should you use this?',
  },
  text: [
    prose`The author of the RPC library ends by asking “Should you use this?”, and thinks that a
      small web server built with Flask would do the same job with less development time. Here, ten
      clients have one job each. A job takes 0.2 s, but one in ten takes 3 s. The server restarts
      once, and connections break occasionally. All four designs run under the same conditions.`,
    prose`The variant *no retries (at most once)* needs the least code, but a client whose request
      is lost waits forever. A client that retries and gives up after three attempts never waits
      forever. But some jobs are executed twice, and a slow job delays all clients. In the variant
      *thread per request, retry on error*, as in a web server, no client waits for another’s job,
      and a client gets an error as soon as its connection breaks. The client’s program then decides
      what to do. If the program retries, a job may be executed twice.`,
    prose`The variant *Raft with sessions (exactly once)*, a log replicated on three servers, loses
      no job and executes none twice. But it needs three servers. The author reaches the same
      conclusion: these jobs need the guarantees of a consensus algorithm.`,
  ],
  footnote: prose`Raft’s commands take no time here. Raft records a job but does not do the work, so
    its waiting times are not comparable. The author also mentions Rabit, which is an all-reduce
    library and does not serve requests.`,
  advice: prose`In my opinion, I think you could accomplish the same amount of work with flask in
    less time, and it would be more stable.`,
  challenge: prose`Compare the measurements of all four variants. For which of your own systems
    would the variant *no retries (at most once)* be enough?`,
  goal: null,
  seed: 1,
  parameters: [],
  claims: [WAITS_FOREVER, EXECUTED_TWICE, SOME_ARE_ANSWERED, ANSWERED_OR_GIVEN_UP],
  measures: [NEVER_ANSWERED, NEVER_DONE, DONE_TWICE, LONGEST_WAIT],
  pairs: [
    {
      name: 'fewer-in-vain-by-threads',
      sentence: 'With a thread for each request, fewer requests are left without a reply.',
      measure: 'never-answered',
      less: 'thread-per-request',
      than: 'req-and-rep',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'req-and-rep',
      title: 'no retries (at most once)',
      kind: 'buggy',
      rule: prose`A job takes at least 0.2 s and is held only in memory, and clients reconnect
        silently, with no timeout and no retry.`,
      ends: 'some wait forever',
      expect: { 'waits-for-ever': breaks, 'executed-twice': holds, 'some-are-answered': holds },
      story: [
        {
          when: { kind: 'send', type: 'request', nth: 6 },
          text: '{node} sends the sixth request, and has no timeout.',
          label: 'Calls without a timeout',
          looksBeyond: true,
        },
        restarts,
        {
          when: { violated: 'waits-for-ever' },
          text: prose`A request or its reply is lost and no one resends it, so that request’s client
            will wait forever.`,
          label: 'A lost call waits forever',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'lazy-pirate',
      title: 'timeout and retry (at least once)',
      kind: 'tempting',
      rule: prose`S runs one job at a time, in 0.2 s or sometimes 3 s, and a client resends its job
        after 2.5 s, making three attempts at most.`,
      ends: 'some executed twice',
      expect: {
        'waits-for-ever': holds,
        'executed-twice': sometimes(62),
        'answered-or-given-up': holds,
      },
      story: [
        restarts,
        {
          when: { violated: 'executed-twice' },
          text: 'S executes job {request} a second time, because its client had to retry.',
          label: 'A retried job runs again',
        },
      ],
      otherwise: 'No job was executed twice this time.',
    },
    {
      id: 'thread-per-request',
      title: 'thread per request, retry on error',
      kind: 'tempting',
      rule: prose`S runs each job in its own thread, and a client is told when its connection
        breaks, and then resends its job, making three attempts at most.`,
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
          text: prose`{node} learns immediately that its connection is broken, so its program can
            decide what to do.`,
          label: '{node} gets an error at once',
        },
      ],
      otherwise: 'No job was executed twice this time.',
    },
    {
      id: 'raft-with-sessions',
      title: 'Raft with sessions (exactly once)',
      kind: 'fixed',
      rule: prose`S, S2 and S3 form a Raft cluster that remembers each client’s latest request, and
        clients retry until they get a reply.`,
      ends: 'each executed once',
      expect: { 'waits-for-ever': holds, 'executed-twice': holds, 'some-are-answered': holds },
      story: [
        {
          when: { kind: 'crash', node: 'S' },
          text: '{node}, one of the three servers, crashes and restarts 0.3 s later.',
          soFar: '{node}, one of the three servers, crashes.',
          label: 'One of three servers crashes',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', type: 'leads', after: { kind: 'crash' } },
          text: prose`{node} is now the leader, in term {term}, and its log contains every committed
            entry.`,
          label: 'A new leader has every entry',
        },
        {
          when: { kind: 'fact', type: 'recalled' },
          text: prose`{node} finds the retried request {request} in its client’s session, and uses
            the stored reply without executing the job again.`,
          label: 'Retry gets the stored reply',
        },
      ],
    },
  ],
};

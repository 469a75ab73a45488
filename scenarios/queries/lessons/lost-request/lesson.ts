/** Lesson on lost requests. A server receives a request and crashes before it replies. */
import {
  A_RESULT_IS_THERE,
  PAID_TWICE,
  WAITS_FOR_EVER,
} from '../../protocol/claims/claim-words.ts';
import { CLIENT_HAS_THE_RESULT } from '../../protocol/claims/http-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { DECISION } from '../documents.ts';

const down: Beat = {
  when: { kind: 'crash', node: 'A' },
  text: 'A crashes.',
  label: 'A crashes',
};

const served: Beat = {
  when: { kind: 'end', node: 'C', type: 'get', why: 'ok' },
  text: 'C gets its result.',
  label: 'C gets the result',
};

export const lesson: Lesson = {
  id: 'queries/lost-request',
  title: 'A restart in the middle of a request',
  concept: 'At-most-once delivery',
  alsoCalled: [
    'message acknowledgement',
    'at-least-once delivery',
    'redelivery',
    'A request that only the server remembers',
    'exactly once',
    'lost message',
  ],
  theme: 'exactly-once',
  level: 'intermediate',
  setting: prose`The web server FlowAPI forwards client C’s requests to backend A, which uses Redis
    and the database FlowDB and holds requests only in memory. FlowAPI is never told of a crash, but
    its socket queues new requests while A is down.`,
  explanation: prose`A message that is sent only once can be lost even on a reliable connection,
    because the receiver may crash after receiving it. To the sender, a lost request looks exactly
    like a slow reply.`,
  reading: {
    title: 'RabbitMQ, Reliability Guide',
    url: 'https://rabbitmq.com/reliability.html',
  },
  fix: {
    variant: 'time-out',
    text: prose`FlowAPI now keeps each request and resends it after 2 s without a reply, which gives
      at-least-once delivery. A duplicate is harmless, because the same query has the same id and
      runs only once.`,
  },
  question: 'A server receives your request and then restarts. Will you get a reply?',
  source: { document: DECISION, where: 'zeromq is the lightest weight, lowest complexity option' },
  text: [
    prose`In FlowKit, the web server FlowAPI forwards requests to FlowMachine over ZeroMQ. The
      authors chose ZeroMQ because it is lightweight: it is a library and needs no broker. If
      FlowMachine is down when FlowAPI sends, **the request is queued in FlowAPI** and gets its
      reply later. That does no harm.`,
    prose`But once FlowMachine has received the request, the request exists only in FlowMachine’s
      memory, and a restart loses it. FlowAPI waits for a reply, with no timeout, and its socket
      cannot send again until the reply arrives. So FlowAPI waits forever, and so does the HTTP
      client.`,
    prose`There are two fixes. FlowAPI can time out and retry over a new socket. That is safe,
      because the same query has the same id and is not run twice. Or a *broker* between FlowAPI and
      FlowMachine can store each request and redeliver it until it is acknowledged. A broker covers
      all clients at once, but it is one more process that can crash.`,
  ],
  footnote: prose`A FlowKit user reported a request that was still open after 23 hours. For a query
    that was *running* during the restart, see the lesson *A query whose process crashes*. The fixes
    were sampled over many seeds, not checked in every interleaving.`,
  advice: 'The sender must keep a request until it gets a reply.',
  isOurAdvice: true,
  challenge: prose`In the variant *no retry, crash during the requests*, find a run in which no harm
    is done.`,
  goal: {
    variant: 'after-taking-it',
    by: 'seed',
    keeps: ['waits-for-ever'],
    why: prose`FlowMachine crashed between two requests, a few milliseconds earlier or later. The
      next request was queued until it restarted.`,
  },
  seed: 1,
  parameters: [],
  picture: {
    messages: ['POST run', 'GET poll', 'GET get', 'run_query', 'poll_query', 'get_query_params'],
    labels: { operations: { store: ['another user submits {key}', 'another user'] } },
  },
  claims: [WAITS_FOR_EVER, PAID_TWICE, CLIENT_HAS_THE_RESULT, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'after-taking-it',
      title: 'no retry, crash during the requests',
      kind: 'buggy',
      rule: 'Neither C nor FlowAPI has a timeout or sends a request twice.',
      ends: 'waits forever',
      expect: { 'waits-for-ever': sometimes(66), 'paid-twice': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { violated: 'waits-for-ever' },
          text: 'C sends a request, and FlowAPI forwards it and will wait forever.',
          label: 'C will never get a reply',
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', node: 'A', type: 'run_query' },
          text: 'A receives the request, and FlowAPI keeps no copy.',
          label: 'Only A has the request',
        },
        {
          when: { kind: 'crash', node: 'A' },
          text: prose`A crashes and loses its memory, which is the only place where it keeps
            unanswered requests.`,
          label: 'A crashes',
        },
        {
          when: { kind: 'restart', node: 'A' },
          text: 'A restarts and remembers no request, and FlowAPI never sends one twice.',
          label: 'A restarts, nothing resent',
          looksBeyond: true,
        },
      ],
      otherwise: 'A crashed between two requests, so none was lost.',
    },
    {
      id: 'before-taking-it',
      title: 'no retry, crash before the requests',
      kind: 'correct',
      rule: 'A crashes before C’s first request, and no request is sent twice.',
      ends: 'a late reply',
      expect: { 'waits-for-ever': holds, 'paid-twice': holds, 'client-has-the-result': holds },
      story: [
        down,
        {
          when: { kind: 'end', node: 'C', type: 'run', why: 'ok' },
          text: 'The request was queued in FlowAPI and sent when A restarted.',
          label: 'The queued request is served',
          looksBeyond: true,
        },
        served,
      ],
    },
    {
      id: 'time-out',
      title: 'timeout and retry',
      kind: 'fixed',
      rule: 'FlowAPI resends a request after 2 s without a reply.',
      ends: 'the retry succeeds',
      expect: { 'waits-for-ever': holds, 'paid-twice': holds, 'client-has-the-result': holds },
      story: [
        down,
        {
          when: { kind: 'timerFired', node: 'FlowAPI', type: 'patience' },
          text: 'FlowAPI has had no reply for two seconds, so it retries over a new socket.',
          label: 'FlowAPI times out, retries',
        },
        served,
      ],
    },
    {
      id: 'broker',
      title: 'a broker with redelivery',
      kind: 'fixed',
      rule: 'Requests pass through Broker, which redelivers each one after 2 s without a reply.',
      ends: 'redelivered',
      expect: { 'waits-for-ever': holds, 'paid-twice': holds, 'client-has-the-result': holds },
      story: [
        down,
        {
          when: { kind: 'timerFired', node: 'Broker', type: 'patience' },
          text: 'The request was not acknowledged, so the broker redelivers it.',
          label: 'The broker redelivers',
        },
        served,
      ],
    },
  ],
};

/** A request that was taken, and died with the process that had it. */
import {
  A_RESULT_IS_THERE,
  PAID_TWICE,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/flowkit/claim-words.ts';
import { CLIENT_HAS_THE_RESULT } from '../../../sim-core/protocols/flowkit/http-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { DECISION } from '../documents.ts';

const down: Beat = {
  when: { kind: 'crash', node: 'A' },
  text: 'FlowMachine goes down. A second later it is back.',
};

const served: Beat = {
  when: { kind: 'end', node: 'C', type: 'get', why: 'ok' },
  text: 'The client gets its result.',
};

export const lesson: Lesson = {
  id: 'queries/lost-request',
  title: 'A restart in the middle of a request',
  alsoCalled: [
    'message acknowledgement',
    'at-least-once delivery',
    'redelivery',
    'A request that only the server remembers',
    'exactly once',
    'lost message',
  ],
  theme: 'exactly-once',
  question: 'A server receives your request, and restarts. Will you get an answer?',
  source: { document: DECISION, where: 'zeromq is the lightest weight, lowest complexity option' },
  text: [
    prose`In FlowKit, the web server FlowAPI passes requests on to FlowMachine over ZeroMQ. Its
      authors chose ZeroMQ because it is light: it needs no broker, only a library. If FlowMachine
      is down when FlowAPI sends, **the request waits in FlowAPI**, and is answered later. That does
      no harm.`,
    prose`But once FlowMachine has received the request, it is only in FlowMachine’s memory. A
      restart loses it. FlowAPI waits for an answer, its socket cannot send again before it has one,
      and there is no time-out. So it waits for ever, and so does the HTTP client.`,
    prose`There are two solutions. FlowAPI can give up after a while, and ask again over a new
      socket. That is safe, because the same query has the same id, so it is not run twice. Or a
      *broker* between them keeps each request, and sends it again until it is acknowledged. That
      does the same for all clients at once, but it is one more process that can go down.`,
  ],
  footnote: prose`A user of FlowKit reported a request that was still open after 23 hours. For a
    query that was *running* at the restart, see “A query whose process dies”. That the solutions
    work was checked with many seeds, and not in every possible order of events.`,
  advice: 'The sender of a request has to remember it until it is answered.',
  isOurAdvice: true,
  challenge: 'With *a restart after taking it*, find a run in which no harm is done.',
  goal: {
    variant: 'after-taking-it',
    by: 'seed',
    keeps: ['waits-for-ever'],
    why: prose`FlowMachine went down between two requests, a few milliseconds earlier or later. The
      next request waited for it.`,
  },
  seed: 1,
  parameters: [],
  picture: {
    messages: ['POST run', 'GET poll', 'GET get', 'run_query', 'poll_query', 'get_query_params'],
  },
  claims: [WAITS_FOR_EVER, PAID_TWICE, CLIENT_HAS_THE_RESULT, A_RESULT_IS_THERE],
  variants: [
    {
      id: 'after-taking-it',
      title: 'a restart after taking it',
      ends: 'waits for ever',
      expect: { 'waits-for-ever': sometimes(66), 'paid-twice': holds, 'a-result-is-there': holds },
      story: [
        {
          when: { violated: 'waits-for-ever' },
          text: 'The client asks. FlowAPI passes the request on, and waits.',
        },
        {
          when: { kind: 'crash', node: 'A' },
          text: 'FlowMachine goes down. Any request that it had received and not answered is lost.',
        },
      ],
      otherwise: 'FlowMachine went down between two requests, so none was lost.',
    },
    {
      id: 'before-taking-it',
      title: 'a restart before taking it',
      ends: 'answered later',
      expect: { 'waits-for-ever': holds, 'paid-twice': holds, 'client-has-the-result': holds },
      story: [
        down,
        {
          when: { kind: 'end', node: 'C', type: 'run', why: 'ok' },
          text: 'The request had waited in FlowAPI, and was sent when FlowMachine was back.',
        },
        served,
      ],
    },
    {
      id: 'time-out',
      title: 'a time-out, then asked again',
      ends: 'answered the second time',
      expect: { 'waits-for-ever': holds, 'paid-twice': holds, 'client-has-the-result': holds },
      story: [
        down,
        {
          when: { kind: 'timerFired', node: 'FlowAPI', type: 'patience' },
          text: 'FlowAPI has had no answer for two seconds. It asks again over a new socket.',
        },
        served,
      ],
    },
    {
      id: 'broker',
      title: 'a broker',
      ends: 'sent again',
      expect: { 'waits-for-ever': holds, 'paid-twice': holds, 'client-has-the-result': holds },
      story: [
        down,
        {
          when: { kind: 'timerFired', node: 'Broker', type: 'patience' },
          text: 'The request was not acknowledged. The broker sends it again.',
        },
        served,
      ],
    },
  ],
};

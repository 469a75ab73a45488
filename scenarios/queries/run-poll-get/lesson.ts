/** One query, from HTTP to its table; then two processes behind one address. */
import { IS_ACCEPTED, PAID_TWICE } from '../../../sim-core/protocols/flowkit/claim-words.ts';
import {
  CLIENT_HAS_THE_RESULT,
  UNKNOWN_TO_THE_OTHER_BACKEND,
  TWO_JOBS,
} from '../../../sim-core/protocols/flowkit/http-claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { DECISION } from '../documents.ts';

const accepted: Beat = {
  when: { kind: 'end', type: 'run', why: 'ok' },
  text: 'The client is told 202: the query is accepted. It gets an id, and will ask again later.',
};

const there: Beat = {
  when: { kind: 'end', type: 'get', why: 'ok' },
  text: 'The client is told 303, and where the result is. It fetches the result with `get`.',
};

export const lesson: Lesson = {
  id: 'queries/run-poll-get',
  title: 'Run, poll, get',
  alsoCalled: [
    'long-running operation',
    'asynchronous request-reply',
    '202 Accepted',
    'load balancer',
    'sticky session',
  ],
  theme: 'waiting',
  question: 'One process runs your query. You ask another one how far it is. What does it say?',
  source: { document: DECISION, where: 'Communication between the API and the backend' },
  text: [
    prose`A query takes minutes, and no HTTP request should stay open that long. So the client hands
      in the query, and is told *202*, accepted. From then on it asks every second, until it is told
      *303*, and fetches the result.`,
    prose`For each HTTP request, the web server opens a ZeroMQ socket to the processes that run
      queries. When the client polls, it asks them two things: may this user see the query, and how
      far is it? If there are two processes, ZeroMQ sends the messages to them **in turn**. If each
      keeps its queries to itself, the other one knows nothing of them, and the client is told
      *404*, not found. With a list that both can read, here in Redis, either of them can answer.`,
    prose`For two equal requests the query runs only once. But if the second one comes while the
      first is still being handed in, there are two jobs, and the second job takes a thread that
      only waits until the first has finished. A later request finds the id, and starts nothing.`,
  ],
  footnote: prose`FlowKit never kept its list in one process: its decision record argues against
    that. Queries take minutes there, and seconds here. That a list in Redis helps was checked with
    many seeds, and for three polls in all states.`,
  advice: 'If several processes have to answer for something, keep it where they can all read it.',
  isOurAdvice: true,
  challenge: 'Find a run in which *two equal requests* take only one thread.',
  goal: {
    variant: 'equal-requests',
    by: 'seed',
    keeps: ['two-jobs'],
    why: prose`The second request came when the first had been handed in. It found the id, and
      started nothing.`,
  },
  seed: 9,
  parameters: [],
  picture: {
    messages: ['POST run', 'GET poll', 'GET get', 'run_query', 'poll_query', 'reply'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'] }],
  },
  claims: [UNKNOWN_TO_THE_OTHER_BACKEND, TWO_JOBS, PAID_TWICE, IS_ACCEPTED, CLIENT_HAS_THE_RESULT],
  variants: [
    {
      id: 'in-the-process',
      title: 'state in the process',
      ends: '404',
      expect: {
        'unknown-to-the-other-backend': breaks,
        'paid-twice': holds,
        'is-accepted': holds,
      },
      story: [
        accepted,
        {
          when: { violated: 'unknown-to-the-other-backend' },
          text: prose`The other process was asked. It does not know the query, so the client is told
            404.`,
        },
      ],
    },
    {
      id: 'one-backend',
      title: 'one process',
      ends: '202, 303, 200',
      expect: {
        'unknown-to-the-other-backend': holds,
        'paid-twice': holds,
        'client-has-the-result': holds,
      },
      story: [accepted, there],
    },
    {
      id: 'equal-requests',
      title: 'two equal requests',
      ends: 'one run, two jobs',
      expect: {
        'two-jobs': sometimes(22),
        'paid-twice': holds,
        'client-has-the-result': holds,
      },
      story: [
        {
          when: { violated: 'two-jobs' },
          text: prose`Both requests came before the list had an entry. So there are two jobs, and
            the second one finds that the first is already running the query.`,
        },
        there,
      ],
      otherwise: prose`The first request had been handed in when the second came. So the second one
        found the id.`,
    },
    {
      id: 'in-redis',
      title: 'state in Redis',
      ends: 'either can answer',
      expect: {
        'unknown-to-the-other-backend': holds,
        'paid-twice': holds,
        'client-has-the-result': holds,
      },
      story: [accepted, there],
    },
  ],
};

/**
 * Lesson on asynchronous requests. It follows one query from HTTP to its table, then puts two
 * processes behind one address.
 */
import { IS_ACCEPTED, PAID_TWICE } from '../../protocol/claims/claim-words.ts';
import {
  CLIENT_HAS_THE_RESULT,
  UNKNOWN_TO_THE_OTHER_BACKEND,
  TWO_JOBS,
} from '../../protocol/claims/http-claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { DECISION } from '../documents.ts';
import { entersState } from '../patterns.ts';

const accepted: Beat = {
  when: { kind: 'end', type: 'run', why: 'ok' },
  text: '{node} gets 202 Accepted, and can now poll for the result.',
  label: 'C is told Q is accepted',
  messages: [
    { kind: 'send', type: 'POST run' },
    { kind: 'deliver', node: 'FlowAPI', type: 'reply' },
  ],
};

const resultReady: Beat = {
  when: { kind: 'end', type: 'get', why: 'ok' },
  text: '{node} gets 303 with the location of the result, and fetches it with `get`.',
  label: '{node} gets the result',
  messages: [{ kind: 'deliver', type: 'reply', data: { status: 303 } }],
};

function pollsStranger(node: string): Beat {
  return {
    when: { kind: 'deliver', node, type: 'poll_query' },
    unless: { ...entersState('Q', 'queued'), node },
    text: `FlowAPI forwards the poll to ${node}, which has no record of the query.`,
    label: `${node} has never heard of Q`,
  };
}

export const lesson: Lesson = {
  id: 'queries/run-poll-get',
  title: 'Run, poll, get',
  concept: 'Stateless services',
  alsoCalled: [
    'long-running operation',
    'asynchronous request-reply',
    '202 Accepted',
    'load balancer',
    'sticky session',
  ],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`Client C submits a slow query to the web server FlowAPI and then polls for its
    status. Backend processes run queries in the database FlowDB, and can reach the shared store
    Redis.`,
  explanation: prose`A load balancer may send each request to a different process. Whatever one
    process keeps in its own memory is unknown to the others, so the reply depends on which process
    gets the request.`,
  reading: {
    title: 'The Twelve-Factor App, Processes',
    url: 'https://github.com/heroku/12factor/blob/03c6deb21b3b42bb0b5608470003a539e0e1fb71/content/en/processes.md',
  },
  fix: {
    variant: 'in-redis',
    text: prose`The backends now keep query states in Redis instead of their own memory. Either
      backend can reply to any poll, so it no longer matters which one FlowAPI picks.`,
  },
  question:
    'One process runs your query. You ask another process for the query’s status. What does the second process reply?',
  source: { document: DECISION, where: 'Communication between the API and the backend' },
  text: [
    prose`A query takes minutes, and an HTTP request should not stay open that long. So the client
      submits the query and gets *202* Accepted. It then polls every second until it gets *303*, and
      fetches the result.`,
    prose`For each HTTP request, the web server opens a ZeroMQ socket to the processes that run
      queries. For a poll, the web server sends two messages: may this user see the query, and what
      is its status? With two processes, ZeroMQ distributes the messages **round-robin**. If each
      process keeps its query states in its own memory, only one process knows the query, and the
      client gets *404* Not Found from the other. With a shared registry, here in Redis, either
      process can reply.`,
    prose`Two identical requests run the query only once. But if the second arrives while the first
      is still being submitted, there are two jobs. The second job occupies a thread and only waits
      for the first to finish. A later request finds the id and starts nothing.`,
  ],
  footnote: prose`FlowKit never kept its registry in one process, and its decision record argues
    against doing so. Queries take minutes in FlowKit and seconds here. The Redis variant was
    sampled over many seeds, and model-checked for three polls.`,
  advice:
    'If several processes serve requests about the same state, store the state where all of them can read it.',
  isOurAdvice: true,
  challenge:
    'In the variant *two identical requests*, find a run in which the requests occupy only one thread.',
  goal: {
    variant: 'equal-requests',
    by: 'seed',
    keeps: ['two-jobs'],
    why: prose`The second request arrived after the first had been submitted. It found the id and
      started nothing.`,
  },
  seed: 9,
  parameters: [],
  picture: {
    messages: ['POST run', 'GET poll', 'GET get', 'run_query', 'poll_query'],
    holds: [{ name: 'Q', part: 'redis', path: ['db', 'Q-state', 'value'] }],
  },
  claims: [UNKNOWN_TO_THE_OTHER_BACKEND, TWO_JOBS, PAID_TWICE, IS_ACCEPTED, CLIENT_HAS_THE_RESULT],
  variants: [
    {
      id: 'in-the-process',
      title: 'state in process memory',
      kind: 'buggy',
      rule: prose`Backends A and B know nothing of each other, and each keeps the states of its
        queries only in its own memory.`,
      ends: '404',
      expect: {
        'unknown-to-the-other-backend': breaks,
        'paid-twice': holds,
        'is-accepted': holds,
      },
      story: [
        {
          when: entersState('Q', 'queued'),
          text: '{node} receives the query and records its state in its own memory.',
          label: '{node} records Q in memory',
        },
        accepted,
        pollsStranger('A'),
        pollsStranger('B'),
        {
          when: { violated: 'unknown-to-the-other-backend' },
          text: 'The poll went to {reply.peer}, which does not know the query, so {node} gets 404.',
          earlier: { reply: { kind: 'deliver', node: 'FlowAPI' } },
          label: 'C is told Q does not exist',
        },
      ],
    },
    {
      id: 'one-backend',
      title: 'a single backend',
      kind: 'correct',
      rule: 'There is only one backend, A, and it keeps query states in Redis.',
      ends: '202, 303, 200',
      expect: {
        'unknown-to-the-other-backend': holds,
        'paid-twice': holds,
        'client-has-the-result': holds,
      },
      story: [accepted, resultReady],
    },
    {
      id: 'equal-requests',
      title: 'two identical requests',
      kind: 'buggy',
      rule: prose`A second client, D, submits the same query at about the same time to the only
        backend, A, which keeps query states in Redis.`,
      ends: 'one run, two jobs',
      expect: {
        'two-jobs': sometimes(22),
        'paid-twice': holds,
        'client-has-the-result': holds,
      },
      story: [
        {
          when: { violated: 'two-jobs' },
          text: prose`A looked up the second request before it had recorded the first one’s id, so
            there are two jobs, but only one of them runs the query.`,
          label: 'A second job for Q',
        },
        resultReady,
      ],
      otherwise: prose`The first request had been submitted when the second arrived, so the second
        found the id.`,
    },
    {
      id: 'in-redis',
      title: 'shared state in Redis',
      kind: 'fixed',
      rule: 'Backends A and B both keep query states in Redis.',
      ends: 'either can reply',
      expect: {
        'unknown-to-the-other-backend': holds,
        'paid-twice': holds,
        'client-has-the-result': holds,
      },
      story: [
        accepted,
        resultReady,
        {
          when: { kind: 'deliver', node: 'B', type: 'poll_query' },
          text: 'A poll goes to B, which reads the query’s state from Redis.',
          label: 'B looks Q up in Redis',
          looksBeyond: true,
        },
      ],
    },
  ],
};

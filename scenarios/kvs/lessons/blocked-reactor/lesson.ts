/** Lesson: two services that call each other deadlock if they block their reactors. */
import { BOTH_ANSWERED, BOTH_CALL, DEADLOCK } from '../../protocol/flux/claims/claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';

const allHold = { deadlock: holds, 'both-answered': holds, 'both-call': holds };

export const lesson: Lesson = {
  id: 'kvs/blocked-reactor',
  title: 'How a service waits',
  concept: 'Distributed deadlock',
  alsoCalled: ['A blocked reactor', 'circular wait', 'blocked event loop', 'reentrant RPC'],
  theme: 'waiting',
  level: 'intermediate',
  setting: prose`rank1 runs the service \`jobs\` for client A, rank2 runs the service \`nodes\`
    for client B, and rank0 relays messages between them. Each service has one thread, and there
    are no timeouts or failures.`,
  explanation: prose`A thread that blocks for a reply cannot serve requests. If two such services
    call each other at about the same time, each holds the only thread that could answer the
    other, and the circular wait never ends.`,
  reading: {
    title: 'Microsoft Orleans, Request scheduling',
    url: 'https://learn.microsoft.com/en-us/dotnet/orleans/grains/request-scheduling',
  },
  fix: {
    variant: 'asynchronous',
    text: prose`Each service now sends its call, saves the client’s request and returns to its
      event loop. It can answer the other service while it waits, so no circular wait can form.`,
  },
  question:
    'Two services call each other, and each waits for the response. Which service responds?',
  source: { document: 'Flux RFC 9', where: 'General Guidelines, L60–63' },
  text: [
    prose`\`jobs\` starts jobs and asks \`nodes\` how many nodes are free. \`nodes\` takes nodes out
      of service and asks \`jobs\` what is still running. Each service is one thread with one event
      loop, its *reactor*, which handles one message at a time.`,
    prose`A handler that sends a request and *blocks* until the response arrives stops the whole
      loop. If one service blocks, that only costs time. If both block within the same few
      milliseconds, each waits for a response that only the other’s loop can send. Nothing has
      crashed and no message was lost, but neither service will ever make progress.`,
    prose`The fix is to return to the reactor. An *asynchronous* request registers a continuation
      for the response. A *coroutine* does the same, but reads like blocking code.`,
  ],
  footnote: prose`RFC 9 gives the rule without an example, so the two services are ours. The RFC
    still recommends coroutines, but flux-core removed its coroutine handlers in 2017 and now uses
    asynchronous requests with \`flux_future_then\`.`,
  advice: prose`Prefer to place an asynchronous request or RPC and return to the reactor rather than
    block for a reply.`,
  challenge: prose`In the variant *blocking RPC*, take a run that succeeds, and delay one message so
    that the services deadlock. Can you do the same in the variant *asynchronous RPC*?`,
  goal: {
    variant: 'blocking',
    by: 'hand',
    edits: { kinds: ['delay'], most: 1 },
    shows: [{ violated: 'deadlock' }],
    why: prose`Now each service waits for the other. No delay can cause a deadlock in the variant
      *asynchronous RPC*, where a waiting service still handles requests.`,
  },
  seed: 23,
  parameters: [
    { name: 'think', title: 'Think time up to', unit: 'ms', least: 0, most: 1000, usual: 200 },
  ],
  picture: {
    lanes: { rank0: 'relay', brokers: 'service' },
    labels: {
      messages: {
        'jobs.submit': ['submit a job', 'submit'],
        'nodes.drain': ['drain a node', 'drain'],
        'nodes.free': ['ask nodes: how many free?', 'how many free?'],
        'jobs.running': ['ask jobs: what is running?', 'what runs?'],
        'jobs.submit response': ['{free} nodes free'],
        'nodes.free response': ['{free} nodes free'],
        'nodes.drain response': ['{running} running'],
        'jobs.running response': ['{running} running'],
      },
      operations: { submit: ['{outcome=ok}submit ok'], drain: ['{outcome=ok}drain ok'] },
    },
  },
  claims: [DEADLOCK, BOTH_ANSWERED, BOTH_CALL],
  variants: [
    {
      id: 'blocking',
      title: 'blocking RPC',
      kind: 'buggy',
      rule: prose`A service that calls the other one blocks, and handles nothing else until the
        reply arrives.`,
      ends: 'deadlock',
      expect: { deadlock: sometimes(25), 'both-answered': sometimes(25), 'both-call': holds },
      story: [
        {
          when: { kind: 'fact', type: 'awaits', node: 'rank1' },
          text: prose`\`jobs\` has sent its request to \`nodes\` and blocks, so its only thread now
            accepts only the response.`,
          label: 'jobs calls nodes and blocks',
        },
        {
          when: { kind: 'fact', type: 'awaits', node: 'rank2' },
          text: prose`\`nodes\` has sent its request to \`jobs\` and blocks, so it reads no request
            until the response arrives.`,
          label: 'nodes calls jobs and blocks',
        },
        {
          when: { violated: 'deadlock' },
          text: prose`\`jobs\` and \`nodes\` are now both blocked, because neither reads the other’s
            request until it has its own response.`,
          label: 'Neither can answer the other',
          messages: [
            { kind: 'deliver', node: 'rank2', type: 'nodes.free' },
            { kind: 'deliver', node: 'rank1', type: 'jobs.running' },
          ],
          looksBeyond: true,
        },
      ],
      otherwise:
        'No deadlock this time: whenever one service blocked, the other was free to respond.',
    },
    {
      id: 'asynchronous',
      title: 'asynchronous RPC',
      kind: 'fixed',
      rule: prose`A service that calls the other one registers a callback for the reply, and keeps
        handling requests.`,
      ends: 'completes',
      expect: allHold,
      story: [
        {
          when: { kind: 'send', node: 'rank1', type: 'nodes.free' },
          text: prose`\`jobs\` sends its request, saves A’s request for later and returns to its
            event loop.`,
          label: 'jobs calls without blocking',
        },
        {
          when: { kind: 'send', node: 'rank1', type: 'jobs.running response' },
          text: prose`Asked what is still running, \`jobs\` responds immediately, even if it is
            waiting for a response itself.`,
          label: 'jobs can still answer',
        },
        {
          when: { kind: 'end', node: 'A' },
          text: prose`The response from \`nodes\` is just another message, whose request ID lets
            \`jobs\` find the saved request and respond to A.`,
          label: 'A gets its response',
        },
      ],
    },
    {
      id: 'coroutine',
      title: 'coroutines',
      kind: 'fixed',
      rule: prose`Each request runs in its own coroutine, and only that coroutine waits for the
        reply to a call.`,
      ends: 'completes',
      expect: allHold,
      story: [
        {
          when: { kind: 'open', node: 'rank1' },
          text: prose`Each request has its own handler (call, wait, respond), and only this handler
            waits, while the event loop keeps running.`,
          label: 'Only this handler waits',
        },
        {
          when: { kind: 'send', node: 'rank1', type: 'jobs.running response' },
          text: prose`Asked what is still running, \`jobs\` responds immediately, even if one of its
            handlers is waiting.`,
          label: 'jobs can still answer',
        },
        {
          when: { kind: 'close', node: 'rank1' },
          text: 'The response arrives, so the handler in `jobs` resumes, responds to A and exits.',
          label: 'The handler resumes',
        },
      ],
    },
  ],
};

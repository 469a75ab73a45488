/** Retry storm. Throughput collapses when clients retry against a slow server. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  CLIENT_GIVES_UP,
  DONE_TOO_LATE,
  EXECUTED_IF_ACKNOWLEDGED,
  LONGEST_WAIT,
  SOME_ARE_ANSWERED,
  TIMES_WORKED,
  WAITS_FOREVER,
} from '../../protocol/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const always = {
  'executed-if-acknowledged': holds,
  'waits-for-ever': holds,
  'some-are-answered': holds,
};

const timeout: Pattern = { kind: 'timerFired', type: 'patience' };

const firstRequests: readonly Pattern[] = [1, 2, 3, 4, 5, 6].map((nth) => {
  return { kind: 'send', type: 'request', nth };
});

const retries: Beat = {
  when: timeout,
  text: prose`{node} times out and retries on a new socket, which adds another request to S’s queue
    and does not withdraw the first.`,
  label: 'Timeout: {node} retries',
  messages: firstRequests,
  looksBeyond: true,
};

const wasted: Beat = {
  when: { kind: 'fact', node: 'S', type: 'dropped', after: timeout },
  text: prose`The server finishes a request that {reply.body.client} has already retried, so the
    reply is dropped.`,
  earlier: { reply: { kind: 'call', type: 'send', node: 'S' } },
  label: 'Too late: reply is dropped',
  looksBeyond: true,
};

const served: Beat = {
  when: { kind: 'end', why: 'ok', after: { kind: 'fact', node: 'S', type: 'dropped' } },
  text: prose`{node} gets its reply in time; each retry has a longer timeout, which lets S work
    through its queue.`,
  label: 'Backoff: reply in time',
  looksBeyond: true,
};

const storm: readonly Beat[] = [
  retries,
  wasted,
  {
    when: { violated: 'client-gives-up' },
    text: '{node} gives up after three attempts.',
    label: 'Gives up after 3 tries',
  },
  {
    when: { violated: 'done-too-late' },
    text: prose`The server has executed request {request}, and had no way of knowing that its client
      had abandoned it.`,
    label: 'S runs abandoned requests',
    looksBeyond: true,
  },
];

const ALL_IN_TIME = 'Every client got its reply in time.';

export const lesson: Lesson = {
  id: 'rpc/retry-storm',
  title: 'Many clients at once',
  concept: 'Retry storm',
  alsoCalled: [
    'thundering herd',
    'metastable failure',
    'congestion collapse',
    'retry amplification',
    'All at once',
  ],
  theme: 'waiting',
  level: 'intermediate',
  setting: prose`Server S executes one request at a time, in about 0.9 s each and not always in
    order of arrival. Its clients (C1, C2 and so on) make up to three attempts each and accept only
    the reply to the latest, but earlier attempts stay in the queue.`,
  explanation: prose`When the queue is longer than the timeout, every retry adds work to a server
    that is already behind. The server then spends its time on requests that no client is waiting
    for, and useful throughput collapses.`,
  reading: {
    title: 'Microsoft, Retry Storm antipattern',
    url: 'https://learn.microsoft.com/en-us/azure/architecture/antipatterns/retry-storm/',
  },
  fix: {
    variant: 'backoff',
    text: prose`Each client now doubles its timeout with every attempt. Retries arrive more slowly,
      and a later attempt waits long enough for the server to work through its backlog.`,
  },
  question: 'A server can handle four clients at once. How does it cope with six?',
  source: { document: 'ZeroMQ guide, chapter 4', where: 'Lazy Pirate Pattern' },
  text: [
    prose`A request takes 0.9 s, and the server handles one at a time. Clients wait for 2.5 s,
      retry, and give up after the third attempt. Four simultaneous clients all get a reply. **With
      six clients, usually only two get a reply, and the server executes up to fourteen
      requests.**`,
    prose`Each retry adds work for a server that is already behind, and most of that work is for
      clients that have given up. So the service does not degrade gradually. With one client too
      many, the server spends its time on abandoned requests, although it had enough capacity for
      all clients.`,
    prose`If clients back off, waiting longer each time, the server can catch up. Jitter, a random
      part of the wait, spreads out clients that started together. Jitter makes almost no difference
      here, because all clients wait in one queue. It helps when simultaneous requests interfere
      with each other. And if a request carries a deadline, the server can skip requests that would
      finish too late. Deadlines require synchronised clocks.`,
  ],
  advice: 'An exponential timeout system can easily be added to this, but hasnt yet.',
  challenge: prose`In the variant *fixed timeout*, how many clients can the server handle
    before one of them gives up?`,
  goal: {
    variant: 'fixed',
    by: { clients: [4, 4] },
    keeps: ['client-gives-up'],
    why: prose`All four get a reply, the last after more than 6 s, and the server executes six or
      seven requests. With five clients, it depends on chance. With six, at least one client always
      gives up.`,
  },
  seed: 1,
  parameters: [
    { name: 'clients', title: 'Clients', unit: 'clients', least: 1, most: 12, usual: 6 },
  ],
  picture: {
    holds: [{ name: 'client', part: 'server', path: ['job', 'client'], nodes: ['S'] }],
  },
  claims: [
    CLIENT_GIVES_UP,
    DONE_TOO_LATE,
    EXECUTED_IF_ACKNOWLEDGED,
    WAITS_FOREVER,
    SOME_ARE_ANSWERED,
  ],
  measures: [TIMES_WORKED, LONGEST_WAIT],
  pairs: [
    {
      name: 'less-work-by-backoff',
      sentence: 'With backoff, the server executes fewer requests.',
      measure: 'times-worked',
      less: 'backoff',
      than: 'fixed',
      expect: holds,
    },
    {
      name: 'less-work-by-deadline',
      sentence: 'With a deadline in each request, the server executes fewer requests.',
      measure: 'times-worked',
      less: 'deadline',
      than: 'fixed',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'fixed timeout',
      kind: 'buggy',
      rule: 'Every attempt times out after 2.5 s.',
      ends: 'most give up',
      expect: { ...always, 'client-gives-up': breaks, 'done-too-late': breaks },
      story: storm,
      otherwise: ALL_IN_TIME,
    },
    {
      id: 'backoff',
      title: 'exponential backoff',
      kind: 'fixed',
      rule: 'The three attempts time out after 2.5 s, 5 s and 10 s.',
      ends: 'all get replies',
      expect: { ...always, 'client-gives-up': holds, 'done-too-late': holds },
      story: [retries, wasted, served],
      otherwise: ALL_IN_TIME,
    },
    {
      id: 'jitter',
      title: 'exponential backoff with jitter',
      kind: 'fixed',
      rule: prose`The three attempts time out after 2.5 s, 5 s and 10 s, each varied at random by up
        to 25%.`,
      ends: 'all get replies',
      expect: { ...always, 'client-gives-up': holds, 'done-too-late': holds },
      story: [retries, wasted, served],
      otherwise: ALL_IN_TIME,
    },
    {
      id: 'deadline',
      title: 'deadline propagation',
      kind: 'fixed',
      rule: prose`Every attempt carries a 2.5 s deadline, and S skips a request that it could not
        finish in time.`,
      ends: 'all get replies',
      expect: { ...always, 'client-gives-up': holds, 'done-too-late': holds },
      story: [
        retries,
        {
          when: { kind: 'fact', node: 'S', type: 'noticed' },
          text: prose`Request {about} would finish after its deadline, so the server skips it,
            notifies the client, and keeps the time for replies that are still wanted.`,
          label: 'Skips a request: too late',
        },
      ],
      otherwise: ALL_IN_TIME,
    },
  ],
};

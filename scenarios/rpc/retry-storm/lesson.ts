/** A slow server, and clients that ask again: a cliff. */
import {
  CLIENT_GIVES_UP,
  DONE_TOO_LATE,
  EXECUTED_IF_ACKNOWLEDGED,
  LONGEST_WAIT,
  SOME_ARE_ANSWERED,
  TIMES_WORKED,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/rpc/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../vocabulary.ts';

const always = {
  'executed-if-acknowledged': holds,
  'waits-for-ever': holds,
  'some-are-answered': holds,
};

const storm: readonly Beat[] = [
  {
    when: { kind: 'timerFired', type: 'patience' },
    text: prose`A client has waited for 2.5 s. Its request is still in the server’s queue. The
      client closes its socket and asks again, and the new request goes to the end of the queue.`,
  },
  {
    when: { violated: 'done-too-late' },
    text: 'The server has worked on a request that its client had given up. It could not know.',
  },
];

const ALL_IN_TIME = 'Every client had its answer in time.';

export const lesson: Lesson = {
  id: 'rpc/retry-storm',
  title: 'All at once',
  alsoCalled: [
    'Retry storm',
    'thundering herd',
    'metastable failure',
    'congestion collapse',
    'retry amplification',
  ],
  theme: 'waiting',
  question: 'A server has time for four clients at once. How does it do with two more?',
  source: { document: 'ZeroMQ guide, chapter 4', where: 'Lazy Pirate Pattern' },
  text: [
    prose`A request takes 0.9 s, and the server handles one at a time. Clients wait for 2.5 s, then
      ask again, and give up after the third time. Four clients at once all get an answer. **With
      six, usually only two do, and the server works up to fourteen times.**`,
    prose`Each retry is more work for a server that is already late, and most of that work is for
      clients that have given up. So it does not get worse little by little. With one client too
      many, the server spends its time on requests that were given up, though it had time enough for
      all.`,
    prose`If clients wait longer each time, the server can catch up. A random part in the waiting
      time keeps clients apart that began together. Here it changes next to nothing, because they
      wait in one queue. It helps where requests that come at the same time disturb each other. And
      if a request says until when an answer is wanted, the server can skip what is too late. For
      that, their clocks must agree.`,
  ],
  advice: 'An exponential timeout system can easily be added to this, but hasnt yet.',
  challenge: prose`With *2.5 s each time*, how many clients can the server handle before one of them
    gives up?`,
  goal: {
    variant: 'fixed',
    by: { clients: [4, 4] },
    keeps: ['client-gives-up'],
    why: prose`All four are answered, the last one after more than 6 s, and the server has worked
      six or seven times. With five, it depends on luck. With six, some client always gives up.`,
  },
  seed: 1,
  parameters: [
    { name: 'clients', title: 'Clients', unit: 'clients', least: 1, most: 12, usual: 6 },
  ],
  picture: {
    messages: ['request', 'reply'],
    holds: [{ name: 'client', part: 'server', path: ['job', 'client'], nodes: ['S'] }],
  },
  claims: [
    CLIENT_GIVES_UP,
    DONE_TOO_LATE,
    EXECUTED_IF_ACKNOWLEDGED,
    WAITS_FOR_EVER,
    SOME_ARE_ANSWERED,
  ],
  measures: [TIMES_WORKED, LONGEST_WAIT],
  pairs: [
    {
      name: 'less-work-by-backoff',
      sentence: 'If clients wait longer each time, the server works less often.',
      measure: 'times-worked',
      less: 'backoff',
      than: 'fixed',
      expect: holds,
    },
    {
      name: 'less-work-by-deadline',
      sentence: 'With a deadline in the request, the server works less often.',
      measure: 'times-worked',
      less: 'deadline',
      than: 'fixed',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'fixed',
      title: '2.5 s each time',
      ends: 'most give up',
      expect: { ...always, 'client-gives-up': breaks, 'done-too-late': breaks },
      story: storm,
      otherwise: ALL_IN_TIME,
    },
    {
      id: 'backoff',
      title: 'longer each time',
      ends: 'all answered',
      expect: { ...always, 'client-gives-up': holds, 'done-too-late': holds },
      story: storm.slice(0, 1),
      otherwise: ALL_IN_TIME,
    },
    {
      id: 'jitter',
      title: 'longer, and not together',
      ends: 'all answered',
      expect: { ...always, 'client-gives-up': holds, 'done-too-late': holds },
      story: storm.slice(0, 1),
      otherwise: ALL_IN_TIME,
    },
    {
      id: 'deadline',
      title: 'a deadline in the request',
      ends: 'all answered',
      expect: { ...always, 'client-gives-up': holds, 'done-too-late': holds },
      story: [
        ...storm.slice(0, 1),
        {
          when: { kind: 'fact', node: 'S', type: 'noticed' },
          text: prose`The server comes to a request that would be done too late for its client. It
            skips it, and tells the client. So it has time for requests whose answer is still
            wanted.`,
        },
      ],
      otherwise: ALL_IN_TIME,
    },
  ],
};

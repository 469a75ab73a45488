/** An answer after a new connection: the test that the library's author did not get to. */
import {
  LATE_REPLY_TAKEN,
  RESPONSE_AFTER_RECONNECT,
  SENT_AFTER_GIVING_UP,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/rpc/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const always = { 'response-after-reconnect': holds, 'waits-for-ever': holds };

const away: readonly Beat[] = [
  {
    when: { kind: 'crash', node: 'S' },
    text: prose`The server dies. C does not notice, and goes on
    asking.`,
  },
  {
    when: { kind: 'end', node: 'C', why: 'info' },
    text: 'C has had no answer for 2.5 s. It gives up this question, and asks the next one.',
  },
];

const LUCKY = prose`The server died with the question that C gave up, or C gave up none. So there
  was no old question to send again.`;

export const lesson: Lesson = {
  id: 'rpc/reconnect',
  title: 'After reconnecting',
  alsoCalled: [
    'One answer behind',
    'off by one',
    'REQ_RELAXED without REQ_CORRELATE',
    'stale response',
    'late reply',
  ],
  theme: 'exactly-once',
  question: 'C’s connection was lost, and is back. To which of its questions is the next answer?',
  source: { document: 'Summary of My Explorative Work on the RPC Library', where: 'RPCClient' },
  text: [
    prose`The author of the library writes that one test is missing: does the client get a response
      after reconnecting? **It does.** A question that C asked while the server was down waits in
      C’s socket, and is sent as soon as the connection is back.`,
    prose`But by then, C has given up that question, and has asked another one. A *relaxed* \`REQ\`
      socket allows that, and takes the next answer that comes, which is the old one. From then on C
      may always be one answer behind, and every answer looks fine. With the option
      \`REQ_CORRELATE\`, the socket puts a number in front of each request, and drops answers with
      another number.`,
    prose`A new socket for each attempt does the same: an answer for the old socket is dropped. But
      the old socket must be closed with \`LINGER\` set to 0. By default, ZeroMQ still sends what a
      closed socket had queued, and the server works on questions that were given up.`,
  ],
  advice:
    'Particularly, I think that testing if it can get a response after reconnecting is important.',
  challenge: prose`How long may the server be down before C falls behind? Find a time after which C
    never does.`,
  goal: {
    variant: 'relaxed',
    by: { away: [100, 1500] },
    keeps: ['late-reply-taken-for-the-new-one'],
    why: prose`The old answer must come before C gives up the question. So the time that the server
      is down and the time for its work must together be less than the 2.5 s that C waits.`,
  },
  seed: 2,
  parameters: [
    {
      name: 'away',
      title: 'The server is down for',
      unit: 'ms',
      least: 100,
      most: 8000,
      usual: 3000,
    },
  ],
  picture: {
    messages: ['request', 'reply'],
    holds: [{ name: 'question', part: 'client', path: ['number'], nodes: ['C'] }],
  },
  claims: [LATE_REPLY_TAKEN, SENT_AFTER_GIVING_UP, RESPONSE_AFTER_RECONNECT, WAITS_FOR_EVER],
  variants: [
    {
      id: 'relaxed',
      title: 'a relaxed socket',
      ends: 'one answer behind',
      expect: { ...always, 'late-reply-taken-for-the-new-one': sometimes(29) },
      story: [
        ...away,
        {
          when: { violated: 'late-reply-taken-for-the-new-one' },
          text: 'C gets an answer, but it is the one to an earlier question. C does not notice.',
        },
      ],
      otherwise: LUCKY,
    },
    {
      id: 'correlated',
      title: 'relaxed and correlated',
      ends: 'right',
      expect: { ...always, 'late-reply-taken-for-the-new-one': holds },
      story: [
        ...away,
        {
          when: { kind: 'fact', type: 'executed', after: { kind: 'end', node: 'C', why: 'info' } },
          text: prose`The server is back, and answers. C’s socket takes only an answer with the
            number of C’s last question.`,
        },
      ],
    },
    {
      id: 'fresh-socket',
      title: 'a new socket',
      ends: 'right',
      expect: {
        ...always,
        'late-reply-taken-for-the-new-one': holds,
        'sent-after-giving-up': holds,
      },
      story: [
        ...away,
        {
          when: { kind: 'end', node: 'C', why: 'ok', after: { kind: 'restart' } },
          text: 'C is connected again, and gets an answer to its question.',
        },
      ],
    },
    {
      id: 'fresh-and-lingering',
      title: 'a new socket, and the old one lingers',
      ends: 'right, but some work is wasted',
      expect: {
        ...always,
        'late-reply-taken-for-the-new-one': holds,
        'sent-after-giving-up': sometimes(37),
      },
      story: [
        ...away,
        {
          when: { violated: 'sent-after-giving-up' },
          text: prose`The server is back, and gets a question from a socket that C has closed. It
            will work on it, and no client will read the answer.`,
        },
      ],
      otherwise: LUCKY,
    },
  ],
};

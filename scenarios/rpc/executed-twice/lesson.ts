/** A retry may mean work done twice; what helps depends on when the server writes down the key. */
import {
  ANSWERED_OR_GIVEN_UP,
  EXECUTED_IF_ACKNOWLEDGED,
  EXECUTED_TWICE,
  NEVER_EXECUTED,
  WAITS_FOR_EVER,
} from '../../../sim-core/protocols/rpc/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const always = {
  'executed-if-acknowledged': holds,
  'answered-or-given-up': holds,
  'waits-for-ever': holds,
};

const silence: readonly Beat[] = [
  {
    when: { kind: 'crash', node: 'S', after: { kind: 'fact', type: 'executed' } },
    text: 'The server dies. What it has done so far stays done.',
  },
  {
    when: { kind: 'timerFired', node: 'C', type: 'patience' },
    text: prose`C has had no answer for 2.5 s. It cannot tell whether a message was lost, or the
      server died, or is only slow. It asks again, with the same number.`,
  },
];

const twice: Beat = {
  when: { violated: 'executed-twice' },
  text: 'The same request is carried out a second time.',
};

const SPARED = 'No request was carried out twice this time.';

export const lesson: Lesson = {
  id: 'rpc/executed-twice',
  title: 'Ask again',
  alsoCalled: [
    'Done twice',
    'idempotency key',
    'at least once',
    'at most once',
    'duplicate payment',
    'exactly once',
    'retry',
    'deduplication',
  ],
  theme: 'exactly-once',
  question: 'No answer came, so the client asked again. How often was its request carried out?',
  source: { document: 'ZeroMQ guide, chapter 4', where: 'Idempotent Services' },
  text: [
    prose`A client that gets no answer in time asks again. But that it got no answer does not mean
      that nothing was done. The server may have died *after* the work, its answer may have been
      lost, or the server may only be slow. Then the work is done twice.`,
    prose`So each request gets a key, the same one on every retry, and the server remembers the key
      and the result. **What matters is when it writes the key to disk.** If it is only in memory,
      it is lost when the server dies, and that is when it is needed. If it is written before the
      work, a crash in between leaves a request that looks done, and never was. Only a key that is
      written *together with the effect*, in one write, is always right.`,
    prose`Even that is enough only for one request at a time. With several threads, a retry can
      arrive while another thread still works on the first copy. There is no result yet, so the key
      is not found. A server with threads has to write down that it has begun, and let the second
      copy wait.`,
  ],
  footnote: prose`The effect here is a counter on the server’s disk. An effect elsewhere, such as a
    letter or a payment, cannot be in the same write as the key. Then the other side has to know the
    key.`,
  advice: prose`To handle duplicates, the server stamps each client request with a unique number,
    keeps its reply under it, and looks there before it works.`,
  challenge: prose`With *a key in memory*, set the slider to 0, so that no work is slow and only
    crashes are left. Find a run in which the key does not help.`,
  goal: {
    variant: 'key-in-memory',
    by: { slow: [0, 0] },
    shows: [{ violated: 'executed-twice' }],
    why: prose`A key in memory helps if the work is slow or an answer is lost. After a crash it is
      gone, and here C asked again because of a crash.`,
  },
  seed: 3,
  parameters: [
    {
      name: 'slow',
      title: 'Slow requests, of 100',
      unit: 'times',
      least: 0,
      most: 100,
      usual: 10,
    },
  ],
  picture: {
    messages: ['request', 'reply'],
    holds: [
      { name: 'job', part: 'client', path: ['number'], nodes: ['C'] },
      { name: 'jobs done', part: 'server', path: ['effects'], nodes: ['S'] },
    ],
  },
  claims: [
    EXECUTED_TWICE,
    NEVER_EXECUTED,
    EXECUTED_IF_ACKNOWLEDGED,
    ANSWERED_OR_GIVEN_UP,
    WAITS_FOR_EVER,
  ],
  variants: [
    {
      id: 'at-least-once',
      title: 'no key',
      ends: 'done twice',
      expect: { ...always, 'executed-twice': sometimes(45), 'never-executed': holds },
      story: [...silence, twice],
      otherwise: SPARED,
    },
    {
      id: 'key-in-memory',
      title: 'a key in memory',
      ends: 'done twice after a crash',
      expect: { ...always, 'executed-twice': sometimes(26), 'never-executed': holds },
      story: [...silence, twice],
      otherwise: SPARED,
    },
    {
      id: 'key-with-the-effect',
      title: 'a key with the effect',
      ends: 'done once',
      expect: { ...always, 'executed-twice': holds, 'never-executed': holds },
      story: [
        ...silence,
        {
          when: { kind: 'fact', type: 'recalled' },
          text: 'The server finds the key on its disk, and sends the answer again.',
        },
      ],
      otherwise: 'Every answer came in time.',
    },
    {
      id: 'at-most-once',
      title: 'a key, written before the work',
      ends: 'perhaps never done',
      expect: { ...always, 'executed-twice': holds, 'never-executed': sometimes(18) },
      story: [
        {
          when: { kind: 'crash', node: 'S' },
          text: prose`The server dies. Its disk says which requests it had begun, but not whether
            they were done.`,
        },
        {
          when: { kind: 'end', node: 'C', why: 'info' },
          text: prose`C has asked again. The server knows the request, and will not carry it out a
            second time. So C never learns whether it was done.`,
        },
      ],
      otherwise: 'The server did not die in the middle of a request.',
    },
    {
      id: 'two-at-a-time',
      title: 'a key, and a thread for each request',
      ends: 'done twice, side by side',
      expect: { ...always, 'executed-twice': sometimes(27), 'never-executed': holds },
      story: [
        {
          when: { kind: 'timerFired', node: 'C', type: 'patience' },
          text: prose`The work takes longer than C waits. C asks again, and another thread looks for
            the key. It is not there yet.`,
        },
        twice,
      ],
      otherwise: 'No work was slow this time.',
    },
  ],
};

/**
 * Request order. A client's calls execute in the order sent if the client waits for each reply.
 * Otherwise they execute in order of arrival.
 */
import { EXACTLY_ONCE, STORE_IS_LINEARIZABLE } from '../../protocol/claims/words/claim-words.ts';
import {
  EVERYBODY_LOOKS,
  OVERTAKEN,
  PROGRAM_ORDER,
  UNTIL_ALL_WRITTEN,
} from '../../protocol/claims/words/order-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const inOrder = {
  overtaken: holds,
  'program-order': holds,
  'everybody-looks': holds,
  'store-is-linearizable': holds,
  'exactly-once': holds,
} as const;

const second = { kind: 'begin', node: 'A', type: 'update', nth: 2 } as const;

const reads503: Beat = {
  when: { kind: 'end', type: 'get', data: { value: '503' } },
  text: 'A reads 503, the last price that it wrote.',
  label: 'A reads its last price, 503',
};

export const lesson: Lesson = {
  id: 'store/client-order',
  title: 'Three writes in a row',
  concept: 'Message reordering',
  alsoCalled: ['message reordering', 'FIFO order', 'pipelining', 'One after the other'],
  theme: 'conflicts',
  level: 'beginner',
  setting: prose`The server is a key-value store that executes requests in order of arrival and
    never fails. Client A writes a series of prices to one key, and every message takes a random
    time.`,
  explanation: prose`A network keeps messages in order only within one connection. Requests that
    are in flight on different connections can overtake each other, and the server cannot tell
    which was sent last, so an older write can replace a newer one.`,
  reading: {
    title: 'Apache ZooKeeper, Consistency Guarantees',
    url: 'https://zookeeper.apache.org/doc/r3.10.0/developer/programmers-guide/consistency-guarantees/',
  },
  fix: {
    variant: 'one-connection',
    text: prose`A now sends all its writes on one connection, which delivers them in the order
      sent. A still does not wait for replies, but no write can overtake another.`,
  },
  question:
    'Client A writes 501, 502 and 503 to one key, and all three writes succeed. Which value does A read back?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Guarantees, L35' },
  text: [
    prose`Client A writes each new price of \`stock3\` as the price comes in. The manual promises
      that the *synchronous* requests of one client are executed in order. That is easy to
      guarantee: a client that waits for each reply never has two requests in flight, so nothing can
      be reordered.`,
    prose`Here A does not wait for replies. It uses a separate handle and connection for every call,
      as a thread pool would. Now 502 can arrive after 503 and overwrite it. All three calls return
      ok, and the store is correct: it is *linearizable*, because concurrent calls may be executed
      in any order. **Only A knew which price was the newest.**`,
    prose`On a *single* connection the calls stay in order even though A does not wait for replies.
      A gets the same result as if it had waited, in half the time. Calls from two different clients
      are executed in the order in which they reach the server.`,
  ],
  footnote: prose`This server executes the calls for one entry one at a time. A server that
    dispatches the calls from one connection to several threads may also reorder them.`,
  advice: prose`Synchronous clients requests are executed in order. However multiple requests coming
    from multiple clients are executed in an arbitrary order.`,
  challenge: prose`Make new prices come in more slowly. At what point does the reordering stop, and
    would you rely on that? What would the entry have to contain for the newest price to win,
    whatever the order of arrival?`,
  goal: {
    variant: 'pipelined',
    by: { gap: [10, 100] },
    keeps: ['overtaken', 'program-order'],
    why: prose`No price was overtaken, because the prices came in slowly enough in this run. The
      program does not guarantee that timing.`,
  },
  seed: 2,
  parameters: [
    { name: 'gap', title: 'A new price within', unit: 'ms', least: 0, most: 100, usual: 5 },
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 100, usual: 10 },
  ],
  picture: { holds: [{ name: 'stock3', part: 'store', path: ['entries', 'stock3', 'content'] }] },
  claims: [OVERTAKEN, PROGRAM_ORDER, EVERYBODY_LOOKS, STORE_IS_LINEARIZABLE, EXACTLY_ONCE],
  measures: [UNTIL_ALL_WRITTEN],
  pairs: [
    {
      name: 'sooner-without-waiting',
      sentence: 'A client that does not wait for replies finishes writing sooner.',
      measure: 'until-all-written',
      less: 'one-connection',
      than: 'sequential',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'pipelined',
      title: 'a connection per request',
      kind: 'buggy',
      rule: prose`A sends each write on a separate connection, without waiting for the previous
        reply.`,
      ends: 'overtaken',
      expect: { ...inOrder, overtaken: sometimes(32), 'program-order': sometimes(53) },
      story: [
        {
          when: second,
          text: 'A writes 502 as soon as it has the price, without waiting for the reply to 501.',
          label: 'A sends 502 without waiting',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: '503' } },
          unless: { kind: 'fact', type: 'committed', data: { value: '502' } },
          text: '503 was sent after 502, on another connection, and reaches the server first.',
          label: '503 overtakes 502',
          looksBeyond: true,
        },
        {
          when: { violated: 'program-order' },
          text: prose`The earlier price {call.content} arrives after a later one and overwrites it,
            because the server executes calls in order of arrival and acknowledges both.`,
          earlier: { call: { kind: 'deliver', node: 'server' } },
          label: 'Older price overwrites newer',
        },
        {
          when: { violated: 'overtaken' },
          text: 'A reads {value}, and not the last price that it wrote.',
          label: 'A’s last price, 503, is lost',
        },
        reads503,
      ],
      otherwise: 'In this run the prices arrived in the order in which A sent them.',
    },
    {
      id: 'one-connection',
      title: 'pipelining on one connection',
      kind: 'fixed',
      rule: 'A sends all writes on one TCP connection, without waiting for replies.',
      ends: 'in order',
      expect: inOrder,
      story: [
        {
          when: second,
          text: prose`A writes 502 without waiting, but on the same connection as 501, which keeps
            their order.`,
          label: '502 follows 501 in order',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: '503' } },
          text: '*503* was sent last, so it arrives last.',
          label: '503 arrives last',
        },

        reads503,
      ],
    },
    {
      id: 'sequential',
      title: 'synchronous requests',
      kind: 'fixed',
      rule: 'A waits for the reply to each write before it sends the next.',
      ends: 'in order, but slower',
      expect: inOrder,
      story: [
        {
          when: second,
          text: 'A writes 502 only after the reply to 501, so the two cannot be reordered.',
          label: 'A sends 502 after the reply',
        },
        reads503,
      ],
    },
    {
      id: 'concurrent',
      title: 'two synchronous clients',
      kind: 'correct',
      rule: prose`A second client, B, writes its own prices to the same key, and each client waits
        for every reply.`,
      ends: 'in order per client',
      expect: inOrder,
      story: [
        {
          when: { kind: 'fact', type: 'committed', data: { value: '602' } },
          text: 'B writes 602 after its own 601, but where 602 falls among A’s prices is random.',
          label: 'B’s 602 follows its 601',
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: '{node} reads {value}, the last price that reached the server before this read.',
          label: '{node} reads {value}',
          looksBeyond: true,
        },
      ],
    },
  ],
};

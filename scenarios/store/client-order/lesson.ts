/** One client's calls: in order if it waits for each, and otherwise as they arrive. */
import {
  EXACTLY_ONCE,
  STORE_IS_LINEARIZABLE,
} from '../../../sim-core/protocols/store/claim-words.ts';
import {
  EVERYBODY_LOOKS,
  OVERTAKEN,
  PROGRAM_ORDER,
  UNTIL_ALL_WRITTEN,
} from '../../../sim-core/protocols/store/order-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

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
};

export const lesson: Lesson = {
  id: 'store/client-order',
  title: 'One after the other',
  alsoCalled: ['message reordering', 'FIFO order', 'pipelining'],
  theme: 'conflicts',
  question: 'A writes 501, 502, 503, and is told ok three times. What does it read?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Guarantees, L35' },
  text: [
    prose`A writes each new price of \`stock3\` as it comes in. The manual promises that the
      *synchronous* requests of one client are executed in order. That promise is easy to keep: a
      client that waits for each answer never has two calls under way that could change places.`,
    prose`This client does not wait. It gives every call a handle and a connection of its own, as
      a pool of threads would. Now 502 can arrive after 503 and replace it. All three calls are
      answered with ok, and the store is right: it is *linearizable*, because calls that are under
      way at the same time may be carried out in any order. **Only A knew which price was the
      newest.**`,
    prose`On *one* connection its calls stay in order, and still it does not wait for the answers:
      the same result in half the time. The calls of two clients are carried out in the order in
      which they happen to reach the server.`,
  ],
  footnote: prose`The server here takes the calls for one entry one at a time. A server that
    hands the calls of one connection to several threads may change their order, too.`,
  advice: prose`Synchronous clients requests are executed in order. However multiple requests coming
    from multiple clients are executed in an arbitrary order.`,
  challenge: prose`Let new prices come in more slowly. When is no price overtaken any more, and
    would you rely on that? What would the entry have to contain for the newest price to win in
    any order?`,
  goal: {
    variant: 'pipelined',
    by: { gap: [10, 100] },
    keeps: ['overtaken', 'program-order'],
    why: prose`No price was overtaken: they came slowly enough this time. The program does not
      ensure that.`,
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
      sentence: 'A client that does not wait for answers has written all prices sooner.',
      measure: 'until-all-written',
      less: 'one-connection',
      than: 'sequential',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'pipelined',
      title: 'without waiting',
      ends: 'overtaken',
      expect: { ...inOrder, overtaken: sometimes(32), 'program-order': sometimes(53) },
      story: [
        {
          when: second,
          text: 'A writes 502 as soon as it has that price, whether 501 has been answered or not.',
        },
        {
          when: { violated: 'program-order' },
          text: prose`An earlier price arrives after a later one, and replaces it. The server
            carries out calls as they come, and answers both with ok.`,
        },
        {
          when: { violated: 'overtaken' },
          text: 'A reads the entry, and finds a price that is not its last one.',
        },
      ],
      otherwise: 'This time the prices arrived in A’s order.',
    },
    {
      id: 'one-connection',
      title: 'without waiting, on one connection',
      ends: 'in order',
      expect: inOrder,
      story: [
        {
          when: second,
          text: prose`A writes 502 without waiting. It comes after 501 on the same connection, and
            cannot overtake it.`,
        },
        reads503,
      ],
    },
    {
      id: 'sequential',
      title: 'waiting for each answer',
      ends: 'in order, and slower',
      expect: inOrder,
      story: [
        {
          when: second,
          text: 'A writes 502 when 501 has been answered. The two cannot change places.',
        },
        reads503,
      ],
    },
    {
      id: 'concurrent',
      title: 'two clients, each waiting',
      ends: 'each in order, both in any',
      expect: inOrder,
      story: [
        {
          when: { kind: 'fact', type: 'committed', data: { value: '602' } },
          text: prose`B writes 602 after its own 601. Where that falls among A’s prices is left to
            chance.`,
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: 'A client reads the last price that had reached the server by then.',
        },
      ],
    },
  ],
};

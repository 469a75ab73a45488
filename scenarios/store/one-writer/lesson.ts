/** Each client for its purpose: one producer for each entry, and the others consume. */
import {
  LOST_SILENTLY,
  STORE_IS_LINEARIZABLE,
  UPDATE_LOST,
} from '../../../sim-core/protocols/store/claim-words.ts';
import { EVERY_CHANGE_ARRIVES } from '../../../sim-core/protocols/store/purpose-claim-words.ts';
import { EVERYBODY_HEARS } from '../../../sim-core/protocols/store/reply-claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { ofEach } from '../two-clients.ts';

const kept = {
  'lost-silently': holds,
  'update-lost': holds,
  'every-change-arrives': holds,
  'everybody-is-answered': holds,
  'store-is-linearizable': holds,
} as const;

const PRODUCERS = [
  ['A', 'tea'],
  ['B', 'milk'],
] as const;

const oldList = { kind: 'end', type: 'get', data: { value: 'tea 2, milk 1' } } as const;

export const lesson: Lesson = {
  id: 'store/one-writer',
  title: 'Whose entry is it?',
  alsoCalled: ['lost update', 'single-writer principle'],
  theme: 'conflicts',
  question: 'A sets the price of tea, B the price of milk. What does the till read?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Things to consider, L120' },
  text: [
    prose`Both prices are in one entry. Each client reads the list, changes one price, and writes
      the list back. A never changes milk and B never changes tea, and still one of the new prices
      may be lost: the client that writes last writes the list that it has *read*, with the
      other’s old price in it.`,
    prose`The manual advises to give each client one purpose: some update content, and others only
      consume it. So tea has an entry of its own and *one producer*, milk has another, and the
      till reads both. A producer need not read before it writes, and it cannot overwrite another
      client’s change.`,
    prose`A lost answer does no harm either. The producer writes again, and replaces its own price
      by the same price.`,
  ],
  advice: prose`It is more simple to design each client according to its purpose rather than one “fits
    all” client.`,
  challenge: prose`Suppose that tea gets a second producer, in case the first one dies. Which of
    the three variants does that bring back, and what would the two producers have to agree on?`,
  goal: null,
  seed: 1,
  parameters: [
    { name: 'think', title: 'A change takes up to', unit: 'ms', least: 0, most: 1000, usual: 20 },
  ],
  picture: {
    holds: [
      { name: '', part: 'store', path: ['entries', 'prices', 'content'] },
      { name: '', part: 'store', path: ['entries', 'tea', 'content'] },
      { name: '', part: 'store', path: ['entries', 'milk', 'content'] },
    ],
  },
  claims: [
    LOST_SILENTLY,
    UPDATE_LOST,
    EVERY_CHANGE_ARRIVES,
    EVERYBODY_HEARS,
    STORE_IS_LINEARIZABLE,
  ],
  variants: [
    {
      id: 'everybody',
      title: 'each client reads and writes',
      ends: 'silent',
      expect: {
        ...kept,
        'lost-silently': sometimes(54),
        'update-lost': sometimes(54),
        'every-change-arrives': sometimes(54),
      },
      story: [
        ...ofEach((client) => ({
          when: { ...oldList, node: client },
          text: `${client} reads the list, with both old prices, to change one of them.`,
        })),
        {
          when: { violated: 'lost-silently' },
          text: prose`The second list replaces the first. It has one new price, and the other one
            is old again. The store says ok.`,
        },
        {
          when: { violated: 'every-change-arrives' },
          text: 'The till reads the list, and one of the prices in it is old.',
        },
      ],
      otherwise: prose`This time one client had written before the other read the list, and both new prices
          are in it.`,
    },
    {
      id: 'one-producer',
      title: 'one producer for each entry',
      ends: 'all there',
      expect: kept,
      story: [
        {
          when: { kind: 'fact', type: 'committed' },
          text: prose`A producer writes its entry without reading it first. No other client writes
            there.`,
        },
        {
          when: { kind: 'end', node: 'till', nth: 2 },
          text: 'The till has read both entries.',
        },
      ],
    },
    {
      id: 'answers-lost',
      title: 'one producer, answers get lost',
      ends: 'written twice, and no harm',
      expect: kept,
      story: [
        ...PRODUCERS.flatMap(([client, product]) => [
          {
            when: { kind: 'lose', node: client, type: 'reply' },
            text: `The new price of ${product} is in the store, and the answer that says so is lost.`,
          } as const,
          {
            when: { kind: 'fact', type: 'committed', data: { key: product, version: 3 } },
            text: `${client} writes the price of ${product} once more. What it replaces is its own.`,
          } as const,
        ]),
      ],
      otherwise: 'No answer was lost this time.',
    },
  ],
};

/** Single-writer principle. Each entry has one producer, and other clients only read it. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  LOST_SILENTLY,
  STORE_IS_LINEARIZABLE,
  UPDATE_LOST,
} from '../../protocol/claims/words/claim-words.ts';
import { EVERY_CHANGE_ARRIVES } from '../../protocol/claims/words/purpose-claim-words.ts';
import { EVERYBODY_IS_ANSWERED } from '../../protocol/claims/words/reply-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { labelReplies } from '../labels.ts';
import { forEachClient } from '../two-clients.ts';

const safe = {
  'lost-silently': holds,
  'update-lost': holds,
  'every-change-arrives': holds,
  'everybody-is-answered': holds,
  'store-is-linearizable': holds,
} as const;

const oldList = { kind: 'end', type: 'get', data: { value: 'tea 2, milk 1' } } as const;

/** Matches the write of a list in which only this client's price is new. */
function writesOwnPrice(client: string): Pattern {
  const value = client === 'A' ? 'tea 3, milk 1' : 'tea 2, milk 2';
  return { kind: 'fact', type: 'committed', data: { value } };
}

function getProduct(client: string): string {
  return client === 'A' ? 'tea' : 'milk';
}

function firstListBeat(client: string, other: string): Beat {
  return {
    when: writesOwnPrice(client),
    unless: writesOwnPrice(other),
    text: `${client} writes the list back, with the new price of ${getProduct(client)}.`,
    label: `${client} raises the ${getProduct(client)} price`,
  };
}

function secondListBeat(client: string, other: string): Beat {
  return {
    when: { ...writesOwnPrice(client), after: writesOwnPrice(other) },
    text: prose`{call.peer}’s list, *{value}*, overwrites ${other}’s list and reverts ${other}’s new
      price, yet the write succeeds.`,
    earlier: { call: { kind: 'deliver', node: 'server' } },
    label: `${client} reverts ${other}’s ${getProduct(other)} price`,
  };
}

export const lesson: Lesson = {
  id: 'store/one-writer',
  title: 'Two prices in one entry',
  concept: 'Single-writer principle',
  alsoCalled: ['lost update', 'Whose entry is it?'],
  theme: 'conflicts',
  level: 'beginner',
  setting: prose`The server is a key-value store whose writes overwrite an entry unconditionally.
    Client A sets the price of tea and client B the price of milk, each at a random time, and a
    shop’s till reads the prices.`,
  explanation: prose`Two clients that change different fields of one entry still conflict, because
    each writes back the whole entry, with an old copy of the other’s field. If every entry has a
    single writer, there is nothing to conflict with.`,
  reading: {
    title: 'Martin Thompson, Single Writer Principle',
    url: 'https://mechanical-sympathy.blogspot.com/2011/09/single-writer-principle.html',
  },
  fix: {
    variant: 'one-producer',
    text: prose`Each price now has its own entry, and only one client writes it. A writer no
      longer copies the other price, so it cannot revert it. No lock or retry is needed.`,
  },
  question:
    'Client A sets the price of tea, and client B sets the price of milk. Does the shop’s till get both new prices?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Things to consider, L120' },
  text: [
    prose`The prices of tea and milk are stored as a list in one entry. Each client reads the list,
      changes one price and writes the list back. A never changes milk and B never changes tea, but
      one of the new prices can still be lost. The last writer writes back the list that it *read*,
      which contains the other client’s old price.`,
    prose`The manual advises giving each client a single purpose: some update content, and others
      only consume it. So tea and milk each get their own entry with *one producer*, and the shop’s
      till reads both entries. A producer does not need to read before it writes, and it cannot
      overwrite another client’s change.`,
    prose`A lost reply is harmless too. The producer retries and overwrites its own price with the
      same price.`,
  ],
  advice: prose`It is more simple to design each client according to its purpose rather than one
    “fits all” client.`,
  challenge: prose`Suppose that tea gets a second producer, in case the first one crashes. Which of
    the three variants does that resemble, and what would the two producers have to agree on?`,
  goal: null,
  seed: 1,
  parameters: [
    { name: 'think', title: 'A change takes up to', unit: 'ms', least: 0, most: 1000, usual: 20 },
  ],
  picture: {
    lanes: { clients: 'writer', till: 'reader' },
    labels: {
      messages: { update: ['update {content}', '{content}'], reply: labelReplies('{content}') },
    },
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
    EVERYBODY_IS_ANSWERED,
    STORE_IS_LINEARIZABLE,
  ],
  variants: [
    {
      id: 'everybody',
      title: 'one entry, two writers',
      kind: 'buggy',
      rule: prose`Both prices are in one entry, so a client reads the list, changes its own price
        and writes the whole list back.`,
      ends: 'silent',
      expect: {
        ...safe,
        'lost-silently': sometimes(54),
        'update-lost': sometimes(54),
        'every-change-arrives': sometimes(54),
      },
      story: [
        ...forEachClient((client) => ({
          when: { ...oldList, node: client },
          text: prose`${client} reads the list, which has both old prices, in order to change one of
            them.`,
          label: `${client} reads both old prices`,
        })),
        ...forEachClient(firstListBeat),
        ...forEachClient(secondListBeat),
        {
          when: { violated: 'every-change-arrives' },
          text: 'The till reads the list, and one of the prices is old.',
          label: 'The till gets one old price',
        },
      ],
      otherwise: prose`In this run one client wrote before the other read the list, so the list has
        both new prices.`,
    },
    {
      id: 'one-producer',
      title: 'single writer per entry',
      kind: 'fixed',
      rule: 'Each price has its own entry, which only one client writes.',
      ends: 'all there',
      expect: safe,
      story: [
        ...forEachClient((client) => ({
          when: { kind: 'fact', type: 'committed', data: { key: getProduct(client) } },
          text: prose`${client} writes the price of ${getProduct(client)} without reading first,
            because no other client writes that entry.`,
          label: `${client} writes only ${getProduct(client)}`,
        })),
        {
          when: { kind: 'end', node: 'till', nth: 2 },
          text: 'The till has read both entries.',
          label: 'The till reads both entries',
        },
      ],
    },
    {
      id: 'answers-lost',
      title: 'single writer, lost replies',
      kind: 'fixed',
      rule: prose`Each price has its own entry and one writer, which repeats its write if the
        reply is lost.`,
      ends: 'written twice, harmlessly',
      expect: safe,
      story: [
        ...forEachClient((client) => ({
          when: { kind: 'lose', node: client, type: 'reply' },
          text: `The new price of ${getProduct(client)} is stored, but the reply is lost.`,
          label: `${client}’s reply is lost`,
          looksBeyond: true,
        })),
        ...forEachClient((client) => ({
          when: { kind: 'fact', type: 'committed', data: { key: getProduct(client), version: 3 } },
          text: prose`${client} writes the price of ${getProduct(client)} again, which only
            overwrites its own write.`,
          label: `${client} rewrites its own price`,
        })),
        {
          when: { kind: 'end', node: 'till', nth: 2 },
          text: 'The till has asked for both entries.',
          label: 'The till reads the prices',
          isContext: true,
        },
      ],
      otherwise: 'No reply was lost in this run.',
    },
  ],
};

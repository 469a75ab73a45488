/** Two entries that belong together, read while they are written. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import { STORE_IS_LINEARIZABLE } from '../../../sim-core/protocols/store/claim-words.ts';
import {
  MISMATCH_NOTICED,
  READER_GETS_A_PAIR,
  READINGS,
  TORN_PAIR_ACCEPTED,
} from '../../../sim-core/protocols/store/pair-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const always = { 'reader-gets-a-pair': holds, 'store-is-linearizable': holds };
const whole = { 'torn-pair-accepted': holds, ...always };

const believes: Pattern = { kind: 'fact', node: 'B', type: 'believes' };
const doubts: Pattern = { kind: 'fact', node: 'B', type: 'noticed' };

function lands(key: string, value: string): Pattern {
  return { kind: 'fact', type: 'committed', data: { key, value } };
}

const halfWay: Beat = {
  when: lands('car', 'roadster'),
  text: prose`A’s first \`update\` is carried out: the car is a *roadster*. The motorbike is still
    a *tourer*.`,
};

export const lesson: Lesson = {
  id: 'store/two-entries',
  title: 'Two entries that must match',
  alsoCalled: ['A torn pair', 'torn read', 'read skew', 'seqlock'],
  theme: 'conflicts',
  question: 'A changes two entries that belong together. Can B read only half of the change?',
  source: {
    document: 'wrpme manual, “Concurrency” (2012)',
    where: 'Updating multiple entries at a time, L97–109',
  },
  text: [
    prose`The car and the motorbike must match. A changes both to *roadster*, in two calls, and B
      reads both, in two calls. Every call is atomic, but the pair is not. Between A’s two calls
      one half is new and the other one old, and B may read them just then.`,
    prose`A and B can agree on a cure without the store. One cure seems right and is wrong: A
      writes a *version* last, and B trusts what it read if the version was the same before and
      after. The store can carry out these seven calls in 35 orders. In 5 of them the version does
      not change, and B still reads two halves that do not match.`,
    prose`Two of the cures make B read again, two need more calls from A, and one makes B wait. So
      the manual asks: why have two entries at all?`,
  ],
  footnote: prose`The product’s later batches would not help: each call in a batch is atomic, the
    batch is not. Its transactions, since version 2.0, would.`,
  advice: prose`If you always need to update several entries and have them consistent, why have
    several entries?`,
  challenge: prose`Let A write the pair three times. Then one more cure fails. Which one, and what
    would A have to wait for?`,
  goal: {
    variant: 'once-told-so',
    by: { rounds: [3, 3] },
    shows: [{ violated: 'torn-pair-accepted' }],
    why: prose`A had told B that one pair was complete, and was already writing the next one. A
      would have to wait until B has read.`,
  },
  seed: 195,
  parameters: [
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 1000, usual: 20 },
    { name: 'rounds', title: 'A writes the pair', unit: 'times', least: 1, most: 3, usual: 1 },
  ],
  picture: {
    holds: [
      { name: 'car', part: 'store', path: ['entries', 'car', 'content'] },
      { name: 'motorbike', part: 'store', path: ['entries', 'motorbike', 'content'] },
    ],
  },
  claims: [TORN_PAIR_ACCEPTED, MISMATCH_NOTICED, READER_GETS_A_PAIR, STORE_IS_LINEARIZABLE],
  measures: [READINGS],
  variants: [
    {
      id: 'naive',
      title: 'read both',
      ends: 'silent',
      expect: { ...always, 'torn-pair-accepted': sometimes(13) },
      story: [
        halfWay,
        {
          when: { violated: 'torn-pair-accepted' },
          text: prose`B takes an old half and a new one for a pair. Each answer was right when it
            was given, but A never wrote the two together.`,
        },
      ],
      otherwise: 'This time B read two halves that match.',
    },
    {
      id: 'until-they-match',
      title: 'read until they match',
      ends: 'noticed',
      expect: { ...whole, 'mismatch-noticed': sometimes(87) },
      story: [
        halfWay,
        {
          when: doubts,
          text: prose`The two do not match. B can see that, because it knows what a pair looks
            like. It will read again a little later.`,
        },
        { when: { ...believes, after: doubts }, text: 'Now they match.' },
      ],
      otherwise: 'They matched at the first reading this time.',
    },
    {
      id: 'version-last',
      title: 'a version, written last',
      ends: 'silent, now and then',
      expect: { ...always, 'torn-pair-accepted': sometimes(5), 'mismatch-noticed': sometimes(23) },
      story: [
        {
          when: { kind: 'end', node: 'B', type: 'get', data: { value: '0' } },
          text: 'B looks at the version first: 0.',
        },
        halfWay,
        {
          when: { violated: 'torn-pair-accepted' },
          text: prose`The version was 0 before and after, so B trusts what it read in between. But
            A writes the version last, and has not written it yet.`,
        },
        {
          when: doubts,
          text: 'The version has changed. B does not trust what it has read, and reads again.',
        },
      ],
      otherwise: prose`This time B read two halves that match, or saw that the version had
        changed.`,
    },
    {
      id: 'version-before-and-after',
      title: 'a version, before and after',
      ends: 'noticed',
      expect: whole,
      story: [
        {
          when: lands('version', '1'),
          text: 'First A makes the version odd. That means that it is writing.',
        },
        {
          when: doubts,
          text: prose`The version is odd, or has changed. B does not trust what it has read, and
            starts again.`,
        },
        { when: lands('version', '2'), text: 'The version is even again: A is done.' },
        {
          when: believes,
          text: 'The version was even, and the same before and after: A did not write in between.',
        },
      ],
    },
    {
      id: 'aliases-then-pointer',
      title: 'new aliases, then a pointer',
      ends: 'the old pair or the new one',
      expect: whole,
      story: [
        {
          when: lands('car 1', 'roadster'),
          text: prose`A puts the new halves into new entries, which B does not read yet. The old
            ones stay as they are.`,
        },
        {
          when: lands('newest', '1'),
          text: 'A single call, which is atomic, makes this pair the newest.',
        },
        {
          when: believes,
          text: prose`B first read which pair is the newest, and then its two halves. These never
            change, so it does not matter when B reads them.`,
        },
      ],
    },
    {
      id: 'one-entry',
      title: 'one entry',
      ends: 'the old pair or the new one',
      expect: whole,
      story: [
        {
          when: { kind: 'fact', type: 'committed' },
          text: 'Both halves are in one entry, and change in one call.',
        },
        { when: believes, text: 'B reads both in one call. It cannot read only one half.' },
      ],
    },
    {
      id: 'once-told-so',
      title: 'B waits until A tells it',
      ends: 'the new pair',
      expect: whole,
      story: [
        halfWay,
        {
          when: { kind: 'send', node: 'A', type: 'updated' },
          text: 'Both of A’s calls were answered. Now A tells B, with a message of its own.',
        },
        {
          when: believes,
          text: prose`B reads only now, and both halves are new. That works as long as A does not
            begin the next change while B is reading.`,
        },
      ],
    },
  ],
};

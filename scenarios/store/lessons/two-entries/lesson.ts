/** Torn reads. Two related entries are read while they are being written. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { STORE_IS_LINEARIZABLE } from '../../protocol/claims/words/claim-words.ts';
import {
  MISMATCH_NOTICED,
  READER_GETS_A_PAIR,
  READINGS,
  TORN_PAIR_ACCEPTED,
} from '../../protocol/claims/words/pair-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const always = { 'reader-gets-a-pair': holds, 'store-is-linearizable': holds };
const consistent = { 'torn-pair-accepted': holds, ...always };

const believes: Pattern = { kind: 'fact', node: 'B', type: 'believes' };
const noticesMismatch: Pattern = { kind: 'fact', node: 'B', type: 'noticed' };

function committed(key: string, value: string): Pattern {
  return { kind: 'fact', type: 'committed', data: { key, value } };
}

const halfWay: Beat = {
  when: committed('car', 'roadster'),
  text: 'A’s first `update` makes the car a *roadster*, but the motorbike is still a *tourer*.',
  label: 'A has changed only the car',
};

export const lesson: Lesson = {
  id: 'store/two-entries',
  title: 'Two entries that must match',
  concept: 'Read skew',
  alsoCalled: ['A torn pair', 'torn read', 'read skew', 'seqlock'],
  theme: 'conflicts',
  level: 'intermediate',
  setting: prose`The server is a key-value store in which each call is atomic, but there are no
    locks or transactions. Client A changes a pair of values, \`car\` and \`motorbike\`, and
    client B reads the pair, each starting at a random time.`,
  explanation: prose`Atomic calls do not add up to an atomic change. If a write lands between two
    reads, or the reads land between two writes, the reader sees only half of the change, although
    each value was current when it was read.`,
  reading: {
    title: 'Martin Kleppmann, Hermitage: Testing transaction isolation levels',
    url: 'https://github.com/ept/hermitage/blob/000346ffae2963d257553bc34a67cbbee23c3d0b/README.md',
  },
  fix: {
    variant: 'version-before-and-after',
    text: prose`A now makes a version number odd before its writes and even after them. B reads
      the version before and after the pair, and starts again unless it is even and unchanged.
      Simpler still is to keep both values in one entry.`,
  },
  question: 'Client A changes two related entries. Can client B see only half of the change?',
  source: {
    document: 'wrpme manual, “Concurrency” (2012)',
    where: 'Updating multiple entries at a time, L97–109',
  },
  text: [
    prose`The entries \`car\` and \`motorbike\` are two halves of a pair and must match. Client A
      changes both to *roadster* in two calls, and client B reads both in two calls. Every call is
      atomic, but the change to the pair is not. Between A’s two calls one half is new and the other
      is old, and B may read them at that moment.`,
    prose`A and B can agree on a fix without help from the store. One fix looks right but is wrong:
      A writes a *version* last, and B trusts its two reads if the version is the same before and
      after them. The store can execute A’s three writes and B’s four reads in 35 orders. In 5 of
      these orders the version does not change, yet B reads two halves that do not match.`,
    prose`The other variants show fixes that work. Two of them make B read again, two need extra
      calls from A, and one makes B wait. The manual therefore asks why you would have two entries
      at all.`,
  ],
  footnote: prose`The batches that wrpme added later would not help, because each call in a batch is
    atomic but the batch is not. Transactions, added in version 2.0, would help.`,
  advice: prose`If you always need to update several entries and have them consistent, why have
    several entries?`,
  challenge: prose`Let A write the pair three times. One more fix then fails. Which one, and what
    would A have to wait for?`,
  goal: {
    variant: 'once-told-so',
    by: { rounds: [3, 3] },
    shows: [{ violated: 'torn-pair-accepted' }],
    why: prose`A notified B that one pair was complete and had already started writing the next. A
      would have to wait until B has finished reading.`,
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
      title: 'two separate reads',
      kind: 'buggy',
      rule: prose`A writes the two entries in turn, and B reads them in turn and accepts what it
        gets.`,
      ends: 'silent',
      expect: { ...always, 'torn-pair-accepted': sometimes(13) },
      story: [
        halfWay,
        {
          when: { kind: 'end', node: 'B', type: 'get', data: { value: 'roadster' } },
          unless: committed('motorbike', 'roadster'),
          text: 'B reads the new car, a *roadster*.',
          label: 'B reads the new car',
        },
        {
          when: {
            kind: 'fact',
            type: 'read',
            data: { key: 'motorbike', version: 1 },
            after: committed('car', 'roadster'),
          },
          text: 'B’s read of the motorbike arrives before A’s second `update`, and finds a *tourer*.',
          label: 'B reads the old motorbike',
          looksBeyond: true,
        },
        {
          when: { violated: 'torn-pair-accepted' },
          text: prose`B accepts an old half and a new half as a pair: each reply was correct when it
            was sent, but A never wrote these two values together.`,
          label: 'B accepts a mismatched pair',
        },
        {
          when: { kind: 'fact', type: 'read', data: { key: 'motorbike', version: 1 } },
          unless: committed('car', 'roadster'),
          text: 'Both of B’s reads arrive before A’s first `update`, and find a *tourer*.',
          label: 'B reads both old values',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', type: 'read', data: { key: 'motorbike', version: 2 } },
          text: prose`B’s read of the motorbike arrives after A’s second \`update\`, and finds a
            *roadster*.`,
          label: 'B reads the new motorbike',
        },
      ],
      otherwise: 'In this run B read two matching halves.',
    },
    {
      id: 'until-they-match',
      title: 'validate and retry',
      kind: 'fixed',
      rule: 'A writes the two entries in turn, and B reads both again until they match.',
      ends: 'noticed',
      expect: { ...consistent, 'mismatch-noticed': sometimes(87) },
      story: [
        halfWay,
        {
          when: noticesMismatch,
          text: prose`B knows what a valid pair looks like, so it sees that the two halves do not
            match, and waits before it reads again.`,
          label: 'B sees the mismatch',
        },
        {
          when: { ...believes, after: noticesMismatch },
          text: 'Now the two halves match.',
          label: 'B reads a matching pair',
        },
      ],
      otherwise: 'In this run the two halves matched on the first read.',
    },
    {
      id: 'version-last',
      title: 'a version, written last',
      kind: 'tempting',
      rule: prose`A increments a version after writing both entries, and B accepts a pair if the
        version is the same before and after its reads.`,
      ends: 'silent, but rare',
      expect: { ...always, 'torn-pair-accepted': sometimes(5), 'mismatch-noticed': sometimes(23) },
      story: [
        {
          when: { kind: 'end', node: 'B', type: 'get', data: { value: '0' } },
          text: 'B first reads the version, which is 0.',
          label: 'B reads version 0',
        },
        halfWay,
        {
          when: { violated: 'torn-pair-accepted' },
          text: prose`B trusts what it read because the version was the same before and after, but A
            writes the version last and had not written it yet.`,
          label: 'Same version, torn pair',
          looksBeyond: true,
        },
        {
          when: noticesMismatch,
          text: 'The version has changed, so B discards what it read and reads again.',
          label: 'New version: B reads again',
        },
      ],
      otherwise: prose`In this run B read two matching halves, or saw that the version had
        changed.`,
    },
    {
      id: 'version-before-and-after',
      title: 'seqlock',
      kind: 'fixed',
      rule: prose`A keeps a version odd while it writes, and B accepts a pair only if the version
        is even and the same before and after its reads.`,
      ends: 'noticed',
      expect: consistent,
      story: [
        {
          when: committed('version', '1'),
          text: 'A first makes the version odd, to signal that a write is in progress.',
          label: 'Odd version: A is writing',
        },
        {
          when: noticesMismatch,
          text: prose`The version is odd or has changed, so B discards what it read and starts
            again.`,
          label: 'B discards its read',
        },
        {
          when: committed('version', '2'),
          text: 'The version is even again, which shows that A has finished.',
          label: 'Even version: A is done',
        },
        {
          when: believes,
          text: 'The version was even and unchanged, so A did not write in between.',
          label: 'B accepts a stable pair',
        },
      ],
    },
    {
      id: 'aliases-then-pointer',
      title: 'copy-on-write with a pointer',
      kind: 'fixed',
      rule: prose`A writes the pair to new keys and then switches a pointer to them, and B reads
        the pointer first.`,
      ends: 'the old pair or the new one',
      expect: consistent,
      story: [
        {
          when: committed('car 1', 'roadster'),
          text: prose`A leaves the old entries unchanged and puts the new halves into new entries,
            which B does not read yet.`,
          label: 'A writes to new keys',
          looksBeyond: true,
        },
        {
          when: committed('newest', '1'),
          text: 'A single atomic call makes this pair the newest.',
          label: 'A switches the pointer',
        },
        {
          when: believes,
          text: prose`B read which pair is the newest and then its two halves, which never change,
            so it does not matter when B reads them.`,
          label: 'B reads a matching pair',
        },
      ],
    },
    {
      id: 'one-entry',
      title: 'both values in one entry',
      kind: 'fixed',
      rule: 'Both values are in one entry, which A writes and B reads with one call each.',
      ends: 'the old pair or the new one',
      expect: consistent,
      story: [
        {
          when: { kind: 'fact', type: 'committed' },
          text: 'Both halves are in one entry and change in one call.',
          label: 'A writes both in one call',
        },
        {
          when: believes,
          text: 'B reads both halves in one call, and cannot read only one.',
          label: 'B reads both in one call',
        },
      ],
    },
    {
      id: 'once-told-so',
      title: 'read after a notification',
      kind: 'correct',
      rule: 'A notifies B after writing both entries, and B reads only then.',
      ends: 'the new pair',
      expect: consistent,
      story: [
        halfWay,
        {
          when: { kind: 'send', node: 'A', type: 'updated' },
          text: 'Both of A’s writes were acknowledged, so A now sends B a direct message.',
          label: 'A notifies B',
        },
        {
          when: believes,
          text: prose`B has read only after the notification, so both halves are new, as long as A
            does not start the next change while B is reading.`,
          label: 'B reads the new pair',
        },
      ],
    },
  ],
};

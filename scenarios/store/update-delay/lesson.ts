/** How old is the price you act on? */
import {
  CONFLICT_REFUSED,
  STORE_IS_LINEARIZABLE,
} from '../../../sim-core/protocols/store/claim-words.ts';
import {
  ACTED_ON_AN_OLD_PRICE,
  AGE_AT_USE,
  LOOKS,
} from '../../../sim-core/protocols/store/delay-claim-words.ts';
import { EVERYBODY_HEARS } from '../../../sim-core/protocols/store/reply-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { UNMATCHED_CONTENT } from '../later-manuals.ts';

const always = { 'everybody-is-answered': holds, 'store-is-linearizable': holds } as const;

const looksAt: Beat = {
  when: { kind: 'fact', type: 'read' },
  text: 'The store reads the price for A. From now on A’s price gets older.',
};

const boughtAtAnOldPrice: Beat = {
  when: { violated: 'acted-on-an-old-price' },
  text: prose`A buys at the price that it saw, though B has changed it since. The store says ok:
    \`update\` always succeeds. Neither client is told.`,
};

const STILL_THE_PRICE = 'This time the price had not changed since A read it.';

export const lesson: Lesson = {
  id: 'store/update-delay',
  title: 'How old is that price?',
  alsoCalled: ['stale cache', 'TOCTOU', 'polling'],
  theme: 'conflicts',
  question: 'A has seen 501, and buys. Is 501 still the price?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Things to consider, L121' },
  text: [
    prose`B writes one price after the other into \`offer\`. A reads it every 50 ms, decides at
      some moment, and buys at the price that it knows. The manual says that there is always an
      update delay. Here it can be measured: how *old* is the price when it is used?`,
    prose`Polling five times as often makes the price newer, and more than doubles the number of
      reads. Reading once more just before buying makes it newer still, and takes only one more
      read. But the answer has to reach A, and the order has to reach the store. **So the price
      that you act on is always at least one round trip old.**`,
    prose`\`compare_and_swap\` does not make A faster. It lets the store compare the price at the
      moment of buying, and refuse if it has changed. Automatic trading needs both speed and
      refusals; for a reservation, refusals are enough.`,
  ],
  footnote: UNMATCHED_CONTENT,
  advice: prose`The question is, what delay can your business case tolerate? For example a high
    frequency trading automaton and a reservation system have different requirements.`,
  challenge: prose`Let new prices come much more slowly, within a second each. How often does A
    buy at an old price now? Would your tests find it, and would you still use
    \`compare_and_swap\`?`,
  goal: {
    variant: 'poll',
    by: { gap: [1000, 1000] },
    shows: [{ violated: 'acted-on-an-old-price' }],
    why: prose`A still bought at an old price. That is rare now, and a few runs of a test would
      not find it.`,
  },
  seed: 1,
  parameters: [
    { name: 'gap', title: 'A new price within', unit: 'ms', least: 0, most: 1000, usual: 80 },
  ],
  picture: {
    holds: [
      { name: 'offer', part: 'store', path: ['entries', 'offer', 'content'] },
      { name: 'has seen', part: 'program', path: ['price'] },
    ],
  },
  claims: [ACTED_ON_AN_OLD_PRICE, CONFLICT_REFUSED, EVERYBODY_HEARS, STORE_IS_LINEARIZABLE],
  measures: [AGE_AT_USE, LOOKS],
  pairs: [
    {
      name: 'younger-by-polling-faster',
      sentence: 'A client that polls faster buys at a newer price.',
      measure: 'age-at-use',
      less: 'poll-faster',
      than: 'poll',
      expect: sometimes(27),
    },
    {
      name: 'younger-by-another-look',
      sentence: 'A client that reads once more before buying gets a newer price.',
      measure: 'age-at-use',
      less: 'read-again',
      than: 'poll',
      expect: sometimes(14),
    },
    {
      name: 'fewer-looks',
      sentence: 'Reading once more takes fewer reads than polling faster.',
      measure: 'looks',
      less: 'read-again',
      than: 'poll-faster',
      expect: sometimes(27),
    },
    {
      name: 'no-age-at-all',
      sentence: 'The price that the store itself compares is newer than any answer.',
      measure: 'age-at-use',
      less: 'compare-and-swap',
      than: 'read-again',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'poll',
      title: 'poll',
      ends: 'silent',
      expect: { ...always, 'acted-on-an-old-price': sometimes(46) },
      story: [looksAt, boughtAtAnOldPrice],
      otherwise: STILL_THE_PRICE,
    },
    {
      id: 'poll-faster',
      title: 'poll faster',
      ends: 'silent, less often',
      expect: { ...always, 'acted-on-an-old-price': sometimes(25) },
      story: [
        looksAt,
        {
          when: { kind: 'begin', type: 'get', nth: 3 },
          text: 'A reads again and again, and mostly gets the price that it already knows.',
        },
        boughtAtAnOldPrice,
      ],
      otherwise: STILL_THE_PRICE,
    },
    {
      id: 'read-again',
      title: 'look again before buying',
      ends: 'silent, still less often',
      expect: { ...always, 'acted-on-an-old-price': sometimes(17) },
      story: [
        looksAt,
        {
          when: { kind: 'step', node: 'A', enters: 'checking' },
          text: 'A has decided, and reads the price once more. Then it buys at once.',
        },
        boughtAtAnOldPrice,
      ],
      otherwise: STILL_THE_PRICE,
    },
    {
      id: 'compare-and-swap',
      title: 'compare_and_swap on what it saw',
      ends: 'refused, then right',
      expect: { ...always, 'acted-on-an-old-price': holds, 'conflict-refused': sometimes(54) },
      story: [
        looksAt,
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'fail' },
          text: '`unmatched_content`: that is no longer the price. The answer says what it is now.',
        },
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'ok' },
          text: 'A has bought at the current price.',
        },
      ],
      otherwise: 'This time the price had not changed since A read it, and A was not refused.',
    },
  ],
};

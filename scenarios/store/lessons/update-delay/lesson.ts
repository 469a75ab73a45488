/** Update delay. A price is already old by the time a client acts on it. */
import {
  CONFLICT_REFUSED,
  STORE_IS_LINEARIZABLE,
} from '../../protocol/claims/words/claim-words.ts';
import {
  ACTED_ON_AN_OLD_PRICE,
  AGE_AT_USE,
  LOOKS,
} from '../../protocol/claims/words/delay-claim-words.ts';
import { EVERYBODY_IS_ANSWERED } from '../../protocol/claims/words/reply-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { UNMATCHED_CONTENT } from '../later-manuals.ts';

const always = { 'everybody-is-answered': holds, 'store-is-linearizable': holds } as const;

const priceRead: Beat = {
  when: { kind: 'fact', type: 'read' },
  text: 'The store reads the price for A, and from this moment A’s copy starts to age.',
  label: 'A’s copy starts to age',
};

/** Story steps in which A reads this price, and B then raises it before A's order arrives. */
function priceBeats(price: number): readonly Beat[] {
  const data = { content: `${price}` };
  return [
    {
      when: { kind: 'deliver', node: 'A', type: 'reply', data },
      text: `A reads ${price}, a copy that has been ageing since the store sent the reply.`,
      label: `A reads ${price}`,
    },
    {
      when: {
        kind: 'fact',
        type: 'committed',
        data: { value: `${price + 1}` },
        after: { kind: 'send', peer: 'A', type: 'reply', data },
      },
      unless: { kind: 'deliver', peer: 'A', type: 'update' },
      text: `B raises the price to ${price + 1}, and A is not notified.`,
      label: `B raises the price to ${price + 1}`,
      looksBeyond: true,
    },
  ];
}

const boughtAtAnOldPrice: Beat = {
  when: { violated: 'acted-on-an-old-price' },
  text: prose`A buys at the price that it saw, although B has since changed it, because \`update\`
    always succeeds, and neither client is notified.`,
  label: 'A buys at a stale price',
  looksBeyond: true,
};

const STILL_THE_PRICE = 'In this run the price had not changed since A read it.';

export const lesson: Lesson = {
  id: 'store/update-delay',
  title: 'Buying at an old price',
  concept: 'Stale data',
  alsoCalled: [
    'optimistic concurrency control',
    'stale cache',
    'TOCTOU',
    'polling',
    'How old is that price?',
  ],
  theme: 'conflicts',
  level: 'intermediate',
  setting: prose`The server is a key-value store that holds a price, which client B raises at
    random times. Client A polls the price and, at some point, orders at the last price that it
    saw.`,
  explanation: prose`A value starts to age as soon as the server has read it, and reading more
    often only narrows the window. Optimistic concurrency control accepts that: the write says
    what the client saw, and the server rejects it if that has changed.`,
  reading: {
    title: 'Amazon DynamoDB, Optimistic locking with version number',
    url: 'https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/BestPractices_OptimisticLocking.html',
  },
  fix: {
    variant: 'compare-and-swap',
    text: prose`A now orders with compare-and-swap, so the server checks the price at the moment
      of purchase. A stale order is rejected, and A tries again with the price in the reply.`,
  },
  question: 'Client A reads a price of 501 and places an order. Is the price still 501?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Things to consider, L121' },
  text: [
    prose`Client B writes a series of prices to the entry \`offer\`. Client A polls the entry every
      50 ms, decides at some point to buy, and orders at the last price that it saw. The manual says
      that there is always an update delay. Here you can measure that delay: how *old* is the price
      when A uses it?`,
    prose`Polling five times as often makes the price fresher, and more than doubles the number of
      reads. Reading again just before buying makes it fresher still, and costs only one extra read.
      But the reply has to reach A, and the order has to reach the store. **The price that you act
      on is always at least one round trip old.**`,
    prose`\`compare_and_swap\` does not make A faster. It lets the store check the price at the
      moment of purchase, and reject the order if the price has changed. Automated trading needs
      both speed and this check. For a reservation, the check is enough.`,
  ],
  footnote: UNMATCHED_CONTENT,
  advice: prose`The question is, what delay can your business case tolerate? For example a high
    frequency trading automaton and a reservation system have different requirements.`,
  challenge: prose`Make new prices come much more slowly, up to a second apart. How often does A buy
    at a stale price now? Would your tests find it, and would you still use \`compare_and_swap\`?`,
  goal: {
    variant: 'poll',
    by: { gap: [1000, 1000] },
    shows: [{ violated: 'acted-on-an-old-price' }],
    why: prose`A still bought at a stale price. That is rare now, and a few test runs would not find
      it.`,
  },
  seed: 1,
  parameters: [
    { name: 'gap', title: 'A new price within', unit: 'ms', least: 0, most: 1000, usual: 80 },
  ],
  picture: {
    axis: 'physical',
    holds: [
      { name: 'offer', part: 'store', path: ['entries', 'offer', 'content'] },
      { name: 'has seen', part: 'program', path: ['price'] },
    ],
  },
  claims: [ACTED_ON_AN_OLD_PRICE, CONFLICT_REFUSED, EVERYBODY_IS_ANSWERED, STORE_IS_LINEARIZABLE],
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
      sentence: 'A client that reads again before buying gets a newer price.',
      measure: 'age-at-use',
      less: 'read-again',
      than: 'poll',
      expect: sometimes(14),
    },
    {
      name: 'fewer-looks',
      sentence: 'Reading again takes fewer reads than polling faster.',
      measure: 'looks',
      less: 'read-again',
      than: 'poll-faster',
      expect: sometimes(27),
    },
    {
      name: 'no-age-at-all',
      sentence: 'The price that the store itself compares is newer than any reply.',
      measure: 'age-at-use',
      less: 'compare-and-swap',
      than: 'read-again',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'poll',
      title: 'polling',
      kind: 'buggy',
      rule: prose`A polls every 50 ms and orders with \`update\`, which the server executes
        unconditionally.`,
      ends: 'silent',
      expect: { ...always, 'acted-on-an-old-price': sometimes(46) },
      story: [...[501, 502, 503, 504, 505].flatMap(priceBeats), boughtAtAnOldPrice],
      otherwise: STILL_THE_PRICE,
    },
    {
      id: 'poll-faster',
      title: 'faster polling',
      kind: 'tempting',
      rule: prose`A polls every 10 ms and orders with \`update\`, which the server executes
        unconditionally.`,
      ends: 'silent, less often',
      expect: { ...always, 'acted-on-an-old-price': sometimes(25) },
      story: [
        priceRead,
        {
          when: { kind: 'begin', type: 'get', nth: 3 },
          text: 'A polls repeatedly, and mostly gets the price that it already knows.',
          soFar: 'A polls again, to learn whether the price has changed.',
          label: 'A polls again',
          looksBeyond: true,
        },
        boughtAtAnOldPrice,
      ],
      otherwise: STILL_THE_PRICE,
    },
    {
      id: 'read-again',
      title: 'read again before buying',
      kind: 'tempting',
      rule: prose`A reads the price once more just before it orders with \`update\`, which the
        server executes unconditionally.`,
      ends: 'silent, even less often',
      expect: { ...always, 'acted-on-an-old-price': sometimes(17) },
      story: [
        priceRead,
        {
          when: { kind: 'step', node: 'A', enters: 'checking' },
          text: 'A decides to buy, reads the price again, and then buys immediately.',
          soFar: 'A decides to buy, and first reads the price again.',
          label: 'A reads again before buying',
          looksBeyond: true,
        },
        boughtAtAnOldPrice,
      ],
      otherwise: STILL_THE_PRICE,
    },
    {
      id: 'compare-and-swap',
      title: 'compare-and-swap',
      kind: 'fixed',
      rule: prose`A orders with compare-and-swap, which the server executes only if the price is
        still the one that A saw.`,
      ends: 'rejected, then correct',
      expect: { ...always, 'acted-on-an-old-price': holds, 'conflict-refused': sometimes(54) },
      story: [
        priceRead,
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'fail' },
          text: prose`A’s order is rejected because the price has changed, and the reply has the new
            price.`,
          label: 'Rejected: the price changed',
        },
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'ok' },
          text: 'A has bought at {value}, which was the current price.',
          label: 'A buys at the current price',
        },
      ],
      otherwise: 'In this run the price had not changed since A read it, so A was not rejected.',
    },
  ],
};

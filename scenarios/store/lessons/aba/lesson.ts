/** The ABA problem. compare_and_swap compares values, and an old value can reappear. */
import {
  CONFLICT_REFUSED,
  STORE_IS_LINEARIZABLE,
} from '../../protocol/claims/words/claim-words.ts';
import { EVERYBODY_IS_ANSWERED } from '../../protocol/claims/words/reply-claim-words.ts';
import { FOOLED } from '../../protocol/claims/words/check-then-act-claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { UNMATCHED_CONTENT } from '../later-manuals.ts';

const always = { 'everybody-is-answered': holds, 'store-is-linearizable': holds };

export const lesson: Lesson = {
  id: 'store/aba',
  title: 'Is it the same car?',
  concept: 'ABA problem',
  alsoCalled: ['Look, think, buy', 'The same word, another car'],
  theme: 'conflicts',
  level: 'intermediate',
  setting: prose`The server is a key-value store whose key \`car\` names the car that is for sale.
    Client A wants to buy a roadster, while clients B and C trade cars at random times.`,
  explanation: prose`Compare-and-swap compares values, not histories. If a value changes from A to
    B and back to A, the comparison succeeds, and the client wrongly concludes that nothing has
    happened since its read.`,
  reading: {
    title: 'Boost.Lockfree, Rationale: ABA Prevention',
    url: 'https://www.boost.org/latest/doc/html/lockfree/rationale.html',
  },
  fix: {
    variant: 'versioned',
    text: prose`Every change now increments a version number inside the value, so the same value
      never appears twice. A’s swap compares *roadster 1* with *roadster 3*, and is rejected.`,
  },
  question:
    'Client A read “roadster” from a key, and the key still holds “roadster”. Is the car the same one?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Conflicts resolution, L88' },
  text: [
    prose`Client A reads the entry \`car\` and sees a *roadster*. A thinks for a while, then buys
      with \`compare_and_swap\` so that it only gets the car it saw. Meanwhile B replaces the
      roadster with a *sedan*, and C replaces the sedan with another roadster.`,
    prose`\`compare_and_swap\` only compares values, and the values are equal. It cannot see the
      changes in between: roadster, sedan, roadster. Call these values A, B and A, and you have the
      name *ABA problem*. The problem is harmless for a counter. It matters when the value
      identifies a particular thing, such as a car, a list node, or a shift that a colleague took
      over and gave back.`,
    prose`The fix is to include a version number in the value and increment it on every change. The
      same value then never appears twice.`,
  ],
  footnote: UNMATCHED_CONTENT,
  advice: 'compare_and_swap updates the value if it matches and return the old/unchanged value.',
  challenge:
    'Let A think for up to a second. How often does A now buy a car that it never saw, and why not every time?',
  goal: {
    variant: 'value-only',
    by: { think: [1000, 1000] },
    shows: [{ violated: 'fooled' }],
    why: 'A bought a car that it never saw. That does not happen if the first roadster is still there, or if the second has not arrived yet.',
  },
  seed: 3,
  parameters: [
    { name: 'think', title: 'A thinks for up to', unit: 'ms', least: 0, most: 1000, usual: 40 },
  ],
  picture: { holds: [{ name: 'car', part: 'store', path: ['entries', 'car', 'content'] }] },
  claims: [FOOLED, CONFLICT_REFUSED, EVERYBODY_IS_ANSWERED, STORE_IS_LINEARIZABLE],
  variants: [
    {
      id: 'value-only',
      title: 'compare-and-swap on the value',
      kind: 'buggy',
      rule: prose`A buys with compare-and-swap, which succeeds only if the key holds the same text
        that A read.`,
      ends: 'silent',
      expect: { ...always, fooled: sometimes(16), 'conflict-refused': sometimes(30) },
      story: [
        {
          when: { kind: 'end', node: 'A', type: 'get', data: { value: 'roadster' } },
          text: 'A reads *roadster* and starts thinking.',
          label: 'A reads roadster',
        },
        {
          when: { kind: 'end', node: 'A', type: 'get', data: { value: 'sedan' } },
          text: 'A reads *sedan*, which is not the car it wants.',
          label: 'A reads sedan, does not buy',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: 'sedan' } },
          text: 'B replaces the roadster with a *sedan*.',
          label: 'B swaps in a sedan',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: 'roadster' } },
          text: 'C swaps the sedan for another *roadster*.',
          label: 'C swaps in another roadster',
        },
        {
          when: { violated: 'fooled' },
          text: prose`A’s swap compares *roadster* with *roadster* and succeeds, so A has bought a
            car that it never saw.`,
          label: 'A’s CAS misses both changes',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'A', type: 'compare_and_swap', why: 'ok' },
          unless: { kind: 'fact', type: 'committed', data: { value: 'sedan' } },
          text: 'Nothing has changed since A’s read, so A buys the car that it saw.',
          label: 'A buys the car that it saw',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'A', type: 'compare_and_swap', why: 'fail' },
          text: 'A’s swap finds a *sedan* and is rejected.',
          label: 'A’s CAS is rejected',
        },
      ],
      otherwise: 'In this run A got either the car that it saw or no car.',
    },
    {
      id: 'versioned',
      title: 'version numbers',
      kind: 'fixed',
      rule: prose`A buys with compare-and-swap, and the value includes a version number that grows
        with every trade.`,
      ends: 'rejected',
      expect: { ...always, fooled: holds, 'conflict-refused': sometimes(14) },
      story: [
        {
          when: { kind: 'end', node: 'A', type: 'get', data: { value: 'roadster 1' } },
          text: 'A reads *roadster 1* and starts thinking.',
          label: 'A reads roadster 1',
        },
        ...['sedan 2', 'roadster 3'].map((car) => ({
          when: { kind: 'end', node: 'A', type: 'get', data: { value: car } } as const,
          text: `A reads *${car}*, which is not the car it wants.`,
          label: `A reads ${car}`,
        })),
        {
          when: { kind: 'fact', type: 'committed', data: { value: 'roadster 3' } },
          text: 'The entry holds a roadster again, but it is the third car.',
          label: 'Another roadster, version 3',
        },
        {
          when: { kind: 'end', node: 'A', type: 'compare_and_swap', why: 'fail' },
          text: 'A’s swap is rejected, so A learns that the car that it saw is gone.',
          label: 'A’s CAS detects the change',
        },
        {
          when: { kind: 'end', node: 'A', type: 'compare_and_swap', why: 'ok' },
          text: 'The version matches, so A has bought the car that it saw.',
          label: 'A buys the car that it saw',
        },
      ],
      otherwise: 'The car changed before A read the entry, so A did not try to buy.',
    },
  ],
};

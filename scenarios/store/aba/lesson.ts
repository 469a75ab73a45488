/** compare_and_swap compares contents, and contents may come back. */
import {
  CONFLICT_REFUSED,
  STORE_IS_LINEARIZABLE,
} from '../../../sim-core/protocols/store/claim-words.ts';
import { EVERYBODY_HEARS } from '../../../sim-core/protocols/store/reply-claim-words.ts';
import { FOOLED } from '../../../sim-core/protocols/store/taking-claim-words.ts';
import { holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { UNMATCHED_CONTENT } from '../later-manuals.ts';

const always = { 'everybody-is-answered': holds, 'store-is-linearizable': holds };

export const lesson: Lesson = {
  id: 'store/aba',
  title: 'Look, think, buy',
  alsoCalled: ['The same word, another car', 'ABA problem'],
  theme: 'conflicts',
  question: 'A looked at a roadster, and there is still a roadster. Is it the same one?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Conflicts resolution, L88' },
  text: [
    prose`A looks at the \`car\`: a *roadster*. It thinks about it, and then buys with
      \`compare_and_swap\`, so that it gets only what it has seen. Meanwhile B drives the roadster
      away and leaves a *sedan*, and C swaps the sedan for another roadster.`,
    prose`\`compare_and_swap\` compares contents, and these are equal. It does not see what
      happened in between: a roadster, a sedan, a roadster again. Call these contents A, B and A,
      and you have the name *ABA problem*. It does not matter for a counter. It does matter where
      the content stands for a particular thing: a car, a node of a list, a shift that a colleague
      took over and gave back.`,
    prose`The cure is to put a number into the content that grows with each change. Then the same
      content never comes back.`,
  ],
  footnote: UNMATCHED_CONTENT,
  advice: 'compare_and_swap updates the value if it matches and return the old/unchanged value.',
  challenge: 'Let A think for a whole second. How often is it fooled now, and why not every time?',
  goal: {
    variant: 'value-only',
    by: { think: [1000, 1000] },
    shows: [{ violated: 'fooled' }],
    why: 'A was fooled. It is not if the roadster is still there, or not back yet.',
  },
  seed: 3,
  parameters: [
    { name: 'think', title: 'A thinks for up to', unit: 'ms', least: 0, most: 1000, usual: 40 },
  ],
  picture: { holds: [{ name: 'car', part: 'store', path: ['entries', 'car', 'content'] }] },
  claims: [FOOLED, CONFLICT_REFUSED, EVERYBODY_HEARS, STORE_IS_LINEARIZABLE],
  variants: [
    {
      id: 'value-only',
      title: 'compare the content',
      ends: 'silent',
      expect: { ...always, fooled: sometimes(16), 'conflict-refused': sometimes(30) },
      story: [
        {
          when: { kind: 'end', node: 'A', type: 'get', data: { value: 'roadster' } },
          text: 'A has looked at a *roadster*, and thinks about it.',
        },
        {
          when: { kind: 'end', node: 'A', type: 'get', data: { value: 'sedan' } },
          text: 'A has looked, and found a *sedan*. That is not what it wants.',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: 'sedan' } },
          text: 'B drives the roadster away, and leaves a *sedan*.',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { value: 'roadster' } },
          text: 'C swaps the sedan for another *roadster*.',
        },
        {
          when: { violated: 'fooled' },
          text: prose`A’s swap compares *roadster* with *roadster*, and succeeds. A has bought a
            car that it has never looked at.`,
        },
      ],
      otherwise: 'This time A got the car that it had looked at, or none.',
    },
    {
      id: 'versioned',
      title: 'a number in the content',
      ends: 'refused',
      expect: { ...always, fooled: holds, 'conflict-refused': sometimes(14) },
      story: [
        {
          when: { kind: 'end', node: 'A', type: 'get', data: { value: 'roadster 1' } },
          text: 'A has looked at *roadster 1*, and thinks about it.',
        },
        ...['sedan 2', 'roadster 3'].map((car) => ({
          when: { kind: 'end', node: 'A', type: 'get', data: { value: car } } as const,
          text: `A has looked, and found *${car}*. That is not what it wants.`,
        })),
        {
          when: { kind: 'fact', type: 'committed', data: { value: 'roadster 3' } },
          text: 'A roadster is there again, but it is the third car.',
        },
        {
          when: { kind: 'end', node: 'A', type: 'compare_and_swap', why: 'fail' },
          text: 'Refused: `unmatched_content`. A learns that it is not the car it wanted.',
        },
        {
          when: { kind: 'end', node: 'A', type: 'compare_and_swap', why: 'ok' },
          text: 'The number is the same: A has bought the car that it looked at.',
        },
      ],
      otherwise: 'The car had changed before A looked, and so A did not even ask for it.',
    },
  ],
};

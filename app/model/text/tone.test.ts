/** Tests of verdict tones. */
import { expect, it } from 'vitest';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import { isMarked, annotateVerdicts } from './tone.ts';

const verdict: Verdict = {
  claim: 'conflict-refused',
  kind: 'eventually',
  outcome: 'holds',
  sentence: 'B was refused.',
  witness: [7],
  premises: 1,
};
const lesson = {
  claims: [
    {
      ...verdict,
      name: 'conflict-refused',
      conflict: { is: 'refused', when: 'holds' },
      source: '',
    },
    { ...verdict, name: 'loss-noticed', conflict: { is: 'noticed', when: 'holds' }, source: '' },
  ],
} as const;
const variant = {
  expect: {
    'conflict-refused': { is: 'sometimes', share: { num: 1, of: 2 } },
    'everybody-counts': { is: 'holds' },
  },
} as const;

it('distinguishes a rejected conflict from a claim that holds', () => {
  expect(getTone(verdict)).toBe('refused');
  expect(getTone({ ...verdict, claim: 'everybody-counts' })).toBe('holds');
});

it('raises no alarm if an optional event does not occur', () => {
  expect(getTone({ ...verdict, outcome: 'violated' })).toBe('absent');
  const promised = { ...verdict, claim: 'everybody-counts', outcome: 'violated' } as const;
  expect(getTone(promised)).toBe('violated');
});

it('calls a loss noticed only if there was one', () => {
  expect(getTone({ ...verdict, claim: 'loss-noticed' })).toBe('noticed');
  expect(getTone({ ...verdict, claim: 'loss-noticed', premises: 0 })).toBe('untested');
});

it('sorts by severity and keeps the order of ties', () => {
  const broken = { ...verdict, claim: 'x', kind: 'never', outcome: 'violated' } as const;
  const annotated = annotateVerdicts([verdict, broken, { ...broken, claim: 'y' }], lesson, variant);
  expect(annotated.map(({ claim }) => claim)).toEqual(['x', 'y', 'conflict-refused']);
});

it('marks alarms, conflict outcomes and always claims with a witness', () => {
  const annotated = annotateVerdicts([verdict], lesson, variant)[0]!;
  expect(isMarked(annotated)).toBe(true);
  expect(isMarked({ ...annotated, tone: 'holds' })).toBe(false);
  expect(isMarked({ ...annotated, tone: 'holds', kind: 'always' })).toBe(true);
  expect(isMarked({ ...annotated, tone: 'holds', kind: 'always', witness: [] })).toBe(false);
});

it('adds the guide’s text for a never claim that holds', () => {
  const guide = { didNotHappen: { x: 'No update was lost' } };
  const [first] = annotateVerdicts(
    [{ ...verdict, claim: 'x', kind: 'never' }],
    lesson,
    variant,
    guide,
  );
  expect(first?.didNotHappen).toBe('No update was lost');
});

function getTone(one: Verdict) {
  return annotateVerdicts([one], lesson, variant)[0]?.tone;
}

/** Fair questions: no question repeats, and answering without reading does not pay. */
import { describe, expect, it } from 'vitest';
import { listAskedSpecs } from './testing/stored/outcomes.ts';
import { findQuestion } from '../sim-core/explore/seeds/outcome-rates.ts';
import {
  isCorrectAnswer,
  listCorrectChoices,
  type PosedQuestion,
} from '../sim-core/lesson/question.ts';
import { SCENARIOS } from './all.ts';
import { FAMILIES } from './families.ts';

/** The largest share of lessons in which a blind strategy may be fully right. */
const MAX_BLIND_SHARE = 0.4;

let posed: readonly PosedQuestion[] | undefined;
const getQuestions = () => {
  return (posed ??= SCENARIOS.map((one) => findQuestion(one, listAskedSpecs(one)[0]!)!));
};

it.each(FAMILIES)('$title asks a different question in each lesson', ({ id }) => {
  const asked = getQuestions().filter((_, index) =>
    SCENARIOS[index]!.lesson.id.startsWith(`${id}/`),
  );
  expect(new Set(asked.map(({ text }) => text)).size).toBe(asked.length);
});

describe('a blind strategy is fully right in at most 40% of the lessons', () => {
  const score = (pick: (question: PosedQuestion) => readonly number[]) => {
    return (
      getQuestions().filter((one) => isCorrectAnswer(one, pick(one))).length / SCENARIOS.length
    );
  };

  it('fixed positions, with one position for predictions and any set for the others', () => {
    const scores = [0, 1, 2, 3, 4].flatMap((position) => {
      return Array.from({ length: 32 }, (_, set) => {
        return score(({ order, possibilities }) => {
          return order.filter((_choice, at) => (possibilities ? (set >> at) & 1 : at === position));
        });
      });
    });
    expect(Math.max(...scores)).toBeLessThanOrEqual(MAX_BLIND_SHARE);
  });

  it('the last choice, and all but the last', () => {
    const share = score(({ order, possibilities }) => {
      return possibilities ? order.slice(0, -1) : order.slice(-1);
    });
    expect(share).toBeLessThanOrEqual(MAX_BLIND_SHARE);
  });

  it('only the disaster, even if it were the answer whenever one choice is right', () => {
    const share = score((question) => listCorrectChoices(question).slice(0, 1));
    expect(share).toBeLessThanOrEqual(MAX_BLIND_SHARE);
  });

  it('ticking everything', () => {
    expect(score(({ order }) => order)).toBeLessThanOrEqual(MAX_BLIND_SHARE);
  });

  it('the longest choice, or all but the shortest', () => {
    const share = score(({ order, choices, possibilities }) => {
      const byLength = order.toSorted((a, b) => choices[b]!.text.length - choices[a]!.text.length);
      return byLength.slice(0, possibilities ? -1 : 1);
    });
    expect(share).toBeLessThanOrEqual(MAX_BLIND_SHARE);
  });
});

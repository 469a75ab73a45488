/** The two forms of a question, and how answers to each are read and marked. */
import { describe, expect, it } from 'vitest';
import { findQuestion } from '../sim-core/explore/seeds/outcome-rates.ts';
import { createLessonMarker } from '../sim-core/teaching/mark.ts';
import { readAnswers } from '../sim-core/teaching/read-answers.ts';
import { writeAnswers } from '../sim-core/teaching/submission.ts';
import { SCENARIOS } from './store/scenarios.ts';

const counter = SCENARIOS.find(({ lesson }) => lesson.id === 'store/counter')!;
/** With this seed the counter ends at 11, which is choice 1. Choice 0 is 12, and choice 2 is 10. */
const RUN = { variant: 'get-and-update', seed: 7, parameters: {} };
const ANSWER = { ...RUN, lesson: 'store/counter', sure: 'sure' } as const;

function pose(change: object = {}, scenario = counter) {
  return findQuestion(scenario, {
    ...RUN,
    scenario: 'store/counter',
    interventions: [],
    ...change,
  })!;
}

/** Replaces the stored outcomes of one variant. */
function withSample(variant: string, seeds: (number | null)[]) {
  const sampled = { [variant]: { runs: 200, seeds } };
  return { ...counter, question: { ...counter.question!, sampled } };
}

describe('a question', () => {
  it('asks what can happen if the seed decides, with evidence for each choice', () => {
    const { text, possibilities } = pose();
    expect(text).toMatch(/\. Which of these can happen\?$/);
    expect(possibilities?.slice(0, 3)).toMatchObject([
      { isPossible: true, seed: 2 },
      { isPossible: true, seed: 7 },
      { isPossible: false, coverage: { on: 'seeds', seeds: 1000 } },
    ]);
  });

  it.each([
    ['in a variant with one outcome', { variant: 'compare-and-swap' }],
    ['with parameters that were not sampled', { parameters: { think: 500 } }],
  ])('asks for a prediction %s', (_, change) => {
    expect(pose(change)).toMatchObject({ possibilities: null });
    expect(pose(change).text).toMatch(/\. What happens in this run\?$/);
  });

  it('uses the sample if a parameter is set to its default', () => {
    expect(pose({ parameters: { think: 60 } }).possibilities).toEqual(pose().possibilities);
  });

  it('counts its own run’s outcome as possible, even if the sample missed it', () => {
    const { possibilities } = pose({}, withSample('get-and-update', [2, null, 9]));
    expect(possibilities?.[1]).toEqual({ isPossible: true, seed: 7 });
  });

  it('cites model checking for an outcome that would violate a model-checked claim', () => {
    const variant = 'compare-and-swap';
    const { possibilities } = pose({ variant }, withSample(variant, [7, null, 9]));
    expect(possibilities?.[1]).toMatchObject({ coverage: { on: 'all states', states: 68 } });
  });
});

describe('an answer', () => {
  const mark = (choices: object) =>
    createLessonMarker()(counter, { ...ANSWER, ...choices } as never);

  it.each([
    [{ possible: [0, 1] }, 'right'],
    [{ possible: [1, 0, 1] }, 'right'],
    [{ possible: [1] }, 'wrong'],
    [{ possible: [0, 1, 2] }, 'wrong'],
    [{ choice: 1 }, 'right'],
    [{ choice: 0 }, 'wrong'],
  ])('%o is %s', (choices, expected) => {
    expect(mark(choices).value?.mark).toBe(expected);
  });

  it('is reported with the question that it answers', () => {
    expect(mark({ choice: 0 }).value).toMatchObject({
      ask: expect.stringMatching(/What happens in this run\?$/),
      right: 'The counter ends at *11*',
    });
    expect(mark({ possible: [2] }).value).toMatchObject({
      said: 'The counter ends at *10*',
      right: 'The counter ends at *12*; The counter ends at *11*',
    });
    expect(mark({ possible: [1, 2] }).value.slips).toEqual({
      missed: ['The counter ends at *12*'],
      extra: ['The counter ends at *10*'],
    });
  });

  it('is rejected if it does not fit the question', () => {
    expect(mark({ possible: [0, 11] }).ok).toBe(false);
    expect(mark({ possible: [0], variant: 'compare-and-swap' }).ok).toBe(false);
  });

  const read = (choices: object) => {
    return readAnswers(writeAnswers({ answers: [{ ...ANSWER, ...choices } as never] }));
  };

  it('keeps its ticked outcomes in a file', () => {
    expect(read({ possible: [0, 1] }).value).toMatchObject({
      handed: { answers: [{ ...ANSWER, possible: [0, 1] }] },
      notices: [],
    });
  });

  it.each([
    [{}, /either a “choice” or a list/],
    [{ choice: 1, possible: [1] }, /either a “choice” or a list/],
    [{ possible: [] }, /a list of 1 to 12 choices/],
    [{ possible: 1 }, /a list of 1 to 12 choices/],
    [{ possible: [-1] }, /A possible outcome/],
  ])('%o is an error in a file', (choices, message) => {
    expect(read(choices).error).toMatch(message);
  });
});

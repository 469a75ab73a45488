/** Tests of the challenge list and of the error messages for invalid attempts. */
import { expect, it } from 'vitest';
import { CHALLENGES } from './all.ts';
import { loadAllChallenges, gradeSubmission } from './load.ts';

const START = '#/store/last-seat?variant=look-think-update&seed=1';
const submitLink = (link) => gradeSubmission({ challenge: 'make/lost-booking', link });

it('lists each challenge once, as plain data, with its kind as the id prefix', () => {
  const ids = CHALLENGES.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(CHALLENGES.map(({ id }) => id.split('/')[0])).toEqual(CHALLENGES.map(({ kind }) => kind));
  expect(JSON.parse(JSON.stringify(CHALLENGES))).toEqual(CHALLENGES);
});

it('loads the grader of every challenge', async () => {
  const cards = (await loadAllChallenges()).map(({ card }) => card);
  expect(cards).toEqual(CHALLENGES);
});

it('rejects an invalid attempt with an error message', async () => {
  const getError = async (attempt) => (await gradeSubmission(attempt)).error;
  expect(await getError(null)).toMatch(/^An attempt needs a “challenge”/);
  expect(await getError({ challenge: 'make/lost-booking' })).toMatch(/^An attempt needs/);
  expect(await getError({ challenge: 'make/lost-bookings', link: START })).toBe(
    'Unknown challenge “make/lost-bookings”. Did you mean make/lost-booking, ' +
      'make/kill-to-save or make/ok-and-gone?',
  );
  expect(await getError({ challenge: 'make/lost-booking', tiles: [] })).toBe(
    'The lost booking: this challenge is solved by editing a run, so submit the run’s link.',
  );
  const slow = (guesses) => getError({ challenge: 'predict/slow-people', guesses });
  expect(await slow({ counter: 1 })).toBe('Slow people: “seat” is missing.');
  expect(await slow({ counter: 1, seat: 101 })).toBe(
    'Slow people: a guess should be a whole number from 0 to 100 of 100 runs.',
  );
  expect(await slow({ counter: 1, seat: 1, toString: 1 })).toBe(
    'Slow people: unknown field “toString”. Did you mean counter or seat?',
  );
});

it('gives a bonus point if no hint was used', async () => {
  const solution = { challenge: 'predict/one-more-server', guesses: { four: 'no', six: 'no' } };
  const points = async (more) => (await gradeSubmission({ ...solution, ...more })).value.points;
  expect([await points({}), await points({ hints: 0 }), await points({ hints: 1 })]).toEqual([
    6, 6, 5,
  ]);
  expect(await gradeSubmission({ ...solution, hints: -1 })).toMatchObject({ ok: false });
});

it('accepts only runs with the challenge’s lesson, variant, seed and parameters', async () => {
  expect((await submitLink(`${START}&at=3&tab=story`)).value.solved).toBe(false);
  expect((await submitLink('#/store/counter')).error).toMatch(/^Unknown lesson “store\/counter”/);
  expect((await submitLink(START.replace('seed=1', 'seed=2'))).error).toBe(
    'The lost booking: your run has seed 2, not 1.',
  );
  expect((await submitLink(`${START}&think=1000`)).error).toBe(
    'The lost booking: your run has a different value for “think”.',
  );
  expect((await submitLink(START.replace('look-think-update', 'put-per-seat'))).error).toBe(
    'The lost booking: your run uses a different variant.',
  );
});

it('accepts only the tools that the challenge allows', async () => {
  // A is paused at 20 ms, and resumes at 300 ms.
  const { writeLink } = await import('../../sim-core/spec/link.ts');
  const fault = (at, type) => ({ do: 'fault', at, fault: { type, node: 'A' } });
  const interventions = [fault(20_000, 'pause'), fault(300_000, 'resume')];
  const spec = {
    scenario: 'store/last-seat',
    variant: 'look-think-update',
    seed: 1,
    parameters: {},
    interventions,
  };
  expect((await submitLink(writeLink({ spec, view: {} }))).error).toBe(
    '“A is paused at 20 ms” is not allowed here. You can drop a message.',
  );
});

/** Tests of the challenge list and of the error messages for invalid attempts. */
import { expect, it } from 'vitest';
import { CHALLENGES } from './all.ts';
import { everyChallenge, gradeAnything } from './load.ts';

const START = '#/store/last-seat?variant=look-think-update&seed=1';
const handed = (link) => gradeAnything({ challenge: 'make/lost-booking', link });

it('lists each challenge once, as plain data, with its kind as the id prefix', () => {
  const ids = CHALLENGES.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(CHALLENGES.map(({ id }) => id.split('/')[0])).toEqual(CHALLENGES.map(({ kind }) => kind));
  expect(JSON.parse(JSON.stringify(CHALLENGES))).toEqual(CHALLENGES);
});

it('loads the grader of every challenge', async () => {
  const cards = (await everyChallenge()).map(({ card }) => card);
  expect(cards).toEqual(CHALLENGES);
});

it('rejects an invalid attempt with an error message', async () => {
  const told = async (attempt) => (await gradeAnything(attempt)).error;
  expect(await told(null)).toMatch(/^An attempt needs a “challenge”/);
  expect(await told({ challenge: 'make/lost-booking' })).toMatch(/^An attempt needs/);
  expect(await told({ challenge: 'make/lost-bookings', link: START })).toBe(
    'Unknown challenge “make/lost-bookings”. Did you mean make/lost-booking, ' +
      'make/kill-to-save or make/ok-and-gone?',
  );
  expect(await told({ challenge: 'make/lost-booking', tiles: [] })).toBe(
    'The lost booking: this challenge is solved by editing a run, so submit the run’s link.',
  );
  const slow = (guesses) => told({ challenge: 'predict/slow-people', guesses });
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
  const points = async (more) => (await gradeAnything({ ...solution, ...more })).value.points;
  expect([await points({}), await points({ hints: 0 }), await points({ hints: 1 })]).toEqual([
    6, 6, 5,
  ]);
  expect(await gradeAnything({ ...solution, hints: -1 })).toMatchObject({ ok: false });
});

it('accepts only runs with the challenge’s lesson, variant, seed and parameters', async () => {
  expect((await handed(`${START}&at=3&tab=story`)).value.solved).toBe(false);
  expect((await handed('#/store/counter')).error).toMatch(/^Unknown lesson “store\/counter”/);
  expect((await handed(START.replace('seed=1', 'seed=2'))).error).toBe(
    'The lost booking: your run has seed 2, not 1.',
  );
  expect((await handed(`${START}&think=1000`)).error).toBe(
    'The lost booking: your run has a different value for “think”.',
  );
  expect((await handed(START.replace('look-think-update', 'put-per-seat'))).error).toBe(
    'The lost booking: your run uses a different variant.',
  );
});

it('accepts only the tools that the challenge allows', async () => {
  // A is paused at 20 ms, and resumes at 300 ms.
  const { writeLink } = await import('../../sim-core/run/link.ts');
  const fault = (at, type) => ({ do: 'fault', at, fault: { type, node: 'A' } });
  const interventions = [fault(20_000, 'pause'), fault(300_000, 'resume')];
  const spec = {
    scenario: 'store/last-seat',
    variant: 'look-think-update',
    seed: 1,
    parameters: {},
    interventions,
  };
  expect((await handed(writeLink({ spec, view: {} }))).error).toBe(
    '“A is paused at 20 ms” is not allowed here. You can drop a message.',
  );
});

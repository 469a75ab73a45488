/** What every live system must declare. */
import { describe, expect, test } from 'vitest';
import { toBugVariant } from '../../../sim-core/lesson/live.ts';
import { CATALOGUE } from '../../catalogue.ts';
import { SCENARIOS } from '../../live-scenarios.ts';
import { startLive } from './testing/play.ts';
import { Session } from './testing/session.ts';

describe.each(SCENARIOS)('$lesson.id', (scenario) => {
  const { lesson, family } = scenario;
  const {
    bugs = [],
    features = [],
    suggestions = [],
  } = scenario.build('correct', {}, {}).live ?? {};

  test('has at least three suggestions, whose lines are all accepted', () => {
    expect(suggestions.length).toBeGreaterThanOrEqual(3);
    for (const suggestion of suggestions)
      expect(() => Session.follow(scenario, suggestion)).not.toThrow();
  });

  test('each bug names a lesson, and each set of bugs is a variant that a link can name', () => {
    expect(CATALOGUE.map(({ id }) => id)).toEqual(
      expect.arrayContaining([...bugs, ...features].map((one) => one.lesson)),
    );
    const ids = lesson.variants.map(({ id }) => id);
    expect(new Set(ids).size).toBe(1 << bugs.length);
    for (const { id } of bugs) expect(id).toMatch(/^[a-z]+(-[a-z]+)*$/);
    const variant = toBugVariant(bugs.map(({ id }) => id));
    expect(startLive(scenario, { variant }).spec.variant).toBe(ids.at(-1));
  });

  test('every claim has wording, and every expectation has a claim', () => {
    const { claims = {}, happened = {}, didNotHappen = {} } = family?.guide ?? {};
    const unworded = lesson.claims.filter(({ name, kind }) => {
      return kind === 'never' ? !(happened[name] && didNotHappen[name]) : !claims[name];
    });
    expect(unworded.map(({ name }) => name)).toEqual([]);
    const expected = lesson.variants.flatMap((variant) => Object.keys(variant.expect));
    expect(lesson.claims.map(({ name }) => name)).toEqual(expect.arrayContaining(expected));
  });

  test('every size starts without a violation', () => {
    const [{ least, most }] = lesson.parameters;
    for (let size = least; size <= most; size++)
      expect(new Session(scenario, { parameters: { size } }).listViolated()).toEqual([]);
  });
});

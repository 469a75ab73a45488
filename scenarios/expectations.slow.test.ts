/** Checks that apply to all lessons. Each family tests its own expectations in `<family>/`. */
import { describe, expect, it } from 'vitest';
import { writeLink } from '../sim-core/spec/link.ts';
import { parseLink } from '../sim-core/spec/schema.ts';
import { run } from '../sim-core/run/run.ts';
import { watchStory } from '../sim-core/lesson/story.ts';
import { SCENARIOS } from './all.ts';
import { CATALOGUE } from './catalogue.ts';

describe('the catalogue', () => {
  it('lists the lessons of all scenarios in the same order', () => {
    expect(SCENARIOS.map(({ lesson }) => lesson)).toEqual(CATALOGUE);
  });

  it('gives every variant a liveness claim, so that none passes vacuously', () => {
    const idle = CATALOGUE.flatMap(({ id: lesson, claims, variants }) => {
      const eventual = claims.filter(({ kind }) => kind === 'eventually');
      return variants
        .filter(
          ({ expect: expected }) => !eventual.some(({ name }) => expected[name]?.is === 'holds'),
        )
        .map(({ id }) => `${lesson}, ${id}`);
    });
    expect(idle).toEqual([]);
  });
});

it('every parameter survives a round trip through a link', () => {
  for (const { id, variants, parameters } of CATALOGUE) {
    const values = Object.fromEntries(parameters.map((one) => [one.name, sampleValues(one)[0]!]));
    const spec = {
      scenario: id,
      variant: variants[0]?.id ?? '',
      parameters: values,
      seed: 1,
      interventions: [],
    };
    const parsed = parseLink(writeLink({ spec, view: {} }));
    expect(parsed.ok && parsed.value.spec.parameters).toEqual(values);
  }
});

it('every parameter value runs, and every violation has a witness', () => {
  for (const scenario of SCENARIOS) {
    const { id, variants, parameters } = scenario.lesson;
    for (const parameter of parameters) {
      for (const value of sampleValues(parameter)) {
        for (const variant of variants) {
          const parameters = { [parameter.name]: value };
          const spec = { scenario: id, variant: variant.id, parameters };
          const { events, verdicts } = run(scenario, { ...spec, seed: 5, interventions: [] });
          expect(events).toBeGreaterThan(0);
          const unfounded = verdicts.filter(({ outcome, premises, witness }) => {
            return outcome === 'violated' && (premises === 0 || witness.length === 0);
          });
          expect(unfounded, `${id}, ${variant.id}, ${parameter.name} ${value}`).toEqual([]);
        }
      }
    }
  }
});

/** Returns values that a user might give a parameter, including invalid text. */
function sampleValues(parameter: Parameter): readonly (number | string)[] {
  if (parameter.unit === 'text') return ['7', '', ' (a:b, 60%'.slice(0, parameter.most)];
  const { least, most } = parameter;
  // Include an odd number, which cannot be halved exactly.
  return [least, most, Math.min(most, least + 17)];
}

describe('a story', () => {
  it('refers only to violations of claims that its variant checks', () => {
    for (const { variants } of CATALOGUE) {
      for (const { id, expect: expected, story } of variants) {
        const named = story.flatMap(({ when }) => ('violated' in when ? [when.violated] : []));
        expect(Object.keys(expected), id).toEqual(expect.arrayContaining(named));
      }
    }
  });

  it('reports a silent overwrite in exactly the runs that have one', () => {
    const scenario = SCENARIOS[0]!;
    for (const { id, story } of scenario.lesson.variants) {
      const surprises = story.filter(({ text }) => text.includes('no reply ever said'));
      for (let seed = 1; seed <= 60; seed++) {
        const story = watchStory(surprises);
        const { verdicts } = run(
          scenario,
          { scenario: scenario.lesson.id, variant: id, parameters: {}, seed, interventions: [] },
          { recorder: { event: story.see } },
        );
        const isReported = story.found(verdicts).some((event) => event >= 0);
        const silent = verdicts.find(({ claim }) => claim === 'silent-conflict');
        expect(isReported, `${id}, seed ${seed}`).toBe(silent?.outcome === 'violated');
      }
    }
  });
});

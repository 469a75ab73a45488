/** What all lessons have in common. Their promises are held family by family: `<family>/`. */
import { describe, expect, it } from 'vitest';
import { parseLink, writeLink } from '../sim-core/run/link.ts';
import { run } from '../sim-core/run/run.ts';
import { watchStory } from '../sim-core/run/story.ts';
import { SCENARIOS } from './all.ts';
import { CATALOGUE } from './catalogue.ts';

describe('the catalogue', () => {
  it('has the lessons of all scenarios, in one order', () => {
    expect(SCENARIOS.map(({ lesson }) => lesson)).toEqual(CATALOGUE);
  });

  it('gives every variant an *eventually* that holds: none may pass as nothing happened', () => {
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

it('has parameters that a link can say', () => {
  for (const { id, variants, parameters } of CATALOGUE) {
    const turned = Object.fromEntries(parameters.map((one) => [one.name, turnsOf(one)[0]!]));
    const spec = {
      scenario: id,
      variant: variants[0]?.id ?? '',
      parameters: turned,
      seed: 1,
      interventions: [],
    };
    const said = parseLink(writeLink({ spec, view: {} }));
    expect(said.ok && said.value.spec.parameters).toEqual(turned);
  }
});

it('runs whatever a parameter is turned to, and breaks a claim only by what happened', () => {
  for (const scenario of SCENARIOS) {
    const { id, variants, parameters } = scenario.lesson;
    for (const parameter of parameters) {
      for (const value of turnsOf(parameter)) {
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

/** What a visitor may well set a parameter to, wrong texts included. */
function turnsOf(parameter: Parameter): readonly (number | string)[] {
  if (parameter.unit === 'text') return ['7', '', ' (a:b, 60%'.slice(0, parameter.most)];
  const { least, most } = parameter;
  // An odd one, too: not every number can be halved.
  return [least, most, Math.min(most, least + 17)];
}

describe('a story', () => {
  it('tells of the violation of claims that its variant is asked', () => {
    for (const { variants } of CATALOGUE) {
      for (const { id, expect: asked, story } of variants) {
        const named = story.flatMap(({ when }) => ('violated' in when ? [when.violated] : []));
        expect(Object.keys(asked), id).toEqual(expect.arrayContaining(named));
      }
    }
  });

  it('tells of a wronged client in the runs in which one was wronged, and in no others', () => {
    const scenario = SCENARIOS[0]!;
    for (const { id, story } of scenario.lesson.variants) {
      const surprises = story.filter(({ text }) => text.includes('no answer ever said'));
      for (let seed = 1; seed <= 60; seed++) {
        const story = watchStory(surprises);
        const { verdicts } = run(
          scenario,
          { scenario: scenario.lesson.id, variant: id, parameters: {}, seed, interventions: [] },
          { recorder: { event: story.see } },
        );
        const told = story.found(verdicts).some((event) => event >= 0);
        const silent = verdicts.find(({ claim }) => claim === 'silent-conflict');
        expect(told, `${id}, seed ${seed}`).toBe(silent?.outcome === 'violated');
      }
    }
  });
});

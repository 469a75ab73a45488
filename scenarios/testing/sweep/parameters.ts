/** A lesson's parameters, at the ends of their ranges. */
import { expect, it } from 'vitest';
import type { Parameter } from '../../../sim-core/lesson/lesson.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { run } from '../../../sim-core/run/run.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import { chooseShare, isDeep } from '../../../sim-core/testing/depth.ts';

export function checkParameters(scenario: Scenario): void {
  const { id, variants, parameters } = scenario.lesson;

  it('parameters: survive a round trip through a link', () => {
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
  });

  it('parameters: every value runs, and every violation has a witness', () => {
    const tried = isDeep(id) ? variants : chooseShare(id, variants);
    for (const parameter of parameters) {
      for (const value of sampleValues(parameter)) {
        for (const variant of tried) {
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
  });
}

/** Returns values that a user might give a parameter, including invalid text. */
function sampleValues(parameter: Parameter): readonly (number | string)[] {
  if (parameter.unit === 'text') return ['7', '', ' (a:b, 60%'.slice(0, parameter.most)];
  const { least, most } = parameter;
  // Include an odd number, which cannot be halved exactly.
  return [least, most, Math.min(most, least + 17)];
}

/** The options of `open` that choose the run. They add to a link, and never override it. */
import { isDeepStrictEqual } from 'node:util';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import { findVariantId } from '../../../sim-core/lesson/protocol-names.ts';
import { resolveSpec } from '../../../sim-core/lesson/resolve.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { ParsedLink } from '../../../sim-core/spec/link.ts';
import { parseInterventions } from '../../../sim-core/spec/schema.ts';
import type { PartialSpec, RunSpec } from '../../../sim-core/spec/spec.ts';
import { toLink } from '../../convert.ts';
import { InputError, unwrap } from '../../input-error.ts';
import { parseTime } from './arguments.ts';
import { listChoices } from './names.ts';
import type { OpenOptions } from './scenario-types.ts';

export function addOptions(link: ParsedLink, options: OpenOptions, scenario: Scenario): ParsedLink {
  const { parameters, interventions, ...fields } = parseOptions(options, scenario);
  const edits = [...link.spec.interventions, ...interventions];
  const hasFaults = !edits.some((one) => one.do === 'noFaults');
  if (options.faults === true && !hasFaults) throw createConflict('faults', false, true);
  if (options.faults === false && hasFaults) edits.unshift({ do: 'noFaults' });
  const spec = {
    ...merge(link.spec, fields),
    parameters: merge(link.spec.parameters, parameters),
    interventions: unwrap(parseInterventions(edits)),
  };
  const resolved = resolve(spec, scenario);
  if (link.fingerprint === undefined || isDeepStrictEqual(resolved, resolve(link.spec, scenario)))
    return { ...link, spec };
  throw new InputError(
    'The link has the fingerprint of one run, and the options choose another. ' +
      'Remove “fp” from the link, or remove the options.',
  );
}

function parseOptions(options: OpenOptions, scenario: Scenario): PartialSpec {
  const { seed, parameters, interventions, open } = options;
  const ends = options.ends === undefined ? undefined : parseTime(options.ends);
  const variant = options.variant && findVariantId(scenario, options.variant);
  const { id, variants } = scenario.lesson;
  // The schema would refuse a misspelt title for its spaces, and name no choices.
  if (typeof variant === 'string' && variants.every((one) => one.id !== variant))
    resolve({ scenario: id, variant, parameters: {}, interventions: [] }, scenario);
  return toLink({ scenario: id, variant, seed, parameters, interventions, ends, open }).spec;
}

function resolve(spec: PartialSpec, { lesson }: Scenario): RunSpec {
  const resolved = resolveSpec(spec, lesson);
  if (resolved.ok) return resolved.value;
  const variants = lesson.variants.map(({ id }) => id);
  const parameters = lesson.parameters.map(({ name }) => name);
  if (spec.variant !== undefined && !variants.includes(spec.variant))
    throw new InputError(resolved.error + listChoices(variants));
  const areKnown = Object.keys(spec.parameters).every((name) => parameters.includes(name));
  throw new InputError(resolved.error + (areKnown ? '' : listChoices(parameters)));
}

function merge<Fields extends object>(ofLink: Fields, ofOptions: Partial<Fields>): Fields {
  const known = new Map(Object.entries(ofLink));
  for (const [name, value] of Object.entries(ofOptions))
    if (known.has(name) && known.get(name) !== value)
      throw createConflict(name, known.get(name), value);
  return { ...ofLink, ...ofOptions };
}

function createConflict(name: string, ofLink: unknown, ofOptions: unknown): InputError {
  return new InputError(
    `The link or spec sets “${name}” to ${quoted(ofLink)}, but the options set it to ` +
      `${quoted(ofOptions)}. Set it in one place.`,
  );
}

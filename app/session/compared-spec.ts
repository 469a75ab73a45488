/** The compared run, as its differences from the active run. A new seed or edit applies to both. */
import type { ComparedRun } from '../../sim-core/spec/link.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';

/** The fields in which the compared run differs from the active run. */
export type ComparedSpec = Pick<ComparedRun, 'variant' | 'seed' | 'interventions'>;

export function resolveComparedSpec(spec: RunSpec, compared: ComparedSpec): RunSpec {
  return { ...spec, ...compared };
}

/**
 * Returns the fields in which `other` differs from `spec`. Always includes the variant, so that the
 * result is never empty.
 */
export function diffSpecs(spec: RunSpec, other: RunSpec): ComparedSpec {
  const { variant, seed, interventions } = other;
  const sameEdits = JSON.stringify(interventions) === JSON.stringify(spec.interventions);
  return {
    variant,
    ...(seed === spec.seed ? {} : { seed }),
    ...(sameEdits ? {} : { interventions }),
  };
}

/**
 * Returns the compared spec after the active run changes. If the new active run is the compared
 * run, the two runs swap.
 */
export function nextComparedSpec(
  spec: RunSpec,
  compared: ComparedSpec,
  previous: RunSpec,
): ComparedSpec {
  const other = resolveComparedSpec(spec, compared);
  const isSame = other.variant === spec.variant && other.seed === spec.seed;
  return isSame && compared.interventions === undefined ? diffSpecs(spec, previous) : compared;
}

/** Extracts the compared run's spec from a link, without its view state. */
export function toComparedSpec({ variant, seed, interventions }: ComparedRun): ComparedSpec {
  return {
    ...(variant === undefined ? {} : { variant }),
    ...(seed === undefined ? {} : { seed }),
    ...(interventions === undefined ? {} : { interventions }),
  };
}

/** The model checker's fields in a link: the variant, the limits, and the search that was run. */
import { DEFAULT_CHECK_STATES } from '../../../../sim-core/lesson/coverage.ts';
import type { ModelSummary, SearchOptions } from '../../../../sim-core/reports/search.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import type { SearchRequest } from '../counterexample/use-search.ts';
import { MAX_WORK, oneOf, STEP_FIELD, wholeNumber } from '../link/fields.ts';
import type { Field, FieldValues } from '../link/fields.ts';
import { getLimits, TIMEOUTS, toSearchOptions, toTimerKey } from './limits.ts';
import { SEEDS } from './use-tallies.ts';

export type CheckFields = {
  readonly variant: Field<string>;
  readonly symmetry: Field<'on' | 'off'>;
  readonly run: Field<'states' | 'swarm' | 'guided' | 'seeds'>;
  /** Marks a search from an earlier release, whose default budgets did not grow. */
  readonly budgets: Field<'fixed'>;
  /** The effort of the guided search. */
  readonly effort: Field<number>;
  /** The number of expanded states, of searches or of seeds, after which the user stopped. */
  readonly stop: Field<number>;
  /** The claim whose counterexample is shown. */
  readonly show: Field<string>;
  /** The step of that counterexample whose frame is shown. */
  readonly step: Field<number>;
  readonly [limit: string]: Field<number | string>;
};

export type CheckValues = FieldValues<CheckFields>;

/** The changes that remove a search from the link, and keep its limits. */
export const NO_SEARCH = {
  run: null,
  budgets: null,
  effort: null,
  stop: null,
  show: null,
  step: null,
} as const;

export const MAX_PAGE_EFFORT = 1024;

export function listCheckFields(
  configuration: ModelSummary,
  variants: readonly string[],
  isSampling: boolean,
): CheckFields {
  const limits = getLimits(configuration).map(({ name, min, max, empty }) => {
    return [name, wholeNumber(min, max, empty !== null)] as const;
  });
  return {
    ...Object.fromEntries(limits),
    variant: oneOf(...variants),
    symmetry: oneOf('on', 'off'),
    run: oneOf('states', 'swarm', 'guided', 'seeds'),
    budgets: oneOf('fixed'),
    effort: wholeNumber(1, MAX_PAGE_EFFORT),
    stop: wholeNumber(1, isSampling ? SEEDS : MAX_WORK),
    show: oneOf(...configuration.claims.map(({ name }) => name)),
    step: STEP_FIELD,
  };
}

/** In a user's protocol, the default budgets grow, but not those that the link sets. */
export function readSearchRequest(
  spec: RunSpec,
  configuration: ModelSummary,
  values: CheckValues,
): SearchRequest<'explore'> {
  const fixed = getLimits(configuration)
    .filter(({ name }) => values[name] !== undefined)
    .map(({ name }) => (name.startsWith(TIMEOUTS) ? toTimerKey(name) : name));
  const canGrow = spec.code !== undefined && values.budgets !== 'fixed';
  return {
    job: 'explore',
    spec,
    options: readSearchOptions(configuration, values),
    ...(canGrow && { growth: { states: DEFAULT_CHECK_STATES, fixed } }),
    ...(values.stop && { until: values.stop }),
  };
}

/** A limit that the link does not set has its default value. */
export function readSearchOptions(configuration: ModelSummary, values: CheckValues): SearchOptions {
  const limits = getLimits(configuration).map(({ name, initial }) => {
    return [name, Number(values[name] ?? initial)] as const;
  });
  return toSearchOptions(new Map(limits), values.symmetry !== 'off');
}

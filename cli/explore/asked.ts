/** Argument parsing for `lightcone explore`. */
import { MODELS } from '../../scenarios/models/all.ts';
import { suggest } from '../../sim-core/base/nearest.ts';
import { quoted } from '../../sim-core/base/quoted.ts';
import { ok, wrong, type Result } from '../../sim-core/base/result.ts';
import {
  configurationOf,
  type Configuration,
} from '../../sim-core/explore/states/configuration.ts';
import { MEGABYTE, type SearchOptions } from '../../sim-core/explore/states/report.ts';
import type { Budgets } from '../../sim-core/run/budgets.ts';
import { notOnStates } from '../../sim-core/run/footings.ts';
import { findScenario } from '../../sim-core/run/prepare.ts';
import type { Scenario, Smallest } from '../../sim-core/run/scenario.ts';
import { asNumber, type Arguments, type Options } from '../arguments.ts';

/** All inputs that determine the result, as plain data. */
export interface Asked {
  readonly id: string;
  readonly variant: string;
  /** Number of nodes, for a model whose size can vary. */
  readonly size: number | null;
  readonly options: SearchOptions;
}

/** The configuration to search, and its lesson (null for a standalone model). */
export interface Subject extends Configuration {
  readonly scenario: Scenario | null;
}

const FAULTS = ['crashes', 'losses', 'duplicates'] as const;

export const OPTIONS = {
  switches: ['json', 'no-symmetry'],
  values: ['variant', 'size', 'depth', 'memory', 'seeds', ...FAULTS],
  lists: ['claim', 'timeouts'],
} as const satisfies Options;

/** Minimum and maximum value of each numeric option. */
const RANGES: Readonly<Record<string, readonly [number, number]>> = {
  size: [1, 12],
  depth: [0, 10_000],
  memory: [1, 4000],
  seeds: [1, 1_000_000],
};
const OF_BUDGETS = [0, 100] as const;

export function askedIn(read: Arguments, scenarios: readonly Scenario[]): Result<Asked> {
  const { names, values, lists, switches } = read;
  const [id, more] = names;
  if (id === undefined)
    return wrong('Name a lesson to explore, or “models” to list the standalone models.');
  if (more !== undefined)
    return wrong(`Unexpected argument ${quoted(more)}. Name only one lesson.`);
  const numbers = numbersIn(values);
  if (!numbers.ok) return numbers;
  const { size = null, depth, memory } = numbers.value;
  const variant = variantOf(id, values.get('variant'), scenarios);
  if (!variant.ok) return variant;
  if (size !== null && !MODELS.find((model) => model.id === id)?.size) {
    return wrong(`${id} has a fixed size, so --size does not apply.`);
  }
  const { config, scenario } = subjectOf({ id, variant: variant.value, size }, scenarios);
  const claims = [...new Set(lists.get('claim') ?? [])];
  const known = (values.has('seeds') && scenario ? scenario.lesson : config).claims;
  const strange = claims.find((claim) => !known.some(({ name }) => name === claim));
  if (strange !== undefined) {
    const names = known.map(({ name }) => name);
    const reasons = scenario ? notOnStates(scenario, variant.value) : {};
    const problem = Object.hasOwn(reasons, strange)
      ? `The claim ${quoted(strange)} cannot be searched here. ${reasons[strange]}`
      : `Unknown claim ${quoted(strange)}.`;
    return wrong(`${problem} ${suggest(strange, names)}`.trimEnd());
  }
  const budgets = budgetsIn(numbers.value, lists.get('timeouts') ?? [], config);
  if (!budgets.ok) return budgets;
  const options: SearchOptions = {
    budgets: budgets.value,
    seed: scenario?.lesson.seed ?? 1,
    // A depth-bounded search skips symmetry reduction, so that its shards count the same states.
    symmetry: depth === undefined && !switches.has('no-symmetry'),
    ...(claims.length > 0 ? { claims } : {}),
    ...(depth === undefined ? {} : { depth }),
    ...(memory === undefined ? {} : { mostBytes: memory * MEGABYTE }),
  };
  return ok({ id, variant: variant.value, size, options });
}

/** Builds the configuration for a request that `parseExploreRequest` has validated. */
export function subjectOf(asked: Omit<Asked, 'options'>, scenarios: readonly Scenario[]): Subject {
  const { id, variant, size } = asked;
  const model = MODELS.find((one) => one.id === id);
  if (model) {
    return { config: model.build(variant, size ?? undefined), isSmallest: true, scenario: null };
  }
  const scenario = findScenario(id, scenarios);
  if (!scenario.ok) throw new Error(scenario.error);
  return {
    ...configurationOf(scenario.value, { variant, parameters: {} }),
    scenario: scenario.value,
  };
}

type Numbers = { readonly [option: string]: number };

function numbersIn(values: Arguments['values']): Result<Numbers> {
  const numbers: Record<string, number> = {};
  for (const option of OPTIONS.values.filter((one) => one !== 'variant' && values.has(one))) {
    const number = numberOf(option, values.get(option));
    if (!number.ok) return number;
    numbers[option] = number.value;
  }
  return ok(numbers);
}

function numberOf(option: string, text: string | undefined): Result<number> {
  const [least, most] = RANGES[option] ?? OF_BUDGETS;
  const number = asNumber(text);
  if (typeof number === 'number' && least <= number && number <= most) return ok(number);
  const range = `a whole number from ${least} to ${most}`;
  return wrong(`--${option} should be ${range}, not ${quoted(number)}.`);
}

function variantOf(id: string, typed: string | undefined, scenarios: readonly Scenario[]) {
  const model = MODELS.find((one) => one.id === id);
  if (!model && id.startsWith('models/')) {
    const ids = MODELS.map((one) => one.id);
    return wrong(`Unknown model ${quoted(id)}. ${suggest(id, ids)}`);
  }
  const scenario = model ? null : findScenario(id, scenarios);
  if (scenario?.ok === false) return scenario;
  const variants = (model?.variants ?? scenario?.value.lesson.variants ?? []).map((one) => one.id);
  const variant = typed ?? variants[0] ?? '';
  if (variants.includes(variant)) return ok(variant);
  return wrong(`${id} has no variant ${quoted(variant)}. ${suggest(variant, variants)}`);
}

/** `--timeouts 2` applies to every timer and replaces the configuration's own timer budgets. */
function budgetsIn(
  numbers: Numbers,
  typed: readonly string[],
  config: Smallest,
): Result<Partial<Budgets>> {
  const faults = Object.entries(numbers).filter(([name]) => FAULTS.some((one) => one === name));
  const timers = timersOf(config);
  const timeouts: Record<string, number> = {};
  for (const one of typed) {
    const [timer = '', text] = one.includes('=') ? one.split('=') : ['*', one];
    const most = numberOf('timeouts', text);
    if (!most.ok) return most;
    const isThere = (name: string) => config.nodes.some((node) => `${node.name}/${name}` === timer);
    if (timer !== '*' && !timers.includes(timer) && !timers.some(isThere)) {
      return wrong(
        `Unknown or disabled timer ${quoted(timer)}. ${suggest(timer, timers)}`.trimEnd(),
      );
    }
    timeouts[timer] = most.value;
  }
  const own = '*' in timeouts ? {} : config.budgets?.timeouts;
  const named = typed.length > 0 ? { timeouts: { ...own, ...timeouts } } : {};
  return ok({ ...Object.fromEntries(faults), ...named });
}

function timersOf({ nodes, disabled }: Smallest): string[] {
  const parts = nodes.flatMap((node) => node.parts);
  const all = parts.flatMap(({ name, timers }) =>
    Object.keys(timers).map((one) => `${name}/${one}`),
  );
  return [...new Set(all)].filter((timer) => !disabled.includes(timer)).sort();
}

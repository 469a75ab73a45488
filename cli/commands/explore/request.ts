/** Argument parsing for `lightcone explore`. */
import { MODELS } from '../../../scenarios/models/all.ts';
import { MAX_SIZE } from '../../../scenarios/models/define/model.ts';
import { toScenario } from '../../../scenarios/models/to-scenario.ts';
import { suggest } from '../../../sim-core/base/text/nearest.ts';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import { ok, err, type Result } from '../../../sim-core/base/result.ts';
import type { JobRequest } from '../../../sim-core/jobs/schemas.ts';
import { MEGABYTE, type Growth, type SearchOptions } from '../../../sim-core/reports/search.ts';
import { FAULT_BUDGETS, type Budgets } from '../../../sim-core/lesson/budgets.ts';
import { whyNotModelChecked } from '../../../sim-core/run/display/claim-coverage.ts';
import {
  findScenario,
  getConfiguration,
  prepareRun,
  type Configuration,
} from '../../../sim-core/run/prepare.ts';
import type { Scenario, MinimalModel, Parameters } from '../../../sim-core/lesson/scenario.ts';
import { getSearchSeed } from '../../../sim-core/lesson/search-seed.ts';
import { DEFAULT_CHECK_STATES } from '../../../sim-core/lesson/coverage.ts';
import { isModelId } from '../../../sim-core/spec/model-id.ts';
import { fixParameters } from '../../../sim-core/run/fix-parameters.ts';
import { parseSpec } from '../../../sim-core/spec/schema.ts';
import type { Settings } from '../../../sim-core/spec/spec.ts';
import { parseNumber, type Arguments } from '../../input/arguments.ts';
import { readParameters } from '../../input/read-parameters.ts';

/** All inputs that determine the result, as plain data. */
export interface ExploreRequest {
  readonly id: string;
  readonly variant: string;
  /** Number of nodes, for a model whose size can vary. */
  readonly size: number | null;
  /** Present if `--param` has fixed any. */
  readonly parameters?: Settings;
  readonly options: SearchOptions;
  /** Present if default budgets may grow. */
  readonly growth?: Growth;
}

/** The configuration to search, and its lesson or standalone model. */
export interface SearchTarget extends Configuration {
  readonly scenario: Scenario;
}

/** Minimum and maximum value of each numeric option. */
const RANGES: Readonly<Record<string, readonly [number, number]>> = {
  size: [1, MAX_SIZE],
  depth: [0, 10_000],
  memory: [1, 4000],
  seeds: [1, 1_000_000],
  states: [1, 10_000_000],
};
const BUDGET_RANGE = [0, 100] as const;

export function parseExploreRequest(
  read: Arguments,
  scenarios: readonly Scenario[],
): Result<ExploreRequest> {
  const { names, values, lists, switches } = read;
  const [id, more] = names;
  if (id === undefined)
    return err('Name a lesson to explore, or “models” to list the standalone models.');
  if (more !== undefined) return err(`Unexpected argument ${quoted(more)}. Name only one lesson.`);
  const numbers = readNumbers(values);
  if (!numbers.ok) return numbers;
  const { size = null, depth, memory } = numbers.value;
  const variant = resolveVariant(id, values.get('variant'), scenarios);
  if (!variant.ok) return variant;
  if (size !== null && !MODELS.find((model) => model.id === id)?.size) {
    return err(`${id} has a fixed size, so --size does not apply.`);
  }
  const target = readTarget(read, { id, variant: variant.value, size }, scenarios);
  if (!target.ok) return target;
  const { config, scenario } = buildTarget(target.value, scenarios);
  const claims = [...new Set(lists.get('claim') ?? [])];
  const known = (values.has('seeds') ? scenario.lesson : config).claims;
  const unknownClaim = claims.find((claim) => !known.some(({ name }) => name === claim));
  // The liveness search has claims of its own, and checks the names itself.
  if (unknownClaim !== undefined && !switches.has('liveness')) {
    const names = known.map(({ name }) => name);
    const reasons = whyNotModelChecked(scenario, variant.value);
    const problem = Object.hasOwn(reasons, unknownClaim)
      ? `The claim ${quoted(unknownClaim)} cannot be searched here. ` +
        reasons[unknownClaim]?.sentence
      : `Unknown claim ${quoted(unknownClaim)}.`;
    return err(`${problem} ${suggest(unknownClaim, names)}`.trimEnd());
  }
  const budgets = readBudgets(numbers.value, lists.get('timeouts') ?? [], config);
  if (!budgets.ok) return budgets;
  const options: SearchOptions = {
    budgets: budgets.value,
    seed: getSearchSeed(scenario.lesson),
    // A depth-bounded search skips symmetry reduction, so that its shards count the same states.
    symmetry: depth === undefined && !switches.has('no-symmetry'),
    ...(claims.length > 0 ? { claims } : {}),
    ...(depth === undefined ? {} : { depth }),
    ...(memory === undefined ? {} : { mostBytes: memory * MEGABYTE }),
  };
  const canGrow = config.derived !== undefined && depth === undefined;
  return ok({ ...target.value, options, ...(canGrow && { growth: readGrowth(read, config) }) });
}

/** A budget that a flag sets does not grow. The flags must be valid. */
function readGrowth({ values, lists }: Arguments, config: MinimalModel): Growth {
  const typed = readTimeouts(lists.get('timeouts') ?? [], config);
  const timers = Object.keys(typed.ok ? extendTimeouts(typed.value, config) : {});
  const faults = FAULT_BUDGETS.filter((fault) => values.has(fault));
  return { states: DEFAULT_CHECK_STATES, fixed: [...faults, ...timers] };
}

type Target = Omit<ExploreRequest, 'options' | 'growth'>;

/** Adds the values of `--param`, with the errors of `run`. */
function readTarget(
  read: Arguments,
  plain: Target,
  scenarios: readonly Scenario[],
): Result<Target> {
  if (!read.lists.has('param')) return ok(plain);
  const { scenario } = buildTarget(plain, scenarios);
  const given = readParameters(read, [scenario.lesson]);
  if (!given.ok) return given;
  if (plain.size !== null && 'size' in given.value)
    return err('The parameter “size” is given twice.');
  const spec = parseSpec(toSubject({ ...plain, parameters: given.value }).spec);
  const prepared = spec.ok ? prepareRun([scenario], spec.value) : spec;
  const fixed = prepared.ok ? fixParameters(scenario, given.value) : prepared;
  if (!fixed.ok) return fixed;
  // The only parameter of a standalone model is its size.
  if (isModelId(plain.id)) return ok({ ...plain, size: Number(given.value['size']) });
  return ok({ ...plain, parameters: given.value });
}

/** Builds the configuration for a request that `parseExploreRequest` has validated. */
export function buildTarget(request: Target, scenarios: readonly Scenario[]): SearchTarget {
  const { id, variant } = request;
  const model = MODELS.find((one) => one.id === id);
  const found = model ? ok(toScenario(model)) : findScenario(id, scenarios);
  const scenario = found.ok ? fixParameters(found.value, request.parameters ?? {}) : found;
  if (!scenario.ok) throw new Error(scenario.error);
  return {
    ...getConfiguration(scenario.value, {
      variant,
      parameters: { ...toParameters(request), ...request.parameters },
    }),
    scenario: scenario.value,
  };
}

/** Returns the parameters of a run of the searched configuration. */
export function toParameters({ id, size }: Pick<ExploreRequest, 'id' | 'size'>): Parameters {
  const isDefault = size === null || size === MODELS.find((one) => one.id === id)?.size?.usual;
  return isDefault ? {} : { size };
}

/** Returns the fields that every job of this request has. */
export function toSubject(request: Target): Pick<JobRequest, 'spec' | 'fixesParameters'> {
  const parameters = { ...toParameters(request), ...request.parameters };
  const spec = { scenario: request.id, variant: request.variant, parameters };
  return { spec, fixesParameters: true };
}

/** A shard file includes a user's protocol, so that `merge` needs no other file. */
export function withCode({
  asked,
  subject,
}: {
  asked: ExploreRequest;
  subject: SearchTarget;
}): object {
  return { ...asked, code: subject.scenario.lesson.code };
}

type NumericOptions = { readonly [option: string]: number };

function readNumbers(values: Arguments['values']): Result<NumericOptions> {
  const numbers: Record<string, number> = {};
  for (const option of [...Object.keys(RANGES), ...FAULT_BUDGETS].filter((one) =>
    values.has(one),
  )) {
    const number = readNumber(option, values.get(option));
    if (!number.ok) return number;
    numbers[option] = number.value;
  }
  return ok(numbers);
}

function readNumber(option: string, text: string | undefined): Result<number> {
  const [min, max] = RANGES[option] ?? BUDGET_RANGE;
  const number = parseNumber(text);
  if (typeof number === 'number' && min <= number && number <= max) return ok(number);
  const range = `a whole number from ${min} to ${max}`;
  return err(`--${option} should be ${range}, not ${quoted(number)}.`);
}

function resolveVariant(id: string, typed: string | undefined, scenarios: readonly Scenario[]) {
  const model = MODELS.find((one) => one.id === id);
  if (!model && id.startsWith('models/')) {
    const ids = MODELS.map((one) => one.id);
    return err(`Unknown model ${quoted(id)}. ${suggest(id, ids)}`);
  }
  const scenario = model ? null : findScenario(id, scenarios);
  if (scenario?.ok === false) return scenario;
  const variants = (model?.variants ?? scenario?.value.lesson.variants ?? []).map((one) => one.id);
  const variant = typed ?? variants[0] ?? '';
  if (variants.includes(variant)) return ok(variant);
  return err(`${id} has no variant ${quoted(variant)}. ${suggest(variant, variants)}`);
}

/** `--timeouts 2` applies to every timer and replaces the configuration's own timer budgets. */
function readBudgets(
  numbers: NumericOptions,
  typed: readonly string[],
  config: MinimalModel,
): Result<Partial<Budgets>> {
  const faults = Object.entries(numbers).filter(([name]) =>
    FAULT_BUDGETS.some((one) => one === name),
  );
  if (config.derived && numbers['duplicates'] && config.network.links !== 'unordered') {
    return err('--duplicates has no effect, because only an unordered link duplicates messages.');
  }
  const timeouts = readTimeouts(typed, config);
  if (!timeouts.ok) return timeouts;
  const all =
    '*' in timeouts.value
      ? timeouts.value
      : { ...config.budgets?.timeouts, ...extendTimeouts(timeouts.value, config) };
  const named = typed.length > 0 ? { timeouts: all } : {};
  return ok({ ...Object.fromEntries(faults), ...named });
}

/** Returns the budgets that the `--timeouts` flags name, without the configuration's own. */
export function readTimeouts(
  typed: readonly string[],
  config: MinimalModel,
): Result<Budgets['timeouts']> {
  const timers = listTimers(config);
  const timeouts: Record<string, number> = {};
  for (const one of typed) {
    const [timer = '', text] = one.includes('=') ? one.split('=') : ['*', one];
    const max = readNumber('timeouts', text);
    if (!max.ok) return max;
    // A protocol's timer may be named without its role. Its sleeps have no budget, and keep none.
    const own = Object.keys((config.derived && config.budgets?.timeouts) ?? {});
    const matching = own.filter((key) => timer === '*' || `/${key}`.endsWith(`/${timer}`));
    for (const key of matching) timeouts[key] = max.value;
    if (matching.length > 0 || (config.derived && timer === '*')) continue;
    const isOnNode = (name: string) =>
      config.nodes.some((node) => `${node.name}/${name}` === timer);
    if (timer !== '*' && !timers.includes(timer) && !timers.some(isOnNode)) {
      return err(`Unknown or disabled timer ${quoted(timer)}. ${suggest(timer, timers)}`.trimEnd());
    }
    timeouts[timer] = max.value;
  }
  return ok(timeouts);
}

/**
 * A flag for all timers, or for a timer on all nodes, also names the model's more specific budgets.
 * Those would otherwise take precedence. The most specific flag applies.
 */
export function extendTimeouts(
  typed: Budgets['timeouts'],
  config: MinimalModel,
): Budgets['timeouts'] {
  const covered = Object.keys(config.budgets?.timeouts ?? {}).flatMap((key) => {
    const withoutNode = key.split('/').slice(1).join('/');
    const max = typed[withoutNode] ?? typed['*'];
    return max === undefined ? [] : [[key, max] as const];
  });
  return { ...Object.fromEntries(covered), ...typed };
}

function listTimers({ nodes, disabled }: MinimalModel): string[] {
  const parts = nodes.flatMap((node) => node.parts);
  const timers = parts.flatMap(({ name, timers }) =>
    Object.keys(timers).map((one) => `${name}/${one}`),
  );
  return [...new Set(timers)].filter((timer) => !disabled.includes(timer)).sort();
}

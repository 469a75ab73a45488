/** `lightcone explore <id> --swarm`: many different searches, on all cores or in shards. */
import { compareNames } from '../../../sim-core/base/names.ts';
import { quoted } from '../../../sim-core/base/quoted.ts';
import { ok, err, type Result } from '../../../sim-core/base/result.ts';
import { MAX_SEED } from '../../../sim-core/base/rng.ts';
import { MEGABYTE } from '../../../sim-core/reports/search.ts';
import { formatProgress } from '../../../sim-core/reports/swarm.ts';
import { addSwarmTallies, getLastSearch } from '../../../sim-core/explore/swarm/report.ts';
import { NO_SEARCHES, SWARM_DEFAULTS } from '../../../sim-core/explore/swarm/report.ts';
import type { SwarmOptions, SwarmTally } from '../../../sim-core/explore/swarm/report.ts';
import type { Budgets } from '../../../sim-core/lesson/budgets.ts';
import { isObservation } from '../../../sim-core/lesson/observation.ts';
import type { MinimalModel, Scenario } from '../../../sim-core/lesson/scenario.ts';
import { parseNumber, readArguments, readCount, type Arguments } from '../../arguments.ts';
import { countAvailableCores } from '../../available-cores.ts';
import { inputError, type CommandResult } from '../../command-result.ts';
import { getOrigin, type ProtocolOrigin } from '../../protocol/load.ts';
import { describeUnknownLesson, LESSONS_CHANGED, parseSharding } from '../../shard-file.ts';
import { SHARD_OPTIONS, writeShard, type Shard, type ShardWork } from '../../shard-file.ts';
import { throttleProgress, type Terminal } from '../../terminal.ts';
import { MAX_CORES, runJobs } from '../../worker-pool.ts';
import { buildTarget, OPTIONS, parseExploreRequest, readTimeouts } from './request.ts';
import type { ExploreRequest } from './request.ts';
import { reportSwarm } from './swarm-report.ts';

/** All inputs that determine the result, as plain data. */
export interface SwarmRequest extends Omit<ExploreRequest, 'options'> {
  readonly searches: number;
  /** True if `--claim` named the claims. */
  readonly hasNamedClaims: boolean;
  readonly options: SwarmOptions;
}

export type SwarmWork = ShardWork<SwarmRequest, SwarmTally>;

export interface SwarmWorkerData {
  readonly request: SwarmRequest;
  readonly origin: ProtocolOrigin | null;
}

const SWARM_OPTIONS = {
  ...OPTIONS,
  switches: [...OPTIONS.switches, 'swarm'],
  values: [...OPTIONS.values, 'searches', 'steps', 'seed', 'cores', ...SHARD_OPTIONS],
};

/** Options of `explore` that select another kind of search. */
const OTHER_OPTIONS = ['seeds', 'liveness', 'states'];
const MAX_SEARCHES = 100_000_000;
const MAX_STEPS = 10_000_000;

export async function exploreSwarm(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): Promise<CommandResult> {
  const read = readArguments(args, SWARM_OPTIONS);
  if (!read.ok) return inputError(read.error);
  const parsed = parseSwarmRequest(read.value, scenarios);
  if (!parsed.ok) return inputError(parsed);
  const request = parsed.value;
  const available = Math.min(MAX_CORES, countAvailableCores(request.options.mostBytes));
  const cores = readCount(read.value, 'cores', MAX_CORES, available);
  if (!cores.ok) return inputError(cores.error);
  const sharding = parseSharding(read.value);
  if (!sharding.ok) return inputError(sharding.error);
  const subject = buildTarget(request, scenarios);
  const data = { request, origin: getOrigin(subject.scenario) };
  const shard = sharding.value?.shard ?? { part: 1, of: 1 };
  const tally = await runSearches(data, shard, cores.value, terminal);
  if (sharding.value === null) {
    const isJson = read.value.switches.has('json');
    return reportSwarm(tally, { asked: request, subject, isJson, terminal });
  }
  const { code } = subject.scenario.lesson;
  const asked = { ...request, ...(code !== undefined && { code }) };
  return writeShard(sharding.value, { command: 'swarm', asked, found: normalize(tally) });
}

/** Merges the results of all shards into the result that a single machine would print. */
export function mergeSwarm(
  { asked, found }: { asked: SwarmRequest; found: readonly SwarmTally[] },
  isJson: boolean,
  scenarios: readonly Scenario[],
  terminal: Terminal,
): CommandResult {
  const known = scenarios.find(({ lesson }) => lesson.id === asked.id);
  if (!known) return inputError(describeUnknownLesson(asked.id));
  if (!known.lesson.variants.some(({ id }) => id === asked.variant)) {
    return inputError(LESSONS_CHANGED);
  }
  const subject = buildTarget(asked, scenarios);
  return reportSwarm(found.reduce(addSwarmTallies), { asked, subject, isJson, terminal });
}

function parseSwarmRequest(read: Arguments, scenarios: readonly Scenario[]): Result<SwarmRequest> {
  const { switches, values } = read;
  if (!switches.has('swarm')) return err('--searches, --steps and --cores need --swarm.');
  const other = [...switches, ...values.keys()].find((one) => OTHER_OPTIONS.includes(one));
  if (other !== undefined) return err(`--${other} cannot be combined with --swarm.`);
  const base = parseExploreRequest(read, scenarios);
  if (!base.ok) return base;
  const searches = readCount(read, 'searches', MAX_SEARCHES, SWARM_DEFAULTS.searches);
  if (!searches.ok) return searches;
  const steps = readCount(read, 'steps', MAX_STEPS, SWARM_DEFAULTS.steps);
  if (!steps.ok) return steps;
  const swarmSeed = parseNumber(values.get('seed')) ?? SWARM_DEFAULTS.swarmSeed;
  if (typeof swarmSeed !== 'number' || swarmSeed < 0 || swarmSeed > MAX_SEED) {
    return err(`--seed should be a whole number from 0 to ${MAX_SEED}, not ${quoted(swarmSeed)}.`);
  }
  const { options: typed, ...target } = base.value;
  const { config, scenario } = buildTarget(target, scenarios);
  const timeouts = readTimeouts(read.lists.get('timeouts') ?? [], config);
  if (!timeouts.ok) return timeouts;
  const guarantees = config.claims
    .map(({ name }) => name)
    .filter((name) => !isObservation(scenario.lesson, target.variant, name));
  const options: SwarmOptions = {
    swarmSeed,
    seed: scenario.lesson.seed,
    claims: typed.claims ?? guarantees,
    budgets: { ...typed.budgets, timeouts: extendTimeouts(timeouts.value, config) },
    ...(typed.depth !== undefined && { depth: typed.depth }),
    steps: steps.value,
    mostBytes: typed.mostBytes ?? SWARM_DEFAULTS.mostBytes,
  };
  const hasNamedClaims = typed.claims !== undefined;
  return ok({ ...target, searches: searches.value, hasNamedClaims, options });
}

/**
 * A flag for all timers, or for a timer on all nodes, also names the model's more specific budgets.
 * Those would otherwise take precedence. The most specific flag applies.
 */
function extendTimeouts(typed: Budgets['timeouts'], config: MinimalModel): Budgets['timeouts'] {
  const covered = Object.keys(config.budgets?.timeouts ?? {}).flatMap((key) => {
    const withoutNode = key.split('/').slice(1).join('/');
    const max = typed[withoutNode] ?? typed['*'];
    return max === undefined ? [] : [[key, max] as const];
  });
  return { ...Object.fromEntries(covered), ...typed };
}

/** Runs the shard's searches in order, up to the first that finds a violation. */
async function runSearches(
  data: SwarmWorkerData,
  { part, of }: Shard,
  cores: number,
  terminal: Terminal,
): Promise<SwarmTally> {
  const { searches, options } = data.request;
  const total = Math.ceil((searches - part + 1) / of);
  const workers = { script: 'swarm-worker', data, count: Math.min(cores, total) };
  const memory = `at most ${(workers.count * options.mostBytes) / MEGABYTE} MB for states`;
  const showProgress = throttleProgress(terminal);
  let tally = NO_SEARCHES;
  function* listSearches(): Generator<number> {
    for (let next = part; next <= Math.min(searches, getLastSearch(tally)); next += of) yield next;
  }
  await runJobs(workers, listSearches(), (_, one: SwarmTally) => {
    tally = addSwarmTallies(tally, one);
    showProgress(() => `${formatProgress(tally, total)}; ${memory}`);
  });
  terminal.progress('');
  return tally;
}

/**
 * Removes the traces of the workers' timing, so that a shard's file is reproducible: the order of
 * the milestones, and the searches after a violation.
 */
function normalize(tally: SwarmTally): SwarmTally {
  const last = getLastSearch(tally);
  const firsts = Object.entries(tally.firsts)
    .filter(([, search]) => search <= last)
    .sort(([one], [other]) => compareNames(one, other));
  const counts = last === Infinity ? tally : NO_SEARCHES;
  return { ...counts, firsts: Object.fromEntries(firsts), violations: tally.violations };
}

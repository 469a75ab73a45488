/** `lightcone explore <id> --swarm`: many different searches, on all cores or in shards. */
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import { ok, err, type Result } from '../../../sim-core/base/result.ts';
import { MAX_SEED } from '../../../sim-core/base/random/rng.ts';
import { openJob } from '../../../sim-core/jobs/execute.ts';
import type { Shard } from '../../../sim-core/jobs/job.ts';
import { MEGABYTE } from '../../../sim-core/reports/search.ts';
import {
  addSwarmTallies,
  formatProgress,
  NO_SEARCHES,
  SWARM_DEFAULTS,
  type SwarmOptions,
  type SwarmTally,
} from '../../../sim-core/reports/swarm.ts';
import { isObservationInSearch } from '../../../sim-core/lesson/observation.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { getSearchSeed } from '../../../sim-core/lesson/search-seed.ts';
import { parseNumber, readArguments, readCount, type Arguments } from '../../input/arguments.ts';
import { getOptions } from '../../input/command-options.ts';
import { countAvailableCores } from '../../threads/available-cores.ts';
import { formatResult, inputError, type CommandResult } from '../../terminal/command-result.ts';
import { getOrigin } from '../../protocol/load.ts';
import { parseSharding, writeShard } from '../../shards/shard-file.ts';
import { throttleProgress, type Terminal } from '../../terminal/terminal.ts';
import { MAX_CORES, ThreadPool } from '../../threads/pool.ts';
import {
  buildTarget,
  extendTimeouts,
  parseExploreRequest,
  readTimeouts,
  toSubject,
  withCode,
} from './request.ts';
import type { ExploreRequest } from './request.ts';
import { reportSwarm, type SwarmReportContext } from './swarm-report.ts';

/** All inputs that determine the result, as plain data. */
export interface SwarmRequest extends Omit<ExploreRequest, 'options'> {
  readonly searches: number;
  /** True if `--claim` named the claims. */
  readonly hasNamedClaims: boolean;
  readonly options: SwarmOptions;
}

/** Options of `explore` that select another kind of search. */
const OTHER_OPTIONS = ['seeds', 'liveness', 'states'];
const MAX_SEARCHES = 100_000_000;
const MAX_STEPS = 10_000_000;

export async function exploreSwarm(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): Promise<CommandResult> {
  const read = readArguments(args, getOptions('explore'));
  if (!read.ok) return inputError(read);
  const parsed = parseSwarmRequest(read.value, scenarios);
  if (!parsed.ok) return inputError(parsed);
  const request = parsed.value;
  const available = Math.min(MAX_CORES, countAvailableCores(request.options.mostBytes));
  const cores = readCount(read.value, 'cores', MAX_CORES, available);
  if (!cores.ok) return inputError(cores);
  const sharding = parseSharding(read.value);
  if (!sharding.ok) return inputError(sharding);
  const subject = buildTarget(request, scenarios);
  const context = { asked: request, subject, isJson: read.value.switches.has('json'), terminal };
  const job = openSearches(context);
  if (!job.ok) return inputError(job);
  const shard = sharding.value?.shard ?? { part: 1, of: 1 };
  const pool = new ThreadPool({ cores: cores.value });
  const found = await pool
    .run(
      { ...job.value, origin: getOrigin(subject.scenario) },
      shard,
      trackProgress(context, shard, cores.value),
    )
    .finally(() => pool.close());
  terminal.progress('');
  return sharding.value
    ? writeShard(sharding.value, { command: 'swarm', asked: withCode(context), found })
    : formatResult(job.value.conclude(found), reportSwarm, context);
}

export function mergeSwarm(parts: readonly unknown[], context: SwarmReportContext): CommandResult {
  const job = openSearches(context);
  return formatResult(
    job.ok ? job.value.conclude(job.value.merge(parts)) : job,
    reportSwarm,
    context,
  );
}

function openSearches({ asked, subject }: SwarmReportContext) {
  return openJob({ ...asked, job: 'swarm', ...toSubject(asked) }, [subject.scenario]);
}

function trackProgress(
  { asked, terminal }: SwarmReportContext,
  { part, of }: Shard,
  cores: number,
) {
  const total = Math.ceil((asked.searches - part + 1) / of);
  const megabytes = (Math.min(cores, total) * asked.options.mostBytes) / MEGABYTE;
  const show = throttleProgress(terminal);
  let tally = NO_SEARCHES;
  return (search: unknown): void => {
    // A swarm's parts are tallies.
    tally = addSwarmTallies(tally, search as SwarmTally);
    show(() => `${formatProgress(tally, total)}; at most ${megabytes} MB for states`);
  };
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
  const { options: typed, growth: _, ...target } = base.value;
  const { config, scenario } = buildTarget(target, scenarios);
  const timeouts = readTimeouts(read.lists.get('timeouts') ?? [], config);
  if (!timeouts.ok) return timeouts;
  const guarantees = config.claims
    .map(({ name }) => name)
    .filter((name) => !isObservationInSearch(scenario.lesson, target.variant, name));
  const options: SwarmOptions = {
    swarmSeed,
    seed: getSearchSeed(scenario.lesson),
    claims: typed.claims ?? guarantees,
    budgets: { ...typed.budgets, timeouts: extendTimeouts(timeouts.value, config) },
    ...(typed.depth !== undefined && { depth: typed.depth }),
    steps: steps.value,
    mostBytes: typed.mostBytes ?? SWARM_DEFAULTS.mostBytes,
  };
  const hasNamedClaims = typed.claims !== undefined;
  return ok({ ...target, searches: searches.value, hasNamedClaims, options });
}

/** Command-line options of `npm run soak`. */
import { parseNumber, readArguments, type Arguments } from '../../cli/input/arguments.ts';
import { SHARD_OPTIONS, parseSharding, type Sharding } from '../../cli/shards/shard-file.ts';
import { SCENARIOS as LIVE } from '../../scenarios/live-scenarios.ts';
import { MODELS } from '../../scenarios/models/all.ts';
import type { Model } from '../../scenarios/models/define/model.ts';
import { MAX_SEED } from '../../sim-core/base/random/rng.ts';
import { formatList } from '../../sim-core/base/text/format.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import { isNamed, selectLessons } from '../../sim-core/lesson/select-lessons.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';

export const STAGES = [
  'charts',
  'states',
  'seeds',
  'answers',
  'orders',
  'edits',
  'walks',
  'runs',
  'live',
  'protocols',
] as const;
export type StageName = (typeof STAGES)[number];

export interface SoakOptions {
  /** Duration, or null if the soak has a fixed number of runs. */
  readonly minutes: number | null;
  readonly runs: number;
  /** Minimum number of steps per state machine, however long they take. */
  readonly steps: number;
  readonly seed: number;
  /** Number of seeds to check first for each variant. */
  readonly each: number;
  readonly stages: readonly StageName[];
  /** Number of runs with random faults for each variant whose claims must hold under all faults. */
  readonly faultRuns: number;
  readonly scope: Scope;
  readonly sharding: Sharding | null;
  readonly isJson: boolean;
}

/** The scenarios and models that the command line names. Without names, it has all of them. */
interface Scope {
  readonly names: readonly string[];
  readonly scenarios: readonly Scenario[];
  readonly models: readonly Model[];
  readonly live: readonly Scenario[];
}

const DEFAULT_MINUTES = 5;
const DEFAULT_RUNS = 10_000;
const DEFAULT_STEPS = 100_000;
const MAX_MINUTES = 100_000;
const MAX = {
  runs: 100_000_000,
  steps: 100_000_000,
  seed: MAX_SEED,
  each: 1_000_000,
  faults: 1_000_000,
};

/** @param now the default seed, unless the run count is fixed and the seed must be reproducible */
export function parseSoakOptions(
  args: readonly string[],
  scenarios: readonly Scenario[],
  now: number,
): Result<SoakOptions> {
  const options = ['minutes', 'only', ...Object.keys(MAX), ...SHARD_OPTIONS];
  const read = readArguments(args, { switches: ['json'], values: options });
  if (!read.ok) return read;
  const { names, values, switches } = read.value;
  const problem = validateOptions(read.value);
  if (problem !== null) return err(problem);
  const number = (option: string, fallback: number) => Number(values.get(option) ?? fallback);
  const faultRuns = number('faults', 0);
  const each = number('each', 0);
  const scope = selectScope(names, scenarios);
  if (!scope.ok) return scope;
  const stages = selectStages(values.get('only'), each);
  if (!stages.ok) return stages;
  const sharding = parseSharding(read.value);
  if (!sharding.ok) return sharding;
  const isCounted = findCountOption(read.value) !== undefined;
  return ok({
    minutes: isCounted || faultRuns > 0 ? null : number('minutes', DEFAULT_MINUTES),
    runs: number('runs', DEFAULT_RUNS),
    steps: number('steps', DEFAULT_STEPS),
    seed: number('seed', isCounted ? 1 : now % (MAX_SEED + 1)),
    each,
    faultRuns,
    stages: stages.value,
    sharding: sharding.value,
    scope: scope.value,
    isJson: switches.has('json'),
  });
}

function selectScope(names: readonly string[], scenarios: readonly Scenario[]): Result<Scope> {
  const known = selectLessons(
    names.filter((name) => !MODELS.some(isNamed(name))),
    [...scenarios, ...LIVE].map(({ lesson }) => lesson),
  );
  if (!known.ok) return known;
  const isSelected = (one: Lesson | Model) =>
    names.length === 0 || names.some((name) => isNamed(name)(one));
  const models = MODELS.filter(isSelected);
  const select = (all: readonly Scenario[]) => all.filter(({ lesson }) => isSelected(lesson));
  return ok({ names, scenarios: select(scenarios), models, live: select(LIVE) });
}

/** Returns the first option that requires a fixed number of runs. */
function findCountOption({ values, switches }: Arguments): string | undefined {
  return ['shard', 'runs', 'only', 'json'].find((one) => values.has(one) || switches.has(one));
}

function validateOptions(typed: Arguments): string | null {
  const { values } = typed;
  for (const [option, max] of Object.entries(MAX)) {
    const number = parseNumber(values.get(option) ?? '0');
    if (typeof number !== 'number' || number < 0 || max < number) {
      return `--${option} should be a whole number from 0 to ${max}.`;
    }
  }
  if (values.has('faults') && (values.has('only') || values.has('runs'))) {
    return '--faults cannot be combined with --only or --runs.';
  }
  if (!values.has('minutes')) return null;
  const minutes = Number(values.get('minutes'));
  if (!(minutes > 0 && minutes <= MAX_MINUTES)) return '--minutes should be a number above 0.';
  const counting = findCountOption(typed);
  if (counting === undefined) return null;
  const why = 'Machines differ in speed';
  return `${why}, so --${counting} needs a fixed count. Use --runs instead of --minutes.`;
}

function selectStages(only: string | undefined, each: number): Result<readonly StageName[]> {
  if (only === undefined) {
    const omitted = ['live', 'protocols', ...(each > 0 ? [] : ['seeds', 'answers', 'orders'])];
    return ok(STAGES.filter((name) => !omitted.includes(name)));
  }
  const typed = new Set(only.split(','));
  const stages = STAGES.filter((name) => typed.has(name));
  if (stages.length < typed.size) {
    return err(
      `--only takes a comma-separated list of stages. The stages are ${formatList(STAGES)}.`,
    );
  }
  const seeded = stages.find((name) => name === 'seeds' || name === 'answers');
  return seeded && each === 0
    ? err(`The ${seeded} stage needs a seed count, such as --each 200.`)
    : ok(stages);
}

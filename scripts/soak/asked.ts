/** Command-line options of `npm run soak`. */
import { asNumber, readArguments, type Arguments } from '../../cli/arguments.ts';
import { SHARD_OPTIONS, shardingOf, type Sharding } from '../../cli/shard-file.ts';
import { HIGHEST_SEED } from '../../sim-core/base/luck.ts';
import { allOf } from '../../sim-core/base/numbers-in-words.ts';
import { ok, wrong, type Result } from '../../sim-core/base/result.ts';
import { namedLessons } from '../../sim-core/run/named-lessons.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';

const STAGES = ['charts', 'states', 'seeds', 'orders', 'walks', 'runs'] as const;
export type StageName = (typeof STAGES)[number];

export interface Asked {
  /** Duration, or null if the soak has a fixed number of runs. */
  readonly minutes: number | null;
  readonly runs: number;
  readonly seed: number;
  /** Number of seeds to check first for each variant. */
  readonly each: number;
  readonly stages: readonly StageName[];
  /** Number of runs with random faults for each variant whose claims must hold under all faults. */
  readonly faultRuns: number;
  /** The lessons that `--faults` applies to. */
  readonly lessons: readonly Scenario[];
  readonly sharding: Sharding | null;
  readonly isJson: boolean;
}

const USUAL_MINUTES = 5;
const USUAL_RUNS = 10_000;
const MOST_MINUTES = 100_000;
const MOST = { runs: 100_000_000, seed: HIGHEST_SEED, each: 1_000_000, faults: 1_000_000 };

/** @param now the default seed, unless the run count is fixed and the seed must be reproducible */
export function readAsked(
  args: readonly string[],
  scenarios: readonly Scenario[],
  now: number,
): Result<Asked> {
  const options = ['minutes', 'only', ...Object.keys(MOST), ...SHARD_OPTIONS];
  // `--struck` is the deprecated name of `--faults`.
  const current = args.map((arg) => arg.replace(/^--struck(?==|$)/, '--faults'));
  const read = readArguments(current, { switches: ['json'], values: options });
  if (!read.ok) return read;
  const { names, values, switches } = read.value;
  const trouble = troubleWith(read.value);
  if (trouble !== null) return wrong(trouble);
  const number = (option: string, usual: number) => Number(values.get(option) ?? usual);
  const [struck, each] = [number('faults', 0), number('each', 0)];
  if (names.length > 0 && struck === 0)
    return wrong('Lesson names can be used only with --faults.');
  const named = namedLessons(
    names,
    scenarios.map(({ lesson }) => lesson),
  );
  if (!named.ok) return named;
  const stages = stagesOf(values.get('only'), each);
  if (!stages.ok) return stages;
  const sharding = shardingOf(read.value);
  if (!sharding.ok) return sharding;
  const isCounted = countingIn(read.value) !== undefined;
  return ok({
    minutes: isCounted || struck > 0 ? null : number('minutes', USUAL_MINUTES),
    runs: number('runs', USUAL_RUNS),
    seed: number('seed', isCounted ? 1 : now % (HIGHEST_SEED + 1)),
    each,
    faultRuns: struck,
    stages: stages.value,
    sharding: sharding.value,
    lessons: scenarios.filter(({ lesson }) => named.value.includes(lesson)),
    isJson: switches.has('json'),
  });
}

/** Returns the first option that requires a fixed number of runs. */
function countingIn({ values, switches }: Arguments): string | undefined {
  return ['shard', 'runs', 'only', 'json'].find((one) => values.has(one) || switches.has(one));
}

function troubleWith(typed: Arguments): string | null {
  const { values } = typed;
  for (const [option, most] of Object.entries(MOST)) {
    const number = asNumber(values.get(option) ?? '0');
    if (typeof number !== 'number' || number < 0 || most < number) {
      return `--${option} should be a whole number from 0 to ${most}.`;
    }
  }
  if (values.has('faults') && (values.has('only') || values.has('runs'))) {
    return '--faults cannot be combined with --only or --runs.';
  }
  if (!values.has('minutes')) return null;
  const minutes = Number(values.get('minutes'));
  if (!(minutes > 0 && minutes <= MOST_MINUTES)) return '--minutes should be a number above 0.';
  const counting = countingIn(typed);
  if (counting === undefined) return null;
  const why = 'Machines differ in speed';
  return `${why}, so --${counting} needs a fixed count. Use --runs instead of --minutes.`;
}

function stagesOf(only: string | undefined, each: number): Result<readonly StageName[]> {
  if (only === undefined) {
    return ok(STAGES.filter((name) => each > 0 || (name !== 'seeds' && name !== 'orders')));
  }
  const typed = new Set(only.split(','));
  const stages = STAGES.filter((name) => typed.has(name));
  if (stages.length < typed.size) {
    return wrong(`--only takes a comma-separated list of stages. The stages are ${allOf(STAGES)}.`);
  }
  return typed.has('seeds') && each === 0
    ? wrong('The seeds stage needs a seed count, such as --each 200.')
    : ok(stages);
}

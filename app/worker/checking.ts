/** Check requests. Checks a scenario's expectations in batches of seeds and reports progress. */
import { withFootings } from '../../sim-core/run/footings.ts';
import { findScenario } from '../../sim-core/run/prepare.ts';
import { listed } from '../../sim-core/run/resolve.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import { lessonRows, lotsOf, type TalliedLot } from '../../sim-core/explore/lesson-rows.ts';
import { addTallies, NO_RUNS, tallyRuns, type Tally } from '../../sim-core/explore/tally.ts';
import type { Ask, Tell } from './messages.ts';

type CheckAsk = Extract<Ask, { ask: 'check' }>;
type Without<T> = T extends unknown ? Omit<T, 'id'> : never;

/** Batch size. Other requests are served between batches. */
const SEEDS_AT_ONCE = 20;
const MOST_SEEDS = 10_000;

export function* checkInPieces(
  scenarios: readonly Scenario[],
  asked: CheckAsk,
): Generator<Without<Tell>> {
  const found = toCheck(scenarios, asked);
  if (typeof found === 'string') {
    yield { tell: 'wrong', error: found };
    return;
  }
  const { scenario, variants } = found;
  const { lesson } = scenario;
  const lots = lotsOf(lesson, variants);
  const of = lots.length * asked.seeds;
  const tallied: TalliedLot[] = [];
  for (const [place, lot] of lots.entries()) {
    let tally: Tally = NO_RUNS;
    for (let first = 1; first <= asked.seeds; first += SEEDS_AT_ONCE) {
      const last = Math.min(first + SEEDS_AT_ONCE - 1, asked.seeds);
      tally = addTallies(tally, tallyRuns(scenario, lot, { first, last }));
      yield { tell: 'progress', done: place * asked.seeds + last, of };
    }
    tallied.push({ ...lot, tally });
  }
  yield { tell: 'check', rows: withFootings(lessonRows(lesson, tallied), scenario) };
}

interface ToCheck {
  readonly scenario: Scenario;
  readonly variants: readonly string[];
}

/** Resolves the request to a scenario and its variants, or returns an error message. */
function toCheck(scenarios: readonly Scenario[], asked: CheckAsk): ToCheck | string {
  const scenario = findScenario(asked.scenario, scenarios);
  if (!scenario.ok) return scenario.error;
  const { variant, seeds } = asked;
  if (!Number.isInteger(seeds) || seeds < 1 || seeds > MOST_SEEDS) {
    return `The number of seeds must be an integer from 1 to ${MOST_SEEDS}.`;
  }
  const known = scenario.value.lesson.variants.map(({ id }) => id);
  if (variant !== undefined && !known.includes(variant)) {
    return `${asked.scenario} has no variant “${variant}”. Its variants are ${listed(known)}.`;
  }
  return { scenario: scenario.value, variants: variant === undefined ? known : [variant] };
}

/**
 * Searches the smallest configurations of a lesson, for what its *nevers* stand on. That a claim is
 * violated in no state says something only if it could have been: so another variant has to violate
 * it in its own search; or, where none is meant to, what it is about has to happen.
 */
import { below } from '../base/integers.ts';
import { keyedLuck } from '../base/luck.ts';
import { remembered } from '../kernel/remembered.ts';
import { standardStepper } from '../kernel/stepper.ts';
import { neversHeld } from '../run/footings.ts';
import type { Lesson } from '../run/lesson.ts';
import type { Scenario, Smallest } from '../run/scenario.ts';
import type { Doubt, Searched, SearchedVariants } from '../run/searched.ts';
import { isJudged } from './states/findings.ts';
import { runAlong } from './states/along.ts';
import type { Move } from './states/moves.ts';
import type { SearchReport } from './states/report.ts';
import { newRow } from './states/rows.ts';
import { searchStates } from './states/search.ts';
import { newPossible, type Space } from './states/space.ts';
import { tallyRuns } from './tally.ts';

export interface SearchedLesson {
  readonly searched: SearchedVariants;
  /** Where a search and the lesson disagree about a *never* or about symmetry, as sentences. */
  readonly differences: readonly string[];
}

/** Random runs through the states in which premises are looked for, and the most steps of one. */
const WALKS = 200;
const LONGEST_WALK = 300;

/** And runs of the lesson itself. */
const SEEDS = { first: 1, last: 20 };

/** The search of one variant. */
interface Found {
  readonly variant: string;
  readonly report: SearchReport;
  /** The claims that it can judge, and those of them whose premise was seen to be met. */
  readonly judged: readonly string[];
  readonly tested: ReadonlySet<string>;
  /** Those whose premise was not met with seeds either. */
  readonly idle: readonly string[];
}

/** Takes as long as the searches do: seconds. */
export function searchLesson(scenario: Scenario): SearchedLesson {
  const { lesson } = scenario;
  const all = lesson.variants.flatMap(({ id: variant }): Found[] => {
    const config = scenario.smallest?.(variant);
    if (!config) return [];
    const search = searchStates(config, { symmetry: true });
    search.advance(Infinity);
    const judged = config.claims.filter(isJudged).map(({ name }) => name);
    const asked = neversHeld(lesson, variant).filter(
      (claim) => judged.includes(claim) && !isToFail(lesson, claim),
    );
    const tested = testedIn(config, search.space, asked);
    const idle = idleOf(
      scenario,
      variant,
      asked.filter((claim) => !tested.has(claim)),
    );
    return [{ variant, report: search.report(), judged, tested, idle }];
  });
  return {
    searched: Object.fromEntries(all.map((one) => [one.variant, recordOf(lesson, one, all)])),
    differences: all.flatMap((one) => [
      ...(one.report.asymmetry ? [`${one.variant}: ${one.report.asymmetry}`] : []),
      ...differencesOf(lesson, one),
    ]),
  };
}

function recordOf(lesson: Lesson, found: Found, all: readonly Found[]): Searched {
  const { states, reach, depth, isSymmetric, hasReadings } = found.report;
  const asked = neversHeld(lesson, found.variant).filter((claim) => found.judged.includes(claim));
  const doubts = asked.flatMap((claim) => {
    const doubt = doubtOf(lesson, claim, found, all);
    return doubt ? [[claim, doubt] as const] : [];
  });
  return {
    states,
    ...(reach === 'all' ? {} : { depth }),
    ...(isSymmetric ? { isSymmetric } : {}),
    ...(hasReadings ? { hasReadings } : {}),
    ...(doubts.length > 0 ? { doubts: Object.fromEntries(doubts) } : {}),
    ...(found.idle.length > 0 ? { idle: found.idle } : {}),
  };
}

function doubtOf(lesson: Lesson, claim: string, own: Found, all: readonly Found[]): Doubt | null {
  const outcome = outcomeOf(own, claim);
  if (outcome !== 'holds') return outcome;
  if (own.idle.includes(claim)) return null;
  if (!isToFail(lesson, claim)) return own.tested.has(claim) ? null : 'never tested';
  return all.some((other) => outcomeOf(other, claim) === 'violated') ? null : 'never fails';
}

function differencesOf(lesson: Lesson, found: Found): string[] {
  const { claims, variants } = lesson;
  const nevers = variants.flatMap(({ id }) => neversHeld(lesson, id));
  const expect = variants.find(({ id }) => id === found.variant)?.expect ?? {};
  return claims.flatMap(({ name }) => {
    if (!nevers.includes(name) || !found.judged.includes(name)) return [];
    const [is, outcome] = [expect[name]?.is ?? 'holds', outcomeOf(found, name)];
    if (outcome === (is === 'holds' ? 'holds' : 'violated')) return [];
    return [`${found.variant}: ${name} is expected as “${is}”, and its search says “${outcome}”.`];
  });
}

function outcomeOf({ report }: Found, claim: string) {
  return report.findings.find((one) => one.claim === claim)?.outcome ?? 'not judged';
}

/** Whether some variant is expected to violate it. */
function isToFail({ variants }: Lesson, claim: string): boolean {
  return variants.some(({ expect }) => (expect[claim]?.is ?? 'holds') !== 'holds');
}

/** States do not count premises, so some runs through them are made, until each has met one. */
function testedIn(config: Smallest, space: Space, asked: readonly string[]): ReadonlySet<string> {
  const tested = new Set<string>();
  const stepper = remembered(standardStepper());
  const claims = config.claims.filter(({ name }) => asked.includes(name));
  for (let walk = 0; walk < WALKS && tested.size < claims.length; walk++) {
    const { verdicts } = runAlong(config, randomPath(space, walk), { seed: 0, claims, stepper });
    for (const { claim, premises } of verdicts()) if (premises > 0) tested.add(claim);
  }
  return tested;
}

function idleOf(scenario: Scenario, variant: string, untested: readonly string[]): string[] {
  if (untested.length === 0) return [];
  const { claims } = tallyRuns(scenario, { variant, parameters: {} }, SEEDS);
  return untested.filter((claim) => claims[claim]?.tested === 0);
}

function randomPath(space: Space, seed: number): Move[] {
  const luck = keyedLuck(seed);
  const possible = newPossible();
  const path: Move[] = [];
  let [row, next] = [newRow(), newRow()];
  space.first(row);
  while (path.length < LONGEST_WALK) {
    space.movesOf(row, possible);
    if (possible.count === 0) break;
    const chosen = below(possible.count, luck.u32('pick', 'move', path.length));
    const move = possible.moves[chosen];
    if (!move) break;
    space.take(row, move, possible.places[chosen] ?? 0, next);
    path.push(move);
    [row, next] = [next, row];
  }
  return path;
}

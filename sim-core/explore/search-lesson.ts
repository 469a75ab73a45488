/**
 * Model checking of a lesson's minimal models, which gives the coverage of its safety claims. A
 * claim that holds in every state is meaningful only if it could have been violated. Its premise
 * must occur. If another variant is meant to violate the claim, the search of that variant must
 * find the violation.
 */
import { neversHeld } from '../run/footings.ts';
import type { Lesson } from '../run/lesson.ts';
import type { Scenario } from '../run/scenario.ts';
import type { Doubt, Searched, SearchedVariants } from '../run/searched.ts';
import { isJudged } from './states/findings.ts';
import type { SearchReport } from './states/report.ts';
import { searchAll } from './states/search.ts';
import { tallyRuns } from './tally.ts';

export interface SearchedLesson {
  readonly searched: SearchedVariants;
  /** Messages for each disagreement between a search and the lesson, on safety or on symmetry. */
  readonly differences: readonly string[];
}

/** Seeds of the lesson's own runs, which are tried if no state meets a premise. */
const SEEDS = { first: 1, last: 20 };

/** The search result of one variant. */
interface Found {
  readonly variant: string;
  readonly report: SearchReport;
  /** Claims that the search can check. */
  readonly judged: readonly string[];
  /** Claims that should hold, but that no state exercised. */
  readonly vacuous: readonly string[];
  /** Vacuous claims that the sampled runs did not exercise either. */
  readonly idle: readonly string[];
}

/** Searches every variant that has a minimal model. This takes seconds. */
export function searchLesson(scenario: Scenario): SearchedLesson {
  const { lesson } = scenario;
  const all = lesson.variants.flatMap(({ id: variant }): Found[] => {
    const config = scenario.smallest?.(variant);
    if (!config) return [];
    const report = searchAll(config, { symmetry: true });
    const judged = config.claims.filter(isJudged).map(({ name }) => name);
    const vacuous = neversHeld(lesson, variant).filter((claim) =>
      report.findings.some((one) => one.claim === claim && one.outcome === 'holds' && one.vacuity),
    );
    return [{ variant, report, judged, vacuous, idle: idleOf(scenario, variant, vacuous) }];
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
  if (own.vacuous.includes(claim)) return 'never tested';
  if (!isToFail(lesson, claim)) return null;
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
    return [
      `${found.variant}: ${name} is expected as “${is}”, but model checking reports “${outcome}”.`,
    ];
  });
}

function outcomeOf({ report }: Found, claim: string) {
  return report.findings.find((one) => one.claim === claim)?.outcome ?? 'not judged';
}

/** True if some variant is expected to violate the claim. */
export function isToFail({ variants }: Lesson, claim: string): boolean {
  return variants.some(({ expect }) => (expect[claim]?.is ?? 'holds') !== 'holds');
}

function idleOf(scenario: Scenario, variant: string, untested: readonly string[]): string[] {
  if (untested.length === 0) return [];
  const { claims } = tallyRuns(scenario, { variant, parameters: {} }, SEEDS);
  return untested.filter((claim) => claims[claim]?.tested === 0);
}

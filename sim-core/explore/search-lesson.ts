/**
 * Model checking of a lesson's minimal models, which gives the coverage of its safety claims. A
 * claim that holds in every state is meaningful only if it could have been violated. Its premise
 * must occur. If another variant is meant to violate the claim, the search of that variant must
 * find the violation.
 */
import { expectedSafetyClaims } from '../run/display/claim-coverage.ts';
import type { Lesson } from '../lesson/lesson.ts';
import type { MinimalModel, Scenario } from '../lesson/scenario.ts';
import type { Doubt, StoredSearch, SearchesByVariant } from '../lesson/stored-search.ts';
import { isModelCheckable } from './states/findings.ts';
import type { SearchReport } from '../reports/search.ts';
import { tallyRuns } from './seeds/tally.ts';

export interface SearchedLesson {
  readonly searched: SearchesByVariant;
  /** Messages for each disagreement between a search and the lesson, on safety or on symmetry. */
  readonly differences: readonly string[];
}

/** Seeds of the lesson's own runs, which are tried if no state meets a premise. */
const SEEDS = { first: 1, last: 20 };

/** The search result of one variant. */
interface VariantSearch {
  readonly variant: string;
  readonly report: SearchReport;
  readonly isDerived: boolean;
  /** Claims that the search can check. */
  readonly judged: readonly string[];
  /** Claims that should hold, but that no state exercised. */
  readonly vacuous: readonly string[];
  /** Vacuous claims that the sampled runs did not exercise either. */
  readonly idle: readonly string[];
}

/** @param getReport returns the search of a variant that has a minimal model */
export function summarizeSearches(
  scenario: Scenario,
  getReport: (variant: string, model: MinimalModel) => SearchReport,
): SearchedLesson {
  const { lesson } = scenario;
  const searches = lesson.variants.flatMap(({ id: variant }): VariantSearch[] => {
    const config = scenario.minimalModel?.(variant);
    if (!config) return [];
    const report = getReport(variant, config);
    const judged = config.claims.filter(isModelCheckable).map(({ name }) => name);
    const vacuous = expectedSafetyClaims(lesson, variant).filter((claim) =>
      report.findings.some((one) => one.claim === claim && one.outcome === 'holds' && one.vacuity),
    );
    const idle = findUnexercised(scenario, variant, vacuous);
    return [{ variant, report, isDerived: config.derived !== undefined, judged, vacuous, idle }];
  });
  return {
    searched: Object.fromEntries(
      searches.map((one) => [one.variant, summarizeSearch(lesson, one, searches)]),
    ),
    differences: searches.flatMap((one) => [
      ...(one.report.asymmetry ? [`${one.variant}: ${one.report.asymmetry}`] : []),
      ...findDifferences(lesson, one),
    ]),
  };
}

function summarizeSearch(
  lesson: Lesson,
  search: VariantSearch,
  searches: readonly VariantSearch[],
): StoredSearch {
  const { states, reach, depth, isSymmetric, hasReadings } = search.report;
  const checked = expectedSafetyClaims(lesson, search.variant).filter((claim) =>
    search.judged.includes(claim),
  );
  const doubts = checked.flatMap((claim) => {
    const doubt = findDoubt(lesson, claim, search, searches);
    return doubt ? [[claim, doubt] as const] : [];
  });
  return {
    states,
    ...(reach === 'all' ? {} : { depth }),
    ...(isSymmetric ? { isSymmetric } : {}),
    ...(hasReadings ? { hasReadings } : {}),
    ...(doubts.length > 0 ? { doubts: Object.fromEntries(doubts) } : {}),
    ...(search.idle.length > 0 ? { idle: search.idle } : {}),
  };
}

function findDoubt(
  lesson: Lesson,
  claim: string,
  search: VariantSearch,
  searches: readonly VariantSearch[],
): Doubt | null {
  const outcome = getOutcome(search, claim);
  if (outcome !== 'holds') return outcome;
  if (search.idle.includes(claim)) return null;
  if (search.vacuous.includes(claim)) return 'never tested';
  if (!isExpectedToFail(lesson, claim)) return null;
  return searches.some((other) => getOutcome(other, claim) === 'violated') ? null : 'never fails';
}

function findDifferences(lesson: Lesson, search: VariantSearch): string[] {
  const { claims, variants } = lesson;
  const safetyClaims = variants.flatMap(({ id }) => expectedSafetyClaims(lesson, id));
  const expect = variants.find(({ id }) => id === search.variant)?.expect ?? {};
  return claims.flatMap(({ name }) => {
    if (!safetyClaims.includes(name) || !search.judged.includes(name)) return [];
    const is = expect[name]?.is ?? 'holds';
    const outcome = getOutcome(search, name);
    if (outcome === (is === 'holds' ? 'holds' : 'violated')) return [];
    // A derived model says by itself what it cannot check. That contradicts nothing.
    if (outcome === 'not judged' && search.isDerived) return [];
    return [
      `${search.variant}: ${name} is expected as “${is}”, but model checking reports “${outcome}”.`,
    ];
  });
}

function getOutcome({ report }: VariantSearch, claim: string) {
  return report.findings.find((one) => one.claim === claim)?.outcome ?? 'not judged';
}

/** True if some variant is expected to violate the claim. */
export function isExpectedToFail({ variants }: Lesson, claim: string): boolean {
  return variants.some(({ expect }) => (expect[claim]?.is ?? 'holds') !== 'holds');
}

function findUnexercised(
  scenario: Scenario,
  variant: string,
  untested: readonly string[],
): string[] {
  if (untested.length === 0) return [];
  const { claims } = tallyRuns(scenario, { variant, parameters: {} }, SEEDS);
  return untested.filter((claim) => claims[claim]?.tested === 0);
}

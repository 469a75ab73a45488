/**
 * Coverage of a variant's safety claims. A claim counts as model-checked if the minimal model was
 * searched and the search could have found a violation. Otherwise it counts as sampled, with a
 * reason.
 *
 * This module does not search. It reads the results that `npm run update` stored with each family.
 */
import type { Claim } from '../../checkers/claims/claim.ts';
import { NEEDS_TIME } from '../../checkers/claims/memory.ts';
import { disableTimers, isMessage, NO_FAULTS } from '../../lesson/budgets.ts';
import type { CheckRow } from '../../lesson/check-row.ts';
import {
  DEFAULT_CHECK_SEEDS,
  isVacuous,
  type Coverage,
  type Omission,
} from '../../lesson/coverage.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { buildCluster } from '../run.ts';
import type { Scenario, MinimalModel } from '../../lesson/scenario.ts';
import type { Doubt, StoredSearch } from '../../lesson/stored-search.ts';

/** Coverage by claim name. */
export type CoverageByClaim = { readonly [claim: string]: Coverage };

/** Lists the safety claims (*never* and *always*) that are expected to hold in a variant. */
export function expectedSafetyClaims({ claims, variants }: Lesson, variant: string): string[] {
  const expect = variants.find(({ id }) => id === variant)?.expect ?? {};
  const safetyClaims = claims.filter(
    ({ name, kind }) => kind !== 'eventually' && expect[name]?.is === 'holds',
  );
  return safetyClaims.map(({ name }) => name);
}

const OTHER_PARAMETERS = 'The stored search does not have these parameters.';

/**
 * Computes the coverage of each expected safety claim. Builds the variant's state machines.
 * @param seeds the number of seeds that were sampled
 */
export function computeCoverage(
  scenario: Scenario,
  variant: string,
  seeds = DEFAULT_CHECK_SEEDS,
): CoverageByClaim {
  const unchecked = whyNotModelChecked(scenario, variant);
  const model = scenario.minimalModel?.(variant) ?? null;
  const searched = scenario.searched?.[variant];
  const getCoverage = (claim: string): Coverage => {
    const sampledCoverage = (why: string): Coverage => ({ on: 'seeds', seeds, why });
    const why = unchecked[claim]?.sentence;
    if (why !== undefined || !model) return sampledCoverage(why ?? NO_MODEL);
    if (Object.keys(scenario.fixed ?? {}).length > 0) return sampledCoverage(OTHER_PARAMETERS);
    if (!searched) return sampledCoverage(NOT_SEARCHED);
    const doubt = searched.doubts?.[claim];
    return doubt ? sampledCoverage(DOUBTS[doubt]) : modelCoverage(model, searched, claim);
  };
  return Object.fromEntries(
    expectedSafetyClaims(scenario.lesson, variant).map((claim) => [claim, getCoverage(claim)]),
  );
}

/** Returns, for each claim that the variant's minimal model does not check, the reason why not. */
export function whyNotModelChecked(scenario: Scenario, variant: string): Record<string, Omission> {
  const { claims, script } = buildCluster(scenario, { variant, parameters: {} });
  const model = scenario.minimalModel?.(variant);
  const { whyNoModel: why } = scenario;
  const fallback: Omission = model
    ? { code: 'not-in-model', sentence: OMITTED }
    : { code: 'no-model', sentence: script.length > 0 ? DEPENDS_ON_SCRIPT : NO_MODEL };
  const reasons = claims.flatMap(({ name, memory }): [string, Omission][] => {
    if (memory === NEEDS_TIME) return [[name, { code: 'needs-time', sentence: DEPENDS_ON_TIME }]];
    if (model?.claims.some((one) => one.name === name)) return [];
    const sentence = typeof why === 'function' ? why(variant, name) : why;
    return [[name, sentence ? { code: 'declared', sentence } : fallback]];
  });
  return Object.fromEntries(reasons);
}

/**
 * Maps a claim to the reason why model checking it in this variant is weak evidence. Only the
 * "never fails" doubt is returned, because it needs the stored searches of the other variants. A
 * new search finds the other doubts itself.
 */
export function getStoredDoubts({ searched }: Scenario, variant: string): Record<string, string> {
  const doubts = Object.entries(searched?.[variant]?.doubts ?? {});
  const stored = doubts.filter(([, doubt]) => doubt === 'never fails');
  return Object.fromEntries(stored.map(([claim, doubt]) => [claim, DOUBTS[doubt]]));
}

/** Adds coverage to each check row of a safety claim that held. */
export function withCoverage(rows: readonly CheckRow[], scenario: Scenario): readonly CheckRow[] {
  const known = new Map<string, CoverageByClaim>();
  return rows.map((row) => {
    const { variant, claim, runs, tested, ok } = row;
    if (!ok || !expectedSafetyClaims(scenario.lesson, variant).includes(claim)) return row;
    const coverages = known.get(variant) ?? computeCoverage(scenario, variant, runs);
    known.set(variant, coverages);
    const coverage = coverages[claim];
    if (!coverage) return row;
    // The stored result found the claim unexercised in both the search and 20 seeds. If this
    // check's seeds do exercise it, they are the only evidence.
    const sampled = { on: 'seeds', seeds: runs, why: DOUBTS['never tested'] } as const;
    return { ...row, footing: isVacuous(coverage) && tested > 0 ? sampled : coverage };
  });
}

const DEPENDS_ON_TIME = 'Not model-checked: this property depends on elapsed time.';
const DEPENDS_ON_SCRIPT =
  'Not model-checked: this variant depends on a fault script and has no minimal model.';
const NO_MODEL = 'Not model-checked: this variant has no minimal model.';
const OMITTED = 'Not model-checked: the minimal model omits this claim.';
const NOT_SEARCHED =
  'Not model-checked yet: no result is stored. Run `lightcone explore` to check it.';

const NOT_EXERCISED =
  'The claim’s premise never occurs, either in these states or in sampled runs.';

const DOUBTS: Readonly<Record<Doubt, string>> = {
  violated:
    'Without timing constraints, some interleaving of the minimal model violates this claim.',
  'not judged': 'Model checking could not evaluate this claim in the minimal model.',
  'never fails':
    'Model checking finds no violation in any variant, so the minimal model may be too small.',
  'never tested': 'The minimal model does not exercise this claim.',
};

function modelCoverage(model: MinimalModel, searched: StoredSearch, claim: string): Coverage {
  const { states, depth, isSymmetric, hasReadings } = searched;
  const { script, disabled, eager = [], keepsEager, whenIdle = [] } = model;
  const messages = disabled.filter(isMessage);
  const terminalClaims = model.claims.filter(isTerminalClaim).map(({ name }) => name);
  const isIdle = searched.idle?.includes(claim) ?? false;
  const besides = [
    isIdle && NOT_EXERCISED,
    script.length > 0 && 'The scripted faults are also injected.',
    messages.length > 0 && `These messages never arrive: ${messages.join(', ')}.`,
    whenIdle.length > 0 && `These steps run only when nothing else can: ${whenIdle.join(', ')}.`,
    keepsEager &&
      eager.length > 0 &&
      `These steps run as early as possible, in a fixed order: ${eager.join(', ')}.`,
    isSymmetric && 'States that differ only in the names of symmetric nodes count as one.',
    terminalClaims.length > 0 && `Checked only in terminal states: ${terminalClaims.join(', ')}.`,
    hasReadings && 'Only one value was tried for each clock reading and random choice.',
  ].filter((sentence) => typeof sentence === 'string');
  const found = {
    states,
    budgets: disableTimers({ ...NO_FAULTS, ...model.budgets }, disabled),
    ...(besides.length > 0 ? { besides } : {}),
    onRecord: true,
    ...(isIdle ? { exercised: false as const } : {}),
  } as const;
  return depth === undefined ? { on: 'all states', ...found } : { on: 'depth', depth, ...found };
}

function isTerminalClaim({ kind, memory }: Claim): boolean {
  if (kind === 'eventually' || memory === NEEDS_TIME) return false;
  return memory === undefined || memory.isAboutTheEnd === true;
}

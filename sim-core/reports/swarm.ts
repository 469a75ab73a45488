/** Options and results of a swarm, and the wording of each claim's result. */
import * as z from 'zod/mini';
import { count, formatList, formatNumber } from '../base/text/format.ts';
import { NEEDS_TIME } from '../checkers/claims/memory.ts';
import { isMessage, type Budgets } from '../lesson/budgets.ts';
import type { Omission } from '../lesson/coverage.ts';
import type { MinimalModel } from '../lesson/scenario.ts';
import {
  budgetsSchema,
  claimKind,
  flag,
  listOf,
  MAX_ITEMS,
  number,
  recordOf,
  someBudgets,
  stepsSchema,
  texts,
  whole,
  word,
  type Infer,
} from './fields.ts';
import { MEGABYTE } from './search.ts';
import {
  describeBudgets,
  describeModelBudgets,
  describeDisabledMessages,
} from '../lesson/words/describe-budgets.ts';

export const swarmOptionsSchema = z.object({
  /** Selects the searches. */
  swarmSeed: whole,
  /** Seed for the random choices that state machines make. */
  seed: whole,
  /** Names of the claims to check. */
  claims: texts,
  /** Upper limits that replace the swarm's own, fault by fault and timer by timer. */
  budgets: z.exactOptional(someBudgets),
  /** Maximum number of steps in a run. */
  depth: z.exactOptional(number),
  /** Maximum number of steps that a search takes. */
  steps: whole,
  /** Memory limit of one worker. */
  mostBytes: number,
});
export type SwarmOptions = Infer<typeof swarmOptionsSchema>;

export const SWARM_DEFAULTS = {
  searches: 64,
  swarmSeed: 1,
  steps: 20_000,
  mostBytes: 128 * MEGABYTE,
} as const;

/** The configuration of one search. */
const searchPlanSchema = z.object({
  /** Counts from 1. */
  search: whole,
  strategy: z.enum(['depth-first', 'random walks']),
  /** Maximum number of steps in all runs together. */
  maxSteps: whole,
  /** Maximum number of steps in a run. */
  depth: number,
  budgets: budgetsSchema,
  /** Links that deliver nothing in this search: `S1>S2`. */
  cutLinks: texts,
  /** The entries of the model's `disabled` list that this search enables. */
  enabled: texts,
});
export type SearchPlan = Infer<typeof searchPlanSchema>;

/** A violation that a real run has confirmed. A shorter counterexample may exist. */
const swarmViolationSchema = z.object({
  claim: word,
  plan: searchPlanSchema,
  steps: stepsSchema,
  /** What the steps use that the model does not allow, such as "1 crash (the model allows 0)". */
  beyondModel: texts,
});
export type SwarmViolation = Infer<typeof swarmViolationSchema>;

/**
 * Something that a search observed:
 * - `exercised`: the claim's premise occurred.
 * - `checked`: the search reached a state in which it could check the claim.
 * - `unconfirmed`: a violation in the search did not occur in a real run.
 * - `undecided`: the claim's checker gave up on a run.
 */
export type Milestone = `${'exercised' | 'checked' | 'unconfirmed' | 'undecided'} ${string}`;

/** The combined result of any set of searches. Its size does not depend on their number. */
export const swarmTallySchema = z.object({
  searches: whole,
  steps: whole,
  /** The number of searches that the memory limit ended early. */
  outOfMemory: whole,
  /** The first search that reached each milestone. */
  firsts: recordOf(whole),
  /** The violations of the first search that found any. */
  violations: listOf(swarmViolationSchema, MAX_ITEMS),
});
export type SwarmTally = Infer<typeof swarmTallySchema>;

export const NO_SEARCHES: SwarmTally = {
  searches: 0,
  steps: 0,
  outOfMemory: 0,
  firsts: {},
  violations: [],
};

/** The order and grouping of the tallies do not affect their sum. */
export function addSwarmTallies(one: SwarmTally, other: SwarmTally): SwarmTally {
  const firsts: Record<string, number> = { ...one.firsts };
  for (const [milestone, search] of Object.entries(other.firsts)) {
    firsts[milestone] = Math.min(search, firsts[milestone] ?? search);
  }
  return {
    searches: one.searches + other.searches,
    steps: one.steps + other.steps,
    outOfMemory: one.outOfMemory + other.outOfMemory,
    firsts,
    violations: (getLastSearch(other) < getLastSearch(one) ? other : one).violations,
  };
}

/** A swarm ends with the first search that finds a violation. Returns `Infinity` until then. */
function getLastSearch({ violations }: SwarmTally): number {
  return violations[0]?.plan.search ?? Infinity;
}

/** What a conclusion needs to know about the searched configuration. */
export interface SwarmModel {
  /** False if the searches ran the lesson's own cluster, which has no limits of its own. */
  readonly isMinimalModel: boolean;
  readonly disabled: readonly string[];
}

interface ReportedViolation extends Omit<SwarmViolation, 'beyondModel'> {
  /** Null if the variant has no minimal model. */
  readonly beyondModel: SwarmViolation['beyondModel'] | null;
}

/** The caveat of a swarm on a variant without a minimal model. */
export interface NoMinimalModel {
  /** The lesson's reasons for having none. A lesson may give no reason. */
  readonly reasons: readonly string[];
  readonly warning: string;
}

/** `summary` is the result in words. A swarm never reports that a claim holds. */
export type SwarmFinding = { readonly claim: string; readonly summary: string } & (
  | ({ readonly outcome: 'violated' } & ReportedViolation)
  | { readonly outcome: 'not found' | 'not exercised' | 'not judged' }
);

/** What a conclusion needs to know about a claim. Plain data. */
export const swarmClaimSchema = z.object({
  name: word,
  kind: claimKind,
  needsTime: flag,
  hasPremise: flag,
});
export type SwarmClaim = Infer<typeof swarmClaimSchema>;

export const NO_PROOF = 'A swarm visits only some states, so a violation may still be possible.';

const IGNORES_DURATIONS =
  'The searches ignore durations. A counterexample may therefore need a timeout to fire early or ' +
  'a message to be very late, which the lesson’s timing may rule out.';

export function listSwarmClaims(config: MinimalModel, names: readonly string[]): SwarmClaim[] {
  return config.claims
    .filter(({ name }) => names.includes(name))
    .map(({ name, kind, memory, historyModel }) => ({
      name,
      kind,
      needsTime: memory === NEEDS_TIME,
      // In a user's protocol, only a claim about a history has a premise.
      hasPremise: !config.derived || historyModel !== undefined,
    }));
}

/** Workers may have run searches after the first that found a violation. Those do not count. */
export function countSearches(tally: SwarmTally): number {
  return tally.violations.length > 0 ? getLastSearch(tally) : tally.searches;
}

export function formatSearches(searches: number): string {
  return `${formatNumber(searches)} ${searches === 1 ? 'search' : 'searches'}`;
}

/** "3 of 64 searches, 12,000 steps" */
export function formatProgress({ searches, steps }: SwarmTally, total: number): string {
  const taken = `${formatNumber(steps)} ${steps === 1 ? 'step' : 'steps'}`;
  return `${formatNumber(searches)} of ${formatSearches(total)}, ${taken}`;
}

/** Describes the budgets that no search exceeds. */
export function describeUpperLimits(budgets: Budgets, disabled: readonly string[]): string {
  const enabled = disabled.length > 0 ? '; some searches enable what the model disables' : '';
  return describeBudgets(budgets) + enabled;
}

export function concludeClaim(
  claim: SwarmClaim,
  tally: SwarmTally,
  { isMinimalModel }: SwarmModel,
): SwarmFinding {
  const { name, kind } = claim;
  const violation = tally.violations.find((one) => one.claim === name);
  if (violation) {
    const verdict = kind === 'never' ? 'happens' : 'violated';
    const steps = count(violation.steps.length, 'step');
    const beyondModel = isMinimalModel ? violation.beyondModel : null;
    const where = beyondModel?.length ? ', beyond the model’s limits' : '';
    const caveat = isMinimalModel ? where : ', ignoring durations';
    const summary = `${verdict} (counterexample: ${steps}${caveat})`;
    return { ...violation, beyondModel, outcome: 'violated', summary };
  }
  const has = (milestone: Milestone): boolean => {
    const first = tally.firsts[milestone];
    return first !== undefined && first <= getLastSearch(tally);
  };
  const searches = formatSearches(countSearches(tally));
  const why = findWhyNotJudged(claim, has);
  if (why !== null) return { claim: name, outcome: 'not judged', summary: `not judged. ${why}` };
  if (claim.hasPremise && !has(`exercised ${name}`)) {
    return { claim: name, outcome: 'not exercised', summary: `not exercised in ${searches}` };
  }
  const what = kind === 'never' ? 'not found' : 'violation not found';
  return { claim: name, outcome: 'not found', summary: `${what} in ${searches}` };
}

/**
 * Returns the reasons for the violated claims, or for all claims if none is violated.
 * @param leftOut the result of `whyNotModelChecked`
 */
export function explainNoMinimalModel(
  claims: readonly Pick<SwarmClaim, 'name'>[],
  { violations }: SwarmTally,
  leftOut: { readonly [claim: string]: Omission },
): NoMinimalModel {
  const violated = violations.map(({ claim }) => claim);
  const names = violated.length > 0 ? violated : claims.map(({ name }) => name);
  const own = names.flatMap((name) =>
    leftOut[name]?.code === 'declared' ? leftOut[name].sentence : [],
  );
  return { reasons: [...new Set(own)], warning: IGNORES_DURATIONS };
}

export function describeNoMinimalModel({ reasons, warning }: NoMinimalModel): string {
  return ['This variant has no minimal model.', ...reasons, warning].join(' ');
}

/** Says which search found a violation, and whether the violation is within the model's limits. */
export function describeOrigin(
  { plan, beyondModel }: ReportedViolation,
  { isMinimalModel, disabled }: SwarmModel,
): string[] {
  const kept = disabled.filter((entry) => !plan.enabled.includes(entry));
  const cut = [...plan.cutLinks, ...kept.filter(isMessage)].map(describeDisabledMessages);
  return [
    `Found by search ${plan.search} (${plan.strategy}, up to ${count(plan.depth, 'step')}) ` +
      `with these budgets: ${describeModelBudgets(plan.budgets, kept)}.`,
    ...(cut.length > 0 ? [`That search withheld ${formatList(cut)}.`] : []),
    ...(isMinimalModel && beyondModel ? [compareWithModel(beyondModel)] : []),
    'It was shortened, but a shorter one may exist.',
  ];
}

function compareWithModel(beyondModel: readonly string[]): string {
  return beyondModel.length === 0
    ? 'The counterexample is within the model’s own limits.'
    : `The counterexample exceeds the model’s own limits: ${formatList(beyondModel)}. ` +
        'Check that the claim is meant to hold there.';
}

function findWhyNotJudged(
  { name, needsTime }: SwarmClaim,
  has: (milestone: Milestone) => boolean,
): string | null {
  if (needsTime) return 'This claim depends on elapsed time, which the searches ignore.';
  if (has(`unconfirmed ${name}`)) {
    return 'A search found a violation, but its steps do not violate the claim in a timed run.';
  }
  if (has(`undecided ${name}`)) return 'The claim’s checker could not decide some runs.';
  if (has(`checked ${name}`)) return null;
  return 'This claim depends on how a run ends, and no run finished.';
}

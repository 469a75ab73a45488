/**
 * Models that are derived from a user's protocol. A lesson's author reviews what a minimal model
 * leaves out. Nobody reviews a derived model, so its search is stricter:
 *
 * - A claim is *not checked* if the search left out something that the claim may depend on.
 * - A violation counts only if a run with real times repeats it. If it depends on a clock reading,
 *   that run must also keep the declared times.
 * - Each key of a timer has its own budget.
 * - `symmetric` is a guess. A group that proves to be asymmetric is dropped without a warning.
 */
import { formatList } from '../base/text/format.ts';
import type { Range } from '../base/random/integers.ts';
import type { NodeId } from '../base/names.ts';
import type { Claim } from '../checkers/claims/claim.ts';
import type { StateTest } from '../checkers/claims/predicate.ts';
import type { RunSpec } from '../spec/spec.ts';
import type { Budgets } from './budgets.ts';
import type { Cluster, MinimalModel } from './scenario.ts';
import type { TimedRun } from './timed-run.ts';

export interface DerivedModel {
  /** The parameter values of the model, by name. */
  readonly parameters: { readonly [name: string]: number };
  /** Limits within the crash budget. They do not apply if a search raises that budget. */
  readonly crashLimits: readonly CrashLimit[];
  /** Nodes that never restart. */
  readonly stayDown: readonly NodeId[];
  /** The nodes whose call ids a search must tell apart. The set grows as the code runs. */
  readonly exactCallers: Set<string>;
  /** Omitted if a search must always keep orders and references in its states. */
  readonly sorting?: Sorting;
  /** Names the handlers that no step of this model has run so far. */
  listUnusedHandlers(): string[];
  /** Present if a search must leave a claim about the end open, unless every run comes to rest. */
  readonly judgesOnlyRest?: true;
  /** Present if the default budgets grow. A complete search then proves its claims within them. */
  readonly growsBudgets?: true;
  /** True if the protocol declares a rate for this fault on any link. */
  hasRate(fault: 'losses' | 'duplicates'): boolean;
  /** True if the protocol declares a budget or a constraint. */
  readonly declaresBounds: boolean;
  /** True if the protocol declares a rate for this fault, and no budget. */
  hasOnlyRate(fault: 'losses' | 'duplicates'): boolean;
  /** True if the fault can occur on this link. */
  canOccur(fault: 'losses' | 'duplicates', from: NodeId, to: NodeId): boolean;
  /** True for a timer (`part/timer` or `node/part/timer`) whose budget is not declared. */
  hasDefaultBudget(timer: string): boolean;
  /** Selects the budgets that the protocol does not declare, and that the claim may depend on. */
  listDefaultLimits(claim: string, usedUp: readonly string[]): string[];
  /** Returns what a search that found no violation of this claim has left out, or null. */
  findGap(claim: string, limits: LimitsMet): Gap | null;
  /** Returns why the calls that a complete search has made do not prove this claim, or null. */
  findDoubt(claim: string): string | null;
  /** The cluster of the model's seeded runs, which draws the declared faults. */
  readonly timed: Cluster;
  /**
   * Returns a timed run that confirms a counterexample's steps, or null if none is found.
   * @param keepsLosses true if the run may lose only the messages that the steps lose
   */
  confirm(claim: Claim, spec: RunSpec, keepsLosses?: boolean): TimedRun | null;
  /** Lists timed runs that the model leaves out, because a long timer fires too early in them. */
  listOvertakingRuns(): readonly TimedRun[];
  readonly times: DeclaredTimes;
  /** Returns the same model, with none of the state that searches leave in this one. */
  createCopy(): MinimalModel;
}

/** The ranges that a protocol declares, in true time. `high` may be Infinity. */
export interface DeclaredTimes {
  readonly write: Range;
  readonly faults: readonly FaultWindow[];
  ofMessage(from: NodeId, to: NodeId): Range;
  /** @param duration on the node's clock */
  ofTimer(node: NodeId, duration: Range): Range;
  /** Returns the time of the node's only crash, or null if it may crash at other times. */
  ofCrash(node: NodeId): Range | null;
  ofDowntime(node: NodeId): Range;
}

/** The first round of a declared fault that begins at a time. */
export interface FaultWindow {
  /** The position of its declaration. */
  readonly index: number;
  readonly at: Range;
  readonly lasts: Range | null;
  readonly nodes: readonly NodeId[];
  /** True if it hits only some of its nodes. */
  readonly picksNodes: boolean;
  /** The names in the keys of its draws. */
  readonly subjects: readonly string[];
}

/**
 * Sorting is a reduction: it merges states that differ only in the order of a collection, or in
 * which objects are the same. A search may keep it only if no step and no claim tells them apart.
 */
export interface Sorting {
  /** Becomes true when a step produces an order or a reference. */
  readonly isUseful: boolean;
  begin(budgets: Budgets): SortedSearch;
}

export interface SortedSearch {
  /** The model's states are sorted during this work. */
  run<Value>(work: () => Value): Value;
  /** @param states the size of the search, which limits the cost */
  compare(states: number): Comparison;
}

/**
 * With `same`, an exact search would find what the sorted one has found so far. With `same runs`,
 * each run that it has found is real, but it may have missed one.
 */
export type Comparison = 'same' | 'same runs' | 'unfinished' | 'different';

/** These nodes crash at most `max` times in total. */
export interface CrashLimit {
  readonly nodes: readonly NodeId[];
  readonly max: number;
}

/** A condition on states, beyond which no search goes. */
export interface Constraint {
  /** Its name for the user: “terms up to 3”, with the quotation marks. */
  readonly label: string;
  /** Creates the test for one state space. A message says why the test has no result. */
  createTest(): StateTest;
}

export function describeConstraints(labels: readonly string[]): string {
  return `the ${labels.length === 1 ? 'constraint' : 'constraints'} ${formatList(labels)}`;
}

/** The limits that a search met. */
export interface LimitsMet {
  readonly budgets: Budgets;
  /** The budgets that held back a step: `losses`, `duplicates` or `node/part/timer`. */
  readonly usedUp: readonly string[];
  /** True if default budgets count as bounds of the result, like declared ones. */
  readonly acceptsDefaults?: boolean;
  /** True if a node read a clock or drew a random number. */
  readonly hasReadings: boolean;
  /** True if a script has failed at Lightcone's limit on its waits. */
  readonly hasFullScript?: boolean;
  /** The labels of the constraints that rejected a state. */
  readonly constraints?: readonly string[];
  /** A message for the user if a constraint has failed, or is false at the start. */
  readonly constraintProblem?: string | undefined;
}

export interface Gap {
  /** A message for the user. */
  readonly why: string;
  /** True if the author chose this limit. The claim then holds within the limit. */
  readonly isDeclared: boolean;
  /** The declared limit includes a constraint that has stopped a step. */
  readonly isConstrained?: true;
  /** No violation was found in the runs that a limit of the search or a default budget allows. */
  readonly isPartial?: true;
  /** A timer's budget stopped a run while the claim was still false. */
  readonly isCutOff?: true;
  /** The claim was not judged in all runs up to any depth. Unless `isPartial`, it never will be. */
  readonly hasNoDepth?: true;
}

/** Returns the model for a search whose budgets may allow faults that the protocol does not. */
export function liftFaultLimits(
  derived: DerivedModel,
  budgets: Budgets,
  own: Partial<Budgets> = {},
): DerivedModel {
  const isRaised = (fault: 'crashes' | 'losses' | 'duplicates') =>
    budgets[fault] > (own[fault] ?? 0);
  return {
    ...derived,
    crashLimits: isRaised('crashes') ? [] : derived.crashLimits,
    canOccur: (fault, from, to) =>
      derived.canOccur(fault, from, to) || (isRaised(fault) && !derived.hasRate(fault)),
  };
}

/** Findings of a search. Each new state is checked against the claims when it is discovered. */
import type { Claim, Judgement } from '../../checkers/claims/claim.ts';
import { NEEDS_TIME } from '../../checkers/claims/memory.ts';
import type { PredicateResult } from '../../checkers/claims/predicate.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import type { Gap } from '../../lesson/derived-model.ts';
import type { TimedExample } from '../../lesson/timed-run.ts';
import { CONSTRAINED, CUT_OFF, CYCLE } from './end-gaps.ts';
import { hasCycle, type StateGraph } from './livelock.ts';
import type { Exercise } from './memories.ts';
import { Predicates } from './predicates.ts';
import type { Continuation, Finding, Vacuity } from '../../reports/search.ts';
import { getValue, type Row } from './rows.ts';
import { createMoveList, type StateSpace } from './space.ts';
import type { Symmetry } from './symmetry.ts';

/** The search's status for one claim. Shards are merged from these. */
export interface ClaimStatus extends Exercise {
  readonly claim: string;
  readonly needsTime: boolean;
  /**
   * `needsRest` is true if only a finished run can decide the claim. `restsAfter` is the length of
   * the shortest finished run.
   */
  readonly needsRest: boolean;
  readonly restsAfter: number | null;
  /** Present if some runs do not finish, and every state can recover (`recovery-check.ts`). */
  readonly canRecover?: true;
  /** True if the claim's checker gave up on some run. */
  readonly isUnknown: boolean;
  /** What the search left out that the claim may depend on. */
  readonly gap?: Gap | undefined;
  /** Without a real violation, this is the run of `error`, unless the claim is a possibility. */
  readonly violation: (FoundRun & { readonly isError?: true }) | null;
  /** The first run in which the claim's own code fails. A violation does not hide it. */
  readonly error?: (FoundRun & { readonly message: string }) | undefined;
}

export interface FoundRun {
  /** The index of the move taken in each state. It breaks ties between runs of equal length. */
  readonly moves: readonly number[];
  readonly steps: readonly Step[];
  readonly continuation?: Continuation;
  readonly timed?: TimedExample;
}

/** Conversion from a state to a real run. */
export interface PathResolver {
  depthOf(state: number): number;
  /** @param move index of one more move, from this state */
  violationAt(state: number, move?: number): FoundRun;
  /** Returns the outcome of a claim in the run that ends in this state. */
  outcomeAt(state: number, claim: Claim): Pick<Judgement, 'outcome' | 'premises'>;
}

export function isModelCheckable({ memory }: Claim): boolean {
  return memory !== NEEDS_TIME;
}

export class Findings {
  readonly judged: readonly Claim[];
  /** Keyed by the claim's index in `judged`. */
  private readonly violations = new Map<number, FoundRun>();
  private readonly errors = new Map<number, NonNullable<ClaimStatus['error']>>();
  private readonly unknown = new Set<number>();
  /** Indices of the claims that have no memory and were exercised by a complete run. */
  private readonly exercised = new Set<number>();
  private readonly scratch = createMoveList();
  private readonly gaps = new Map<number, Gap>();
  private restsAfter: number | null = null;
  readonly predicates: Predicates;

  constructor(
    private readonly claims: readonly Claim[],
    private readonly space: StateSpace,
    private readonly paths: PathResolver,
    symmetry: Symmetry | null,
  ) {
    this.judged = claims.filter(isModelCheckable);
    this.predicates = new Predicates(this.judged, space, symmetry);
  }

  /** True if there are claims to check and all of them are violated. */
  get areAllViolated(): boolean {
    return this.judged.length > 0 && this.violations.size === this.judged.length;
  }

  /** True once a run has come to rest. */
  get hasRested(): boolean {
    return this.restsAfter !== null;
  }

  isViolated(index: number): boolean {
    return this.violations.has(index);
  }

  getGap(index: number): Gap | undefined {
    return this.gaps.get(index);
  }

  addViolation(index: number, run: FoundRun): void {
    this.violations.set(index, run);
  }

  /** States arrive in order of depth, so the first violating state has a shortest run. */
  see(state: number, row: Row): void {
    const { space, violations } = this;
    if (violations.size === this.judged.length && this.predicates.ofStates.length === 0) return;
    for (const index of space.memories.violatedIn(getValue(row, space.memory))) {
      if (!violations.has(index)) violations.set(index, this.paths.violationAt(state));
    }
    const isAtRest = space.isAtRest(row, this.scratch);
    if (isAtRest) this.seeAtRest(state, space.closed(row));
    if (this.predicates.ofStates.length > 0) this.testPredicates(state, row, isAtRest);
  }

  /** Tests the changes that a state's move with this index makes to the nodes. */
  seeStep(state: number, move: number, before: Row, after: Row): void {
    for (const predicate of this.predicates.ofChanges) {
      for (let node = 0; node < this.space.surroundings; node++) {
        const from = before.values[node] ?? 0;
        const to = after.values[node] ?? 0;
        const { index } = predicate;
        if (from === to || this.isSettled(index)) continue;
        const result = this.predicates.testChange(
          predicate,
          [from, to],
          this.violations.has(index),
        );
        this.note(index, result, state, move);
      }
    }
  }

  /** Call this once all states are known. `roots` must include a state of each cycle. */
  findCycles(graph: StateGraph, roots: ReadonlySet<number>): void {
    for (const predicate of this.predicates.ofStates) {
      const { index, when } = predicate;
      if (when !== 'at end' || this.violations.has(index) || this.gaps.has(index)) continue;
      const isFalse = (row: Row): boolean => this.predicates.testState(predicate, row) !== true;
      if (hasCycle(graph, roots, isFalse)) this.gaps.set(index, CYCLE);
    }
  }

  /** Applies a further search to each claim that has neither a violation nor a gap. */
  judgeRest(find: (claim: Claim, paths: PathResolver) => FoundRun | Gap | null): void {
    this.judged.forEach((claim, index) => {
      if (this.violations.has(index) || this.gaps.has(index)) return;
      const found = find(claim, this.paths);
      if (found && 'why' in found) this.gaps.set(index, found);
      else if (found) this.violations.set(index, found);
    });
  }

  get known(): ClaimStatus[] {
    return this.claims.map((claim) => {
      const { name, kind, memory } = claim;
      const index = this.judged.indexOf(claim);
      const isAboutTheEnd = typeof memory !== 'object' || memory.isAboutTheEnd === true;
      const { hasSeenEvent, hasMetPremise } = claim.predicate
        ? { hasSeenEvent: true, hasMetPremise: true }
        : this.space.memories.exerciseOf(index);
      const gap = this.gaps.get(index);
      const error = this.errors.get(index);
      const erring = error && kind !== 'never' ? ({ ...error, isError: true } as const) : null;
      // A claim about runs at rest says nothing about other runs, so it needs no finished one.
      const isConditional = claim.predicate?.when === 'at rest';
      return {
        claim: name,
        hasSeenEvent: hasSeenEvent && !claim.isIdleInSearch,
        hasMetPremise: hasMetPremise || this.exercised.has(index),
        needsTime: index < 0,
        needsRest: !isConditional && (kind === 'eventually' || isAboutTheEnd),
        restsAfter: this.restsAfter,
        isUnknown: this.unknown.has(index),
        ...(gap && { gap }),
        violation: this.violations.get(index) ?? erring,
        ...(error && { error }),
      };
    });
  }

  private testPredicates(state: number, row: Row, isAtRest: boolean): void {
    const { predicates, space, gaps } = this;
    for (const predicate of predicates.ofStates) {
      const { index, when } = predicate;
      if (this.isSettled(index)) continue;
      const isViolated = this.violations.has(index);
      if (when === 'at rest' && (isViolated || !isAtRest || space.hasFault(row))) continue;
      if (when === 'always' || isAtRest) {
        this.note(index, predicates.testState(predicate, row, isViolated), state);
      } else if (!isViolated && !gaps.has(index) && space.isCutOff(row, this.scratch)) {
        if (predicates.testState(predicate, row) !== true) gaps.set(index, CUT_OFF);
      } else if (!gaps.has(index) && space.constraints?.stopsRun(row, this.scratch)) {
        if (predicates.testState(predicate, row) !== true) gaps.set(index, CONSTRAINED);
      }
    }
  }

  private isSettled(index: number): boolean {
    return this.errors.has(index) && this.violations.has(index);
  }

  private note(index: number, result: PredicateResult, state: number, move?: number): void {
    const { violations, errors, gaps, paths } = this;
    if (result === true) return;
    if (typeof result === 'object') {
      if (errors.has(index)) return;
      errors.set(index, { ...paths.violationAt(state, move), message: result.error });
      gaps.set(index, { why: result.error, isDeclared: false });
    } else if (violations.has(index)) return;
    else if (result === false) violations.set(index, paths.violationAt(state, move));
    else gaps.set(index, { why: result, isDeclared: false });
  }

  private seeAtRest(state: number, memory: number): void {
    this.restsAfter ??= this.paths.depthOf(state);
    this.judged.forEach((claim, index) => {
      if (this.violations.has(index) || claim.predicate) return;
      const outcome = this.space.memories.atRest(memory, index) ?? this.judgeRun(state, claim);
      if (outcome === 'violated') this.violations.set(index, this.paths.violationAt(state));
      if (outcome === 'unknown') this.unknown.add(index);
    });
  }

  private judgeRun(state: number, claim: Claim): Judgement['outcome'] {
    const { outcome, premises } = this.paths.outcomeAt(state, claim);
    if (premises > 0) this.exercised.add(this.judged.indexOf(claim));
    return outcome;
  }
}

export function toFinding(status: ClaimStatus): Finding {
  const finding = toOutcome(status);
  const { error } = status;
  if (!error || finding.outcome === 'holds') return finding;
  return { ...finding, error: { message: error.message, steps: error.steps } };
}

function toOutcome(status: ClaimStatus): Finding {
  const { claim, needsTime, needsRest, restsAfter, canRecover, isUnknown, gap, violation } = status;
  const notChecked = (why: string) => ({ claim, outcome: 'not judged', why }) as const;
  if (violation) {
    return {
      claim,
      outcome: 'violated',
      steps: violation.steps,
      ...(violation.continuation
        ? { continuation: violation.continuation }
        : needsRest && { atRest: true }),
      ...(violation.timed && { timed: violation.timed }),
      ...(violation.isError && { isError: true }),
    };
  }
  if (needsTime)
    return notChecked('This claim depends on elapsed time, which model checking ignores.');
  if (isUnknown) return notChecked('The claim’s checker could not decide some runs.');
  if (gap && !gap.isDeclared) {
    const { why, isPartial, hasNoDepth } = gap;
    return {
      ...notChecked(why),
      ...(isPartial && { isPartial }),
      ...(hasNoDepth && { hasNoDepth }),
    };
  }
  const limit = gap && {
    limit: gap.why,
    ...(gap.isConstrained && { isConstrained: true as const }),
  };
  const holds = { claim, outcome: 'holds', ...findVacuity(status), ...limit } as const;
  if (canRecover) return { ...holds, canRecover };
  if (!needsRest) return holds;
  if (restsAfter !== null) return { ...holds, atRest: true };
  return notChecked('This claim depends on how a run ends, and no run finished.');
}

function findVacuity({ hasSeenEvent, hasMetPremise }: Exercise): { vacuity?: Vacuity } {
  if (!hasSeenEvent) return { vacuity: 'no event' };
  return hasMetPremise ? {} : { vacuity: 'no premise' };
}

/**
 * The states from which the model checker tests recovery (`recovery/recovery.ts`).
 *
 * In a restless system it tests new states as far as a share of its work allows. Lasting damage
 * passes to a state's successors, so a sample finds it. That proves nothing. In any other
 * system, a much smaller sample looks for a state from which it no longer rests.
 *
 * The proof follows a complete search. Without faults, every state leads to a state at rest, to a
 * cycle, or to a state in which a budget or a constraint stops the run. If one state of each such
 * end can recover, then all states can.
 */
import type { Gap } from '../../lesson/derived-model.ts';
import type { Recovery } from '../recovery/recovery.ts';
import type { ClaimStatus, Findings } from '../states/findings.ts';
import { CYCLE, NO_END, READS_TIME_AT_END, UNDECIDED, UNPROVED } from '../states/end-gaps.ts';
import { listEnds, type StateGraph } from '../states/livelock.ts';
import type { Move } from '../states/moves.ts';
import type { StatePredicate } from '../states/predicates.ts';
import type { Row } from '../states/rows.ts';
import type { SymmetryCheck } from '../states/symmetry-check.ts';

/** The work for a sample, in memoized steps: a fixed amount, and a share of the search's own. */
const SAMPLE = { least: 20_000, share: 0.5 };

/** In a system that rests, one state in this many is tested. */
const RARITY_AT_REST = 500;

export class RecoveryCheck {
  private readonly atEnd: readonly StatePredicate[];
  /** Indices of the claims for which every state can recover. */
  private readonly proved = new Set<number>();
  /** The gaps that replace those of the search, by the claim's index. */
  private readonly gaps = new Map<number, Gap>();
  private seen = 0;

  constructor(
    private readonly recovery: Recovery,
    private readonly findings: Findings,
    private readonly getPath: (state: number) => readonly Move[],
  ) {
    this.atEnd = findings.predicates.ofStates.filter(({ when }) => when === 'at end');
  }

  get bytes(): number {
    return this.recovery.bytes;
  }

  /** @param work the cost of the search so far, including that of the recovery */
  see(state: number, row: Row, work: number): void {
    const { recovery, findings } = this;
    if (!recovery.isRestless && ++this.seen % RARITY_AT_REST !== 0) return;
    for (const predicate of this.atEnd) {
      if (recovery.work > SAMPLE.least + SAMPLE.share * work) return;
      const { index } = predicate;
      if (findings.isViolated(index) || recovery.isGivenUp(predicate) || this.gaps.has(index))
        continue;
      if (!recovery.isRestless) recovery.watchForUnrest(predicate, { row });
      if (recovery.isRestless) this.judge(predicate, state, row);
    }
  }

  /** Call this once all states are known. `cycles` must include a state of each cycle. */
  prove(graph: StateGraph, cycles: ReadonlySet<number>, check: SymmetryCheck | null): void {
    const { findings, recovery } = this;
    if (check) recovery.verifySymmetry(check);
    for (const predicate of this.atEnd) {
      const { index } = predicate;
      if (findings.isViolated(index) || this.gaps.has(index)) continue;
      const gap = findings.getGap(index);
      if (!gap && recovery.isRestless) this.proved.add(index);
      if (!gap?.isCutOff && gap !== CYCLE) continue;
      if (this.proveEnds(predicate, graph, cycles)) this.proved.add(index);
      else if (!this.gaps.has(index)) this.gaps.set(index, UNDECIDED);
    }
  }

  /** Completes the status of a claim that the search has not violated. */
  complete(status: ClaimStatus, index: number): ClaimStatus {
    const { recovery, gaps } = this;
    const { gap, needsRest, restsAfter, violation, needsTime } = status;
    if (violation || needsTime || status.error) return status;
    const predicate = this.atEnd.find((one) => one.index === index);
    const isEndless = recovery.isRestless && restsAfter === null;
    if (!predicate) return needsRest && isEndless && !gap ? { ...status, gap: NO_END } : status;
    if (this.proved.has(index)) return { ...status, gap: undefined, canRecover: true };
    const own = gaps.get(index) ?? (recovery.hasUndecided(predicate) ? UNDECIDED : undefined);
    const isOpen = gap ? gap.isCutOff : recovery.isRestless;
    return own || isOpen ? { ...status, gap: own ?? UNPROVED } : status;
  }

  private proveEnds(predicate: StatePredicate, graph: StateGraph, cycles: ReadonlySet<number>) {
    const { symmetry } = graph;
    const { findings, recovery } = this;
    let isProved = true;
    for (const [state, row] of listEnds(graph, cycles)) {
      if (symmetry) findings.predicates.testState(predicate, row);
      if (recovery.recovers(predicate, { row })) continue;
      const isRecovered = this.judge(predicate, state, row);
      // A timed run says nothing about the state's renamings.
      if (isRecovered) findings.predicates.asymmetry ??= symmetry?.renamings[1] ?? null;
      isProved &&= isRecovered;
      const isOver = findings.isViolated(predicate.index) || this.gaps.has(predicate.index);
      if (isOver || findings.predicates.asymmetry || recovery.isGivenUp(predicate)) return false;
    }
    return isProved;
  }

  /** Returns true if the state can recover. */
  private judge(predicate: StatePredicate, state: number, row: Row): boolean {
    const { findings, recovery } = this;
    if (typeof findings.predicates.testRow(predicate, row) === 'string') {
      this.gaps.set(predicate.index, READS_TIME_AT_END);
      return false;
    }
    const result = recovery.judge(predicate, { row, getStem: () => this.getPath(state) });
    if (typeof result === 'object')
      findings.addViolation(predicate.index, { ...result, moves: [] });
    return result === 'recovers';
  }
}

/**
 * The current path of one search: a run from the initial state that grows and shrinks at its end.
 * It offers only the moves that the search's plan allows, and checks the claims in its last state.
 */
import { assert } from '../../base/assert.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { matchNames, type NameTest } from '../../kernel/schedule/match-names.ts';
import type { Stepper } from '../../kernel/parts/stepper.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { SearchPlan } from '../../reports/swarm.ts';
import { Findings } from '../states/findings.ts';
import type { Move } from '../states/moves.ts';
import { replayPath } from '../states/replay-path.ts';
import { newRow, type Row } from '../states/rows.ts';
import { createMoveList, type StateSpace } from '../states/space.ts';
import { getAllowance, type MoveTraits } from './move-traits.ts';
import type { SharedSpaces } from './spaces.ts';

/** What all searches of a swarm have in common. */
export interface SwarmContext {
  readonly config: MinimalModel;
  readonly claims: readonly Claim[];
  readonly seed: number;
  readonly spaces: SharedSpaces;
  readonly stepper: Stepper;
}

/** A move of the path's last state. */
export interface PathMove {
  readonly move: Move;
  readonly position: number;
  readonly traits: MoveTraits;
}

/** The plan's limit on a counter. */
interface Allowance {
  readonly counter: string;
  readonly max: number;
}

export class SearchPath {
  readonly space: StateSpace;
  readonly moves: PathMove[] = [];
  /** The state after each number of moves. Entries beyond the path are spare. */
  private readonly rows: Row[] = [];
  private readonly next = newRow();
  private readonly enabled = createMoveList();
  private readonly spent = new Map<string, number>();
  private readonly allowances = new Map<MoveTraits, readonly Allowance[] | null>();
  private readonly isCut: NameTest;

  constructor(
    private readonly context: SwarmContext,
    private readonly plan: Pick<SearchPlan, 'budgets' | 'cutLinks' | 'enabled'>,
  ) {
    const disabled = context.config.disabled.filter((one) => !plan.enabled.includes(one));
    this.isCut = matchNames([...disabled, ...plan.cutLinks]);
    this.space = context.spaces.getSpace(plan.enabled.length > 0);
    this.space.first(this.next);
    assert(this.next.length >= 0, 'the initial state must fit in a row');
    this.storeNext(0);
  }

  get row(): Row {
    return this.getRow(this.moves.length);
  }

  /** @param hasAlternatives false to leave them out, since finding them takes every move's step */
  listMoves(hasAlternatives = true): PathMove[] {
    const { space, row, enabled, spent } = this;
    const allowed: PathMove[] = [];
    const isLeft = ({ counter, max }: Allowance): boolean => (spent.get(counter) ?? 0) < max;
    if (hasAlternatives) space.listAllMoves(row, enabled);
    else space.listMoves(row, enabled);
    for (let i = 0; i < enabled.count; i++) {
      const move = enabled.moves[i];
      const position = enabled.positions[i] ?? 0;
      if (!move) break;
      const traits = this.context.spaces.getTraits(space, row, move, position);
      if (this.getAllowances(traits)?.every(isLeft)) allowed.push({ move, position, traits });
    }
    return allowed;
  }

  /** Returns false if the model's state constraint rejects the move, or its state is too large. */
  push(chosen: PathMove): boolean {
    const step = this.space.take(this.row, chosen.move, chosen.position, this.next);
    if (step.isTakenBack || this.next.length < 0) return false;
    this.storeNext(this.moves.push(chosen));
    this.spend(chosen, 1);
    return true;
  }

  truncate(length: number): void {
    for (const removed of this.moves.splice(length)) this.spend(removed, -1);
  }

  /** @param onViolation called while the path ends in a claim's first violation or first error */
  createFindings(onViolation: () => void): Findings {
    const { config, claims, seed, stepper } = this.context;
    const resolver = {
      depthOf: () => this.moves.length,
      violationAt: () => (onViolation(), { moves: [], steps: [] }),
      outcomeAt: (_: number, claim: Claim) => {
        const path = this.moves.map(({ move }) => move);
        const { verdicts } = replayPath(config, path, { seed, stepper, claims: [claim] });
        return verdicts()[0] ?? { outcome: 'unknown' as const, premises: 0 };
      },
    };
    return new Findings(claims, this.space, resolver, null);
  }

  /** Checks the last step, and the last state if it is new. */
  check(findings: Findings, isNew: boolean): void {
    const { length } = this.moves;
    if (length > 0) findings.seeStep(0, 0, this.getRow(length - 1), this.row);
    if (isNew) findings.see(0, this.row);
  }

  private getRow(length: number): Row {
    const row = this.rows[length];
    assert(row !== undefined, 'a path has a state for each of its prefixes');
    return row;
  }

  private storeNext(index: number): void {
    const { values, length } = this.next;
    let row = this.rows[index];
    if (!row || row.values.length < length) {
      row = this.rows[index] = { values: new Int32Array(2 * length), length };
    }
    for (let i = 0; i < length; i++) row.values[i] = values[i] ?? 0;
    row.length = length;
  }

  private spend({ traits }: PathMove, amount: number): void {
    for (const { counter } of traits.charges) {
      this.spent.set(counter, (this.spent.get(counter) ?? 0) + amount);
    }
  }

  /** Returns null if the plan never allows the move. */
  private getAllowances(traits: MoveTraits): readonly Allowance[] | null {
    const known = this.allowances.get(traits);
    if (known !== undefined) return known;
    const { budgets } = this.plan;
    const allowances = this.isCut(traits)
      ? null
      : traits.charges.map(({ budget, counter }) => ({
          counter,
          max: getAllowance(budgets, budget),
        }));
    this.allowances.set(traits, allowances);
    return allowances;
  }
}

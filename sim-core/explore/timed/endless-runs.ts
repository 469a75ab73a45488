/**
 * The runs of a search with zones that do not come to rest. Each has a state on a cycle, or one in
 * which a budget stops it. The model checker's rules apply there: a claim about the end must be
 * able to recover, and a blocked script must go on.
 */
import { getItem } from '../../base/checked.ts';
import type { DerivedModel } from '../../lesson/derived-model.ts';
import { BlockedScripts } from '../recovery/blocked-scripts.ts';
import { Recovery, type Reached, type RecoveryContext } from '../recovery/recovery.ts';
import { watchesScripts } from '../recovery/stuck-scripts.ts';
import { MAY_BE_STUCK, UNDECIDED } from '../states/end-gaps.ts';
import { toFoundSpec } from './readings.ts';
import { confirmInTime, type ZoneFinding } from './zone-findings.ts';

export class EndlessRuns {
  private readonly recovery: Recovery;
  private readonly scripts: readonly (BlockedScripts | null)[];

  constructor(
    private readonly derived: DerivedModel,
    private readonly context: RecoveryContext,
  ) {
    const { claims, space } = context;
    this.recovery = new Recovery(context);
    this.scripts = claims.map((one) =>
      watchesScripts(one) ? new BlockedScripts(space, one) : null,
    );
  }

  /** The cost so far, in memoized steps. */
  get work(): number {
    return this.recovery.work;
  }

  /** Adds a finding for each claim that has none yet, and fails in this state. */
  test(state: Reached, found: Map<string, ZoneFinding>): void {
    const { claims, predicates, seed } = this.context;
    for (const predicate of predicates.ofStates) {
      const claim = getItem(claims, predicate.index);
      const { name } = claim;
      if (found.has(name)) continue;
      if (this.isStuck(predicate.index, state)) found.set(name, MAY_BE_STUCK);
      const result = predicate.when === 'at end' && this.recovery.judge(predicate, state);
      if (result === 'undecided') found.set(name, UNDECIDED);
      else if (typeof result === 'object')
        found.set(name, confirmInTime(this.derived, claim, toFoundSpec(seed, result)));
    }
  }

  private isStuck(claim: number, { row }: Reached): boolean {
    const scripts = this.scripts[claim];
    if (!scripts || this.context.space.hasFault(row)) return false;
    return !scripts.goesOn(row) && !scripts.goesOn(row, { isImpatient: true });
  }
}

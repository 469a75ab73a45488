/**
 * Limits in the code that no copy of a run reaches, such as a count to a million. They leave each
 * claim that they may affect unknown. A copy can skip to a deadline on a clock, which leaves only
 * the claims that fail there.
 */
import type { LimitEffect } from '../../base/courses.ts';
import { NO_ERRORS } from '../../base/no-errors.ts';
import type { Micros } from '../../base/time.ts';
import type { Jump } from './far-work.ts';

export interface FarLimit extends LimitEffect {
  /** For a deadline on a clock: when it is due, and for how long a copy has watched it. */
  readonly clock: { readonly at: Micros; readonly lasts: Micros } | null;
}

/** A jump goes this much further, because the time of a deadline is an estimate. */
const MARGIN = 1.05;

const MAX_JUMPS = 8;

export class FarLimits {
  private threatened: readonly string[] | undefined;

  /** @param listThreatened returns the claims that fail in a copy with these jumps */
  constructor(
    private readonly limits: readonly FarLimit[],
    private readonly listThreatened: (jumps: readonly Jump[]) => readonly string[],
  ) {}

  /** Returns a limit after which the claim may be false. */
  find(claim: string): FarLimit | undefined {
    const own = this.limits.filter(({ claims, isOpen }) => {
      return claims.includes(claim) || (isOpen && claim !== NO_ERRORS);
    });
    const counted = own.find(({ clock }) => clock === null);
    if (counted || own.length === 0) return counted;
    const jumps = this.listJumps();
    if (jumps.length > MAX_JUMPS) return own[0];
    return (this.threatened ??= this.listThreatened(jumps)).includes(claim) ? own[0] : undefined;
  }

  /** Deadlines that are close together share a jump. */
  private listJumps(): Jump[] {
    const deadlines = this.limits.flatMap(({ clock }) => clock ?? []).sort((a, b) => b.at - a.at);
    const jumps: Jump[] = [];
    for (const { at, lasts } of deadlines) {
      const to = Math.ceil(at * MARGIN);
      if (to * MARGIN < (jumps[0]?.to ?? Infinity)) jumps.unshift({ to, lasts });
    }
    return jumps;
  }
}

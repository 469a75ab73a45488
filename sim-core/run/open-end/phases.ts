/**
 * The phases of periodic timers. Equal steps are no exact loop while two timers drift against each
 * other, because one may yet fire in a short window that the other opens.
 */
import type { Micros } from '../../base/time.ts';
import type { TraceEvent } from '../../trace/event.ts';

interface Timer {
  /** The event and the time at which it last fired. */
  index: number;
  at: Micros;
  period: Micros;
  /** The time since which it has had this period. */
  since: Micros;
}

/** A timer has a fixed period once it has kept it for this many rounds. */
const ROUNDS = 3;

export class Phases {
  private readonly timers = new Map<string, Timer>();

  see({ kind, index, at, node, type }: TraceEvent): void {
    if (kind !== 'timerFired') return;
    const last = this.timers.get(`${node} ${type}`);
    const period = at - (last?.at ?? at);
    const since = last && last.period === period ? last.since : at - period;
    this.timers.set(`${node} ${type}`, { index, at, period, since });
  }

  /** True if the timers that have fired since this event have met in every way that they can. */
  haveRepeated(from: number): boolean {
    const timers = this.listRecent(from);
    return timers.length < 2 || (timers.every(isFixed) && !this.areDrifting(from));
  }

  /** True if two fixed periods differ so little that neither timer has lapped the other yet. */
  areDrifting(from: number): boolean {
    const fixed = this.listRecent(from).filter(isFixed);
    return fixed.some((fast) =>
      fixed.some((slow) => {
        const rest = slow.period % fast.period;
        const gain = Math.min(rest, fast.period - rest);
        const rounds = (slow.at - Math.max(slow.since, fast.since)) / slow.period;
        return slow.period > fast.period && gain > 0 && rounds * gain < fast.period;
      }),
    );
  }

  private listRecent(from: number): Timer[] {
    return [...this.timers.values()].filter(({ index }) => index >= from);
  }
}

function isFixed({ at, period, since }: Timer): boolean {
  return period > 0 && at - since >= ROUNDS * period;
}

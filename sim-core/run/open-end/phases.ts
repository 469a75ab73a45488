/**
 * The phases of periodic timers. Equal steps are no exact loop while two timers drift against each
 * other, because one may yet fire in a short window that the other opens.
 */
import { getFields } from '../../base/text/fields.ts';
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
  /** A timer may take turns between lengths, as a script's sleeps do. Each length has a period. */
  private readonly turns = new Map<string, Timer>();
  /** The lengths of the running timers, by the event that set them. */
  private readonly lengths = new Map<number, unknown>();

  see(event: TraceEvent): void {
    const { kind, index, cause, node, type, data } = event;
    if (kind === 'timerSet') this.lengths.set(index, getFields(data)['length']);
    if (kind === 'timerFired') {
      addRound(this.timers, `${node} ${type}`, event);
      addRound(this.turns, `${node} ${type} ${this.lengths.get(cause)}`, event);
    }
    if (kind === 'timerFired' || kind === 'timerCancelled') this.lengths.delete(cause);
  }

  /** True if the timers that have fired since this event have met in every way that they can. */
  haveRepeated(from: number): boolean {
    const timers = listRecent(this.timers, from);
    return timers.length < 2 || (timers.every(isFixed) && !this.areDrifting(from));
  }

  /** True if two fixed periods differ so little that neither timer has lapped the other yet. */
  areDrifting(from: number): boolean {
    const fixed = [this.timers, this.turns].flatMap((one) => listRecent(one, from)).filter(isFixed);
    return fixed.some((fast) =>
      fixed.some((slow) => {
        const rest = slow.period % fast.period;
        const gain = Math.min(rest, fast.period - rest);
        const rounds = (slow.at - Math.max(slow.since, fast.since)) / slow.period;
        return slow.period > fast.period && gain > 0 && rounds * gain < fast.period;
      }),
    );
  }
}

function addRound(timers: Map<string, Timer>, key: string, { index, at }: TraceEvent): void {
  const last = timers.get(key);
  const period = at - (last?.at ?? at);
  const since = last && last.period === period ? last.since : at - period;
  timers.set(key, { index, at, period, since });
}

function listRecent(timers: ReadonlyMap<string, Timer>, from: number): Timer[] {
  return [...timers.values()].filter(({ index }) => index >= from);
}

function isFixed({ at, period, since }: Timer): boolean {
  return period > 0 && at - since >= ROUNDS * period;
}

/** The long timers of one timed run that fire while another wait is not over. */
import { getItem } from '../../../base/checked.ts';
import { getFields } from '../../../base/text/fields.ts';
import { exactly, type Range } from '../../../base/random/integers.ts';
import type { Micros } from '../../../base/time.ts';
import { getMessageKey } from '../../../run/steps/event-choice.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Declaration } from '../../program/declaration.ts';
import { findLatency, toTrueTime, type Declared } from './rules.ts';
import type { TimerSetting } from './timer-settings.ts';

/** A message, a timer or a write that is not done yet. */
interface Pending extends Declared {
  readonly event: TraceEvent;
  /** The latest time at which it is due. */
  readonly due: Micros;
}

/** A long timer that fires before another wait is over. */
export interface Overtaking {
  readonly long: Pending;
  readonly other: Pending;
  /** True if both stem from the same start of a node, or if the other is as long as the timer. */
  readonly isRelated: boolean;
  /** The timers that were set more than once on the way to the other wait. */
  readonly repeated: readonly string[];
}

/** The waits of one run. */
export class Waits {
  readonly overtakings: readonly Overtaking[];
  private readonly open = new Map<string | number, Pending>();
  private readonly crashed: Pending[] = [];

  constructor(
    private readonly declaration: Declaration,
    private readonly events: readonly TraceEvent[],
    private readonly settings: ReadonlyMap<number, TimerSetting>,
  ) {
    this.overtakings = this.listOvertakings();
  }

  /** Lists the timers that only a crash or the end of the run has stopped. */
  listUnfinished(): string[] {
    return [...this.open.values(), ...this.crashed].flatMap(({ event }) =>
      this.listRepeated(this.listCauses(event)),
    );
  }

  private listOvertakings(): Overtaking[] {
    return this.events.flatMap((event) => {
      const long = event.kind === 'timerFired' && this.open.get(event.cause);
      this.see(event);
      if (!long || !this.isLong(long)) return [];
      return [...this.open.values()]
        .filter((other) => !this.isLong(other))
        .map((other) => this.compare(long, other));
    });
  }

  private isLong({ kind, type = '' }: Pending): boolean {
    return kind === 'timer' && this.declaration.budgets.longTimers.includes(type);
  }

  private compare(long: Pending, other: Pending): Overtaking {
    const own = this.listCauses(long.event);
    const others = this.listCauses(other.event);
    const length = other.kind === 'timer' ? other.range.low : other.range.high;
    const isRelated = own.at(-1) === others.at(-1) || length >= long.range.low;
    return { long, other, isRelated, repeated: isRelated ? this.listRepeated(others) : [] };
  }

  /** The names leave out the node, because another one may take over a heartbeat. */
  private listRepeated(causes: readonly TraceEvent[]): string[] {
    const seen = new Set<string>();
    const repeated = new Set<string>();
    for (const { kind, node, type, index } of causes) {
      if (kind !== 'timerSet') continue;
      const name = `${type} ${this.settings.get(index)?.line}`;
      if (seen.has(`${node} ${name}`)) repeated.add(name);
      seen.add(`${node} ${name}`);
    }
    return [...repeated];
  }

  /** Lists the event, the event that triggered it, and so on, back to a start or a fault. */
  private listCauses(event: TraceEvent): TraceEvent[] {
    const causes = [event];
    for (let { cause } = event; cause >= 0; { cause } = getItem(this.events, cause))
      causes.push(getItem(this.events, cause));
    return causes;
  }

  private see(event: TraceEvent): void {
    const { declaration, open } = this;
    const { kind, node, peer, type, index, at, cause } = event;
    const add = (key: string | number, declared: Declared, length = declared.range.high): void =>
      void open.set(key, { ...declared, event, due: at + length });
    if (kind === 'send' || kind === 'duplicate') {
      const ends = kind === 'send' ? { node: peer, peer: node } : { node, peer };
      const latency = findLatency(declaration, ends.peer, ends.node);
      add(getMessageKey({ ...event, ...ends }), { kind: 'message', ...ends, type, ...latency });
    } else if (kind === 'timerSet') {
      const length = Number(getFields(event.data)['length']);
      const setting = this.settings.get(index) ?? { range: exactly(length), line: 0 };
      const { high } = toTrueTime({ ...declaration, faults: [] }, node, exactly(length));
      add(index, { kind: 'timer', node, type, ...setting }, high);
    } else if (kind === 'persist') {
      const range: Range = declaration.syncLatency ?? exactly(0);
      if (range.high > 0) add(index, { kind: 'write', node, range, line: 0 });
    } else if (kind === 'deliver' || kind === 'lose') open.delete(getMessageKey(event));
    else if (kind === 'timerFired' || kind === 'timerCancelled' || kind === 'synced')
      open.delete(cause);
    else if (kind === 'crash') this.seeCrash(node);
  }

  private seeCrash(node: string): void {
    for (const [key, one] of this.open) {
      if (one.node !== node || one.kind === 'message') continue;
      this.open.delete(key);
      this.crashed.push(one);
    }
  }
}

/** The timers and messages that have led to each pending one, and how far their times may vary. */
import { getOrAdd } from '../../base/get-or-add.ts';
import { getFields } from '../../base/fields.ts';
import type { Range } from '../../base/integers.ts';
import type { Micros } from '../../base/time.ts';
import type { PendingAction } from '../../kernel/perform.ts';
import type { TraceEvent } from '../../trace/event.ts';

/** One setting of a timer, or the travel of one message. */
export interface Delay {
  /** The same in each round of a loop. */
  readonly label: string;
  readonly start: Micros;
  /** The delay whose end has started this one. */
  readonly cause: Delay | undefined;
  /** A message has none until it has been looked up. */
  length: Micros | null;
  /** Only for a timer with a declared range. */
  range: Range | null;
}

/** The lengths of a label that are kept. */
const MAX_SAMPLES = 200;

/** A length that makes up this share of its label's samples is a constant in the code. */
const CONSTANT_SHARE = 0.2;

const MAX_CAUSES = 64;

export class Delays {
  /** By event: the last delay before it, or the one that it starts. */
  private readonly byEvent = new Map<number, Delay>();
  private readonly samples = new Map<string, Micros[]>();

  see({ kind, index, cause, at, node, peer, type, data }: TraceEvent): void {
    const last = this.byEvent.get(cause);
    if (kind !== 'timerSet' && kind !== 'send') return void (last && this.byEvent.set(index, last));
    const label = `${kind} ${node} ${peer} ${type}`;
    const delay = { label, start: at, cause: last, length: null, range: null };
    this.byEvent.set(index, delay);
    if (kind === 'timerSet') this.measure(delay, Number(getFields(data)['length']));
  }

  /** Returns the delay that ends with this action, and notes what only the action shows. */
  lookUp(action: PendingAction): Delay | undefined {
    if (action.happens === 'timer') {
      const delay = this.byEvent.get(action.set);
      if (delay && action.range && action.range.low < action.range.high) delay.range = action.range;
      return delay;
    }
    if (action.happens !== 'deliver') return undefined;
    const delay = this.byEvent.get(action.sent);
    if (delay?.length === null) this.measure(delay, action.due - delay.start);
    return delay;
  }

  /** Lists the delay that ends with this action, and then those that have led to it. */
  listCauses(action: PendingAction): Delay[] {
    const causes: Delay[] = [];
    for (let one = this.lookUp(action); one && causes.length < MAX_CAUSES; one = one.cause)
      causes.push(one);
    return causes;
  }

  /** Returns the lengths that a delay could have had instead, or null if it is fixed. */
  findRange({ label, length, range }: Delay): Range | null {
    if (range || length === null) return range;
    // The network or the code has computed it. All sleeps of a script have one label.
    const samples = this.samples.get(label) ?? [];
    const groups = [...Map.groupBy(samples, (one) => one).values()];
    const rare = groups.filter((one) => one.length < CONSTANT_SHARE * samples.length).flat();
    const isConstant = samples.includes(length) && !rare.includes(length);
    if (isConstant || rare.length === 0) return null;
    return { low: Math.min(...rare, length), high: Math.max(...rare, length) };
  }

  private measure(delay: Delay, length: Micros): void {
    delay.length = length;
    const samples = getOrAdd(this.samples, delay.label, () => []);
    if (samples.length < MAX_SAMPLES) samples.push(length);
  }
}

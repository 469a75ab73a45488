/** The timers and messages that have led to each pending one, and how far their times may vary. */
import { getFields } from '../../base/text/fields.ts';
import { getOrAdd } from '../../base/get-or-add.ts';
import type { Range } from '../../base/random/integers.ts';
import type { Micros } from '../../base/time.ts';
import type { QueueEntry } from '../../kernel/schedule/event-queue.ts';
import type { PendingAction } from '../../kernel/world/perform.ts';
import type { TraceEvent } from '../../trace/event.ts';

/** One setting of a timer, or the travel of one message. */
export interface Delay {
  /** The same in each round of a loop. */
  readonly label: string;
  readonly start: Micros;
  /** The delay whose end has started this one. */
  readonly cause: Delay | undefined;
  /** The delays that its end has started. */
  readonly results: Delay[];
  /** A message has none until it has been looked up. */
  length: Micros | null;
  /** Only for a timer with a declared range. */
  range?: Range;
  /** How far its length has been changed. */
  shift: Micros;
  /** Only once it has ended. */
  end?: NodeStep;
}

/** A step, and its neighbours among the steps of its node. */
export interface NodeStep {
  time: Micros;
  readonly delay: Delay | undefined;
  readonly previous: NodeStep | undefined;
  next?: NodeStep;
}

/** The lengths of a label that are kept. */
const MAX_SAMPLES = 100;

/** A length that makes up this share of its label's samples is a constant in the code. */
const CONSTANT_SHARE = 0.2;

const MAX_CAUSES = 64;
const MAX_RESULTS = 200;

export class Delays {
  /** By the node's index. */
  readonly lastSteps = new Map<number, NodeStep>();
  /** By event: the last delay before it, or the one that it starts. */
  private readonly byEvent = new Map<number, Delay>();
  private readonly samples = new Map<string, { total: number; counts: Map<Micros, number> }>();

  see({ kind, index, cause, at, node, peer, type, data }: TraceEvent): void {
    const last = this.byEvent.get(cause);
    if (kind !== 'timerSet' && kind !== 'send') return void (last && this.byEvent.set(index, last));
    const label = `${kind} ${node} ${peer} ${type}`;
    const delay = { label, start: at, cause: last, results: [], length: null, shift: 0 };
    last?.results.push(delay);
    this.byEvent.set(index, delay);
    if (kind === 'timerSet') this.measure(delay, Number(getFields(data)['length']));
  }

  /** Takes the entry that is performed next. */
  addStep({ at, target, action }: QueueEntry<PendingAction>): void {
    const step = { time: at, delay: this.lookUp(action), previous: this.lastSteps.get(target) };
    if (step.previous) step.previous.next = step;
    if (step.delay) step.delay.end = step;
    this.lastSteps.set(target, step);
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

  /** Returns the changes of length that a delay's range allows, or null if it is fixed. */
  findSlack({ label, length, range }: Delay): Range | null {
    if (length === null) return null;
    const { low, high } = range ?? this.findRange(label, length);
    return low < high ? { low: low - length, high: high - length } : null;
  }

  /** For a length that the network or the code has computed. A script's sleeps have one label. */
  private findRange(label: string, length: Micros): Range {
    const { total = 0, counts = [] } = this.samples.get(label) ?? {};
    const range = { low: length, high: length };
    for (const [one, count] of counts) {
      if (count < CONSTANT_SHARE * total) {
        range.low = Math.min(range.low, one);
        range.high = Math.max(range.high, one);
      } else if (one === length) return { low: length, high: length };
    }
    return range;
  }

  private measure(delay: Delay, length: Micros): void {
    delay.length = length;
    const samples = getOrAdd(this.samples, delay.label, () => ({ total: 0, counts: new Map() }));
    if (samples.total >= MAX_SAMPLES) return;
    samples.total++;
    samples.counts.set(length, (samples.counts.get(length) ?? 0) + 1);
  }
}

/** Lists a delay, and then those that have led to it. */
export function listCauses(delay: Delay | undefined): Delay[] {
  const causes: Delay[] = [];
  for (let one = delay; one && causes.length < MAX_CAUSES; one = one.cause) causes.push(one);
  return causes;
}

/** Returns a delay and those that it has led to, or null if they are too many. */
export function collectResults(delay: Delay): Set<Delay> | null {
  const results = new Set([delay]);
  for (const one of results) {
    for (const result of one.results) results.add(result);
    if (results.size > MAX_RESULTS) return null;
  }
  return results;
}

/**
 * Returns how far the steps at the ends of these delays can move together, before one passes
 * another step of its node. Within that range, a read stays between the same two writes.
 */
export function findRoom(delays: ReadonlySet<Delay>): Range {
  const isFixed = ({ delay }: NodeStep) => !delay || !delays.has(delay);
  let low = -Infinity;
  let high = Infinity;
  for (const { time, previous, next } of [...delays].flatMap(({ end }) => end ?? [])) {
    if (previous && isFixed(previous)) low = Math.max(low, previous.time - time);
    if (next && isFixed(next)) high = Math.min(high, next.time - time);
  }
  return { low, high };
}

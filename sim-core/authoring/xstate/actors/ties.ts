/**
 * Timers that one step sets to the same time. XState fires them in the order in which they were
 * set, and the kernel in any order. A timer that fires therefore takes the earlier ones along.
 */
import type { Json } from '../../../base/json.ts';
import type { Effect } from '../../../kernel/parts/effects.ts';
import type { Input } from '../../../kernel/parts/stepper.ts';

export type Timer = { readonly name: string; readonly key: string; readonly fires: string };

export class Ties {
  /** The pending timers of each tie, oldest first. */
  private groups: Timer[][] = [];

  /** @param unordered the timers that stand for the work of an actor */
  constructor(private readonly unordered: readonly string[]) {}

  load(saved: Json): void {
    // Only `toJson` writes these entries.
    this.groups = (saved ?? []) as Timer[][];
  }

  /** Returns the timers that are due with this input, which ends with its own. */
  take({ type, from, key }: Input): Timer[] {
    const isOwn = (one: Timer): boolean =>
      from === undefined && one.fires === type && (key === undefined || one.key === key);
    const group = this.groups.find((one) => one.some(isOwn)) ?? [];
    const due = group.slice(0, group.findIndex(isOwn) + 1);
    this.groups = this.groups.map((one) => (one === group ? one.slice(due.length) : one));
    return due;
  }

  /** Returns the ties that remain after a step with these effects, or null. */
  toJson(effects: readonly Effect[]): Json {
    const latest = new Map<string, { timer: Timer; time: number | null }>();
    for (const { type, params } of effects) {
      if (type !== 'setTimer' && type !== 'clearTimer') continue;
      const { name, key, fires } = params;
      const range = type === 'setTimer' && !this.unordered.includes(name) && params.range;
      const time = range && range.low === range.high ? range.low : null;
      latest.delete(nameTimer(params));
      latest.set(nameTimer(params), { timer: { name, key, fires }, time });
    }
    const added = new Map<number, Timer[]>();
    for (const { timer, time } of latest.values()) {
      if (time === null) continue;
      const group = added.get(time) ?? [];
      group.push(timer);
      added.set(time, group);
    }
    const kept = this.groups.map((group) => group.filter((one) => !latest.has(nameTimer(one))));
    const groups = [...kept, ...added.values()].filter(({ length }) => length > 1);
    const first = (group: Timer[]): string => group.slice(0, 1).map(nameTimer).join();
    return groups.length > 0 ? groups.sort((a, b) => (first(a) < first(b) ? -1 : 1)) : null;
  }
}

export function nameTimer({ name, key }: Pick<Timer, 'name' | 'key'>): string {
  return `${name} ${key}`;
}

/**
 * Periodic timers that are so much slower than a heartbeat that even a long run sees few of their
 * rounds, such as an hourly sweep. While those rounds lead to new states, nothing is steady.
 */
import { getFields } from '../../base/text/fields.ts';
import type { Micros } from '../../base/time.ts';
import type { Payload } from '../../kernel/parts/effects.ts';
import type { NodeReading, Recorder } from '../../kernel/events/recorder.ts';
import type { World } from '../../kernel/world/world.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { describeData } from './repetition.ts';

/**
 * A timer is rare if it fires after `events` events, and is `ratio` times as long as another. After
 * `alone` events it is rare in any case.
 */
const RARE = { events: 200, ratio: 10, alone: 2000 };

/** A round consists of the events that its timer causes, through at most this many others. */
const MAX_DEPTH = 24;

interface RareTimer {
  readonly length: Micros;
  rounds: number;
  /** The last round that led to a new state. */
  lastNews: number;
  readonly changes: Set<string>;
}

interface Setting {
  readonly name: string;
  readonly length: Micros;
}

interface RareRound {
  readonly at: Micros;
  /** The event that has set the timer. */
  readonly set: number;
  readonly rounds: number;
  readonly isProgressing: boolean;
}

export class RareTimers {
  readonly recorder: Recorder = {
    ignoresPayloadText: true,
    event: (event) => this.see(event),
    settled: (step, node) => this.seeNode(step, node),
  };
  private readonly timers = new Map<string, RareTimer>();
  /** The running timers, by the event that set them. */
  private readonly settings = new Map<number, Setting>();
  private readonly effects = new Map<number, { timer: RareTimer; depth: number }>();
  private readonly states = new Map<string, Payload>();
  private shortest = Infinity;

  /** Lists the rare timers that are set, the earliest first. */
  list({ queue }: World): RareRound[] {
    return queue.pending().flatMap(({ at, action }) => {
      if (action.happens !== 'timer') return [];
      const { set } = action;
      const timer = this.find(this.settings.get(set));
      if (!timer) return [];
      const { rounds, lastNews } = timer;
      return { at, set, rounds, isProgressing: lastNews > rounds / 2 };
    });
  }

  /** True if a rare timer is set, and the second half of its rounds has led to a new state. */
  isProgressing(world: World): boolean {
    return this.list(world).some(({ isProgressing }) => isProgressing);
  }

  private find(setting: Setting | undefined): RareTimer | undefined {
    const timer = setting && this.timers.get(setting.name);
    // All sleeps of a script have one name.
    return timer && setting.length >= timer.length / 2 ? timer : undefined;
  }

  private see({ kind, index, cause, node, type, data }: TraceEvent): void {
    const effect = this.effects.get(cause);
    if (effect && effect.depth < MAX_DEPTH)
      this.effects.set(index, { timer: effect.timer, depth: effect.depth + 1 });
    if (kind === 'timerSet')
      this.settings.set(index, {
        name: `${node} ${type}`,
        length: Number(getFields(data)['length']),
      });
    if (kind === 'timerFired') this.seeFiring(cause, index);
    if (kind === 'timerFired' || kind === 'timerCancelled') this.settings.delete(cause);
  }

  private seeFiring(set: number, index: number): void {
    const setting = this.settings.get(set);
    if (!setting) return;
    const { name, length } = setting;
    this.shortest = Math.min(this.shortest, length);
    const least = length >= RARE.ratio * this.shortest ? RARE.events : RARE.alone;
    if (!this.find(setting) && index - set >= least)
      this.timers.set(name, { length, rounds: 0, lastNews: 0, changes: new Set() });
    const timer = this.find(setting);
    if (!timer) return;
    timer.rounds++;
    this.effects.set(index, { timer, depth: 0 });
  }

  private seeNode(step: number, { name, parts: [part] }: NodeReading): void {
    if (!part) return;
    const before = this.states.get(name);
    const after: Payload = { ...part.context, '': part.value, $ghost: null };
    this.states.set(name, after);
    const timer = this.effects.get(step)?.timer;
    if (!timer) return;
    const changed = Object.entries(after).filter(
      ([field, value]) => describeData(value) !== describeData(before?.[field]),
    );
    const change = describeData([name, changed]);
    if (changed.length > 0 && !timer.changes.has(change)) timer.lastNews = timer.rounds;
    timer.changes.add(change);
  }
}

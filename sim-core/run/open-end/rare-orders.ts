/**
 * Orders of events that the declared timing allows, but that even a long run is too short to draw.
 * A claim may need a request to arrive in a window of a few microseconds, whereas random draws give
 * each order only its share of the time.
 *
 * This lets other timers and messages overtake the next one. It changes one earlier random delay
 * within its range, and moves all that is pending as a result of that delay. A timeout and the
 * reply to its request therefore keep their order, unless the latency can change it. What has
 * already happened stays as it is, so the result is no real run.
 */
import { getOrAdd } from '../../base/get-or-add.ts';
import { uniformBelow } from '../../base/integers.ts';
import { at, type Micros } from '../../base/time.ts';
import type { QueueEntry } from '../../kernel/event-queue.ts';
import type { PendingAction } from '../../kernel/perform.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import type { World } from '../../kernel/world.ts';
import { Delays, type Delay } from './delays.ts';

type Entry = QueueEntry<PendingAction>;

/** The turns of one kind of timer or message at the head of the queue. */
interface Turns {
  count: number;
  /** Those of them in which something has overtaken it. */
  overtaken: number;
  /** The longest time since the previous step of its node. */
  longestGap: Micros;
}

/** How far a delay may be from its drawn length. */
interface Slack {
  readonly delay: Delay;
  readonly least: Micros;
  readonly most: Micros;
}

interface Move {
  readonly delay: Delay;
  readonly by: Micros;
}

/** For each kind: the turns in which to try, and those in which to overtake it. */
const MAX_TURNS = { tried: 100, overtaken: 30 };

/** A message may need this many steps to get to the window. */
const MAX_OVERTAKES = 8;

/** Later entries do not overtake. */
const MAX_RIVALS = 50;

/** A window is brief if it is this many times shorter than the time before it. */
const BRIEF = 20;

/** Other turns are used only once in this many. They would leave nothing for the window. */
const SPARING = 4;

export class RareOrders {
  isOn = false;
  readonly recorder: Recorder = {
    ignoresPayloadText: true,
    event: (event) => void (this.isOn && this.delays.see(event)),
  };
  private readonly delays = new Delays();
  private readonly turns = new Map<string, Turns>();
  private readonly overtakes = new WeakMap<Entry, number>();
  /** How far each delay has been changed. */
  private readonly shifts = new WeakMap<Delay, Micros>();
  /** By node: the time of its last step, and the gap before that step. */
  private readonly lastSteps = new Map<number, { time: Micros; gap: Micros }>();

  /** Call this after each step. */
  reorder(world: World): void {
    const next = this.isOn ? world.queue.peek() : null;
    if (!next) return;
    const delay = this.delays.lookUp(next.action);
    const move = delay && next.at > world.now ? this.takeTurn(world, next, delay) : undefined;
    if (move) this.apply(world, move);
    const due = world.queue.peek() ?? next;
    this.lastSteps.set(due.target, { time: due.at, gap: this.findGap(due) });
  }

  private findGap({ target, at: time }: Entry): Micros {
    return time - (this.lastSteps.get(target)?.time ?? time);
  }

  private takeTurn(world: World, next: Entry, { label, length }: Delay): Move | undefined {
    // The sleeps of a script differ only in their lengths.
    const kind = `${label} ${next.action.happens === 'timer' ? Math.clz32(length ?? 0) : ''}`;
    const turns = getOrAdd(this.turns, kind, () => ({ count: 0, overtaken: 0, longestGap: 0 }));
    const overtakes = this.overtakes.get(next) ?? 0;
    const draw = (key: string, count: number) =>
      uniformBelow(count, world.choices.u32('overtake', key, world.events));
    if (overtakes === 0) {
      const gap = this.findGap(next);
      turns.longestGap = Math.max(turns.longestGap, gap);
      const isBrief = BRIEF * gap < (this.lastSteps.get(next.target)?.gap ?? 0);
      if (!isBrief && draw('turn', SPARING) > 0) return;
      if (++turns.count > MAX_TURNS.tried || turns.overtaken >= MAX_TURNS.overtaken) return;
    }
    if (overtakes >= MAX_OVERTAKES) return;
    const isWindow = next.action.happens === 'timer' && turns.count > 1;
    const moves = this.listMoves(world, next, isWindow ? turns.longestGap : Infinity);
    if (moves.length === 0) return;
    this.overtakes.set(next, overtakes + 1);
    if (overtakes === 0) turns.overtaken++;
    return moves[draw('move', moves.length)];
  }

  /** @param window the length of the window that the next entry closes */
  private listMoves({ queue }: World, next: Entry, window: Micros): Move[] {
    const rivals = queue.pending().slice(0, MAX_RIVALS);
    const causes = rivals.map(({ action }) => this.delays.listCauses(action));
    const seen = new Set<Delay>();
    return rivals.flatMap((entry, index) => {
      const own = causes[index] ?? [];
      // An earlier entry would move along with this one, and into the past.
      const slacks = this.listSlacks(own, window).filter(({ delay }) => !seen.has(delay));
      for (const one of own) seen.add(one);
      return slacks.flatMap(({ delay, least, most }) => {
        const others = rivals.filter((_, other) => !causes[other]?.includes(delay));
        const changes =
          entry === next ? others.map((one) => one.at - next.at + 1) : [next.at - entry.at - 1];
        const shift = this.shifts.get(delay) ?? 0;
        const allowed = changes.filter((by) => shift + by >= least && shift + by <= most);
        return allowed.map((by) => ({ delay, by }));
      });
    });
  }

  /**
   * Lists the random delays of a loop's last round. Those of its earlier rounds add up to any
   * phase, however narrow their range is, so the loop may meet any brief window.
   */
  private listSlacks(causes: readonly Delay[], window: Micros): Slack[] {
    const slacks: Slack[] = [];
    for (const delay of causes) {
      const range = this.delays.findRange(delay);
      if (!range || delay.length === null) continue;
      const again = slacks.find((one) => one.delay.label === delay.label);
      if (again) {
        const round = again.delay.start - delay.start;
        return round > BRIEF * window ? [...slacks, { delay, least: -round, most: round }] : slacks;
      }
      slacks.push({ delay, least: range.low - delay.length, most: range.high - delay.length });
    }
    return slacks;
  }

  private apply({ queue }: World, { delay, by }: Move): void {
    this.shifts.set(delay, (this.shifts.get(delay) ?? 0) + by);
    queue.retime((entry) =>
      this.delays.listCauses(entry.action).includes(delay) ? at(entry.at + by) : entry.at,
    );
  }
}

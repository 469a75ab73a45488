/**
 * Orders of events that the declared timing allows, but that even a long run is too short to draw.
 * A claim may need a request to arrive in a window of a few microseconds, whereas random draws give
 * each order only its share of the time.
 *
 * This lets other timers and messages overtake the next one. It changes an earlier random delay,
 * and moves all that is pending as a result of that delay. A timeout and the reply to its request
 * therefore keep their order, unless the latency can change it. The clocks that nodes have already
 * read stay as they are, so the result is no real run.
 */
import { getOrAdd } from '../../base/get-or-add.ts';
import { uniformBelow, type Range } from '../../base/random/integers.ts';
import { at, type Micros } from '../../base/time.ts';
import type { QueueEntry } from '../../kernel/schedule/event-queue.ts';
import type { PendingAction } from '../../kernel/world/perform.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import type { World } from '../../kernel/world/world.ts';
import { collectResults, Delays, findRoom, listCauses, type Delay } from './delays.ts';

type Entry = QueueEntry<PendingAction>;

/** The turns of one kind of timer or message at the head of the queue. */
interface Turns {
  tried: number;
  overtaken: number;
  /** The longest time since the previous step of its node. */
  longestGap: Micros;
}

/** The changes of length that a delay allows. */
interface Slack extends Range {
  readonly delay: Delay;
  /** A change up to this size need not keep the order of past steps. It stands for many rounds. */
  readonly drift?: Micros;
}

interface Move {
  readonly delay: Delay;
  readonly by: Micros;
}

const MAX_TURNS = { tried: 100, overtaken: 30 };

/** A message may need this many steps to get to the window. */
const MAX_OVERTAKES = 8;

/** Later entries do not overtake. */
const MAX_RIVALS = 50;

/** A gap between two steps is brief if another time is this many times longer. */
const BRIEF = 20;

/**
 * After a gap that is not brief, only one in this many turns is tried. Otherwise each request would
 * overtake the step that opens a window, and none would be left for the step that closes it.
 */
const TURNS_PER_TRY = 4;

export class RareOrders {
  isOn = false;
  readonly recorder: Recorder = {
    ignoresPayloadText: true,
    event: (event) => void (this.isOn && this.delays.see(event)),
  };
  private readonly delays = new Delays();
  private readonly turns = new Map<string, Turns>();
  private readonly overtakes = new WeakMap<Entry, number>();

  /** Gives each kind of timer and message its turns again. */
  reset(): void {
    this.turns.clear();
  }

  /** Call this after each step. */
  reorder(world: World): void {
    const next = this.isOn ? world.queue.peek() : null;
    if (!next) return;
    const delay = this.delays.lookUp(next.action);
    const move = delay && next.at > world.now ? this.takeTurn(world, next, delay) : undefined;
    if (move) this.apply(world, move);
    this.delays.addStep(world.queue.peek() ?? next);
  }

  private takeTurn(world: World, next: Entry, { label, length }: Delay): Move | undefined {
    const isTimer = next.action.happens === 'timer';
    // The sleeps of a script differ only in their lengths.
    const kind = `${label} ${isTimer ? Math.clz32(length ?? 0) : ''}`;
    const turns = getOrAdd(this.turns, kind, () => ({ tried: 0, overtaken: 0, longestGap: 0 }));
    const overtakes = this.overtakes.get(next) ?? 0;
    if (overtakes === 0 ? !this.beginTurn(world, next, turns) : overtakes >= MAX_OVERTAKES) return;
    // The first gap may be short by chance.
    const gap = isTimer && turns.tried > 1 ? turns.longestGap : Infinity;
    const moves = this.listMoves(world, next, gap);
    if (moves.length === 0) return;
    this.overtakes.set(next, overtakes + 1);
    if (overtakes === 0) turns.overtaken++;
    return moves[draw(world, 'move', moves.length)];
  }

  /** Returns true if the turn is tried. */
  private beginTurn(world: World, next: Entry, turns: Turns): boolean {
    const { time = next.at, previous } = this.delays.lastSteps.get(next.target) ?? {};
    turns.longestGap = Math.max(turns.longestGap, next.at - time);
    if (turns.tried >= MAX_TURNS.tried || turns.overtaken >= MAX_TURNS.overtaken) return false;
    const isBrief = BRIEF * (next.at - time) < time - (previous?.time ?? time);
    const isTried = isBrief || draw(world, 'turn', TURNS_PER_TRY) === 0;
    if (isTried) turns.tried++;
    return isTried;
  }

  /** @param gap the longest one that such an entry has ended */
  private listMoves({ queue }: World, next: Entry, gap: Micros): Move[] {
    const rivals = queue.pending().slice(0, MAX_RIVALS);
    const causes = rivals.map((one) => this.listCauses(one));
    const seen = new Set<Delay>();
    return rivals.flatMap((entry, index) => {
      const own = causes[index] ?? [];
      // An earlier entry would move along with this one, and into the past.
      const slacks = this.listSlacks(own, gap).filter(({ delay }) => !seen.has(delay));
      for (const one of own) seen.add(one);
      return slacks.flatMap((slack) => {
        const others = rivals.filter((_, other) => !causes[other]?.includes(slack.delay));
        const wanted =
          entry === next ? others.map((one) => one.at - next.at + 1) : [next.at - entry.at - 1];
        return listChanges(slack, wanted).map((by) => ({ delay: slack.delay, by }));
      });
    });
  }

  /**
   * Lists the random delays of a loop's last round, within their ranges. Those of its earlier
   * rounds add up to any phase, however narrow their ranges are. To meet a brief gap, the first of
   * them may therefore change by a whole round.
   */
  private listSlacks(causes: readonly Delay[], gap: Micros): Slack[] {
    const slacks: Slack[] = [];
    for (const delay of causes) {
      const slack = this.delays.findSlack(delay);
      if (!slack) continue;
      const again = slacks.find((one) => one.delay.label === delay.label);
      if (again) {
        const round = again.delay.start - delay.start;
        const phase = { delay, low: -round, high: round, drift: Math.floor(round / BRIEF) };
        return round > BRIEF * gap ? [...slacks, phase] : slacks;
      }
      slacks.push({ delay, ...slack });
    }
    return slacks;
  }

  private listCauses({ action }: Entry): Delay[] {
    return listCauses(this.delays.lookUp(action));
  }

  private apply({ queue }: World, { delay, by }: Move): void {
    delay.shift += by;
    for (const { end } of collectResults(delay) ?? []) if (end) end.time += by;
    queue.retime((entry) =>
      this.listCauses(entry).includes(delay) ? at(entry.at + by) : entry.at,
    );
  }
}

/** Lists the wanted changes that a delay allows. If there is none, its loop drifts that way. */
function listChanges({ delay, drift = 0, ...range }: Slack, wanted: readonly Micros[]): Micros[] {
  const isWithin = (by: Micros, { low, high }: Range) => by >= low && by <= high;
  const inRange = wanted.filter((by) => isWithin(delay.shift + by, range));
  const results = inRange.length > 0 ? collectResults(delay) : null;
  const room = results && findRoom(results);
  const isSlight = (by: Micros) => Math.abs(delay.shift + by) <= drift;
  const allowed = inRange.filter((by) => (room && isWithin(by, room)) || isSlight(by));
  const mayDrift = allowed.length === 0 && drift > 0 && delay.shift === 0;
  return mayDrift ? wanted.slice(0, 1).map((by) => Math.sign(by) * drift) : allowed;
}

function draw({ choices, events }: World, key: string, count: number): number {
  return uniformBelow(count, choices.u32('overtake', key, events));
}

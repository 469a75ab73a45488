/**
 * Runs whose declared faults are aimed. A deep bug often needs a fault to hit a leader, and the
 * next one to hit its successor just as the first ends. Independent draws almost never give that.
 */
import { uniformBetween, type Range } from '../../base/random/integers.ts';
import type { Micros } from '../../base/time.ts';
import { nameDraw } from '../../kernel/schedule/chosen-draws.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import type { FaultWindow } from '../../lesson/derived-model.ts';
import { MAX_DRAW, toDraw } from '../../run/timed/play.ts';
import type { Dice } from '../states/dice.ts';
import { drawUniformly } from './styles.ts';

interface PlannedFault {
  readonly fault: FaultWindow;
  readonly start: Micros;
}

/** The busiest node is the one that has sent most of this many latest messages. */
const RECENT_SENDS = 16;

/** True if the faults can coincide, or can choose their nodes. */
export function canAim(faults: readonly FaultWindow[]): boolean {
  return faults.length > 1 || faults.some(({ picksNodes }) => picksNodes);
}

export class FaultPlan {
  /** By their names, as `draw-faults.ts` makes them. */
  readonly draws = new Map<string, number>();
  /** The faults whose nodes are still to be picked, in the order of their starts. */
  readonly unaimed: readonly PlannedFault[];
  private readonly victims = new Set<string>();

  constructor(
    faults: readonly FaultWindow[],
    private readonly dice: Dice,
  ) {
    const planned: PlannedFault[] = [];
    const ranked = faults.map((fault) => ({ fault, rank: drawUniformly(dice) }));
    let previous: Range | null = null;
    for (const { fault } of ranked.sort((a, b) => a.rank - b.rank)) {
      previous = this.place(fault, previous);
      planned.push({ fault, start: previous.low });
    }
    this.unaimed = planned
      .filter(({ fault }) => fault.picksNodes)
      .sort((a, b) => a.start - b.start);
  }

  /** Picks the busiest node that no fault has hit yet, and now and then any node. */
  aim({ fault }: PlannedFault, sends: readonly TraceEvent[]): void {
    const { dice, victims } = this;
    const spared = fault.nodes.filter((node) => !victims.has(node));
    const recent = sends.filter(({ node }) => spared.includes(node)).slice(-RECENT_SENDS);
    const countSends = (name: string): number => recent.filter(({ node }) => node === name).length;
    const [busiest] = spared.sort((a, b) => countSends(b) - countSends(a));
    const victim = busiest === undefined || dice.isOneIn(8) ? dice.pick(fault.nodes) : busiest;
    victims.add(victim);
    for (const node of fault.nodes)
      this.set(fault, `picks ${node}`, node === victim ? 0 : drawUniformly(dice));
  }

  /** Lets the fault begin during the previous one, and mostly near its end. Returns its span. */
  private place(fault: FaultWindow, previous: Range | null): Range {
    const { dice } = this;
    const { at, lasts, subjects } = fault;
    const share = drawUniformly(dice) >>> dice.below(4);
    const wanted = previous
      ? previous.low + previous.high - uniformBetween(previous, share)
      : uniformBetween(at, drawUniformly(dice));
    const start = toDraw(wanted, at);
    const length = dice.pick([MAX_DRAW, drawUniformly(dice)]);
    for (const subject of fault.picksNodes ? subjects : [dice.pick(subjects)]) {
      this.set(fault, `occurs ${subject}`, 0);
      this.set(fault, `at ${subject}`, start);
      this.set(fault, `for ${subject}`, length);
    }
    const low = uniformBetween(at, start);
    return { low, high: low + (lasts ? uniformBetween(lasts, length) : 0) };
  }

  private set({ index }: FaultWindow, purpose: string, value: number): void {
    this.draws.set(nameDraw('fault', purpose, index), value);
  }
}

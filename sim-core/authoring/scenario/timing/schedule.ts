/** The random draws that give a timed run the times of a solved timeline. */
import { getItem } from '../../../base/checked.ts';
import type { Range } from '../../../base/random/integers.ts';
import type { Micros } from '../../../base/time.ts';
import { nameDraw } from '../../../kernel/schedule/chosen-draws.ts';
import { messageRngKey } from '../../../network/delivery-outcome.ts';
import { crash, restart } from '../../../network/faults.ts';
import { MAX_DRAW, toDraw } from '../../../run/timed/play.ts';
import type { Intervention } from '../../../spec/spec.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Declaration, FaultDeclaration } from '../../program/declaration.ts';
import { DEFAULT_LATENCY, getLinkSettings } from '../cluster/network.ts';
import type { Fit } from './assess.ts';
import { maySeparate, toTrueTime } from './rules.ts';
import type { Timeline, Wait } from './timeline.ts';

/** One round of a declared fault, with the times of that round. */
export interface FaultRound extends FaultDeclaration {
  /** The position of its declaration. */
  readonly index: number;
  readonly round: number;
}

/** Returns each round of a recurring fault as a fault of its own. */
export function listRounds({ faults }: Declaration): FaultRound[] {
  return faults.flatMap((fault, index) => {
    const { at, repeats } = fault;
    if (!at || !repeats) return { ...fault, index, round: 0 };
    const { low, high } = repeats.every;
    return Array.from({ length: repeats.times }, (_, round) => {
      const window = { low: at.low + round * low, high: at.high + round * high };
      return { ...fault, index, round, at: window };
    });
  });
}

export class Schedule {
  /** The draws of messages, timers, writes and crashes, by name. */
  readonly draws = new Map<string, number>();
  /** The draws of each pause or partition that may explain a delay. */
  readonly episodes: ReadonlyMap<string, number>[];
  /** The faults that only a budget of the search allows. */
  readonly undeclared: Intervention[] = [];

  constructor(
    private readonly declaration: Declaration,
    private readonly rounds: readonly FaultRound[],
    timeline: Timeline,
    private readonly fit: Fit,
  ) {
    for (const event of timeline.transits) this.addFate(event);
    for (const wait of timeline.waits) {
      const arrival = wait.isDone ? fit.arrivals.get(wait) : undefined;
      this.addWait(this.draws, wait, arrival === undefined ? Infinity : this.getTime(arrival));
    }
    for (const outage of timeline.outages) {
      const { node } = outage;
      const start = this.getTime(outage.from);
      const end = outage.restart === null ? null : this.getTime(outage.restart);
      const { fault } = fit.matching.find((one) => one.outage === outage) ?? {};
      if (fault) this.addFault(this.draws, fault, node, [start, end ?? Infinity]);
      else this.undeclared.push({ do: 'fault', at: start, fault: crash(node) });
      if (!fault && end !== null)
        this.undeclared.push({ do: 'fault', at: Math.max(end, start + 1), fault: restart(node) });
    }
    this.episodes = fit.episodes.map(({ fault, node, start, end }) => {
      const draws = new Map<string, number>();
      this.addFault(draws, fault, node, [this.getTime(start), this.getTime(end)]);
      const cut = timeline.waits.filter(
        (wait) =>
          wait.kind === 'message' && !wait.isDone && maySeparate(fault, wait.peer, wait.node),
      );
      for (const wait of cut) this.addWait(draws, wait, this.getTime(start));
      return draws;
    });
  }

  private getTime(moment: number): Micros {
    return getItem(this.fit.times, moment);
  }

  private addFate(event: TraceEvent): void {
    const { kind, why, node, peer, type, n } = event;
    const [from, to] = kind === 'send' ? [node, peer] : [peer, node];
    const { lossRate, duplicationRate } = getLinkSettings(this.declaration, from, to);
    const set = (domain: string, copy: number, value: number): void => {
      const key = messageRngKey(`${from}>${to}:${type}`, copy, 0);
      this.draws.set(nameDraw(domain, key, n), value);
    };
    if (kind !== 'lose')
      for (const domain of ['loss', 'duplication']) set(domain, event.copy, MAX_DRAW);
    if (kind === 'send' || (kind === 'lose' && why !== 'loss')) return;
    const copy = kind === 'lose' ? event.copy : event.copy - 1;
    const rate = kind === 'lose' ? lossRate : duplicationRate;
    if (rate?.num) return set(kind === 'lose' ? 'loss' : 'duplication', copy, 0);
    this.undeclared.push({ do: kind === 'lose' ? 'drop' : 'duplicate', from, to, type, n, copy });
  }

  /** What the steps leave out takes as long as it can, and a message is lost if it may be. */
  private addWait(draws: Map<string, number>, wait: Wait, due: Micros): void {
    const { kind, node, peer, setting, drawn, isDone } = wait;
    const length = due - this.getTime(wait.from);
    const set = (domain: string, value: number): void =>
      void draws.set(nameDraw(domain, ...drawn), value);
    const { declaration } = this;
    if (setting) set('timer', toDraw(length, toTrueTime(declaration, node, setting.range)));
    if (kind === 'write' && declaration.syncLatency)
      set('sync', toDraw(length, declaration.syncLatency));
    if (kind !== 'message') return;
    const { latency = DEFAULT_LATENCY, tailLatency } = getLinkSettings(declaration, peer, node);
    const getDistance = ({ low, high }: Range): number =>
      due < Infinity ? Math.max(0, low - length, length - high) : -high;
    const tail = tailLatency?.chance.num ? tailLatency.latency : latency;
    const isTail = getDistance(tail) < getDistance(latency);
    set('tail', isTail ? 0 : MAX_DRAW);
    set('latency', toDraw(length, isTail ? tail : latency));
    if (!isDone && !this.fit.arrivals.has(wait)) set('loss', 0);
  }

  /** The purposes are those of `draw-faults.ts`. */
  private addFault(
    draws: Map<string, number>,
    fault: FaultDeclaration,
    node: string,
    [start, end]: readonly [Micros, Micros],
  ): void {
    const { index = 0, round = 0 } = this.rounds.find((one) => one === fault) ?? {};
    const set = (purpose: string, value: number, ofRound = round): void => {
      const key = ofRound === 0 ? purpose : `round ${ofRound}: ${purpose}`;
      draws.set(nameDraw('fault', key, index), value);
    };
    set(`occurs ${node}`, 0);
    set(`picks ${node}`, 0);
    if (fault.lasts) set(`for ${node}`, toDraw(end - start, fault.lasts));
    if (!fault.at) return;
    set(`at ${node}`, toDraw(start, fault.at));
    for (let later = 1; later <= round; later++) set('every', toDraw(start, fault.at), later);
  }
}

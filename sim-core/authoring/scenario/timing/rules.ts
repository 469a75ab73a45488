/** The declared times of messages, timers and writes, as rules about the moments of a timeline. */
import type { Range } from '../../../base/random/integers.ts';
import { sum } from '../../../base/lists.ts';
import type { Micros } from '../../../base/time.ts';
import type { Step } from '../../../kernel/schedule/interventions.ts';
import type { Declaration, FaultDeclaration } from '../../program/declaration.ts';
import { DEFAULT_LATENCY, getLinkSettings } from '../cluster/network.ts';
import type { Bound, Moment, Rule } from './solve.ts';
import type { Timeline, Wait } from './timeline.ts';

/** A declared range, and what it applies to. */
export interface Declared {
  readonly kind: Wait['kind'] | 'crash' | 'downtime';
  readonly node: string;
  readonly peer?: string;
  readonly type?: string;
  readonly range: Range;
  readonly line: number;
  /** True if a timer's range includes its node's drift or clock jumps. */
  readonly hasClockErrors?: boolean;
}

export interface Reason extends Declared {
  readonly end: keyof Range;
}

/** Something that the steps leave out, although it is due by some time. */
export interface Omission {
  readonly from: Moment;
  readonly within: Micros;
  readonly until: Moment;
  readonly rules: readonly Rule<Reason>[];
  /** Any one of these steps adds it to the run. */
  readonly steps: readonly Step[];
}

/** The rules about what the steps do, and those about what they leave out. */
export interface Requirements {
  readonly rules: Rule<Reason>[];
  readonly omissions: Omission[];
}

/** A pause or a partition, which may occur although it is not a step. */
export interface Episode {
  readonly fault: FaultDeclaration;
  /** Empty for a partition. */
  readonly node: string;
  readonly start: Moment;
  readonly end: Moment;
}

const MILLION = 1_000_000;

export function before(earlier: Moment, later: Moment, gap = 0): Bound<Reason> {
  return { earlier, later, gap };
}

export function atLeast(from: Moment, to: Moment, declared: Declared): Bound<Reason> {
  return { ...before(from, to, declared.range.low), reason: { ...declared, end: 'low' } };
}

export function atMost(from: Moment, to: Moment, declared: Declared): Bound<Reason> {
  return { ...before(to, from, -declared.range.high), reason: { ...declared, end: 'high' } };
}

export class WaitRules implements Requirements {
  readonly rules: Rule<Reason>[] = [];
  readonly omissions: Omission[] = [];
  /** These hold too if no two inputs of a node arrive at the same instant. */
  readonly withoutTies: Rule<Reason>[] = [];
  moments: number;
  readonly arrivals = new Map<Wait, Moment>();
  /** Each node's latest arrival. */
  private readonly latest = new Map<string, Moment>();
  readonly episodes = new Map<string, Episode>();

  constructor(
    readonly declaration: Declaration,
    timeline: Timeline,
  ) {
    this.moments = timeline.end + 1;
    this.rules.push([timeline.order.map(([earlier, later]) => before(earlier, later))]);
    for (const wait of timeline.waits) {
      const declared = findDeclared(declaration, wait);
      if (declared) this.add(wait, declared);
    }
  }

  listPauses(node: string): Episode[] {
    return this.listEpisodes(node, ({ type, nodes }) => type === 'pause' && nodes.includes(node));
  }

  /**
   * An input arrives within its range, after the node's earlier inputs. The node takes it at once,
   * or after a write or a pause.
   */
  private add(wait: Wait, declared: Declared): void {
    const { kind, node, peer, from, until, isDone, since, synced } = wait;
    const { lossRate } = getLinkSettings(this.declaration, peer, node);
    if (kind === 'message' && !isDone && (lossRate?.num ?? 0) > 0) return;
    const arrival = this.moments++;
    const previous = this.latest.get(node);
    this.arrivals.set(wait, arrival);
    const isInput = kind !== 'write';
    const inOrder = isInput ? [before(since, arrival), before(previous ?? 0, arrival)] : [];
    const held = [
      ...(synced === null || !isInput ? [] : [[before(until, synced)]]),
      ...this.listPauses(node).map(({ start, end }) => [
        before(start, arrival),
        before(until, end),
      ]),
    ];
    const rules: Rule<Reason>[] = [
      [[atLeast(from, arrival, declared), ...inOrder]],
      [[atMost(from, arrival, declared)], ...this.listCutOptions(wait, arrival, declared.range)],
      [[before(until, arrival)], ...held],
    ];
    if (!isDone) {
      const steps = [{ take: wait.take }];
      return void this.omissions.push({ from, within: declared.range.high, until, rules, steps });
    }
    this.rules.push(...rules, [[before(arrival, until)]]);
    if (!isInput) return;
    if (previous !== undefined) this.withoutTies.push([[before(previous, arrival, 1)]]);
    this.latest.set(node, arrival);
  }

  /** A partition loses a message that is due meanwhile. On a tcp link, it holds the message. */
  private listCutOptions(wait: Wait, arrival: Moment, { low, high }: Range): Bound<Reason>[][] {
    const isHeld = this.declaration.link === 'tcp';
    if (wait.kind !== 'message' || (wait.isDone && !isHeld)) return [];
    const partitions = this.listEpisodes('', (fault) => maySeparate(fault, wait.peer, wait.node));
    return partitions.map(({ start, end }) => [
      before(start, wait.from, -high),
      isHeld ? before(arrival, end) : before(wait.from, end, low),
    ]);
  }

  private listEpisodes(node: string, isWanted: (fault: FaultDeclaration) => boolean): Episode[] {
    return this.declaration.faults.flatMap((fault, index) => {
      const { at, lasts, chance } = fault;
      if (at === null || chance.num === 0 || !isWanted(fault)) return [];
      const key = `${index} ${node}`;
      const known = this.episodes.get(key);
      if (known) return [known];
      const start = this.moments++;
      const end = this.moments++;
      const length = lasts ? [before(start, end, lasts.low), before(end, start, -lasts.high)] : [];
      this.rules.push([[before(0, start, at.low), before(start, 0, -at.high), ...length]]);
      const episode = { fault, node, start, end };
      this.episodes.set(key, episode);
      return [episode];
    });
  }
}

export function maySeparate({ type, nodes, count, from }: FaultDeclaration, a: string, b: string) {
  const isCut = (one: string, other: string): boolean =>
    nodes.includes(one) &&
    (count < nodes.length || !nodes.includes(other)) &&
    (from?.includes(other) ?? true);
  return type === 'partition' && a !== b && (isCut(a, b) || isCut(b, a));
}

/** Returns null for a write that takes no time. */
function findDeclared(declaration: Declaration, wait: Wait): Declared | null {
  const { kind, node, peer, type, setting } = wait;
  const subject = { kind, node, peer, type };
  if (kind === 'message') return { ...subject, ...findLatency(declaration, peer, node) };
  if (setting) {
    const range = toTrueTime(declaration, node, setting.range);
    const hasClockErrors = range.low !== setting.range.low || range.high !== setting.range.high;
    return { ...subject, range, line: setting.line, hasClockErrors };
  }
  const range = declaration.syncLatency;
  return kind === 'write' && range && range.high > 0 ? { ...subject, range, line: 0 } : null;
}

/** The range covers the tail latency too. */
export function findLatency(declaration: Declaration, from: string, to: string) {
  const { latency = DEFAULT_LATENCY, tailLatency } = getLinkSettings(declaration, from, to);
  const tail = tailLatency && tailLatency.chance.num > 0 ? tailLatency.latency : latency;
  const range = { low: Math.min(latency.low, tail.low), high: Math.max(latency.high, tail.high) };
  const field = tail.high > latency.high ? 'tailLatency' : 'latency';
  const source = declaration.network.findLast(
    (one) => one[field] && (one.from?.includes(from) ?? true) && (one.to?.includes(to) ?? true),
  );
  return { range, line: source?.line ?? 0 };
}

function findDrift({ clocks }: Declaration, node: string): Range {
  const clock = clocks.find(({ type, nodes }) => type === 'drift' && nodes.includes(node));
  return clock?.range ?? { low: 0, high: 0 };
}

/** Returns the most that a node's clock advances in this much true time. */
export function toNodeTime(declaration: Declaration, node: string, length: number): number {
  return Math.ceil((length * (MILLION + findDrift(declaration, node).high)) / MILLION);
}

/** Converts a range on a node's clock to true time. */
export function toTrueTime(declaration: Declaration, node: string, range: Range): Range {
  const drift = findDrift(declaration, node);
  const jumps = declaration.faults.flatMap(({ jump, nodes }) =>
    jump?.movesTimers && nodes.includes(node) ? [jump.by] : [],
  );
  const low = Math.max(0, range.low - sum(jumps.map((by) => Math.max(0, by.high))));
  const high = range.high - sum(jumps.map((by) => Math.min(0, by.low)));
  return {
    low: Math.floor((low * MILLION) / (MILLION + drift.high)),
    high: Math.ceil((high * MILLION) / (MILLION + drift.low)),
  };
}

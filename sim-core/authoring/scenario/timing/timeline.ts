/**
 * The timeline of a step-driven run: what takes time in it, and which steps must keep their order.
 * It has no times. Step n has the moment n + 1, and the end of the run has the moment after those.
 */
import { getFields } from '../../../base/text/fields.ts';
import type { TakenStep } from '../../../kernel/world/world.ts';
import { messageRngKey } from '../../../network/delivery-outcome.ts';
import { getMessageKey } from '../../../run/steps/event-choice.ts';
import { isStart } from '../../../spec/steps.ts';
import { readCrash, type TraceEvent } from '../../../trace/event.ts';
import type { Moment } from './solve.ts';
import type { TimerSetting } from './timer-settings.ts';

interface OpenWait {
  readonly kind: 'message' | 'timer' | 'write';
  /** The name of the step that completes it. */
  readonly take: string;
  readonly node: string;
  /** A message's sender. */
  readonly peer: string;
  readonly type: string;
  readonly from: Moment;
  /** The key and the counter of the draw that gives its length. */
  readonly drawn: readonly [string, number];
  readonly setting?: TimerSetting | undefined;
}

/** A message, a timer or a write. */
export interface Wait extends OpenWait {
  readonly until: Moment;
  /** False if it is cancelled, or still pending at the end. */
  readonly isDone: boolean;
  /** The node's latest crash or restart, and the end of its latest write. */
  readonly since: Moment;
  readonly synced: Moment | null;
}

/** A crash, and the time for which its node is down. */
export interface Outage {
  readonly node: string;
  readonly from: Moment;
  readonly isMidStep: boolean;
  /** Present if the node's last action was a send. */
  readonly send?: { readonly type: string; readonly at: Moment };
  restart: Moment | null;
}

/** The kinds of events that have a place in their node's order. */
const NODE_EVENTS = new Set<TraceEvent['kind']>([
  'step',
  'deliver',
  'lose',
  'timerFired',
  'synced',
  'crash',
  'restart',
  'pause',
  'resume',
  'clock',
  'linkDown',
  'linkUp',
]);

export class Timeline {
  readonly end: Moment;
  /** In the order in which they end. */
  waits: Wait[] = [];
  readonly outages: Outage[] = [];
  readonly order: (readonly [Moment, Moment])[] = [];
  /** Each send, and each event that a claim about the history can see. */
  readonly outputs: { readonly event: TraceEvent; readonly at: Moment }[] = [];
  /** Each send, loss and duplication. */
  readonly transits: TraceEvent[] = [];
  /** The options that each node picks, in order. */
  readonly picks = new Map<string, string[]>();
  private readonly writes = new Map<string, number>();
  private readonly open = new Map<string, OpenWait>();
  private readonly latest = new Map<string, Moment>();
  private readonly since = new Map<string, Moment>();
  private readonly synced = new Map<string, Moment>();
  private readonly sends = new Map<string, NonNullable<Outage['send']>>();
  /** The latest change of the partitions, which all nodes may notice. */
  private barrier: Moment = 0;

  /** @param settings by the index of a `timerSet` event */
  constructor(
    events: readonly TraceEvent[],
    taken: readonly TakenStep[],
    private readonly settings: ReadonlyMap<number, TimerSetting>,
  ) {
    this.end = taken.length + 1;
    const moments = new Map(taken.map((one, n) => [one.event, isAtStart(one) ? 0 : n + 1]));
    let at = 0;
    for (const event of events) {
      at = moments.get(event.index) ?? at;
      this.keepOrder(event, at);
      this.seeWait(event, at);
      this.seeNode(event, at);
    }
    for (const key of this.open.keys()) this.close(key, this.end, false);
    for (let moment = 1; moment < this.end; moment++) this.order.push([moment, this.end]);
  }

  /** Removes each running timer that has fired before. Returns false if there is none. */
  dropNextRounds(): boolean {
    const { waits } = this;
    const toName = ({ kind, node, type }: Wait): string => `${kind} ${node} ${type}`;
    const done = new Set(waits.filter((one) => one.kind === 'timer' && one.isDone).map(toName));
    this.waits = waits.filter((one) => one.isDone || !done.has(toName(one)));
    return this.waits.length < waits.length;
  }

  private keepOrder({ kind, node, why }: TraceEvent, at: Moment): void {
    if (kind === 'partition' || kind === 'heal') {
      for (const moment of [this.barrier, ...this.latest.values()]) this.order.push([moment, at]);
      this.barrier = at;
    }
    const before = this.latest.get(node) ?? 0;
    if (!NODE_EVENTS.has(kind) || why === 'loss' || before === at) return;
    this.order.push([before, at], [this.barrier, at]);
    this.latest.set(node, at);
  }

  private seeWait(event: TraceEvent, from: Moment): void {
    const { kind, node, peer, type, why, index, cause } = event;
    if (kind === 'send' || kind === 'duplicate') {
      const ends = kind === 'send' ? { node: peer, peer: node } : { node, peer };
      const take = getMessageKey({ ...event, ...ends });
      const key = messageRngKey(`${ends.peer}>${ends.node}:${type}`, event.copy, 0);
      this.open.set(take, { kind: 'message', take, ...ends, type, from, drawn: [key, event.n] });
    } else if (kind === 'timerSet') {
      const take = `${node}/${event.part}/${type}@${event.peerPart} ${event.n}`;
      const setting = this.settings.get(index);
      const drawn = [`${node}/${event.part}:${type}@${event.peerPart}`, event.n] as const;
      this.open.set(String(index), { kind: 'timer', take, node, peer, type, from, drawn, setting });
    } else if (kind === 'persist') {
      // A step that is matched loosely takes the node's earliest write.
      const take = `synced ${node} 0`;
      const drawn = [node, this.writes.get(node) ?? 0] as const;
      this.writes.set(node, drawn[1] + 1);
      this.open.set(String(index), { kind: 'write', take, node, peer, type, from, drawn });
    } else if (kind === 'timerFired' || kind === 'timerCancelled' || kind === 'synced') {
      this.close(String(cause), from, kind !== 'timerCancelled');
    } else if (kind === 'deliver' || (kind === 'lose' && (why === 'down' || why === 'reset'))) {
      this.close(getMessageKey(event), from, why !== 'reset');
    } else if (kind === 'lose' || kind === 'delay') {
      // A fault explains the time of this message, so only its send still precedes its delivery.
      const wait = this.open.get(getMessageKey(event));
      if (wait) this.order.push([wait.from, from]);
      this.open.delete(getMessageKey(event));
    }
  }

  private seeNode(event: TraceEvent, at: Moment): void {
    const { kind, node, type } = event;
    if (kind === 'crash') this.seeCrash(event, at);
    if (kind === 'restart') {
      const outage = this.outages.findLast((one) => one.node === node);
      if (outage) outage.restart ??= at;
    }
    if (kind === 'crash' || kind === 'restart') this.since.set(node, at);
    if (kind === 'synced') this.synced.set(node, at);
    if (kind === 'step' || kind === 'persist' || kind === 'end') this.sends.delete(node);
    if (kind === 'send') this.sends.set(node, { type, at });
    if (kind === 'send' || kind === 'lose' || kind === 'duplicate') this.transits.push(event);
    const { choices } = kind === 'step' ? getFields(event.data) : {};
    if (Array.isArray(choices))
      this.picks.set(node, [...(this.picks.get(node) ?? []), ...choices.map(String)]);
    if (['send', 'begin', 'end', 'fact'].includes(kind)) this.outputs.push({ event, at });
  }

  private seeCrash({ node, data }: TraceEvent, from: Moment): void {
    for (const [key, wait] of this.open) {
      if (wait.node === node && wait.kind !== 'message') this.close(key, from, false);
    }
    const { exit, crashPoint } = readCrash(data);
    if (exit !== undefined) return;
    const send = this.sends.get(node);
    const isMidStep = crashPoint !== undefined;
    this.outages.push({ node, from, isMidStep, ...(send && { send }), restart: null });
  }

  private close(key: string, until: Moment, isDone: boolean): void {
    const wait = this.open.get(key);
    if (!wait) return;
    this.open.delete(key);
    const since = this.since.get(wait.node) ?? 0;
    const synced = this.synced.get(wait.node) ?? null;
    this.waits.push({ ...wait, until, isDone, since, synced });
  }
}

/** True for a node's start, and for the skew or drift with which it starts. */
function isAtStart({ step, at }: TakenStep): boolean {
  return isStart(step) || ('fault' in step && at === 0);
}

/**
 * Slow work: what a busy run still has ahead of it, apart from its routine. A timer is routine once
 * it has shown itself to be a heartbeat, which fires at the same intervals, or a timeout that other
 * steps keep restarting. A timer that is set once, or that backs off, is slow work.
 */
import { getFields } from '../../base/text/fields.ts';
import { DAY, HOUR, later, MAX_DELAY, type Micros } from '../../base/time.ts';
import type { PendingAction } from '../../kernel/world/perform.ts';
import { armedTimers } from '../../kernel/world/timers.ts';
import type { World } from '../../kernel/world/world.ts';
import type { EventKind, TraceEvent } from '../../trace/event.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';
import { Rhythms } from './rhythms.ts';

/** The earlier settings of one node's timer, under any key. */
interface TimerHistory {
  /** The timer's name and role. */
  readonly activity: string;
  fired: number;
  /** How often it has fired since it was last cancelled, and the event of the last time. */
  streak: number;
  lastFired: number;
  cancelled: number;
  /** The longest time for which it ran until it fired, and until it was cancelled. */
  longest: Micros;
  longestCancelled: Micros;
}

const UNUSED = {
  fired: 0,
  streak: 0,
  lastFired: -1,
  cancelled: 0,
  longest: 0,
  longestCancelled: 0,
};

interface Setting {
  readonly history: TimerHistory;
  readonly at: Micros;
  readonly length: Micros;
}

/** What has happened this often is routine. */
const ROUTINE = 2;

/** A timer that is this much longer than before is something new. */
const GROWTH = 1.3;

/** A backoff that has grown beyond this would soon be refused as too long. */
const RUNAWAY = MAX_DELAY / 100;

/** This pause passes the deadlines on clocks. Code may still set a timer of its length. */
export const LONG_PAUSE = 8 * 365 * DAY;

/** A timer is far if each of its rounds takes this many events. */
const FAR_EVENTS = 10_000;

/** The faults that are no disturbance. */
const MILD_FAULTS: ReadonlySet<EventKind> = new Set(['linkDown', 'slowSync', 'liveness']);

export class SlowWork {
  /** The time of the last fault, repair or command, or of the last slow timer. */
  disturbedAt: Micros = 0;
  /** The time of the last fault, repair or command. A lost message is none. */
  faultAt: Micros | null = null;
  private faultEvent = -Infinity;
  private firstLossAt: Micros | null = null;
  readonly rhythms = new Rhythms();
  private readonly timers = new Map<string, Map<string, TimerHistory>>();
  /** The running timers, by the event that set them. */
  private readonly settings = new Map<number, Setting>();
  /** The types that each role has sent lately. */
  private readonly sent = new Map<string, Set<string>>();
  private readonly arrivals = new Map<string, number>();

  /** @param since an earlier timer has had its time to take effect */
  constructor(private readonly since: Micros) {}

  get hasFault(): boolean {
    return this.faultAt !== null;
  }

  /** The time of the last fault, or else of the first loss. Random losses have no last one. */
  get harmedAt(): Micros | null {
    return this.faultAt ?? this.firstLossAt;
  }

  see(event: TraceEvent): void {
    const { kind, index, cause, at, node, part, type, data, why } = event;
    if (kind === 'timerFired' || kind === 'deliver' || (kind === 'lose' && why === 'loss'))
      this.rhythms.beat(event);
    if (kind === 'timerSet') {
      const length = Number(getFields(data)['length']);
      this.settings.set(index, { history: this.getHistory(node, part, type), at, length });
    } else if (kind === 'timerFired' || kind === 'timerCancelled') {
      this.endSetting(cause, index, at, kind === 'timerFired');
    } else if (kind === 'send') {
      if (at > this.since) this.sent.set(part, (this.sent.get(part) ?? new Set()).add(type));
    } else if (kind === 'deliver' || kind === 'lose') {
      this.arrivals.set(type, (this.arrivals.get(type) ?? 0) + 1);
      if (kind === 'lose') this.firstLossAt ??= at;
    } else if (isFaultEvent(kind) && !MILD_FAULTS.has(kind)) {
      this.disturbedAt = this.faultAt = at;
      this.faultEvent = index;
    }
  }

  hasFaultSince(event: number): boolean {
    return this.faultEvent >= event;
  }

  /** Returns how long it may take to see that a fault or a loss has ended a timer's restarts. */
  findPatience(): Micros {
    if (this.harmedAt === null) return 0;
    const histories = [...this.settings.values()].map(({ history }) => history);
    const restarted = histories.filter(({ cancelled }) => cancelled >= ROUTINE);
    return Math.ceil(GROWTH * Math.max(0, ...restarted.map((one) => one.longestCancelled)));
  }

  /** Lists the timers that have fired since an event. */
  listFired(since: number): string[] {
    return this.listHistories().flatMap((one) => (one.lastFired >= since ? one.activity : []));
  }

  /** Lists the timers that fire time after time, and are set or have fired since an event. */
  listRepeating({ queue }: World, since: number): string[] {
    const running = queue.pending().map(({ action }) => {
      return action.happens === 'timer' && this.settings.get(action.set)?.history;
    });
    return this.listHistories()
      .filter((one) => one.streak >= ROUTINE && (one.lastFired >= since || running.includes(one)))
      .map(({ activity }) => activity);
  }

  /** True if other steps keep restarting the timer that this event has set. */
  isRestarted(event: number, now: Micros): boolean {
    const setting = this.settings.get(event);
    return setting !== undefined && isRestarted(setting, now);
  }

  /** Returns when the next timer of at least this length fires, unless steps keep restarting it. */
  findLongTimer({ queue }: World, now: Micros, length: Micros): Micros | undefined {
    return queue.first(({ action }) => {
      const setting = action.happens === 'timer' && this.settings.get(action.set);
      return setting ? setting.length >= length && !isRestarted(setting, now) : false;
    })?.at;
  }

  /** Lists the times at which slow work is due, the earliest first. */
  listDue({ queue }: World, now: Micros): { readonly at: Micros; readonly isFault: boolean }[] {
    return queue.pending().flatMap(({ at, action }) => {
      const isFault = action.happens === 'fault' || action.happens === 'intervention';
      return isFault || this.isSlow(action, now) ? { at, isFault } : [];
    });
  }

  /** Describes what keeps the run busy, in terms that other seeds can share. */
  describeRoutine({ nodes, partitions }: World): string {
    const roles = nodes.flatMap(({ parts }) =>
      parts.map((part) => {
        const timers = armedTimers(part).map(({ name }) => name);
        return [part.name, part.snapshot ? [...new Set(timers)].sort() : 'down'].join(' ');
      }),
    );
    const sent = [...this.sent].flatMap(([role, types]) => [...types].map((one) => [role, one]));
    return [partitions.length, ...new Set(roles.sort()), ...sent.map(String).sort()].join('\n');
  }

  /** True if a timer backs off without a limit. */
  hasRunaway({ queue }: World): boolean {
    return queue.pending().some(({ action }) => {
      const setting = action.happens === 'timer' && this.settings.get(action.set);
      return setting && setting.length > RUNAWAY && isBackoff(setting);
    });
  }

  private isSlow(action: PendingAction, now: Micros): boolean {
    if (action.happens === 'deliver') return (this.arrivals.get(action.type) ?? 0) < ROUTINE;
    const setting = action.happens === 'timer' && this.settings.get(action.set);
    return setting ? !isRoutine(setting, now) : false;
  }

  private listHistories(): TimerHistory[] {
    return [...this.timers.values()].flatMap((ofNode) => [...ofNode.values()]);
  }

  private endSetting(event: number, index: number, now: Micros, hasFired: boolean): void {
    const setting = this.settings.get(event);
    if (!setting) return;
    this.settings.delete(event);
    const { history, at, length } = setting;
    if (hasFired) {
      if (now > this.since && history.fired === 0) this.disturbedAt = now;
      if (now > this.since && isBackoff(setting) && length < HOUR) this.disturbedAt = now;
      history.fired++;
      history.streak++;
      history.lastFired = index;
      history.longest = Math.max(history.longest, length);
    } else {
      history.cancelled++;
      history.streak = 0;
      history.longestCancelled = Math.max(history.longestCancelled, now - at);
    }
  }

  private getHistory(node: string, role: string, timer: string): TimerHistory {
    let ofNode = this.timers.get(node);
    if (!ofNode) this.timers.set(node, (ofNode = new Map()));
    let history = ofNode.get(timer);
    if (!history) ofNode.set(timer, (history = { ...UNUSED, activity: `timer ${role} ${timer}` }));
    return history;
  }
}

/** Returns the length from which a periodic timer is too slow for any copy to see many rounds. */
export function findFarLength({ events }: World, now: Micros): Micros {
  return (FAR_EVENTS * now) / events;
}

/** Postpones everything that is due before a time, as if the system were paused until then. */
export function skipTime({ queue }: World, now: Micros, until: Micros): void {
  queue.retime(({ at }) => (at < until ? later(at, until - now) : at));
}

function isRoutine(setting: Setting, now: Micros): boolean {
  const { history, length } = setting;
  if (isRestarted(setting, now)) return true;
  return history.fired >= ROUTINE && (!isBackoff(setting) || length >= HOUR);
}

function isRestarted({ history, at }: Setting, now: Micros): boolean {
  return history.cancelled >= ROUTINE && now - at <= GROWTH * history.longestCancelled;
}

function isBackoff({ history, length }: Setting): boolean {
  return history.fired >= ROUTINE && length > GROWTH * history.longest;
}

/**
 * Episodes: the part of a live run that its timeline shows. An episode is an action, or a burst of
 * actions, with its effects. Heartbeats do not prolong it, so it stays while the cluster idles.
 *
 * Each event is read once. An episode depends only on earlier events, so a rewind finds the same.
 */
import { getItem, getUint } from '../../base/checked.ts';
import type { Json } from '../../base/json.ts';
import { bisect } from '../../base/lists.ts';
import type { Micros } from '../../base/time.ts';
import type { TraceData } from '../../trace/columns.ts';
import type { EventKind } from '../../trace/event.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';
import { listMachineChanges } from '../../trace/states.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import type { Caption } from './captions/caption.ts';
import { Queues } from './queues.ts';
import type { LiveEpisode } from './view.ts';
import { countBefore, type Windows } from './window.ts';

/** Durations in real seconds at normal speed. */
const SECONDS = {
  /** The window starts this much earlier, so that it has the causes of the first messages. */
  lead: 4,
  /** It ends this much later, so that it has the arrivals of the last messages. */
  tail: 2,
  /** An action joins the episode if it comes this soon after an action, or after a change. */
  burst: 3,
  busy: 1,
  /** A cluster with heartbeats sends a message at least this often. */
  heartbeat: 1.5,
  /** An episode goes on after a change, and longer after a repair, a fault or a new call. */
  coast: { least: 1.2, most: 4 },
  repair: 3,
  wait: 8,
  /** A change after such a silence starts an episode. */
  silence: 14,
  longest: 36,
  /** Replaces both in a lesson, so that its script is one episode, with every timeout's cause. */
  script: 60,
} as const;
/** A long episode coasts for this share of its length more. */
const COAST_SHARE = 0.35;
/** An episode that has more events, or lasts too long, gives way to its last third. */
const MAX_EVENTS = 2400;

/** The episode after a change. */
interface Change extends Pick<LiveEpisode, 'from' | 'until'> {
  readonly at: Micros;
}

export class Episodes {
  private readonly changes: Change[] = [];
  /** The times of all events but the repeats of messages. */
  private readonly revisions: Micros[] = [0];
  /** The content of the last message on each link. */
  private readonly contents = new Map<string, number>();
  /** The sends of the messages in flight that repeat nothing. */
  private readonly fresh = new Set<number>();
  /** The time at which each lane began its pending call. */
  private readonly calls = new Map<number, Micros>();
  /** The term and the named state of each part. */
  private readonly states = new Map<string, Json>();
  private readonly queues = new Queues();
  /** Each restart, with the time of the first call after it. */
  private readonly restarts: { lane: number; at: Micros; calledAt: Micros }[] = [];
  private readonly read = { events: 0, actions: 0 };
  private actedAt = -Infinity;
  private repairedAt = -Infinity;
  private sentAt = -Infinity;
  private faultAt = -Infinity;

  /** @param scriptEnds the end of a lesson's script */
  constructor(
    private readonly windows: Windows,
    private readonly pace: Micros,
    private readonly scriptEnds: Micros = 0,
  ) {
    this.changes.push({ at: 0, from: 0, until: SECONDS.wait * pace });
  }

  /**
   * @param actions the times of all actions, in order
   * @param caption the window has its events, unless that would make it too large
   */
  cut(
    whole: TraceData,
    actions: readonly Micros[],
    at: Micros,
    caption: Caption | null,
  ): LiveEpisode {
    const { changes, revisions } = this;
    this.readOn(openTrace(whole), actions);
    const known = bisect(changes.length, (n) => getItem(changes, n).at <= at);
    const { from, until: planned, at: changedAt } = getItem(changes, known - 1);
    const first = countBefore(whole, from);
    const limit = whole.at[first + 2 * MAX_EVENTS] ?? Infinity;
    const named = [caption?.mark?.event ?? [], caption?.events ?? []].flat();
    const times = named.flatMap((event) => whole.at[event] ?? []);
    const coast = Math.ceil(SECONDS.coast.least * this.pace);
    const later = times
      .filter((time) => planned < time && time < limit)
      .map((time) => time + coast);
    const until = Math.min(Math.max(planned, ...later), limit);
    const end = Math.min(at, limit, until + SECONDS.tail * this.pace);
    const starts = this.findStart(whole, from, times);
    const revised = bisect(revisions.length, (n) => getItem(revisions, n) <= end);
    return {
      ...this.windows.cutExactly(whole, starts, end),
      starts,
      from,
      until,
      changedAt,
      revisedAt: getItem(revisions, revised - 1),
      actions: actions.filter((time) => from <= time && time <= at),
      queues: this.queues.list(starts, end, at),
      restarts: this.restarts
        .filter(({ calledAt }) => from <= calledAt && calledAt <= end)
        .map(({ lane, at: time }) => ({ lane, at: time })),
    };
  }

  private findStart(whole: TraceData, from: Micros, times: readonly Micros[]): Micros {
    const lead = SECONDS.lead * this.pace;
    const earliest = whole.at[countBefore(whole, from) - MAX_EVENTS] ?? 0;
    const older = times.filter((at) => earliest <= at && at < from - lead / 2);
    return Math.max(earliest, Math.min(from, ...older) - lead);
  }

  private readOn(trace: Trace, actions: readonly Micros[]): void {
    const { read, revisions } = this;
    const readActions = (until: Micros): void => {
      while ((actions[read.actions] ?? Infinity) <= until)
        this.addAction(trace, getItem(actions, read.actions++));
    };
    const steps = findStateChanges(trace.data, read.events, this.states);
    for (; read.events < trace.length; read.events++) {
      const event = read.events;
      const at = trace.at(event);
      const kind = trace.kind(event);
      readActions(at);
      this.queues.see(trace, event);
      this.noteRestart(trace, event);
      if (kind === 'send') this.sentAt = at;
      if (kind === 'begin') this.calls.set(trace.lane(event), at);
      if (kind === 'end' || kind === 'crash') this.calls.delete(trace.lane(event));
      if (REPAIRS.includes(kind)) this.repairedAt = at;
      else if (isFaultEvent(kind) && kind !== 'command') this.faultAt = at;
      const isFresh = this.isFresh(trace, event);
      if (isFresh && revisions.at(-1) !== at) revisions.push(at);
      // A script or a user's protocol may make progress without recording a fact.
      const mayLackFacts = at < this.scriptEnds || trace.data.guide?.words?.isLiteral;
      const mayMatter = mayLackFacts && (isFresh || changesAnyField(trace.data, event));
      if (mayMatter || steps.has(event) || isChange(trace, event)) this.addChange(trace, at, false);
    }
    readActions(trace.ends);
  }

  private noteRestart(trace: Trace, event: number): void {
    const { restarts } = this;
    const kind = trace.kind(event);
    const at = trace.at(event);
    if (kind === 'restart') restarts.push({ lane: trace.lane(event), at, calledAt: Infinity });
    if (kind !== 'begin' || restarts.at(-1)?.calledAt !== Infinity) return;
    for (const restart of restarts) restart.calledAt = Math.min(restart.calledAt, at);
  }

  private addAction(trace: Trace, at: Micros): void {
    const { pace } = this;
    const last = getItem(this.changes, this.changes.length - 1);
    const isAwaited = [...this.calls.values()].some((begun) => at - begun < SECONDS.wait * pace);
    // A fault in a silent cluster may have no effect, and would leave the timeline empty.
    const isCommand =
      this.read.events < trace.length &&
      trace.at(this.read.events) === at &&
      trace.kind(this.read.events) === 'command';
    const isIdleFault = !isCommand && at - this.sentAt > SECONDS.heartbeat * pace;
    const joins =
      isIdleFault ||
      isAwaited ||
      at - this.actedAt < SECONDS.burst * pace ||
      at - last.at < SECONDS.busy * pace;
    this.addChange(trace, at, !joins || this.actedAt < 0);
    this.actedAt = at;
  }

  private addChange({ data }: Trace, at: Micros, isFirst: boolean): void {
    const { changes, revisions, pace } = this;
    const last = getItem(changes, changes.length - 1);
    const { silence, longest } = this.windows.isLesson
      ? { silence: SECONDS.script, longest: SECONDS.script }
      : SECONDS;
    let from = isFirst || at - last.at > silence * pace ? at : last.from;
    while (
      at - from > longest * pace ||
      countBefore(data, at) - countBefore(data, from) > MAX_EVENTS
    )
      from = at - Math.floor((at - from) / 3);
    const awaited = Math.max(this.faultAt, ...this.calls.values()) + SECONDS.wait * pace;
    const { least, most } = SECONDS.coast;
    const coasts = at + Math.min(most * pace, least * pace + COAST_SHARE * (at - from));
    if (last.at === at) changes.pop();
    changes.push({
      at,
      from,
      until: Math.ceil(Math.max(awaited, coasts, this.repairedAt + SECONDS.repair * pace)),
    });
    if (revisions.at(-1) !== at) revisions.push(at);
  }

  /** False for bookkeeping, and for a message that only repeats the last one on its link. */
  private isFresh(trace: Trace, event: number): boolean {
    const kind = trace.kind(event);
    if (kind === 'deliver' || kind === 'lose') return this.fresh.delete(trace.cause(event));
    if (kind !== 'send') return !BOOKKEEPING.includes(kind);
    const { place, peer, type, detail } = trace.data;
    const link = `${place[event]} ${peer[event]} ${type[event]}`;
    const isFresh =
      this.contents.get(link) !== detail[event] ||
      trace.requestNumber(event) > 0 ||
      this.revisions.at(-1) === trace.at(event);
    this.contents.set(link, getUint(detail, event));
    if (isFresh) this.fresh.add(event);
    return isFresh;
  }
}

const BOOKKEEPING: readonly EventKind[] = ['step', 'timerSet', 'timerCancelled', 'timerFired'];
const REPAIRS: readonly EventKind[] = ['heal', 'restart', 'resume'];
const TERM: ReadonlySet<string> = new Set(['currentTerm']);
const OUTPUTS: readonly EventKind[] = ['begin', 'end', 'note'];

/** An appended entry is no progress: a leader without a majority appends every retry. */
function isChange(trace: Trace, event: number): boolean {
  const kind = trace.kind(event);
  if (kind === 'fact') return trace.type(event) !== 'appended';
  return OUTPUTS.includes(kind) || isFaultEvent(kind);
}

/** Returns the steps from an event on that change a term, or a state that the guide names. */
function findStateChanges(data: TraceData, from: number, shown: Map<string, Json>): Set<number> {
  const { step, slot, value } = data.states;
  const row = bisect(step.length, (one) => getUint(step, one) < from);
  const steps = new Set<number>();
  if (row === step.length) return steps;
  const states = {
    ...data.states,
    step: step.subarray(row),
    slot: slot.subarray(row),
    value: value.subarray(row),
  };
  const names = data.guide?.words?.states ?? {};
  for (const change of listMachineChanges({ ...data, states }, TERM)) {
    const key = `${change.lane} ${change.part} ${change.field}`;
    const text = change.field === '' ? (names[String(change.value)] ?? '') : change.value;
    const isClient = data.nodes[change.lane]?.group === 'clients';
    if (!isClient && text !== (shown.get(key) ?? '')) steps.add(change.step);
    shown.set(key, text);
  }
  return steps;
}

function changesAnyField({ states: { step } }: TraceData, event: number): boolean {
  return step[bisect(step.length, (row) => getUint(step, row) < event)] === event;
}

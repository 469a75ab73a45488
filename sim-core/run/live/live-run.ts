/**
 * A run that can be continued. At every moment it equals the ordinary run of a spec that has the
 * same interventions, is `open`, and `ends` then. The kernel cannot go back, so the run is never
 * ahead of the present.
 */
import { assert } from '../../base/assert.ts';
import { formatNumber } from '../../base/text/format.ts';
import { flatMap } from '../../base/lists.ts';
import { at, formatTime, type Micros } from '../../base/time.ts';
import type { RunEnd, Verdict } from '../../checkers/claims/claim.ts';
import { addIntervention } from '../../kernel/world/fault-schedule.ts';
import { listInFlight, listLinks } from '../../kernel/world/links.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { isBound, loop, newWorld } from '../../kernel/run-world.ts';
import type { QueueEntry } from '../../kernel/schedule/event-queue.ts';
import type { PendingAction } from '../../kernel/world/perform.ts';
import type { World } from '../../kernel/world/world.ts';
import type { Intervention, TimedAction } from '../../spec/spec.ts';
import type { TraceData } from '../../trace/columns.ts';
import { recordFingerprint } from '../../trace/recorder/fingerprint.ts';
import { nodeInfo, type TraceRecorder } from '../../trace/recorder/record.ts';
import { recordRun } from '../../trace/recorder/record-run.ts';
import type { PreparedRun } from '../prepare.ts';
import { createWorldSpec } from '../run.ts';
import { Captioner } from './captions/captioner.ts';
import type { Instant, NarrateScript } from './captions/telling.ts';
import { pollClaim, type PolledClaim } from './poll-claim.ts';
import { GrowingTables } from './growing-tables.ts';

/** A live run stops at this share of the kernel's bounds, which leaves room to finish it. */
const SHARE_OF_BOUNDS = 0.5;
/** It also leaves one sixth of the time, which is ten minutes. */
const TIME_TO_FINISH = 6;
/** Settling starts no further round beyond this share. */
const SHARE_TO_SETTLE = 0.75;
/** Settling gives up after this many rounds in a row in which no command ends. */
const MAX_IDLE_ROUNDS = 3;

/** The times up to `until` at which a claim became violated. */
export interface BreachTimes {
  readonly until: Micros;
  readonly times: readonly Micros[];
}

export class LiveRun {
  /** Everything up to and including this time has happened. */
  now: Micros = 0;
  readonly breachTimes: Micros[] = [];
  readonly captions: Captioner;
  private readonly world: World;
  private readonly tracer: TraceRecorder;
  private readonly hash = recordFingerprint();
  private readonly claims: readonly PolledClaim[];
  private stopsAtLimit = false;
  private tables: GrowingTables | undefined;
  private isCutOff = false;
  private readonly commands = new CommandCounter();

  /** @param known from a run with the same start, so that an undo need not judge each instant */
  constructor(
    prepared: PreparedRun,
    private readonly known: BreachTimes | null = null,
    narrateScript?: ReturnType<NarrateScript>,
  ) {
    const { cluster, spec } = prepared;
    this.captions = new Captioner(
      prepared,
      () => this.tracer.finish(this.world.now, [], 'view', 'view'),
      narrateScript,
    );
    this.tracer = recordRun(cluster.nodes.map(nodeInfo));
    this.claims = cluster.claims.map((claim) =>
      pollClaim(claim, this.captions.needsRepeats(claim.name)),
    );
    const monitors = this.claims.map(({ recorder }) => recorder);
    const { hash, tracer, commands, captions } = this;
    const recorders = [hash, ...monitors, tracer, commands.recorder, captions.recorder];
    const afterStep = (): boolean => {
      if (this.world.queue.earliest() !== this.world.now) this.endInstant();
      return !this.stopsAtLimit || this.findFullBound() === null;
    };
    // Any planned end turns off the detection of repeats.
    this.world = newWorld(createWorldSpec({ ...cluster, ends: 0 }, spec, { afterStep }, recorders));
  }

  /** @param stopsAtLimit true to stop at the end of the instant in which a limit is reached */
  advance(until: Micros, stopsAtLimit: boolean): void {
    assert(until >= this.now, 'time never runs backwards');
    const { world } = this;
    if (this.isCutOff || (stopsAtLimit && this.findFullBound() !== null)) return;
    const latest = stopsAtLimit ? Math.max(this.now, this.getTimeLimit()) : world.spec.bounds.time;
    const target = Math.min(until, latest);
    this.stopsAtLimit = stopsAtLimit;
    const ended = loop(world, target);
    this.stopsAtLimit = false;
    this.isCutOff = isBound(ended === 'order' ? loop(world, world.now) : ended);
    this.now = ended === 'order' || this.isCutOff ? world.now : target;
    this.captions.passTime(this.now);
  }

  /** Advances to the next caption, but no further than a time or the last event. */
  advanceToCaption(longest: Micros): void {
    const from = this.now;
    while (this.captions.log.findNext(from) === null && this.findLimit() === null) {
      const next = this.findNextTime();
      if (next === null || this.now === from + longest) return;
      this.advance(Math.min(next, from + longest), true);
    }
  }

  /**
   * Lets a round of time pass. Another follows while a claim is pending and commands still end,
   * because a client's queue can be long. A run without commands gets only one round.
   */
  settle(round: Micros): void {
    const { commands, world } = this;
    const latest = this.now + world.spec.bounds.time - this.getTimeLimit();
    for (let rounds = 0, idle = 0; rounds <= commands.given * MAX_IDLE_ROUNDS; rounds++) {
      const before = commands.ended;
      this.advance(this.now + round, false);
      const hasRoom = this.now + round <= latest && this.findFullBound(SHARE_TO_SETTLE) === null;
      idle = commands.ended === before ? idle + 1 : 0;
      if (!hasRoom || idle === MAX_IDLE_ROUNDS) return;
      if (!this.listVerdicts().some(({ code }) => code === 'pending')) return;
    }
  }

  /** Performs an action that is later than the present. Returns false if it did not apply. */
  act(action: TimedAction): boolean {
    this.captions.expect(action);
    addIntervention(this.world, action);
    this.advance(action.at, false);
    return this.world.faultSchedule.acted.has(action);
  }

  /** Lists the actions that the run started with, whose time has passed without an effect. */
  listNotApplied(): Intervention[] {
    const { spec, faultSchedule } = this.world;
    return spec.interventions.filter(
      (one) => 'at' in one && one.at <= this.now && !faultSchedule.acted.has(one),
    );
  }

  /** Returns the reason why the run cannot go on, or null. */
  findLimit(): string | null {
    const time = this.getTimeLimit();
    const limit = this.now >= time ? `${formatTime(time)} of simulated time` : this.findFullBound();
    if (limit === null && !this.isCutOff) return null;
    return `This run has reached its limit of ${limit ?? 'open instances'}.`;
  }

  /** Returns the time of the next event or outcome. */
  findNextTime(): Micros | null {
    return this.captions.outcomeAt ?? this.world.queue.earliest();
  }

  describeInstant(now: Micros): Instant {
    const { queue } = this.world;
    const first = queue.peek();
    // A link has the user's later actions in the queue already, and must give the same captions.
    const isAtRest = !first || (isAction(first) && !queue.first((one) => !isAction(one)));
    const judge = () => {
      const end = { ...this.describeEnd(), cut: false, isOpen: false, isBusy: false, isAtRest };
      return this.claims.flatMap(({ judgeEnd }) => judgeEnd(end));
    };
    return { now, next: first?.at ?? Infinity, isAtRest, judge };
  }

  /** Returns the arrival time of a message in flight, or null if it is held. */
  findArrival(sent: number, copy: number): Micros | null {
    for (const link of listLinks(this.world)) {
      // On an ordered link, a message waits for the earlier ones.
      let due: Micros | null = 0;
      for (const flight of listInFlight(link)) {
        const isHeld = flight.held || this.world.transport.heldByUser.has(flight);
        const before: Micros | null = link.behaviour.ordered ? due : 0;
        due = isHeld || before === null ? null : Math.max(before, flight.entry?.at ?? flight.due);
        if (flight.sent === sent && flight.copy === copy) return due;
      }
    }
    return null;
  }

  getFingerprint(): string {
    return this.hash.digest();
  }

  /** The events and states share the recorder's buffers. */
  viewTrace(): TraceData {
    const trace = this.tracer.finish(at(this.now), [], 'view');
    this.tables ??= new GrowingTables(trace);
    this.tables.growTo(trace);
    return trace;
  }

  listVerdicts(): Verdict[] {
    return this.claims.flatMap(({ judge }) => judge(this.describeEnd()));
  }

  private describeEnd(): RunEnd {
    const { events, lastEventAt } = this.world;
    return { events, cut: true, isOpen: true, lastEventAt };
  }

  private endInstant(): void {
    const { known, world, captions } = this;
    const instant = this.describeInstant(world.now);
    if (known && world.now <= known.until && !known.times.includes(world.now))
      return captions.endInstant(instant, []);
    const end = this.describeEnd();
    const breaches = flatMap(this.claims, ({ listBreaches }) => listBreaches(end));
    if (breaches.length > 0) this.breachTimes.push(world.now);
    captions.endInstant(instant, breaches);
  }

  private getTimeLimit(): Micros {
    const { time } = this.world.spec.bounds;
    return time - Math.floor(time / TIME_TO_FINISH);
  }

  private findFullBound(share = SHARE_OF_BOUNDS): string | null {
    const { events, bytes, spec } = this.world;
    const maxEvents = Math.floor(spec.bounds.events * share);
    if (events >= maxEvents) return `${formatNumber(maxEvents)} events`;
    const maxBytes = Math.floor(spec.bounds.bytes * share);
    return bytes >= maxBytes ? `${formatNumber(maxBytes)} bytes of messages` : null;
  }
}

function isAction({ action }: QueueEntry<PendingAction>): boolean {
  if (action.happens === 'fault') return action.by !== null && 'at' in action.by;
  return action.happens === 'intervention';
}

/** Counts the commands, and the operations that have ended at the nodes that got them. */
class CommandCounter {
  given = 0;
  ended = 0;
  private readonly clients = new Set<string>();
  readonly recorder: Recorder = {
    event: ({ kind, node }) => {
      if (kind === 'end' && this.clients.has(node)) this.ended++;
      if (kind !== 'command') return;
      this.given++;
      this.clients.add(node);
    },
  };
}

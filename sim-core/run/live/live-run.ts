/**
 * A run that can be continued. At every moment it equals the ordinary run of a spec that has the
 * same interventions, is `open`, and `ends` then. The kernel cannot go back, so the run is never
 * ahead of the present.
 */
import { assert } from '../../base/assert.ts';
import { formatNumber } from '../../base/format.ts';
import { at, formatTime, type Micros } from '../../base/time.ts';
import { createMonitors, type Claim, type RunEnd, type Verdict } from '../../checkers/claim.ts';
import { isObserved } from '../../checkers/memory.ts';
import { addIntervention } from '../../kernel/fault-schedule.ts';
import { listInFlight, listLinks } from '../../kernel/links.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import { isBound, loop, newWorld } from '../../kernel/run-world.ts';
import type { World } from '../../kernel/world.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import type { Intervention, RunSpec, TimedAction } from '../../spec/spec.ts';
import type { TraceData } from '../../trace/columns.ts';
import { recordFingerprint } from '../../trace/fingerprint.ts';
import { nodeInfo, recordTrace, type TraceRecorder } from '../../trace/record.ts';
import { createWorldSpec } from '../run.ts';
import { markPending } from './pending.ts';

/** A live run stops at this share of the kernel's bounds, which leaves room to finish it. */
const SHARE_OF_BOUNDS = 0.5;
/** It also leaves one sixth of the time, which is ten minutes. */
const TIME_TO_FINISH = 6;
/** Settling starts no further round beyond this share. */
const SHARE_TO_SETTLE = 0.75;
/** Settling gives up after this many rounds in a row in which no command ends. */
const MAX_IDLE_ROUNDS = 3;

export class LiveRun {
  /** Everything up to and including this time has happened. */
  now: Micros = 0;
  private readonly world: World;
  private readonly tracer: TraceRecorder;
  private readonly hash = recordFingerprint();
  private readonly claims: readonly PolledClaim[];
  private stopsAtLimit = false;
  private isCutOff = false;
  private readonly commands = new CommandCounter();

  constructor(cluster: Cluster, spec: RunSpec) {
    this.tracer = recordTrace(cluster.nodes.map(nodeInfo));
    this.claims = cluster.claims.map(pollClaim);
    const monitors = this.claims.map(({ recorder }) => recorder);
    const recorders = [this.hash, ...monitors, this.tracer, this.commands.recorder];
    const afterStep = () => !this.stopsAtLimit || this.findFullBound() === null;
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

  findNextTime(): Micros | null {
    return this.world.queue.earliest();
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
    return this.tracer.finish(at(this.now), [], 'view');
  }

  listVerdicts(): Verdict[] {
    const { events, lastEventAt } = this.world;
    return this.claims.flatMap(({ judge }) =>
      judge({ events, cut: true, isOpen: true, lastEventAt }),
    );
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

interface PolledClaim {
  readonly recorder: Recorder;
  readonly judge: (run: RunEnd) => readonly Verdict[];
}

/** Judges a claim again only after an event that it observes, because a search can be slow. */
function pollClaim(claim: Claim): PolledClaim {
  const monitors = createMonitors([claim]);
  const { memory } = claim;
  const isSelective = typeof memory === 'object' && !monitors.recorder.changed;
  let known: readonly Verdict[] | null = null;
  const event: Recorder['event'] = (one) => {
    monitors.see(one);
    if (known && (!isSelective || isObserved(memory, one))) known = null;
  };
  return {
    recorder: { ...monitors.recorder, event },
    judge: (run) => (known ??= markPending(monitors.verdicts(run), [claim])),
  };
}

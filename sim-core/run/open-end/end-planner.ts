/**
 * The end of a run that has no deadline. The kernel asks at each planned end whether to go on. The
 * run goes on while it has slow work (`slow-work.ts`), and for a second after its last fault. It
 * then ends if its claims about the end stay true, and if longer runs show neither a later rest nor
 * a later violation (`precedents.ts`). It first follows what a fault has started or stopped
 * (`aftermath.ts`).
 *
 * Otherwise a copy of the run looks ahead, so that the run itself stays short. The copy applies the
 * model checker's rules of recovery (`explore/recovery/`). A claim that it leaves false is violated
 * if the copy is in an exact loop (`repetition.ts`). So is a claim that reads no new values,
 * if neither a long timer nor a long pause makes it true, no rare timer is making progress
 * (`rare-timers.ts`), and no counter is on its way to a limit (`growth/`). In both cases, it must
 * also stay false in rare orders and with extreme timing (`last-tries.ts`).
 */
import { ms, type Micros } from '../../base/time.ts';
import type { World } from '../../kernel/world/world.ts';
import { Load } from '../growth/load.ts';
import { Sample, type Habits } from './aftermath.ts';
import { describeReads } from './describe-reads.ts';
import { doubt, measureScripts } from './ending.ts';
import type { EndClaim, Ending, Outlook, PlannerContext } from './ending.ts';
import { EXTREME_EVENTS } from './extreme-timing.ts';
import { LastTries } from './last-tries.ts';
import { Novelty } from './novelty.ts';
import { Phases } from './phases.ts';
import { RareTimers } from './rare-timers.ts';
import { Repetition } from './repetition.ts';
import { findFarLength, LONG_PAUSE, skipTime, SlowWork } from './slow-work.ts';

/** A run goes on for this long after its last fault. */
export const SETTLING = ms(1000);

/** Claims stay true if they are true twice, at least half of this time apart. */
const WINDOW = ms(500);

/**
 * A look ahead lasts from `least` to `short` events, or on to the last two limits, which are
 * just below a run's bounds. A run waits for a timer only within `waiting`.
 */
const LIMITS = { least: 300, short: 1000, waiting: 20_000, events: 90_000, bytes: 18_000_000 };

/** A run follows what a fault has started or stopped for this many events. */
const AFTERMATH_EVENTS = 2000;

/** How many rounds of rare timers a look ahead skips to, and how many events each one gets. */
const ROUNDS = { progressing: 200, idle: 30, events: 50 };

/** For this many rounds of a rare timer, a probe may be this many times as long as usual. */
const PROBED = { rounds: 8, factor: 8 };

/** While it looks ahead, a run is examined whenever it has grown by this factor. */
const GROWTH = 1.05;

export class EndPlanner {
  readonly work: SlowWork;
  /** Only a copy that looks ahead feeds these four. */
  readonly phases = new Phases();
  readonly repetition = new Repetition();
  readonly rareTimers = new RareTimers();
  readonly lastTries = new LastTries((world) => measureScripts(this.context, world));
  /** The first time at which the kernel should ask. */
  readonly first: Micros;
  private previous = { at: 0, events: 0 };
  private trueSince: Micros | null = null;
  private falseClaims: readonly string[] = [];
  /** The first time at which exactly these claims were false. */
  private readonly firstTimes = new Map<string, Micros>();
  /** By claim: what it has read, and the number of events at its last news and truth. */
  private readonly courses = new Map<string, { reads: Novelty; changed: number; held: number }>();
  /** The number of events at which the look ahead began, or began again after slow work. */
  private start: number | null = null;
  private examinesAt = 0;
  /** The end of the real run, once the copy has skipped time. */
  private skippedAt: Micros | null = null;
  /** The sum of the skipped times. */
  private skipped: Micros = 0;
  private routine: string | null = null;
  private isEndless = false;
  private sample: Sample | null = null;
  /** Where the run began to follow what a fault has started, and what that was. */
  private aftermath: { events: number; unusual: readonly string[]; hasNews: boolean } | null = null;
  /** Only the probe collects these. */
  private readonly activities = new Set<string>();
  private readonly load = new Load();
  private rounds = 0;
  private hopeless: readonly string[] | null = null;
  /** The last answer of `mayProgress`, and the number of events at which it was given. */
  private progress = { isPossible: false, events: -1 };

  /** @param planned no run that is still busy ends earlier */
  constructor(
    private readonly planned: Micros,
    private readonly claims: readonly EndClaim[],
    private readonly context: PlannerContext,
    private readonly looksAhead: boolean,
  ) {
    this.first = Math.max(0, planned - WINDOW);
    this.work = new SlowWork(planned - SETTLING);
  }

  /** Returns the next time at which to ask, the ending, or null if only a look ahead can tell. */
  plan(world: World, asked: Micros): Micros | Ending | null {
    const now = Math.max(asked, world.now);
    const { lastTries } = this;
    const isStageOver = lastTries.hasUsedShare(world);
    if (world.events < this.examinesAt && !isStageOver) return world.queue.earliest() ?? now;
    const next =
      isStageOver || lastTries.isExtreme ? this.finish(world, true) : this.decide(world, now);
    if (next === null || typeof next === 'number') return next;
    if (![...next.outlooks.values()].includes('stays false')) return next;
    if (!lastTries.ending) this.beginLastTries(world, next);
    else if (lastTries.beginPeriod(world)) this.examinesAt = world.events + this.findPeriod();
    else return next;
    return world.queue.earliest() ?? next;
  }

  private decide(world: World, now: Micros): Micros | Ending | null {
    const isSpent = this.isSpent(world);
    if (isSpent && now < this.planned) return this.planned;
    const slow = isSpent ? null : this.waitForWork(world, now);
    if (slow !== null) return slow;
    const calm = isSpent ? now : Math.max(this.planned, this.work.disturbedAt + SETTLING);
    if (now < calm - WINDOW) return calm - WINDOW;
    this.examine(world, now, now >= calm);
    if (now < calm || !this.sample) this.sample = new Sample(world, this.work);
    if (now < calm) return calm;
    if (isSpent) return this.conclude(world, now);
    const { eventsToRest, violatesBy, habits } = this.context.probe();
    if (!habits) this.learnHabits(world);
    const harm = this.context.findHarm(calm, this.work);
    const late = Math.max(eventsToRest === null ? violatesBy : 0, harm > calm ? harm : 0);
    if (late > this.planned && now < late + SETTLING)
      return Math.min(now + Math.max(WINDOW, Math.floor(now / 4)), late + SETTLING);
    if (this.falseClaims.length > 0) return this.looksAhead ? this.followFalse(world, now) : null;
    if (this.claims.length > 0 && now - (this.trueSince ?? now) < WINDOW / 2) return now + WINDOW;
    const next = eventsToRest === null && habits ? this.followAftermath(world, now, habits) : null;
    return next ?? this.waitForRest(world, now);
  }

  get habits(): Habits {
    const rhythms = this.work.rhythms.listLasting();
    return { activities: this.activities, rhythms, views: this.sample?.views ?? [] };
  }

  /** Returns the ending of a copy that has come to rest, or that a bound has cut off. */
  finish(world: World, isAtRest: boolean): Ending {
    const { routine } = this;
    const hopeless = this.hopeless ?? [];
    if (this.skippedAt === null && isAtRest)
      return { at: Infinity, outlooks: new Map(), routine, isEndless: false, hopeless };
    if (isAtRest) this.examine(world, world.now, true);
    return this.conclude(world, Math.max(this.planned, this.previous.at));
  }

  /** True if the run ends before far work, or before a fault shows in a rare restart. */
  leavesWork(world: World, now: Micros): boolean {
    if (this.isSpent(world)) return false;
    const { work } = this;
    if (work.findLongTimer(world, now, findFarLength(world, now)) !== undefined) return true;
    return work.listDue(world, now).length > 0 || work.findPatience() > SETTLING;
  }

  private isSpent(world: World): boolean {
    return this.work.hasRunaway(world) || (!this.lastTries.ending && this.isAtLimit(world));
  }

  private isAtLimit(world: World): boolean {
    const { events, bytes } = world;
    return (
      events >= LIMITS.events || bytes >= LIMITS.bytes || measureScripts(this.context, world) >= 1
    );
  }

  /** Returns the next time at which to ask, if slow work is within reach at the present pace. */
  private waitForWork(world: World, now: Micros): Micros | null {
    const { previous } = this;
    const since = this.skipped > 0 ? { at: this.skipped, events: 0 } : previous;
    const pace = (world.events - since.events) / Math.max(1, now - since.at);
    this.previous = { at: now, events: world.events };
    const due = this.work.listDue(world, now).find(({ at, isFault }) => {
      return world.events + pace * (at - now) < (isFault ? LIMITS.events : LIMITS.waiting);
    });
    if (!due) return null;
    this.start = null;
    // The work may be cancelled meanwhile, and the pace may change.
    const soon = now + Math.max(WINDOW, Math.floor((now - this.skipped - this.planned) / 4));
    return Math.max(Math.min(due.at, soon), world.queue.earliest() ?? now);
  }

  private examine(world: World, now: Micros, mayEnd: boolean): void {
    const { events } = world;
    this.falseClaims = this.claims.flatMap(({ claim: { name }, monitor }) => {
      const { outcome, code } = monitor.verdict({ events, cut: false, isOutcomeOnly: true });
      const isFalse = outcome === 'violated' && code !== 'claim-error';
      const course = this.courses.get(name) ?? { reads: new Novelty(), changed: events, held: -1 };
      if (!isFalse) course.held = course.changed = events;
      else if (this.looksAhead && course.reads.isNew(describeReads(world, monitor)))
        course.changed = events;
      this.courses.set(name, course);
      return isFalse ? name : [];
    });
    const { disturbedAt } = this.work;
    if ((this.trueSince ?? now) < disturbedAt) this.trueSince = null;
    if (this.falseClaims.length === 0) this.trueSince ??= now;
    const key = this.falseClaims.join();
    const hasStayed = key !== '' || now - (this.trueSince ?? now) >= WINDOW / 2;
    const isNew = (this.firstTimes.get(key) ?? -1) < disturbedAt;
    if (mayEnd && isNew && (hasStayed || this.claims.length === 0)) this.firstTimes.set(key, now);
  }

  private learnHabits(world: World): void {
    const { sample, work } = this;
    for (const one of sample?.listActivities(world) ?? []) this.activities.add(one);
    this.sample = new Sample(world, work);
  }

  /** Returns the next time at which to ask, if a fault has started or stopped something. */
  private followAftermath(world: World, now: Micros, habits: Habits): Micros | null {
    const { sample, work } = this;
    if (!sample || work.harmedAt === null || this.skippedAt !== null) return null;
    const unusual = sample.listUnusual(world, habits);
    const changes = [
      ...unusual,
      ...work.rhythms.listLapsed(world, habits.rhythms, work.faultAt ?? 0),
    ];
    if (world.events >= (this.aftermath?.events ?? Infinity) + AFTERMATH_EVENTS) {
      this.isEndless = changes.length > 0 && !this.aftermath?.hasNews;
      return null;
    }
    let next = sample.findUnseenRound(world, now, habits);
    if (changes.length > 0) {
      if (this.routine === null) {
        this.routine = changes.join('\n');
        if (this.context.isEndless(this.routine)) return null;
      }
      const first = (this.aftermath ??= { events: world.events, unusual, hasNews: false });
      first.hasNews ||= unusual.some((one) => !first.unusual.includes(one));
      this.sample = new Sample(world, work);
      next = Math.max(now + WINDOW, world.queue.earliest() ?? now);
    }
    if (next !== undefined) this.firstTimes.clear();
    return next ?? null;
  }

  private waitForRest(world: World, now: Micros): Micros | Ending | null {
    const probe = this.skippedAt === null ? this.context.probe() : null;
    const toRest = probe?.eventsToRest ?? null;
    if (toRest === null) return this.conclude(world, now);
    this.routine ??= this.work.describeRoutine(world);
    this.isEndless = true;
    if (this.context.isEndless(this.routine)) return this.conclude(world, now);
    if (!this.looksAhead) return null;
    const ahead = this.countAhead(world);
    const mayLoop = ahead >= LIMITS.least && world.events > (probe?.leastEvents ?? 0);
    const isLoop = mayLoop && this.isExactLoop(world, LIMITS.least);
    const hasRounds =
      probe?.followsRounds &&
      this.rareTimers.list(world).some(({ rounds }) => rounds < PROBED.rounds);
    const length = Math.max(LIMITS.short, 2 * toRest) * (hasRounds ? PROBED.factor : 1);
    const isOver = isLoop || ahead >= length;
    return isOver ? this.conclude(world, now) : this.goOn(world, now);
  }

  private followFalse(world: World, now: Micros): Micros | Ending {
    const ahead = this.countAhead(world);
    // A script's steps grow with its journal, so a short run gets a shorter look ahead.
    if (ahead < Math.min(LIMITS.short, Math.max(LIMITS.least, world.events - ahead)))
      return this.goOn(world, now);
    if (this.lastTries.ending) return this.skipToRound(world, now) ?? this.conclude(world, now);
    const [due] = this.work.listDue(world, now);
    if (due) return this.skip(world, now, due.at);
    if (this.isExactLoop(world, LIMITS.short) && !this.readsNewHistory(world))
      return this.conclude(world, now);
    const round = this.skipToRound(world, now);
    if (round !== null) return round;
    const known = this.falseClaims.map((name) => this.context.findOutlook(name));
    const isKnown = known.every((one) => one === 'stays false' || one === 'undecided');
    // Another seed's deadlock says nothing about a job that is still counting in this one.
    if (isKnown && (known.includes('undecided') || !this.mayProgress(world))) {
      const doubtful = this.falseClaims.filter((_, index) => known[index] === 'undecided');
      return doubt(this.conclude(world, now), doubtful);
    }
    this.hopeless ??= this.mayProgress(world) ? [] : this.falseClaims;
    const used = Math.max(world.events / LIMITS.events, world.bytes / LIMITS.bytes);
    if (used * GROWTH * GROWTH < 1 && this.load.measure(world) < 1) return this.goOn(world, now);
    const isDrifting = this.phases.areDrifting(world.events / 2);
    const ending = this.conclude(world, now);
    this.beginLastTries(world, doubt(ending, isDrifting ? this.falseClaims : []));
    return this.skip(world, now, now + LONG_PAUSE);
  }

  private beginLastTries(world: World, ending: Ending): void {
    this.lastTries.begin(world, ending);
    this.skippedAt = ending.at;
    this.start = null;
    this.rounds = 0;
  }

  private findPeriod(): number {
    const known = this.falseClaims.map((name) => this.context.findOutlook(name));
    return known.every((one) => one === 'stays false') ? EXTREME_EVENTS.short : EXTREME_EVENTS.long;
  }

  /** True if this many events have repeated both their steps and the phases of their timers. */
  private isExactLoop(world: World, length: number): boolean {
    return (
      this.repetition.hasLasted(world, length) && this.phases.haveRepeated(world.events - length)
    );
  }

  /** Equal steps still add operations and marks, which a false claim may count. */
  private readsNewHistory({ events }: World): boolean {
    return this.claims.some(({ claim, monitor }) => {
      const change = this.falseClaims.includes(claim.name) && monitor.findHistoryChange?.();
      return change && change.event > events / 2;
    });
  }

  /** The test reads all the code, so a yes stands until the run is half as long again. */
  private mayProgress({ events }: World, isFinal = false): boolean {
    const { isPossible, events: tested } = this.progress;
    if (events !== tested && (isFinal || !isPossible || events >= 1.5 * tested))
      this.progress = { isPossible: this.context.growth?.mayProgress() ?? false, events };
    return this.progress.isPossible;
  }

  /** Skips to a rare timer. Returns the next time at which to ask, or null if there is none. */
  private skipToRound(world: World, now: Micros): Micros | null {
    const limit = this.rareTimers.isProgressing(world) ? ROUNDS.progressing : ROUNDS.idle;
    if (this.rounds >= limit) return null;
    const round = this.rareTimers.list(world).find(({ set }) => !this.work.isRestarted(set, now));
    if (!round) return null;
    this.rounds++;
    this.examinesAt = world.events + ROUNDS.events;
    // A pause would cut short the round that is under way.
    if (world.events - round.set >= ROUNDS.events) this.pause(world, now, round.at);
    return Math.max(now + 1, world.queue.earliest() ?? now);
  }

  private skip(world: World, now: Micros, until: Micros): Micros {
    this.start = null;
    this.pause(world, now, until);
    return until;
  }

  private pause(world: World, now: Micros, until: Micros): void {
    this.skippedAt ??= this.findEnd(now);
    this.skipped += until - now;
    skipTime(world, now, until);
  }

  private countAhead({ events }: World): number {
    return events - (this.start ??= events);
  }

  private goOn(world: World, now: Micros): Micros {
    this.examinesAt = world.events + (GROWTH - 1) * this.countAhead(world);
    return world.queue.earliest() ?? now;
  }

  private findEnd(now: Micros): Micros {
    const first = this.looksAhead ? this.firstTimes.get(this.falseClaims.join()) : undefined;
    return this.skippedAt ?? first ?? now;
  }

  /** Judges each claim by the second half of the look ahead. */
  private conclude(world: World, now: Micros): Ending {
    const { events } = world;
    const { lastTries } = this;
    const middle = ((this.start ?? events) + events) / 2;
    if (lastTries.ending) {
      const recovered = [...this.courses].flatMap(([name, { held }]) =>
        held >= middle ? name : [],
      );
      return (lastTries.ending = doubt(lastTries.ending, recovered));
    }
    const maySettle = this.looksAhead && !this.rareTimers.isProgressing(world);
    const isLoop = this.repetition.hasLasted(world, LIMITS.short);
    const outlooks = new Map<string, Outlook>();
    for (const [name, { changed, held }] of this.courses) {
      const isSteady = () =>
        maySettle && changed < middle && (isLoop || !this.mayProgress(world, true));
      outlooks.set(name, held >= middle ? 'recovers' : isSteady() ? 'stays false' : 'undecided');
    }
    const { routine, isEndless, work } = this;
    const isAtLimit = this.isAtLimit(world);
    const hopeless = this.hopeless ?? [];
    const isCutShort = isAtLimit && work.hasFaultSince(events - LIMITS.short);
    return { at: this.findEnd(now), outlooks, routine, isEndless, isAtLimit, isCutShort, hopeless };
  }
}

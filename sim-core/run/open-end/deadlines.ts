/**
 * Takes a copy of a run through the deadlines on its clocks, such as the end of a lease of an hour.
 * The copy measures how far off the next one is, skips most of that time, and measures again. It
 * runs through the last stretch, and then looks for the deadlines that this one has started.
 */
import { ms, type Micros } from '../../base/time.ts';
import type { Stepper } from '../../kernel/parts/stepper.ts';
import { viewNode } from '../../kernel/world/view-world.ts';
import type { World } from '../../kernel/world/world.ts';
import type { GrowthWatcher } from '../../lesson/scenario.ts';
import { toFarLimits, type FarLimit } from './far-limits.ts';
import { Novelty } from './novelty.ts';
import { skipTime } from './slow-work.ts';

/** The events of one measurement. */
const PERIOD = 400;

const MAX_PERIODS = 80;

/** The copy runs through a limit that is at most this many periods away. */
const NEAR = { clock: 2, counter: 10 };

/** A clock may run fast, so a skip covers only this share of the time. */
const SHARE = 0.9;

/** A limit that has been passed this often is routine. */
const ROUTINE = 2;

/** A pass that leads to a new state is not counted, up to this many times. */
const MAX_NEWS = 6;

/** Large numbers are taken to be times, which are new in each round. */
const TIMES = /\d{4,}(?:\.\d+)?/g;

export class Deadlines {
  /** The limits that the copy has not passed. Null until it has passed all that it can. */
  left: readonly FarLimit[] | null = null;
  private period: { at: Micros; events: number; growth: GrowthWatcher; fields: string[] } | null =
    null;
  private periods = 0;
  private wasQuiet = false;
  private readonly passes = new Map<object, number>();
  private readonly states = new Novelty();
  private news = 0;
  /** The limit that the copy has just run through. */
  private lastPass: object | null = null;
  /** The deadline of the last skip, and the time beyond which it has receded. */
  private target: { readonly site: object; readonly by: Micros } | null = null;

  /** @param unseen those that a longer copy has found. A period may be too short to show one. */
  constructor(
    private unseen: readonly FarLimit[],
    private readonly createGrowth: () => GrowthWatcher,
  ) {}

  watch(stepper: Stepper): Stepper {
    return {
      start: (machine, input) => stepper.start(machine, input),
      step: (...step) => (this.period?.growth.watch(stepper) ?? stepper).step(...step),
    };
  }

  /**
   * Returns the next time at which to ask, or null if no deadline is left.
   * @param due no skip goes beyond this time
   */
  plan(world: World, now: Micros, due: Micros): Micros | null {
    if (this.left) return null;
    const { events } = world;
    const period = (this.period ??= {
      at: now,
      events,
      growth: this.createGrowth(),
      fields: listFields(world),
    });
    if (events < period.events + PERIOD) return Math.max(now + 1, world.queue.earliest() ?? now);
    this.period = null;
    this.countPass(new Set(period.fields), listFields(world));
    const lasts = now - period.at;
    const limits = this.listAhead(period.growth, now, lasts);
    const isNear = ({ wait, isClock }: FarLimit) =>
      wait <= lasts * (isClock ? NEAR.clock : NEAR.counter);
    const next = limits.find((one) => one.isClock || isNear(one));
    // A limit that was passed within this period has blurred its trends, so a second one follows.
    const isRepeated = !next && !this.wasQuiet;
    this.wasQuiet = !next;
    if (isRepeated) return now + 1;
    if (!next || ++this.periods > MAX_PERIODS) {
      this.left = [...limits, ...this.unseen];
      return null;
    }
    const { site, wait } = next;
    if (isNear(next)) {
      this.lastPass = site;
      return now + Math.ceil(wait / SHARE) + ms(1);
    }
    const until = Math.max(now + 1, Math.min(due, now + Math.floor(wait * SHARE)));
    this.target = { site, by: now + 1.5 * wait };
    skipTime(world, now, until);
    return until;
  }

  /** Only the fields that have stayed the same during the period tell a new state. */
  private countPass(before: ReadonlySet<string>, after: readonly string[]): void {
    const { lastPass, passes } = this;
    const steady = after.filter((one) => before.has(one)).join();
    const isNews = this.states.isNew(steady.replace(TIMES, '')) && this.news < MAX_NEWS;
    this.lastPass = null;
    if (lastPass && isNews) this.news++;
    else if (lastPass) passes.set(lastPass, (passes.get(lastPass) ?? 0) + 1);
  }

  /** Lists the limits that are not yet routine, the nearest first. */
  private listAhead(growth: GrowthWatcher, now: Micros, lasts: Micros): FarLimit[] {
    const trends = growth.findTrends();
    const ahead = trends.crossings.filter(({ time, isSteady }) => time > 1 && isSteady);
    const limits = toFarLimits(trends, ahead, lasts).sort((a, b) => a.wait - b.wait);
    const { target, passes } = this;
    this.target = null;
    this.unseen = this.unseen.filter(({ site }) => limits.every((one) => one.site !== site));
    // A lease that is renewed in time never reaches its end.
    const again = limits.find(({ site }) => site === target?.site);
    if (target && again && now + again.wait > target.by) passes.set(target.site, ROUTINE);
    return limits.filter(({ site }) => (passes.get(site) ?? 0) < ROUTINE);
  }
}

function listFields({ nodes }: World): string[] {
  return nodes.flatMap((node) => {
    const { value, fields } = viewNode(node);
    return [value, ...Object.entries(fields)].map((one) => JSON.stringify([node.name, one]));
  });
}

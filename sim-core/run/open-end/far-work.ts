/**
 * Slow work that a busy run cannot reach, such as a timer of a day beside a heartbeat. A copy of
 * the run skips the time until then. No real run does that, so a violation is only a doubt.
 */
import type { Micros } from '../../base/time.ts';
import { createMonitors, type Claim } from '../../checkers/claim.ts';
import type { QueueEntry } from '../../kernel/event-queue.ts';
import type { PendingAction } from '../../kernel/perform.ts';
import { isBound, runWorld } from '../../kernel/run-world.ts';
import type { World } from '../../kernel/world.ts';
import { NOT_STUCK, type GrowthWatcher, type OpenEnd } from '../../lesson/scenario.ts';
import { LateGrowth } from '../growth/late-growth.ts';
import type { Deadlines } from './deadlines.ts';
import { SETTLING } from './end-planner.ts';
import type { EndClaim } from './ending.ts';
import { toFarLimits, type FarLimit } from './far-limits.ts';
import { createEndClaims, feedClaims, type WorldFactory } from './look-ahead.ts';
import { Novelty } from './novelty.ts';
import { skipTime, SlowWork } from './slow-work.ts';

const MAX_SKIPS = 8;

/** A periodic timer gets more rounds until `quiet` in a row have led to nothing new. */
const ROUNDS = { most: 12, quiet: 2 };

/** A claim about the end gets this many times `SETTLING` to become true again. */
const MAX_RETRIES = 3;

/** Where the copy begins, and what else it passes. */
interface Route {
  readonly ends: Micros;
  readonly deadlines?: Deadlines | undefined;
  /** It gets all steps after `ends`. */
  readonly growth: GrowthWatcher | undefined;
}

export interface FarWork {
  /** The names of the claims, also about the end, that the work violates. */
  readonly threatened: readonly string[];
  /** The limits that a count of its rounds approaches, as in “three strikes”. */
  readonly limits: readonly FarLimit[];
}

export const NO_WORK: FarWork = { threatened: [], limits: [] };

/** A count that has got this far may have reached its limit without passing it. */
const NEARLY_THERE = 0.9;

/** A number with more `steps` than the copy has rounds belongs to the routine. */
const MAX_ROUND_STEPS = 10;

export function followFarWork(
  safety: readonly Claim[],
  openEnd: OpenEnd,
  createWorld: WorldFactory,
  { ends, deadlines, growth }: Route,
): FarWork {
  const endClaims = createEndClaims(openEnd).filter(({ claim }) => claim.name !== NOT_STUCK);
  if (safety.length + endClaims.length === 0) return NO_WORK;
  const monitors = createMonitors(safety);
  const work = new SlowWork(ends);
  let [hasWaited, skips, retries] = [false, 0, 0];
  let falseClaims = endClaims;
  const isFalse = ({ monitor }: EndClaim, events: number) =>
    monitor.verdict({ events, cut: false, isOutcomeOnly: true }).outcome === 'violated';
  const late = new LateGrowth(growth, null);
  const rounds = new Rounds(work);
  const spec = createWorld([monitors.recorder, feedClaims(endClaims, work), late.recorder]);
  const { events, ended } = runWorld({
    ...spec,
    stepper: late.watch(deadlines?.watch(spec.stepper) ?? spec.stepper),
    ends,
    postponeEnd(world, now) {
      late.begin();
      const patience = hasWaited ? 0 : work.findPatience();
      hasWaited = true;
      if (patience > SETTLING) return now + patience;
      const [due] = work.listDue(world, now);
      const next = deadlines?.plan(world, now, due?.at ?? Infinity) ?? null;
      if (next !== null) return next;
      const until = due && skips++ < MAX_SKIPS ? due.at : rounds.findNext(world, now);
      if (until !== undefined) {
        rounds.seeSkip(until - now);
        if (until - now > SETTLING) skipTime(world, now, until);
        return until + SETTLING;
      }
      falseClaims = falseClaims.filter((one) => isFalse(one, world.events));
      return falseClaims.length > 0 && retries++ < MAX_RETRIES ? now + SETTLING : now;
    },
  });
  const verdicts = monitors.verdicts({ events, cut: true });
  const lasting = isBound(ended) ? [] : falseClaims.filter((one) => isFalse(one, events));
  const threatened = [
    ...verdicts.flatMap(({ claim, outcome }) => (outcome === 'violated' ? claim : [])),
    ...lasting.map(({ claim }) => claim.name),
  ];
  return { threatened, limits: ended === 'quiet' ? [] : listRoundLimits(late) };
}

/** Further rounds of the periodic timers that the copy has skipped to. */
class Rounds {
  private readonly states = new Novelty();
  private shortestSkip: Micros = Infinity;
  private count = 0;
  private quiet = 0;

  constructor(private readonly work: SlowWork) {}

  seeSkip(length: Micros): void {
    if (length > SETTLING) this.shortestSkip = Math.min(this.shortestSkip, length);
  }

  findNext(world: World, now: Micros): Micros | undefined {
    this.quiet = this.states.hasNewShape(world) ? 0 : this.quiet + 1;
    if (this.quiet >= ROUNDS.quiet || this.count++ >= ROUNDS.most) return undefined;
    const isFar = ({ at, action }: QueueEntry<PendingAction>) =>
      action.happens === 'timer' &&
      at - now > this.shortestSkip / 2 &&
      !this.work.isRestarted(action.set, now);
    return world.queue.first(isFar)?.at;
  }
}

function listRoundLimits(late: LateGrowth): FarLimit[] {
  const trends = late.findTrends();
  if (!trends) return [];
  const counts = trends.crossings.filter(
    ({ time, steps, wait }) => wait === null && steps <= MAX_ROUND_STEPS && time > NEARLY_THERE,
  );
  return toFarLimits(trends, counts, late.lasts);
}

/**
 * Slow work that a busy run cannot reach, such as a timer of a day beside a heartbeat. A copy of
 * the run skips the time until then. No real run does that, so a violation is only a doubt.
 */
import type { Micros } from '../../base/time.ts';
import { createMonitors, type Claim } from '../../checkers/claims/claim.ts';
import { isBound, runWorld } from '../../kernel/run-world.ts';
import { NOT_STUCK, type GrowthWatcher, type OpenEnd } from '../../lesson/scenario.ts';
import { LateGrowth } from '../growth/late-growth.ts';
import type { Deadlines } from './deadlines.ts';
import { SETTLING } from './end-planner.ts';
import { measureScripts, type EndClaim } from './ending.ts';
import { toFarLimits, type FarLimit } from './far-limits.ts';
import { createEndClaims, feedClaims, type WorldFactory } from './look-ahead.ts';
import { findFarLength, skipTime, SlowWork } from './slow-work.ts';

const MAX_SKIPS = 8;

/** Far periodic timers get the `least` rounds, and more while they take fewer `events`. */
const ROUNDS = { least: 12, most: 100, events: 6000 };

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
  /** The limits that its rounds approach, such as a count of them, or a time that they test. */
  readonly limits: readonly FarLimit[];
}

export const NO_WORK: FarWork = { threatened: [], limits: [] };

/** A count that has got this far may have reached its limit without passing it. */
const NEARLY_THERE = 0.9;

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
  let skips = 0;
  let rounds = 0;
  let retries = 0;
  let start: { readonly events: number; readonly farLength: Micros } | undefined;
  let falseClaims = endClaims;
  const isFalse = ({ monitor }: EndClaim, events: number) =>
    monitor.verdict({ events, cut: false, isOutcomeOnly: true }).outcome === 'violated';
  const late = new LateGrowth(growth, null);
  const spec = createWorld([monitors.recorder, feedClaims(endClaims, work), late.recorder]);
  const { events, ended } = runWorld({
    ...spec,
    stepper: late.watch(deadlines?.watch(spec.stepper) ?? spec.stepper),
    ends,
    postponeEnd(world, now) {
      const patience = start ? 0 : work.findPatience();
      start ??= { events: world.events, farLength: findFarLength(world, now) };
      late.begin();
      if (patience > SETTLING) return now + patience;
      const [due] = work.listDue(world, now);
      const next = deadlines?.plan(world, now, due?.at ?? Infinity) ?? null;
      if (next !== null) return next;
      const isCheap = rounds < ROUNDS.least || world.events - start.events < ROUNDS.events;
      const hasRounds = isCheap && rounds++ < ROUNDS.most && measureScripts(openEnd, world) < 1;
      const round = hasRounds ? work.findLongTimer(world, now, start.farLength) : undefined;
      const until = due && skips++ < MAX_SKIPS ? due.at : round;
      if (until !== undefined) {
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

function listRoundLimits(late: LateGrowth): FarLimit[] {
  const trends = late.findTrends();
  if (!trends) return [];
  // A number that has changed only once has no count of steps.
  const counts = trends.crossings.filter(
    ({ time, steps, wait }) => (wait !== null || steps < Infinity) && time > NEARLY_THERE,
  );
  return toFarLimits(trends, counts, late.lasts);
}

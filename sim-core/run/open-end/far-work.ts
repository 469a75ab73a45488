/**
 * Slow work that a busy run cannot reach, such as a timer of a day beside a heartbeat. A copy of
 * the run skips the time until then. No real run does that, so a violation is only a doubt.
 */
import type { Micros } from '../../base/time.ts';
import { createMonitors, type Claim } from '../../checkers/claim.ts';
import { isBound, runWorld } from '../../kernel/run-world.ts';
import { NOT_STUCK, type OpenEnd } from '../../lesson/scenario.ts';
import type { Deadlines } from './deadlines.ts';
import { SETTLING } from './end-planner.ts';
import type { EndClaim } from './ending.ts';
import { createEndClaims, feedClaims, type WorldFactory } from './look-ahead.ts';
import { skipTime, SlowWork } from './slow-work.ts';

const MAX_SKIPS = 8;

/** A claim about the end gets this many times `SETTLING` to become true again. */
const MAX_RETRIES = 3;

/** Where the copy begins, and what else it passes. */
interface Route {
  readonly ends: Micros;
  readonly deadlines?: Deadlines | undefined;
}

/** Returns the names of the claims, also about the end, that the work after this end violates. */
export function listThreatened(
  safety: readonly Claim[],
  openEnd: OpenEnd,
  createWorld: WorldFactory,
  { ends, deadlines }: Route,
): string[] {
  const endClaims = createEndClaims(openEnd).filter(({ claim }) => claim.name !== NOT_STUCK);
  if (safety.length + endClaims.length === 0) return [];
  const monitors = createMonitors(safety);
  const work = new SlowWork(ends);
  let [hasWaited, skips, retries] = [false, 0, 0];
  let falseClaims = endClaims;
  const isFalse = ({ monitor }: EndClaim, events: number) =>
    monitor.verdict({ events, cut: false }).outcome === 'violated';
  const spec = createWorld([monitors.recorder, feedClaims(endClaims, work)]);
  const { events, ended } = runWorld({
    ...spec,
    stepper: deadlines?.watch(spec.stepper) ?? spec.stepper,
    ends,
    postponeEnd(world, now) {
      const patience = hasWaited ? 0 : work.findPatience();
      hasWaited = true;
      if (patience > SETTLING) return now + patience;
      const [due] = work.listDue(world, now);
      const next = deadlines?.plan(world, now, due?.at ?? Infinity) ?? null;
      if (next !== null) return next;
      if (due && skips++ < MAX_SKIPS) {
        if (due.at - now > SETTLING) skipTime(world, now, due.at);
        return due.at + SETTLING;
      }
      falseClaims = falseClaims.filter((one) => isFalse(one, world.events));
      return falseClaims.length > 0 && retries++ < MAX_RETRIES ? now + SETTLING : now;
    },
  });
  const verdicts = monitors.verdicts({ events, cut: true });
  const lasting = isBound(ended) ? [] : falseClaims.filter((one) => isFalse(one, events));
  return [
    ...verdicts.flatMap(({ claim, outcome }) => (outcome === 'violated' ? claim : [])),
    ...lasting.map(({ claim }) => claim.name),
  ];
}

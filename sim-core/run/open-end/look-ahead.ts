/** A copy of a run, which goes on until its planner has decided how the run ends. */
import type { Recorder } from '../../kernel/events/recorder.ts';
import { runWorld } from '../../kernel/run-world.ts';
import type { World, WorldSpec } from '../../kernel/world/world.ts';
import type { Cluster, GrowthWatcher, OpenEnd } from '../../lesson/scenario.ts';
import { EndPlanner } from './end-planner.ts';
import type { EndClaim, Ending, Precedents } from './ending.ts';
import type { SlowWork } from './slow-work.ts';

const MAX_COPY_EVENTS = 100_000;

export type OpenCluster = Cluster & { readonly openEnd: OpenEnd };

/** Creates the world of a run that has only these recorders. */
export type WorldFactory = (recorders: readonly Recorder[]) => WorldSpec;

export function createEndClaims({ claims }: OpenEnd): EndClaim[] {
  return claims.map((claim) => ({ claim, monitor: claim.monitor() }));
}

/** @param copy null for the run itself, which does not look ahead */
export function createPlanner(
  { ends = 0, openEnd: { measureScripts } }: OpenCluster,
  claims: readonly EndClaim[],
  precedents: Precedents,
  copy: { readonly growth: GrowthWatcher | undefined } | null,
): EndPlanner {
  const growth = copy?.growth;
  return new EndPlanner(ends, claims, { ...precedents, measureScripts, growth }, copy !== null);
}

export function toRecorder({ work }: EndPlanner, claims: readonly EndClaim[]): Recorder {
  if (claims.length === 0) return { ignoresPayloadText: true, event: (event) => work.see(event) };
  return feedClaims(claims, work);
}

export function feedClaims(claims: readonly EndClaim[], work?: SlowWork): Recorder {
  return {
    event(event) {
      work?.see(event);
      for (const { monitor } of claims) monitor.see(event);
    },
    changed(event, system) {
      for (const { monitor } of claims) monitor.seeSystem?.(event, system);
    },
  };
}

export interface LookAhead {
  readonly ending: Ending;
  readonly events: number;
  readonly planner: EndPlanner;
}

/** Runs a copy from the start, until its planner has decided. */
export function lookAhead(
  cluster: OpenCluster,
  createWorld: WorldFactory,
  precedents: Precedents,
  watcher?: Pick<GrowthWatcher, 'watch'>,
): LookAhead {
  const claims = createEndClaims(cluster.openEnd);
  const growth = claims.length > 0 ? cluster.watchGrowth?.() : undefined;
  const planner = createPlanner(cluster, claims, precedents, { growth });
  const { repetition, rareTimers, phases } = planner;
  const rareOrders = planner.lastTries.orders;
  const spec = createWorld([
    toRecorder(planner, claims),
    { event: (one) => repetition.see(one) },
    { event: (one) => phases.see(one) },
    ...(claims.length > 0 ? [rareOrders.recorder] : []),
    ...(claims.length > 0 || precedents.probe().followsRounds ? [rareTimers.recorder] : []),
  ]);
  const found: { ending?: Ending; world?: World } = {};
  const { ended, events } = runWorld({
    ...spec,
    bounds: { ...spec.bounds, events: MAX_COPY_EVENTS },
    stepper: repetition.watch((growth ?? watcher)?.watch(spec.stepper) ?? spec.stepper),
    ends: planner.first,
    afterStep(world) {
      rareOrders.reorder(world);
      return true;
    },
    postponeEnd(world, now) {
      const next = planner.plan(world, now);
      found.world = world;
      if (typeof next === 'number') return next;
      if (next) found.ending = next;
      return now;
    },
  });
  const ending = found.ending ?? (found.world && planner.finish(found.world, ended === 'quiet'));
  const atRest: Ending = { at: Infinity, outlooks: new Map(), routine: null, isEndless: false };
  return { ending: ending ?? atRest, events, planner };
}

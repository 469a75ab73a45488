/**
 * Slow work that a busy run cannot reach, such as a timer of a day beside a heartbeat. A copy of
 * the run skips the time until then. No real run does that, so a violation is only a doubt.
 */
import type { Micros } from '../../base/time.ts';
import { createMonitors, type Claim } from '../../checkers/claim.ts';
import type { Recorder } from '../../kernel/recorder.ts';
import { runWorld } from '../../kernel/run-world.ts';
import type { WorldSpec } from '../../kernel/world.ts';
import { SETTLING } from './end-planner.ts';
import { skipTime, SlowWork } from './slow-work.ts';

/** Creates the world of a run that has only these recorders. */
export type WorldFactory = (recorders: readonly Recorder[]) => WorldSpec;

const MAX_SKIPS = 8;

/** Returns the names of the safety claims that the work after this end violates. */
export function listThreatened(
  claims: readonly Claim[],
  createWorld: WorldFactory,
  ends: Micros,
): string[] {
  const safety = claims.filter(({ kind }) => kind === 'always');
  if (safety.length === 0) return [];
  const monitors = createMonitors(safety);
  const work = new SlowWork(ends);
  let skips = 0;
  const { events } = runWorld({
    ...createWorld([monitors.recorder, { event: (event) => work.see(event) }]),
    ends,
    postponeEnd(world, now) {
      const [due] = work.listDue(world, now);
      if (!due || skips++ === MAX_SKIPS) return now;
      if (due.at - now > SETTLING) skipTime(world, now, due.at);
      return due.at + SETTLING;
    },
  });
  const verdicts = monitors.verdicts({ events, cut: true });
  return verdicts.flatMap(({ claim, outcome }) => (outcome === 'violated' ? claim : []));
}

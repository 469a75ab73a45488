/**
 * The end that a test's `finish()` gives a run. A released test checks the fingerprint, so a run
 * that 0.3.0 could make ends where it did then, even if the page's Finish now chooses another time.
 */
import type { Micros } from '../../base/time.ts';
import { DEFAULT_SETTINGS, isLiveId } from '../../lesson/live.ts';
import { LiveRun } from './live-run.ts';
import { findOrdinaryEnd } from './ordinary-end.ts';
import { findLiveSettings } from './settings.ts';
import type { PreparedRun } from '../prepare.ts';
import { runCluster } from '../run.ts';
import { findSteps } from '../steps.ts';
import { MAX_END, type RunSpec } from '../../spec/spec.ts';

/** @param opened the run as the test opened it */
export function planEnd(opened: PreparedRun, present: RunSpec, now: Micros): RunSpec {
  const { cluster } = opened;
  const { ends: _, open: __, ...spec } = present;
  const isSystem = isLiveId(spec.scenario);
  const isLesson = !isSystem && spec.code === undefined && !findSteps(spec);
  const hasCommands = spec.interventions.some((one) => one.do === 'command');
  const settle = (round: Micros): Micros => {
    if (!hasCommands) return Math.min(now + round, MAX_END);
    const run = new LiveRun({ ...opened, spec: present }, { until: Infinity, times: [] });
    run.advance(now, false);
    run.settle(round);
    return run.now;
  };
  if (isLesson && (hasCommands || opened.spec.open)) {
    const ends = findOrdinaryEnd(cluster, { ...spec, ends: now });
    return { ...spec, ends: ends ?? settle(findLiveSettings(opened).settles) };
  }
  const hasOwnEnd = !isSystem && opened.spec.ends === undefined;
  if (hasOwnEnd && runCluster(cluster, spec).ends >= now) return spec;
  const own = cluster.openEnd && findOrdinaryEnd(cluster, { ...spec, ends: now });
  return { ...spec, ends: own ?? settle(cluster.live?.settles ?? DEFAULT_SETTINGS.settles) };
}

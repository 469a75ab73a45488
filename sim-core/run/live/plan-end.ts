/**
 * The end that a test's `finish()` gives a run. It is the page's: an ordinary run ends as in the
 * lab, and a live run ends where the live screen's Finish ends it.
 */
import type { Micros } from '../../base/time.ts';
import { isLiveId } from '../../lesson/live.ts';
import { LiveRun } from './live-run.ts';
import { findOrdinaryEnd } from './ordinary-end.ts';
import { findLiveSettings } from './settings.ts';
import type { PreparedRun } from '../prepare.ts';
import { runCluster } from '../run.ts';
import { findSteps } from '../../spec/steps.ts';
import type { RunSpec } from '../../spec/spec.ts';

/** @param opened the run as the test opened it */
export function planEnd(opened: PreparedRun, present: RunSpec, now: Micros): RunSpec {
  const { cluster } = opened;
  const { ends: _, open: __, ...spec } = present;
  const isLesson = spec.code === undefined && !findSteps(spec);
  const hasCommands = spec.interventions.some((one) => one.do === 'command');
  const isLive =
    isLiveId(spec.scenario) || opened.spec.ends !== undefined || (isLesson && hasCommands);
  if (!isLive && runCluster(cluster, spec).ends >= now) return spec;
  const ends = findOrdinaryEnd(cluster, { ...spec, ends: now });
  if (ends !== null) return { ...spec, ends };
  const run = new LiveRun({ ...opened, spec: present }, { until: Infinity, times: [] });
  run.advance(now, false);
  run.settle(findLiveSettings(opened).settles);
  return { ...spec, ends: run.now };
}

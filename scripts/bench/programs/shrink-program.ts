/**
 * Shrinking benchmark. It shrinks the failing run of every lesson, as the page does. Two threads
 * share the lessons, and both run this file. The first lesson runs with a cold JIT compiler.
 */
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { findFailingRun } from '../../../scenarios/testing/failing.ts';
import { shrink } from '../../../sim-core/explore/shrink/shrink.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { median, printFigures } from '../measure/figure.ts';
import { pickCases } from '../measure/workload.ts';

interface Timing {
  readonly seconds: number;
  readonly steps: number;
}

/**
 * The slowest lessons to shrink: the longest run, the run that is hardest to reproduce, and the run
 * with the most expensive nodes.
 */
const SLOWEST = ['raft/figure-8', 'raft/partial-partition', 'store/ring-lookup'];

const LESSONS = pickCases(SCENARIOS);

if (isMainThread) {
  const next = new Int32Array(new SharedArrayBuffer(4));
  const thread = new Worker(new URL(import.meta.url), { workerData: next });
  const answer = once(thread, 'message');
  await once(thread, 'online');
  const slowest = SLOWEST.flatMap((id) => LESSONS.filter(({ lesson }) => lesson.id === id));
  const ours = [...slowest.flatMap(timeShrinking), ...timeOthers(next)];
  const [theirs] = (await answer) as [Timing[]];
  const timings = [...ours, ...theirs];
  const times = timings.map(({ seconds }) => seconds);
  printFigures({
    'shrink.lessons': timings.length,
    'shrink.lessons.medianSeconds': median(times),
    'shrink.lessons.slowestSeconds': Math.max(...times),
    'shrink.lessons.medianSteps': median(timings.map(({ steps }) => steps)),
  });
} else parentPort?.postMessage(timeOthers(workerData as Int32Array));

/** @param next the index of the next lesson that neither thread has taken */
function timeOthers(next: Int32Array): Timing[] {
  const others = LESSONS.filter(({ lesson }) => !SLOWEST.includes(lesson.id));
  const take = () => others[Atomics.add(next, 0, 1)];
  const timings: Timing[] = [];
  for (let scenario = take(); scenario; scenario = take()) timings.push(...timeShrinking(scenario));
  return timings;
}

/**
 * Times the shrinking of a lesson's failing run. Returns an empty list if the lesson has no failing
 * run.
 */
function timeShrinking(scenario: Scenario): Timing[] {
  const { id } = scenario.lesson;
  const spec = findFailingRun(scenario);
  if (spec === null) return [];
  const began = performance.now();
  const shrunk = shrink(scenario, spec);
  if (!shrunk.ok) throw new Error(`${id}: ${shrunk.error}`);
  const seconds = (performance.now() - began) / 1000;
  if (SLOWEST.includes(id)) printFigures({ [`shrink.${id}.seconds`]: seconds });
  return [{ seconds, steps: shrunk.value.steps.length }];
}

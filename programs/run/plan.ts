/** Plans: the requests and faults of one seed as data, so that shrinking can remove any of them. */
import type { Micros } from '../../sim-core/base/time.ts';
import { createDraw, type Draw } from '../draw.ts';
import type { Nemesis, Plan, PlannedFault, PlannedRequest } from '../options.ts';
import type { Settings } from '../settings.ts';
import type { TestWorkload } from '../workloads/workload.ts';

export type NamedWorkload = TestWorkload & { readonly name: string };

export const SECOND = 1_000_000;
const MAX_CLOCK_JUMP = 2 * SECOND;

/** As in Jepsen's `stagger`, each gap is uniform between zero and twice its mean. */
export function drawPlan(settings: Settings, workload: NamedWorkload, seed: number): Plan {
  const { nodeCount, concurrency: clientCount, rate } = settings;
  const end = toMicros(settings.timeLimit);
  const draw = createDraw(seed, 'schedule');
  const generate = workload.createGenerator(createDraw(seed, 'requests'));
  const requests: PlannedRequest[] = [];
  for (let at = 0; rate > 0 && at < end; at += drawGap(draw, SECOND / rate))
    requests.push({ at, client: draw(clientCount), request: generate() });
  const faults = settings.nemesis.flatMap((nemesis) => drawFaults(nemesis, settings, seed));
  return {
    workload: workload.name,
    seed,
    nodeCount,
    clientCount,
    requests,
    faults: faults.sort((a, b) => a.at - b.at),
  };
}

export function toMicros(seconds: number): Micros {
  return Math.round(seconds * SECOND);
}

export function listIndices(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index);
}

function drawGap(draw: Draw, mean: Micros): Micros {
  return 1 + Math.floor((2 * mean * draw(SECOND)) / SECOND);
}

/** The first fault starts in the first half, so that no run is without one. */
function drawFaults(nemesis: Nemesis, settings: Settings, seed: number): PlannedFault[] {
  const draw = createDraw(seed, nemesis);
  const [end, interval] = [toMicros(settings.timeLimit), toMicros(settings.nemesisInterval)];
  const faults: PlannedFault[] = [];
  if (settings.nodeCount === 1 && ['partition', 'loss', 'duplicate'].includes(nemesis)) return [];
  for (let at = drawGap(draw, Math.min(interval / 2, end / 4)); at < end;) {
    const until = Math.min(end, at + drawGap(draw, interval));
    faults.push({ ...drawTarget(nemesis, settings.nodeCount, draw), at, until });
    at = until + drawGap(draw, interval);
  }
  return faults;
}

/** Jepsen's targets: one node, a minority, a majority, all nodes, or a ring of majorities. */
function drawTarget(type: Nemesis, count: number, draw: Draw): Omit<PlannedFault, 'at' | 'until'> {
  const rest = listIndices(count);
  const shuffled = listIndices(count).flatMap(() => rest.splice(draw(rest.length), 1));
  const pick = (sizes: readonly number[]) =>
    shuffled.slice(0, Math.max(1, sizes[draw(sizes.length)] ?? 1)).sort((a, b) => a - b);
  const [minority, majority] = [(count - 1) >> 1, (count >> 1) + 1];
  switch (type) {
    case 'partition':
      if (count >= 4 && draw(3) === 0) return { type: 'ring', nodes: shuffled };
      return { type, nodes: pick([1, count >> 1]) };
    case 'kill':
    case 'pause':
      return { type, nodes: pick([1, minority, majority, count]) };
    case 'clock':
      return { type, nodes: pick([1]), by: draw(2 * MAX_CLOCK_JUMP) - MAX_CLOCK_JUMP };
    default:
      return { type, nodes: [] };
  }
}

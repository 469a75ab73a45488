/** Plans: the requests and faults of one seed as data, so that shrinking can remove any of them. */
import type { Micros } from '../../sim-core/base/time.ts';
import { createDraw, type Draw } from '../workloads/draw.ts';
import type { Nemesis, Plan, PlannedFault, PlannedRequest } from '../setup/options.ts';
import type { Settings } from './settings.ts';
import type { TestWorkload } from '../workloads/workload.ts';
import { getLongFault, HARD_SEED, listEffective, listShortFaults } from './hard-plan.ts';
import type { Interval } from './hard-plan.ts';

export type NamedWorkload = TestWorkload & { readonly name: string };

type Target = Omit<PlannedFault, 'at' | 'until'>;

export const SECOND = 1_000_000;
const MAX_CLOCK_JUMP = 2 * SECOND;
/** The hard plan's random numbers. The seeds that follow it start at 1. */
const HARD_DRAWS = 0;

/** As in Jepsen's `stagger`, each gap is uniform between zero and twice its mean. */
export function drawPlan(settings: Settings, workload: NamedWorkload, number: number): Plan {
  const seed = number === HARD_SEED ? HARD_DRAWS : number;
  const { nodeCount, concurrency: clientCount, rate } = settings;
  const end = toMicros(settings.timeLimit);
  const draw = createDraw(seed, 'schedule');
  const generate = workload.createGenerator(createDraw(seed, 'requests'));
  const requests: PlannedRequest[] = [];
  for (let at = 0; rate > 0 && at < end; at += drawGap(draw, SECOND / rate))
    requests.push({ at, client: draw(clientCount), request: generate() });
  const nemeses = listEffective(settings.nemesis, nodeCount);
  const faults =
    number === HARD_SEED
      ? drawHardFaults(nemeses, settings)
      : nemeses.flatMap((nemesis) => drawFaults(nemesis, settings, seed));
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
  const end = toMicros(settings.timeLimit);
  const interval = toMicros(settings.nemesisInterval);
  const faults: PlannedFault[] = [];
  for (let at = drawGap(draw, Math.min(interval / 2, end / 4)); at < end;) {
    const until = Math.min(end, at + drawGap(draw, interval));
    faults.push({ ...drawTarget(nemesis, settings.nodeCount, draw), at, until });
    at = until + drawGap(draw, interval);
  }
  return faults;
}

function drawHardFaults(nemeses: readonly Nemesis[], settings: Settings): PlannedFault[] {
  const { nodeCount, timeLimit, nemesisInterval } = settings;
  const place = (target: Target, { from, until }: Interval): PlannedFault => ({
    ...target,
    at: toMicros(from),
    until: toMicros(until),
  });
  return nemeses.flatMap((type, rank) => {
    const draw = createDraw(HARD_DRAWS, type);
    // Only the loss of every node shows that nothing was stored.
    const pick = (index: number): Target =>
      type === 'kill' && index === 0
        ? { type, nodes: listIndices(nodeCount) }
        : drawTarget(type, nodeCount, draw);
    const short = listShortFaults(timeLimit, nemesisInterval, rank / nemeses.length);
    return [
      ...short.map((interval, index) => place(pick(index), interval)),
      place(getLongTarget(type, nodeCount, rank), getLongFault(timeLimit)),
    ];
  });
}

/** Gossip would get around a ring. The other nemeses take one node each, so the rest can work. */
function getLongTarget(type: Nemesis, count: number, rank: number): Target {
  if (type === 'partition') return { type, nodes: listIndices(count >> 1) };
  if (type === 'loss' || type === 'duplicate') return { type, nodes: [] };
  return { type, nodes: [rank % count], ...(type === 'clock' && { by: -MAX_CLOCK_JUMP }) };
}

/** Jepsen's targets: one node, a minority, a majority, all nodes, or a ring of majorities. */
function drawTarget(type: Nemesis, count: number, draw: Draw): Target {
  const rest = listIndices(count);
  const shuffled = listIndices(count).flatMap(() => rest.splice(draw(rest.length), 1));
  const pick = (sizes: readonly number[]) =>
    shuffled.slice(0, Math.max(1, sizes[draw(sizes.length)] ?? 1)).sort((a, b) => a - b);
  const minority = (count - 1) >> 1;
  const majority = (count >> 1) + 1;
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

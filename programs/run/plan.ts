/** Plans: the requests and faults of one seed as data, so that shrinking can remove any of them. */
import * as z from 'zod/mini';
import type { Fields } from '../../sim-core/base/fields.ts';
import { isObject } from '../../sim-core/base/fields.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { MAX_SEED } from '../../sim-core/base/rng.ts';
import type { Micros } from '../../sim-core/base/time.ts';
import { createDraw, type Draw } from '../draw.ts';
import type { Nemesis, Plan, PlannedFault, PlannedRequest } from '../options.ts';
import { MAX_CLIENTS, MAX_NODES, MAX_SECONDS, NEMESES, type Settings } from '../settings.ts';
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

/** Validates a plan that a caller of the library has stored. */
export function readPlan(given: unknown): Result<Plan> {
  const upTo = (low: number, high: number) => z.int().check(z.gte(low), z.lte(high));
  const time = upTo(0, MAX_SECONDS * SECOND);
  const request = z.custom<Fields>((value) => isObject(value as Fields));
  const parsed = z
    .object({
      workload: z.string(),
      seed: upTo(0, MAX_SEED),
      nodeCount: upTo(1, MAX_NODES),
      clientCount: upTo(1, MAX_CLIENTS),
      requests: z.array(z.object({ at: time, client: upTo(0, MAX_CLIENTS), request })),
      faults: z.array(
        z.object({
          type: z.enum([...NEMESES, 'ring']),
          at: time,
          until: time,
          nodes: z.array(upTo(0, MAX_NODES)),
          by: z.optional(z.int()),
        }),
      ),
    })
    .safeParse(given);
  const advice = 'Pass the shrunk.plan of a report.';
  if (!parsed.success)
    return err(
      `${['plan', ...(parsed.error.issues[0]?.path ?? [])].join('.')} is invalid. ${advice}`,
    );
  const { nodeCount, clientCount, requests, faults } = parsed.data;
  const fits =
    requests.every(({ client }) => client < clientCount) &&
    faults.every(({ at, until, nodes }) => at < until && nodes.every((node) => node < nodeCount));
  return fits ? ok(parsed.data) : err(`The plan’s clients, nodes or times do not fit. ${advice}`);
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

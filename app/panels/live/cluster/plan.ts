/**
 * The plan of a live cluster: everything that decides where its nodes stand. A plan is small, plain
 * data, so the layout is computed again only when the plan's content changes.
 */
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import { getWindow } from '../../../model/axis/window.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { placeLiveRows } from '../../../model/run/row-places.ts';
import { findSplit, isCut, type Sides } from '../../../model/run/sides.ts';
import type { JobRing } from '../../systems/ring/job-ring.ts';
import { findJobRing, planDial, type DialPlan } from '../../topology/scene/dial-plan.ts';

export interface Present {
  readonly run: OpenRecording;
  readonly moment: Moment;
  readonly ring: JobRing | null;
}

export interface ClusterPlan {
  readonly names: readonly string[];
  /** The lanes of each band, including the spares. A connected cluster has one band. */
  readonly bands: Sides;
  readonly dividers: readonly number[];
  /** The spares that are not drawn. */
  readonly hidden: readonly number[];
  /** The spares that each side reaches. A partition that does not name a spare leaves it to all. */
  readonly reached: Sides;
  readonly clients: readonly number[];
  /** The clients that reach every side, and are in no band. */
  readonly shared: readonly number[];
  /** The lanes that have buttons. */
  readonly commanded: readonly number[];
  /** By lane, if the nodes stand at the heights of their rows. */
  readonly rows: readonly RowPlan[] | null;
  readonly dial: DialPlan | null;
}

export interface RowPlan {
  readonly y: number;
  /** From 0 for a client to 1 for the root of the servers. */
  readonly depth: number;
}

export function readPresent(run: OpenRecording): Present {
  const moment = run.momentAt(run.trace.length - 1);
  return { run, moment, ring: findJobRing(run.trace, moment) };
}

export function planCluster(
  present: Present,
  height: number,
  commanded: readonly number[],
): ClusterPlan {
  const { run, moment, ring } = present;
  const { trace } = run;
  const { spares = [], callers = [] } = getWindow(trace) ?? {};
  const lanes = [...trace.nodes.keys()];
  const { sides, shared } = findSplit(trace, moment);
  const reached = sides.map((side) =>
    spares.filter((spare) => side.every((lane) => !isCut(trace, moment, lane, spare))),
  );
  const findSide = (lane: number): number =>
    Math.max(
      0,
      (spares.includes(lane) ? reached : sides).findIndex((side) => side.includes(lane)),
    );
  const { rows, dividers } = placeLiveRows(run, height);
  const clients = lanes.filter((lane) => callers.includes(lane) || commanded.includes(lane));
  return {
    names: trace.nodes.map(({ name }) => name),
    bands: Array.from({ length: dividers.length + 1 }, (_, side) =>
      lanes.filter((lane) => findSide(lane) === side && !shared.includes(lane)),
    ),
    dividers,
    hidden: spares.filter((lane) => !isInvolved(present, lane)),
    reached,
    shared,
    clients,
    commanded,
    rows:
      ring || shared.length > 0 || rows.size < lanes.length ? null : planRows(run, rows, clients),
    dial: ring && planDial(trace, ring),
  };
}

/** A spare stays for this many seconds at normal speed after its last message with a server. */
const LINGERS = 7;

/** True if a spare is catching up, is still leaving, or has a fault. */
function isInvolved({ run: { trace, spans }, moment, ring }: Present, lane: number): boolean {
  const { pace = 0, callers = [] } = getWindow(trace) ?? {};
  if (moment.nodes[lane]?.down || moment.nodes[lane]?.paused) return true;
  if (ring) return ring.members.some((one) => one.lane === lane && one.status !== 'out');
  return spans.messages.some(({ sent, until }) => {
    if (until >= 0 && trace.ends - trace.at(until) > LINGERS * pace) return false;
    const ends = [trace.lane(sent), trace.peerLane(sent)];
    return ends.includes(lane) && !ends.some((end) => callers.includes(end));
  });
}

/** Returns null for an ellipse: without clients, or if three or more servers form no tree. */
function planRows(
  { trace }: OpenRecording,
  rows: ReadonlyMap<number, number>,
  clients: readonly number[],
): RowPlan[] | null {
  const wiring = getWindow(trace)?.wiring ?? [];
  const lanes = [...trace.nodes.keys()];
  const isHub = (lane: number): boolean =>
    wiring.length > 1 && wiring.every((pair) => pair.includes(lane));
  // If every node takes commands, a hub such as a coordinator stands where a server would.
  const servers = lanes.filter((lane) =>
    clients.length < lanes.length ? !clients.includes(lane) : isHub(lane),
  );
  const isTree = wiring.length === lanes.length - 1 && new Set(wiring.flat()).size === lanes.length;
  if (clients.length === 0 || (servers.length > 2 && !isTree)) return null;
  const hops = new Map(servers.slice(0, 1).map((root) => [root, 0]));
  for (const [lane, count] of hops) {
    const neighbours = wiring.filter((pair) => pair.includes(lane)).flat();
    for (const next of neighbours)
      if (servers.includes(next) && !hops.has(next)) hops.set(next, count + 1);
  }
  const levels = Math.max(0, ...hops.values()) + 1;
  const order = [...rows.keys()];
  const getDepth = (lane: number): number => {
    // Equal peers zigzag, so that their links do not coincide.
    if (servers.length === 0) return lanes.length > 2 ? order.indexOf(lane) % 2 : 0;
    return servers.includes(lane) ? 1 - (hops.get(lane) ?? 0) / levels : 0;
  };
  return lanes.map((lane) => ({ y: rows.get(lane)!, depth: getDepth(lane) }));
}

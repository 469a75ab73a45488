/**
 * Wiring: the pairs of nodes that talk to each other. A live cluster declares them. For any other
 * cluster they come from the start of one unedited run with a fixed seed. The order of the lanes
 * therefore survives an edit or a new seed, and says nothing about the run on the screen.
 */
import type { Recorder } from '../../kernel/events/recorder.ts';
import type { Cluster, Scenario } from '../../lesson/scenario.ts';
import { withoutEdits, type RunSpec } from '../../spec/spec.ts';
import type { PreparedRun } from '../prepare.ts';
import { buildCluster, getParameters, runCluster } from '../run.ts';
import { findSteps } from '../../spec/steps.ts';
import { orderLanes, type Wire } from './order.ts';

const SAMPLE = { seed: 1, events: 1500 } as const;
/** Clusters of other sizes keep their declared order. */
const LANES = { least: 3, most: 16 } as const;

/** The last order of each scenario, which all its edits and seeds share. */
const latest = new WeakMap<Scenario, { key: string; order: readonly number[] }>();

/** Returns the lanes from the top. */
export function findLaneOrder(prepared: PreparedRun): readonly number[] {
  const { scenario, spec, cluster } = prepared;
  const { nodes } = cluster;
  if (nodes.length < LANES.least || nodes.length > LANES.most) return [...nodes.keys()];
  const key = JSON.stringify([listNames(cluster), spec.parameters, spec.variant, isMinimal(spec)]);
  const known = latest.get(scenario);
  const order = known?.key === key ? known.order : orderLanes(nodes, listWires(prepared));
  latest.set(scenario, { key, order });
  return order;
}

function listWires(prepared: PreparedRun): readonly Wire[] {
  const names = listNames(prepared.cluster);
  const declared = prepared.cluster.live?.wiring;
  if (declared) return declared.map(([a, b]) => [names.indexOf(a), names.indexOf(b)]);
  const wires = new Map<string, Wire>();
  const recorder: Recorder = {
    event({ kind, node, peer }) {
      if (kind !== 'send' || node === peer || !names.includes(peer)) return;
      const ends = [names.indexOf(node), names.indexOf(peer)];
      const wire = [Math.min(...ends), Math.max(...ends)] as const;
      wires.set(wire.join(), wire);
    },
  };
  const spec = { ...withoutEdits(prepared.spec), seed: SAMPLE.seed };
  const cluster = chooseCluster(prepared);
  const bounds = { ...cluster.bounds, events: SAMPLE.events };
  runCluster({ ...cluster, claims: [], bounds }, spec, { skipFingerprint: true, recorder });
  return [...wires.values()].sort((a, b) => a[0] - b[0] || a[1] - b[1]);
}

/** Variants with the same nodes use the wiring of the first, so that they can be compared. */
function chooseCluster({ scenario, spec, cluster }: PreparedRun): Cluster {
  if (isMinimal(spec)) return cluster;
  for (const { id: variant } of scenario.lesson.variants) {
    if (variant === spec.variant) break;
    if (scenario.findError?.(variant, getParameters(scenario, spec))) continue;
    const other = buildCluster(scenario, { variant, parameters: spec.parameters });
    if (listNames(other).join() === listNames(cluster).join()) return other;
  }
  return cluster;
}

function isMinimal(spec: RunSpec): boolean {
  return findSteps(spec)?.smallest ?? false;
}

function listNames({ nodes }: Cluster): string[] {
  return nodes.map(({ name }) => name);
}

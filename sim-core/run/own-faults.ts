/** The intervention `noFaults`, which turns off the faults that a lesson or a protocol declares. */
import { withoutRandomRules } from '../kernel/follow-steps.ts';
import type { NodeSpec } from '../kernel/parts/part.ts';
import type { Cluster } from '../lesson/scenario.ts';
import type { Intervention } from '../spec/spec.ts';

/** Latencies stay. So do traitors, because they are a choice within the protocol's code. */
export function applyNoFaults(cluster: Cluster, edits: readonly Intervention[]): Cluster {
  if (!edits.some((edit) => edit.do === 'noFaults')) return cluster;
  const { nodes, network, script } = cluster;
  return {
    ...cluster,
    nodes: nodes.map(withoutCrashes),
    network: { ...network, rules: withoutRandomRules(network.rules) },
    script: script.filter((one) => 'fault' in one && one.fault.type === 'command'),
    drawFaults: undefined,
    mayStop: [],
  };
}

function withoutCrashes(node: NodeSpec): NodeSpec {
  const parts = node.parts.map((part) => (part.crashPoints ? { ...part, crashPoints: {} } : part));
  return { ...node, parts };
}

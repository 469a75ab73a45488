/** Edits that make a plan smaller. Each gives a plan that a correct program passes. */
import type { Micros } from '../../sim-core/base/time.ts';
import type { Plan, PlannedFault } from '../setup/options.ts';

/** The node's clients move to the next node, and the later nodes are renumbered. */
export function removeNode(plan: Plan, removed: number): Plan {
  const nodeCount = plan.nodeCount - 1;
  const renumber = (node: number) => (node > removed ? node - 1 : node % nodeCount);
  const getRank = (client: number) => Math.floor(client / plan.nodeCount);
  const requests = plan.requests.map((one) => ({
    ...one,
    client: getRank(one.client) * nodeCount + renumber(one.client % plan.nodeCount),
  }));
  const faults = plan.faults
    .map((fault) => ({ ...fault, nodes: fault.nodes.filter((n) => n !== removed).map(renumber) }))
    .filter((fault) => hasEffect(fault, nodeCount));
  const clientCount = (getRank(plan.clientCount - 1) + 1) * nodeCount;
  return { ...plan, nodeCount, clientCount, requests, faults };
}

/** Returns the plans in which a fault affects fewer nodes, or has a plainer form. */
export function listSimplerFaults(fault: PlannedFault): PlannedFault[] {
  const { type, nodes } = fault;
  if (nodes.length < 2) return [];
  const single = nodes.map((node) => [node]);
  return single.map((one) => ({
    ...fault,
    type: type === 'ring' ? 'partition' : type,
    nodes: one,
  }));
}

/** Returns the distinct times of the plan, from 0. */
export function listTimes({ requests, faults }: Plan): Micros[] {
  const times = [
    0,
    ...requests.map(({ at }) => at),
    ...faults.flatMap(({ at, until }) => [at, until]),
  ];
  return [...new Set(times)].sort((a, b) => a - b);
}

/** Moves everything from `from` on to an earlier time. */
export function moveEarlier(plan: Plan, from: Micros, by: Micros): Plan {
  const move = (at: Micros) => (at >= from ? at - by : at);
  return {
    ...plan,
    requests: plan.requests.map((one) => ({ ...one, at: move(one.at) })),
    faults: plan.faults.map((one) => ({ ...one, at: move(one.at), until: move(one.until) })),
  };
}

function hasEffect({ type, nodes }: PlannedFault, nodeCount: number): boolean {
  if (type === 'loss' || type === 'duplicate') return nodeCount > 1;
  if (type === 'ring') return nodeCount >= 4;
  return nodes.length > 0 && (type !== 'partition' || nodes.length < nodeCount);
}

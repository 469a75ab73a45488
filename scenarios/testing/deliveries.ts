/** Deliveries of a run, and changes to a cluster that should not move them. */
import type { Choices } from '../../sim-core/base/random/choices.ts';
import { ms } from '../../sim-core/base/time.ts';
import { defineMachine, send } from '../../sim-core/kernel/parts/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../../sim-core/kernel/parts/part.ts';
import { runWorld } from '../../sim-core/kernel/run-world.ts';
import { standardStepper } from '../../sim-core/kernel/parts/stepper.ts';
import { BOUNDS } from '../../sim-core/kernel/world/world.ts';
import type { Cluster } from '../../sim-core/lesson/scenario.ts';
import type { Network } from '../../sim-core/network/rules.ts';
import type { Intervention } from '../../sim-core/spec/spec.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';

export function listEvents(trace: Trace): TraceEvent[] {
  return Array.from({ length: trace.length }, (_, index) => trace.event(index));
}

/** Returns network deliveries. Messages between threads of a node are instant and never lost. */
export function listDeliveries(trace: Trace): TraceEvent[] {
  return listEvents(trace).filter(({ kind, peer, node }) => kind === 'deliver' && peer !== node);
}

export function pick<T>(things: readonly T[], choice: number): T {
  return things[choice % things.length]!;
}

export function drop({ peer, node, type, n, copy }: TraceEvent): Intervention {
  return { do: 'drop', from: peer, to: node, type, n, copy };
}

export function withDatagrams(cluster: Cluster): Cluster {
  const network: Network = { ...cluster.network, links: 'unordered' };
  return { ...cluster, network };
}

/** Adds gossip: messages that every node ignores. */
export function withGossip(cluster: Cluster): Cluster {
  return { ...cluster, nodes: cluster.nodes.map((node) => addGossipPart(node, cluster.nodes)) };
}

function addGossipPart(node: NodeSpec, nodes: readonly NodeSpec[]): NodeSpec {
  const others = nodes.filter(({ name }) => name !== node.name);
  const builder = defineMachine<Record<string, never>, { type: 'gossip' }>()('chat');
  const machine = builder.createMachine({
    id: 'gossip',
    context: {},
    initial: 'chatting',
    states: {
      chatting: {
        after: {
          chat: {
            target: 'chatting',
            reenter: true,
            actions: send(() =>
              others.map(({ name }) => ({ to: `${name}/gossip`, type: 'gossip' })),
            ),
          },
        },
      },
    },
  });
  const timers = { chat: { low: ms(3), high: ms(9) } };
  const part = definePart({ name: 'gossip', machine, timers, durable: [] });
  return defineNode(node.name, node.group, [...node.parts, part]);
}

/** Returns every delivery in the first 300 ms of a run. */
export function runDeliveries(
  cluster: Cluster,
  choices: Choices,
  interventions: readonly Intervention[] = [],
): TraceEvent[] {
  const deliveries: TraceEvent[] = [];
  runWorld({
    nodes: cluster.nodes,
    network: cluster.network,
    script: [],
    interventions,
    bounds: { ...BOUNDS, time: ms(300) },
    choices,
    stepper: standardStepper(),
    recorder: {
      event(event) {
        if (event.kind === 'deliver') deliveries.push(event);
      },
    },
  });
  return deliveries;
}

export function formatDelivery({ at, peer, node, type, n }: TraceEvent): string {
  return `${at} ${peer}>${node} ${type} ${n}`;
}

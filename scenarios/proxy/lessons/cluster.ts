/** Cluster setup: a master and its workers, whose proxies know their peers from the start. */
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { NodeSpec, Part } from '../../../sim-core/kernel/parts/part.ts';
import { component, type ComponentOptions } from '../protocol/index.ts';

export const MASTER = 'master';

/** Returns worker_1, worker_2 ... */
export function nodeNames(count: number, type = 'worker'): readonly NodeId[] {
  return Array.from({ length: count }, (_, index) => `${type}_${index + 1}`);
}

export interface ClusterConfig {
  readonly workers: readonly NodeId[];
  /** The master's parts: its program and, optionally, a register table. */
  readonly master: readonly Part[];
  readonly worker: (name: NodeId) => readonly Part[];
  /** An extra process that the master talks to. Its name is also its type. */
  readonly other?: { readonly name: NodeId; readonly runs: readonly Part[] };
  /** True if each worker has its own component type. */
  readonly ownTypes?: boolean;
  /** Options for the master and the workers. */
  readonly options?: Partial<ComponentOptions>;
}

/** Returns the workers by type, as the master's proxy lists them. */
export function groupPeers({
  workers,
  ownTypes = false,
}: Pick<ClusterConfig, 'workers' | 'ownTypes'>) {
  return ownTypes ? Object.fromEntries(workers.map((name) => [name, [name]])) : { worker: workers };
}

const TO_MASTER = { expected_peers: { [MASTER]: 1 }, knows: { [MASTER]: [MASTER] } };

/** Creates the nodes. The master's lane comes first, so that it does not split the workers. */
export function createCluster(cluster: ClusterConfig): readonly NodeSpec[] {
  const { workers, master, worker, other, ownTypes = false, options = {} } = cluster;
  const knows = { ...groupPeers(cluster), ...(other ? { [other.name]: [other.name] } : {}) };
  const expected = Object.entries(knows).map(([type, names]) => [type, names.length]);
  const expected_peers = Object.fromEntries(expected) as { readonly [type: string]: number };
  return [
    component(MASTER, {
      component_type: MASTER,
      group: 'master',
      expected_peers,
      knows,
      runs: master,
      ...options,
    }),
    ...workers.map((name) =>
      component(name, {
        component_type: ownTypes ? name : 'worker',
        group: 'workers',
        runs: worker(name),
        ...TO_MASTER,
        ...options,
      }),
    ),
    ...(other
      ? [component(other.name, { component_type: other.name, runs: other.runs, ...TO_MASTER })]
      : []),
  ];
}

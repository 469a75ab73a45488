/** A master and its workers, each with a proxy that knows the others from the start. */
import type { NodeId } from '../../sim-core/base/names.ts';
import type { NodeSpec, Part } from '../../sim-core/kernel/part.ts';
import { component, type ComponentOptions } from '../../sim-core/protocols/maro/index.ts';

export const MASTER = 'master';

/** worker_1, worker_2 ... */
export function namesOf(count: number, type = 'worker'): readonly NodeId[] {
  return Array.from({ length: count }, (_, place) => `${type}_${place + 1}`);
}

export interface Cluster {
  readonly workers: readonly NodeId[];
  /** What the master does: its program, and a table if it has one. */
  readonly master: readonly Part[];
  readonly worker: (name: NodeId) => readonly Part[];
  /** Another process that the master speaks to: named as its type. */
  readonly other?: { readonly name: NodeId; readonly runs: readonly Part[] };
  /** Each worker was started as a type of its own. */
  readonly ownTypes?: boolean;
  /** For all of them. */
  readonly options?: Partial<ComponentOptions>;
}

/** By type, as the master's proxy lists them. */
export function peersOf({ workers, ownTypes = false }: Pick<Cluster, 'workers' | 'ownTypes'>) {
  return ownTypes ? Object.fromEntries(workers.map((name) => [name, [name]])) : { worker: workers };
}

const TO_MASTER = { expected_peers: { [MASTER]: 1 }, knows: { [MASTER]: [MASTER] } };

/** The lanes: the master between its workers would hide who is who, so it is above them. */
export function clusterOf(cluster: Cluster): readonly NodeSpec[] {
  const { workers, master, worker, other, ownTypes = false, options = {} } = cluster;
  const knows = { ...peersOf(cluster), ...(other ? { [other.name]: [other.name] } : {}) };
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

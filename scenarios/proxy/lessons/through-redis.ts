/**
 * Cluster setup with peer discovery. Processes start independently and find each other in Redis.
 */
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { NodeSpec, Part } from '../../../sim-core/kernel/parts/part.ts';
import { component, PEER_SCRIPTS, type ComponentOptions } from '../protocol/index.ts';
import { redisServer } from '../../shared/redis/index.ts';
import { MASTER } from './cluster.ts';

export interface DiscoveryConfig {
  readonly workers: readonly NodeId[];
  /** Number of workers that the master waits for. */
  readonly expected: number;
  readonly master: readonly Part[];
  readonly worker: (name: NodeId) => readonly Part[];
  readonly options?: Partial<ComponentOptions>;
}

/** Creates the master, Redis and the workers. */
export function createRedisCluster({
  workers,
  expected,
  master,
  worker,
  options,
}: DiscoveryConfig): readonly NodeSpec[] {
  return [
    component(MASTER, {
      component_type: MASTER,
      group: 'master',
      expected_peers: { worker: expected },
      runs: master,
      ...options,
    }),
    redisServer('redis', { scripts: PEER_SCRIPTS }),
    ...workers.map((name) =>
      component(name, {
        component_type: 'worker',
        expected_peers: { [MASTER]: 1 },
        runs: worker(name),
        ...options,
      }),
    ),
  ];
}

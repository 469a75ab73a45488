/** State-space reduction for minimal models. Connection setup is not the race under test. */
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { MASTER } from './cluster.ts';

type Reduction = Pick<MinimalModel, 'disabled' | 'whenIdle' | 'eager' | 'keepsEager'>;

/** Returns the handshake, subscription and close messages between one process and some others. */
export function connectionMessages(others: readonly NodeId[], to: NodeId): readonly string[] {
  const types = ['zmtp.ready', 'zmtp.subscribe', 'tcp.fin', 'tcp.window'];
  const links = others.flatMap((name) => [`${to}>${name}`, `${name}>${to}`]);
  return links.flatMap((link) => types.map((type) => `${link}:${type}`));
}

/** Returns model options under which the master and its workers connect immediately. */
export function eagerConnections(
  workers: readonly NodeId[],
  ...extraEager: readonly string[]
): Reduction {
  const eager = [...connectionMessages(workers, MASTER), ...extraEager];
  return { disabled: [], whenIdle: [], eager, keepsEager: true };
}

/** Eager timer that brings all proxies online before anything else happens. */
export const ONLINE = 'proxy/sleep';

/**
 * Returns the master's task messages, for eager delivery. Only the work then decides which worker
 * finishes first.
 */
export function tasksTo(workers: readonly NodeId[]): readonly string[] {
  return workers.flatMap((name) =>
    ['task', 'train', 'sum'].map((tag) => `${MASTER}>${name}:${tag}`),
  );
}

/** The aliases `leader` and `follower`, for any run whose state machines have such states. */
import { getFields } from '../../../sim-core/base/text/fields.ts';
import type { Cluster, Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';

const ROLES = ['leader', 'follower'];

/** A live system keeps the aliases that it declares. */
export function addRoleAliases(scenario: Scenario): Scenario {
  return { ...scenario, build: (...setup) => addToCluster(scenario.build(...setup)) };
}

function addToCluster(cluster: Cluster): Cluster {
  const parts = cluster.nodes.flatMap((node) => node.parts);
  const names = cluster.nodes.map(({ name }) => name.toLowerCase());
  const roles = ROLES.filter(
    (role) => !names.includes(role) && parts.some(({ machine }) => role in machine.states),
  );
  if (roles.length === 0) return cluster;
  const read = (nodes: readonly NodeMoment[]) => ({
    aliases: Object.fromEntries(roles.map((role) => [role, findHolder(role, nodes)])),
  });
  return { ...cluster, live: { read, ...cluster.live } };
}

/** A deposed Raft leader may not know it yet, so the highest term wins. */
function findHolder(role: string, nodes: readonly NodeMoment[]): string {
  const holders = nodes
    .filter(({ down }) => !down)
    .flatMap(({ name, state }) => {
      const part = state?.parts.find(({ value }) => value === role || role in getFields(value));
      return part ? [{ name, term: Number(part.context['currentTerm'] ?? 0) }] : [];
    });
  return holders.sort((a, b) => b.term - a.term)[0]?.name ?? '';
}

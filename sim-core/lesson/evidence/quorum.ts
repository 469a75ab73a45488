/** Evidence about quorums: the nodes that are running and connected when a run ends. */
import { majoritySize } from '../../base/random/integers.ts';
import type { NodeId } from '../../base/names.ts';
import { isLeftOpen } from '../../kernel/events/event.ts';
import { matchesName, type ObservedRun } from './faulty-run.ts';

export function selectNodes({ nodes }: ObservedRun, pattern: string): NodeId[] {
  return nodes.filter((node) => matchesName(pattern, node));
}

export function findMissingMajority(
  { end }: ObservedRun,
  servers: readonly NodeId[],
): string | null {
  const needed = majoritySize(servers.length);
  const { length } = end.findLargestGroup(servers);
  if (length >= needed) return null;
  const rule = `A commit needs ${needed} of ${servers.length} servers`;
  return `${rule}, and the largest connected group has ${length}.`;
}

/**
 * True if the other servers look crashed to a group, and every waiting client reaches all of it.
 * A server that can still send to the group can disrupt it, such as by starting elections.
 */
export function isUndisturbed(
  { end, events }: ObservedRun,
  group: readonly NodeId[],
  servers: readonly NodeId[],
): boolean {
  const others = servers.filter((node) => end.isRunning(node) && !group.includes(node));
  const waiting = events.filter(isLeftOpen).map(({ node }) => node);
  const clients = waiting.filter((node) => !servers.includes(node));
  return group.every((member) => {
    const isSilent = (node: NodeId) => end.isBlocked(node, member);
    const isServed = (node: NodeId) => end.isRunning(node) && end.isConnected(node, member);
    return others.every(isSilent) && [...group, ...clients].every(isServed);
  });
}

/** Names and conditions of nodes, as parts of sentences. */
import { formatList } from '../../../base/text/format.ts';
import type { NodeId } from '../../../base/names.ts';
import type { Scene } from './narrator.ts';

/** Spelling alone cannot tell such a noun from a name like `alice`. */
const ROLES: ReadonlySet<string> = new Set([
  ...'server client master Master coordinator primary backup bank sender receiver'.split(' '),
  ...'reader writer learner producer controller phone laptop lock file admin clerk operator'.split(
    ' ',
  ),
  ...'miner attacker merchant machine keeper watchman governor scheduler process'.split(' '),
]);

/** "S1", "the server" */
export function nameNode(node: NodeId): string {
  return ROLES.has(node) ? `the ${node}` : node;
}

export function nameNodes(nodes: readonly NodeId[]): string {
  return formatList(nodes.map(nameNode));
}

/** Capitalises an article. A node's name keeps its case. */
export function startSentence(text: string): string {
  return text.replace(/^the /, 'The ');
}

export function isSeparated(scene: Scene, node: NodeId, peer: NodeId): boolean {
  return scene.isCut(node, peer) || scene.isCut(peer, node);
}

/** Returns "down", "paused and cut off from A" and so on, or '' if the node can answer its peer. */
export function describeAbsence(scene: Scene, node: NodeId, peer: NodeId): string {
  const status = scene.getStatus(node);
  const cut = isSeparated(scene, node, peer) ? [`cut off from ${nameNode(peer)}`] : [];
  return [...(status === 'up' ? [] : [status]), ...cut].join(' and ');
}

/** The present state of a Raft cluster: who leads, and who can form a majority. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { majoritySize } from '../../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Server } from '../../protocol/nodes/server.ts';
import type { Scene } from '../../../../sim-core/run/live/captions/narrator.ts';

type Role = 'leader' | 'candidate' | 'preCandidate' | 'follower';

/** Returns null for a client, for a server that is down, and for one in another role. */
export function readServer(scene: Scene, node: NodeId, role?: Role): Server | null {
  const [part] = scene.listParts(node);
  if (part?.name !== 'raft' || scene.getStatus(node) === 'down') return null;
  // The context of the part `raft` is a `Server`.
  return role && part.value !== role ? null : (part.context as unknown as Server);
}

/** Lists the servers that are up or paused, those with the highest term first. */
export function listServers(scene: Scene, role?: Role): Server[] {
  return scene.nodes
    .map((node) => readServer(scene, node, role))
    .filter((server) => server !== null)
    .sort((a, b) => b.currentTerm - a.currentTerm);
}

/** Lists the candidates and the pre-candidates. */
export function listCampaigners(scene: Scene): Server[] {
  return [...listServers(scene, 'candidate'), ...listServers(scene, 'preCandidate')];
}

export function isSpare(scene: Scene, node: NodeId): boolean {
  return readServer(scene, node, 'follower')?.configuration.voters.includes(node) === false;
}

export function getQuorum({ configuration }: Server): number {
  return majoritySize(configuration.voters.length);
}

/** "3 of 5" */
export function formatShare(part: number, { configuration }: Server): string {
  return `${part} of ${configuration.voters.length}`;
}

/** Counts the server itself too, if it is a voter. */
export function countReached(scene: Scene, { self, configuration }: Server): number {
  return configuration.voters.filter((voter) => scene.canReach(self, voter)).length;
}

export function reachesMajority(scene: Scene, server: Server): boolean {
  return countReached(scene, server) >= getQuorum(server);
}

/** Returns the newest leader if it reaches a majority. */
export function findWorkingLeader(scene: Scene): Server | null {
  const [leader] = listServers(scene, 'leader');
  return leader && reachesMajority(scene, leader) ? leader : null;
}

/** True if some member that is up reaches a majority, so that it leads or can be elected. */
export function hasMajority(scene: Scene): boolean {
  return listVoters(scene).some((server) => reachesMajority(scene, server));
}

/** True if a majority could elect a leader, and only waits for a timer. */
export function awaitsTimeout(scene: Scene): boolean {
  const canWin = (server: Server): boolean => reachesMajority(scene, server);
  if (findWorkingLeader(scene) || listCampaigners(scene).some(canWin)) return false;
  return listVoters(scene).some(canWin);
}

/** Says whether the cluster can commit, and why. */
export function describeCluster(scene: Scene, switches: readonly string[]): string {
  const [leader] = listServers(scene, 'leader');
  if (leader && scene.getStatus(leader.self) === 'paused' && !hasMajority(scene))
    return `The leader, ${leader.self}, is paused. ${describeVacancy(scene, switches)}`;
  return leader ? describeLeader(scene, leader, switches) : describeVacancy(scene, switches);
}

export function describeLeader(
  scene: Scene,
  leader: Server,
  switches: readonly string[],
  work: 'commit' | 'read' = 'commit',
): string {
  const { self, currentTerm: term, configuration } = leader;
  if (scene.getStatus(self) === 'paused') {
    const near = configuration.voters.filter((voter) => !scene.isCut(self, voter));
    const cut = near.length < getQuorum(leader) ? ' It is also cut off from a majority.' : '';
    return `${self} still leads term ${term}, but sends no heartbeats while it is paused.${cut}`;
  }
  const reached = `${formatShare(countReached(scene, leader), leader)} servers`;
  const rule = switches.includes('early-ack') ? 'a majority is' : `a ${work} needs`;
  const needs = `${rule} ${getQuorum(leader)}`;
  if (!reachesMajority(scene, leader))
    return `${self} still leads term ${term}, but it reaches only ${reached}, and ${needs}.`;
  const newest = listServers(scene).find((one) => scene.canReach(self, one.self));
  if (newest && newest.currentTerm > term) {
    const ahead = `${newest.self} is already in term ${newest.currentTerm}`;
    return `${self} still leads term ${term}, but ${ahead}.`;
  }
  const deaf = configuration.voters.filter((voter) => scene.isCut(self, voter));
  if (deaf.length === 0) return `${self} leads term ${term}. It reaches ${reached}, and ${needs}.`;
  const lost = `Its heartbeats to ${formatList(deaf)} are lost.`;
  return `The leader, ${self}, still reaches ${reached}: a majority. ${lost}`;
}

function describeVacancy(scene: Scene, switches: readonly string[]): string {
  const voters = listVoters(scene).sort((a, b) => countReached(scene, b) - countReached(scene, a));
  const able = voters.find((server) => reachesMajority(scene, server));
  const campaign = switches.includes('prevote') ? 'a pre-vote' : 'an election';
  if (awaitsTimeout(scene))
    return `There is no leader now. The first member to time out starts ${campaign}.`;
  if (able)
    return `There is no leader until a candidate gets ${formatShare(getQuorum(able), able)} votes.`;
  const [best] = voters;
  if (!best) return 'No member of the cluster is running.';
  const reached = countReached(scene, best);
  const share = `${formatShare(reached, best)} servers`;
  const running = best.configuration.voters.filter((voter) => scene.getStatus(voter) === 'up');
  const needs = `and electing a leader takes ${getQuorum(best)}.`;
  if (running.length > reached) return `No server reaches more than ${share}, ${needs}`;
  return `Only ${share} ${reached === 1 ? 'is' : 'are'} running, ${needs}`;
}

function listVoters(scene: Scene): Server[] {
  return listServers(scene).filter(({ self, configuration }) => {
    return scene.getStatus(self) === 'up' && configuration.voters.includes(self);
  });
}

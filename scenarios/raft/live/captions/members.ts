/** The leader and the members of a live Raft cluster, as its servers' states show them. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { LiveReading } from '../../../../sim-core/lesson/live.ts';
import type { Library } from '../../protocol/nodes/library.machine.ts';
import { lastIndex, termAt } from '../../protocol/nodes/log.ts';
import type { Server } from '../../protocol/nodes/server.ts';
import type { Command } from '../../../../sim-core/spec/spec.ts';
import type { NodeMoment } from '../../../../sim-core/trace/moment.ts';

export const CLIENTS = ['A', 'B'];

const MIN_MEMBERS = 2;

type RunningServer = Server & { readonly isLeader: boolean };

export function readRaft(nodes: readonly NodeMoment[]): LiveReading {
  const { running, leader, members, spares } = readCluster(nodes);
  const followers = running.filter(({ self, isLeader }) => !isLeader && members.includes(self));
  const led = followers.filter(({ leaderId }) => leaderId === leader?.self);
  // The leader's neighbour keeps a partition of these two in one part of the picture.
  const follower =
    led.find(({ self }) => self > (leader?.self ?? '')) ?? led.at(-1) ?? followers[0];
  const crashed = nodes.find(({ down }) => down);
  const node = findOperator(nodes);
  const offer = (name: string, label: string) => (on: NodeId) => {
    return { on, label, command: { node, name, args: [on] } };
  };
  const removable = members.length > MIN_MEMBERS ? members : [];
  return {
    aliases: {
      leader: leader?.self ?? '',
      follower: follower?.self ?? '',
      spare: spares[0] ?? '',
      crashed: crashed?.name ?? '',
    },
    offers: [
      ...spares.map(offer('add', 'Add to the cluster')),
      ...removable.map(offer('remove', 'Remove from the cluster')),
    ],
    spares,
  };
}

export function refuseChange(command: Command, nodes: readonly NodeMoment[]): string | null {
  const [server = ''] = command.args;
  const { members, spares } = readCluster(nodes);
  if (command.name === 'add') return spares.includes(server) ? null : `${server} is a member.`;
  if (command.name !== 'remove') return null;
  if (spares.includes(server)) return `${server} is not a member.`;
  return members.length > MIN_MEMBERS ? null : `The cluster keeps at least ${MIN_MEMBERS} members.`;
}

/** The members are those that the most up-to-date log of a running server names. */
function readCluster(nodes: readonly NodeMoment[]) {
  const servers = nodes.map(({ name }) => name).filter((name) => !CLIENTS.includes(name));
  const running = nodes.flatMap(readServer);
  const [leader] = running
    .filter(({ isLeader }) => isLeader)
    .sort((a, b) => b.currentTerm - a.currentTerm);
  const getLastTerm = (server: Server) => termAt(server, lastIndex(server));
  const [newest] = running
    .filter(({ configuration }) => configuration.voters.length > 0)
    .sort((a, b) => getLastTerm(b) - getLastTerm(a) || lastIndex(b) - lastIndex(a));
  const members = newest?.configuration.voters ?? servers.slice(0, -1);
  return { running, leader, members, spares: servers.filter((name) => !members.includes(name)) };
}

function readServer({ state, down }: NodeMoment): RunningServer[] {
  const part = state?.parts.find(({ name }) => name === 'raft');
  if (down || !part) return [];
  // The context of the part `raft` is a `Server`.
  return [{ ...(part.context as unknown as Server), isLeader: part.value === 'leader' }];
}

/** Prefers a client that can start at once. */
function findOperator(nodes: readonly NodeMoment[]): NodeId {
  const up = nodes.filter(({ name, down, paused }) => CLIENTS.includes(name) && !down && !paused);
  const idle = up.find(({ state }) => {
    const library: Partial<Library> | undefined = state?.parts.at(-1)?.context;
    return !library?.underway;
  });
  return (idle ?? up[0])?.name ?? 'A';
}

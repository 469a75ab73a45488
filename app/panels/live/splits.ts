/** Ready partitions. They place the clients too, because a client would retry on the other side. */
import type { LiveNode, LiveStatus } from '../../../sim-core/run/live/view.ts';
import { formatWord } from '../../../sim-core/trace/faults/phrases.ts';

export interface Split {
  readonly label: string;
  readonly groups: readonly (readonly string[])[];
}

export function listSplits(status: LiveStatus): Split[] {
  const { nodes, commands, spares, aliases } = status;
  const members = nodes.filter(({ name }) => !spares.includes(name));
  const hasCommands = ({ name }: LiveNode): boolean => commands.some(({ node }) => node === name);
  const main = findLargestGroup(members, hasCommands);
  const all = members.filter(({ group }) => group === main);
  const leader = all.find(({ name }) => name === aliases['leader']);
  // Neighbours stay together, so that a straight line can show the partition. Without a leader,
  // the first server is often the root, so it stays with the majority.
  const start = leader ? all.indexOf(leader) : 1;
  const servers = [...all.slice(start), ...all.slice(0, start)];
  const clients = members.filter((node) => node.group !== main && hasCommands(node));
  const first = clients.length > 1 ? clients.slice(0, 1) : [];
  // If there are nodes of a third kind, the clients may not talk to these servers at all.
  const escort = all.length + clients.length === members.length ? first : [];
  const toSplit = (label: string, side: readonly LiveNode[], others = escort): Split[] => {
    const near = [...nodes.filter((node) => side.includes(node)), ...others];
    const far = [...all, ...nodes.filter((node) => !all.includes(node))];
    const groups = [near, far.filter((node) => !near.includes(node))];
    if (side.length === 0 || near.length === nodes.length) return [];
    return [{ label, groups: groups.map((group) => group.map(({ name }) => name)) }];
  };
  const half = Math.floor(servers.length / 2);
  const minority = Math.floor((servers.length - 1) / 2);
  const isEven = servers.length % 2 === 0;
  return [
    ...toSplit('The leader in the minority', leader ? servers.slice(0, minority) : []),
    ...toSplit('The leader in the majority', leader ? servers.slice(1, minority + 1) : []),
    ...toSplit('Two halves', isEven ? servers.slice(0, half) : []),
    ...toSplit('A minority and a majority', isEven || leader ? [] : servers.slice(0, half)),
    ...toSplit('One client apart', first, []),
    ...toSplit(clients.length > 1 ? 'The clients apart' : 'The client apart', clients, []),
  ];
}

/** "S1 S2 A | S3 S4 S5 B" */
export function formatSides(groups: Split['groups']): string {
  return groups.map((group) => group.map(formatWord).join(' ')).join(' | ');
}

/** Prefers a group whose nodes take no commands. */
function findLargestGroup(nodes: readonly LiveNode[], hasCommands: (node: LiveNode) => boolean) {
  const measure = ({ group }: LiveNode): number =>
    nodes.filter((node) => node.group === group).length;
  const [first] = nodes.toSorted(
    (a, b) => Number(hasCommands(a)) - Number(hasCommands(b)) || measure(b) - measure(a),
  );
  return first?.group;
}

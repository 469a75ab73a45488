/** Voters, as the nodes' states name them: a candidate's votes, and the count on each side. */
import { count } from '../../../../sim-core/base/text/format.ts';
import type { RaftServer } from '../../../../scenarios/raft/protocol/shown-data.ts';
import type { Moment, NodeMoment } from '../../../../sim-core/trace/moment.ts';
import type { PartSnapshot } from '../../../../sim-core/trace/states.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { isCut } from '../../../model/run/sides.ts';
import { read, type Shape } from '../../../model/shapes/shape.ts';

export interface Votes {
  /** The voters whose votes have arrived, including the candidate. */
  readonly granted: readonly string[];
  readonly voters: number;
}

const SERVER = {
  currentTerm: 'number',
  votesGranted: ['string'],
  log: ['json'],
  firstIndex: 'number',
  configuration: { voters: ['string'], outgoing: ['string'], learners: ['string'] },
} satisfies Shape<RaftServer>;

/** Returns null unless the node is a candidate that knows its voters. */
export function readVotes(node: NodeMoment | undefined): Votes | null {
  if (!node?.state?.parts.some(({ value }) => value === 'candidate')) return null;
  const [server] = readServer(node);
  if (!server) return null;
  const all = [...new Set(server.quorums.flat())];
  return { granted: all.filter((voter) => server.granted.includes(voter)), voters: all.length };
}

/**
 * Returns a side's count, from longest to shortest: "3 of 5: a majority". During a change of
 * members, the side goes by the voters that its most advanced server knows.
 */
export function describeSide({ nodes }: Moment, lanes: readonly number[]): string[] {
  const side = lanes.flatMap((lane) => nodes[lane] ?? []);
  const quorums = findQuorums(side) ?? findQuorums(nodes);
  if (!quorums) return [count(lanes.length, 'node')];
  const present = side.filter(({ name }) => quorums.flat().includes(name));
  if (present.length === 0) return ['no voters'];
  const running = present.filter(({ down, paused }) => !down && !paused).map(({ name }) => name);
  const tally = (voters: readonly string[]): number =>
    voters.filter((voter) => running.includes(voter)).length;
  const share = quorums.map((voters) => `${tally(voters)} of ${voters.length}`).join(' and ');
  const short = running.length < present.length ? `${share} running` : share;
  const isMajority = quorums.every((voters) => 2 * tally(voters) > voters.length);
  return [`${short}: ${isMajority ? 'a' : 'no'} majority`, short];
}

/**
 * Lists the lanes of the servers outside the configuration. The latest leader that reaches a server
 * decides. Without one, the server is outside only if no configuration names it.
 */
export function listOutsiders(trace: Trace, moment: Moment): number[] {
  const servers = moment.nodes.flatMap((node, lane) =>
    readServer(node).map((server) => ({ ...server, lane })),
  );
  const leaders = servers.filter(({ isLeader }) => isLeader).sort((a, b) => b.term - a.term);
  return moment.nodes.flatMap((node, lane) => {
    if (servers.length === 0 || !findServerPart(node)) return [];
    const term = servers.find((one) => one.lane === lane)?.term ?? 0;
    const leader = leaders.find((one) => one.term >= term && !isCut(trace, moment, one.lane, lane));
    const isNamed = (leader ? [leader] : servers).some(({ members }) =>
      members.includes(node.name),
    );
    return isNamed ? [] : [lane];
  });
}

interface VotingServer {
  readonly isLeader: boolean;
  /** The voters and the learners. */
  readonly members: readonly string[];
  readonly term: number;
  /** The index after the log's last entry. */
  readonly nextIndex: number;
  readonly granted: readonly string[];
  /** The sets of voters that each need a majority. Joint consensus has two. */
  readonly quorums: readonly (readonly string[])[];
}

function findQuorums(nodes: readonly NodeMoment[]): VotingServer['quorums'] | undefined {
  return nodes.flatMap(readServer).sort((a, b) => b.term - a.term || b.nextIndex - a.nextIndex)[0]
    ?.quorums;
}

function findServerPart({ state }: NodeMoment): PartSnapshot | undefined {
  return state?.parts.find((part) => 'votesGranted' in part.context);
}

function readServer(node: NodeMoment): VotingServer[] {
  const { context, value } = findServerPart(node) ?? {};
  if (!context) return [];
  const { currentTerm, votesGranted, log, firstIndex, configuration } = read(SERVER, context);
  const voters =
    'configuration' in context ? configuration.voters : read(['string'], context['servers']);
  const quorums = [voters, configuration.outgoing].filter(({ length }) => length > 0);
  if (quorums.length === 0) return [];
  const members = [...quorums.flat(), ...configuration.learners];
  return [
    {
      isLeader: value === 'leader',
      members,
      term: currentTerm,
      nextIndex: firstIndex + log.length,
      granted: votesGranted,
      quorums,
    },
  ];
}

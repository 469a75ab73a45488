/** Invariants of the servers' states, after every step and restart. They call no rule of Raft. */
import { canonical, type Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Claim, ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';
import type { Configuration } from '../nodes/configuration.ts';
import type { Server } from '../nodes/server.ts';
import { getField, getNumber } from './facts.ts';
import { checkServers, type ClusterNames, type ServerCheck } from './server-monitor.ts';

const PAPER = 'In Search of an Understandable Consensus Algorithm (Extended Version)';

const SERVER_IS_CONSISTENT: ClaimInfo = {
  name: 'server-is-consistent',
  kind: 'always',
  sentence: 'A server’s term, log, snapshot, commit index and configuration agree with each other.',
  source: `${PAPER}, Figure 2 and sections 6 and 7`,
};

const VOTES_ARE_KEPT: ClaimInfo = {
  name: 'votes-are-kept',
  kind: 'always',
  sentence: 'A server never goes back on a term or a vote that it has sent, even after a restart.',
  source: `${PAPER}, Figure 2: persistent state`,
};

const REPLICAS_AGREE: ClaimInfo = {
  name: 'replicas-agree',
  kind: 'always',
  sentence: 'Servers and snapshots at the same index have the same state, sessions and members.',
  source: `${PAPER}, sections 2, 7 and 8`,
};

const MATCH_INDEX_IS_TRUE: ClaimInfo = {
  name: 'match-index-is-true',
  kind: 'always',
  sentence: 'A follower has the entry that the leader of its term counts as replicated there.',
  source: `${PAPER}, Figure 2: matchIndex`,
};

export function serverInvariants(names: ClusterNames): readonly Claim[] {
  return [
    checkServers(SERVER_IS_CONSISTENT, names, () => ({ findProblem: findInconsistency })),
    checkServers(VOTES_ARE_KEPT, names, createVoteCheck),
    checkServers(REPLICAS_AGREE, names, createReplicaCheck),
    checkServers(MATCH_INDEX_IS_TRUE, names, () => ({ findProblem: findFalseMatch })),
  ];
}

function findInconsistency(server: Server, before: Server | undefined): string | null {
  const { log, firstIndex, snapshot, currentTerm, commitIndex, lastApplied } = server;
  const covered = snapshot?.lastIndex ?? 0;
  const last = firstIndex + log.length - 1;
  if (firstIndex !== covered + 1)
    return `has a log from index ${firstIndex}, but a snapshot up to index ${covered}`;
  if (lastApplied < covered) return `has a snapshot of entry ${covered}, but has not applied it`;
  if (commitIndex < lastApplied) return `has applied entry ${lastApplied} before its commit`;
  if (last < commitIndex) return `has committed entry ${commitIndex}, but its log ends at ${last}`;
  if (before && commitIndex < before.commitIndex)
    return `lowers its commit index from ${before.commitIndex} to ${commitIndex}`;
  let newest = snapshot?.lastTerm ?? 0;
  for (const { term } of log) {
    if (term < newest) return `has an entry of term ${term} after one of term ${newest}`;
    newest = term;
  }
  if (currentTerm < newest) return `is in term ${currentTerm}, but has an entry of term ${newest}`;
  const latest = findConfiguration(server, last);
  return isEqual(server.configuration, latest) ? null : 'does not use its latest configuration';
}

function createVoteCheck(): ServerCheck {
  const sent = new Map<NodeId, { readonly term: number; readonly vote: Json }>();
  return {
    eventKinds: ['send'],
    see(event) {
      const term = getNumber(event, 'term');
      if (event.kind !== 'send' || term === 0) return;
      const isVote = getField(event, 'voteGranted') && getField(event, 'nextTerm') === null;
      const vote = isVote ? event.peer : getField(event, 'candidateId');
      const last = sent.get(event.node);
      if (!last || last.term < term || (last.term === term && last.vote === null))
        sent.set(event.node, { term, vote });
    },
    findProblem({ self, currentTerm, votedFor }) {
      const { term = 0, vote = null } = sent.get(self) ?? {};
      if (currentTerm < term) return `is in term ${currentTerm} after it has sent term ${term}`;
      const isKept = term < currentTerm || vote === null || vote === votedFor;
      return isKept ? null : `has forgotten its vote for ${String(vote)} in term ${term}`;
    },
  };
}

function createReplicaCheck(): ServerCheck {
  /** The first value of each field at each index. */
  const known = new Map<string, { readonly value: Json; readonly node: NodeId }>();
  const compare = (
    server: Server,
    index: number,
    { state, sessions }: Pick<Server, 'state' | 'sessions'>,
  ): string | null => {
    const members = findConfiguration(server, index);
    // A server that joins later does not know the initial members.
    const fields = {
      term: findTerm(server, index),
      state,
      sessions,
      ...(members.voters.length > 0 && { members }),
    };
    for (const [field, value] of Object.entries(fields)) {
      const first = known.get(`${index} ${field}`);
      if (!first) known.set(`${index} ${field}`, { value, node: server.self });
      else if (!isEqual(first.value, value))
        return `does not have the ${field} that ${first.node} had at index ${index}`;
    }
    return null;
  };
  const compared = new Map<NodeId, Server>();
  return {
    // A sole voter applies an entry in the step that writes it, and a crash can undo both. A state
    // therefore counts once the server has taken another step.
    findProblem(_next, server) {
      if (!server) return null;
      const before = compared.get(server.self);
      compared.set(server.self, server);
      const { lastApplied, state, sessions, snapshot } = server;
      const isSame =
        lastApplied === before?.lastApplied &&
        state === before.state &&
        sessions === before.sessions;
      const problem = isSame ? null : compare(server, lastApplied, server);
      if (problem || !snapshot || snapshot === before?.snapshot) return problem;
      return compare(server, snapshot.lastIndex, snapshot);
    },
  };
}

function findFalseMatch(
  server: Server,
  _before: Server | undefined,
  running: ReadonlyMap<NodeId, Server>,
): string | null {
  for (const other of running.values()) {
    if (other.currentTerm !== server.currentTerm) continue;
    if (!isMatching(server, other))
      return `counts entry ${server.matchIndex[other.self]} for ${other.self}, whose log differs`;
    if (!isMatching(other, server))
      return `lacks entry ${other.matchIndex[server.self]}, which ${other.self} has counted`;
  }
  return null;
}

function isMatching(leader: Server, follower: Server): boolean {
  const index = leader.matchIndex[follower.self] ?? 0;
  if ([leader, follower].some(({ firstIndex, log }) => firstIndex + log.length <= index))
    return false;
  const own = findTerm(leader, index);
  const other = findTerm(follower, index);
  return own === null || other === null || own === other;
}

/** Returns null if neither the log nor the snapshot has the term of this index. */
function findTerm({ log, firstIndex, snapshot }: Server, index: number): number | null {
  if (index === snapshot?.lastIndex) return snapshot.lastTerm;
  return index < firstIndex ? null : (log[index - firstIndex]?.term ?? null);
}

function findConfiguration(server: Server, index: number): Configuration {
  const { log, firstIndex, snapshot, first } = server;
  const entry = log.findLast(({ configuration }, n) => configuration && firstIndex + n <= index);
  return entry?.configuration ?? snapshot?.configuration ?? first ?? server.configuration;
}

function isEqual(one: Json, other: Json): boolean {
  return one === other || canonical(one) === canonical(other);
}

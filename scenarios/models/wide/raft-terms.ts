/**
 * Directed models of Raft. Bugs in log repair and in the handling of old messages need three or
 * four terms, which an unrestricted search cannot reach. These models fix the candidate of each
 * term and the servers that hear from it. The order and delay of all messages remain free.
 */
import { getFields } from '../../../sim-core/base/text/fields.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { Claim } from '../../../sim-core/checkers/claims/claim.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import type { NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import type { Budgets } from '../../../sim-core/lesson/budgets.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { raftServer, register, type RaftOptions } from '../../raft/protocol/index.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { datagrams, DEFAULT_TIMES, serverNames } from '../../raft/lessons/cluster.ts';

export interface Term {
  readonly candidate: NodeId;
  /** The servers that its RequestVote reaches. */
  readonly voters: readonly NodeId[];
  /** The servers that its AppendEntries and InstallSnapshot reach. */
  readonly followers: readonly NodeId[];
}

export interface TermPlan {
  readonly servers: number;
  /** Terms 1, 2 and so on. */
  readonly terms: readonly Term[];
  readonly rules?: Partial<RaftOptions>;
  readonly clients?: readonly NodeSpec[];
  readonly claims: readonly Claim[];
  /** Election timers and each client's first command need no budget here. */
  readonly budgets?: Partial<Budgets>;
  readonly disabled?: readonly string[];
  /** Messages that arrive at once. Each must be one that its term delivers. */
  readonly eager?: readonly string[];
}

export function buildTermModel(plan: TermPlan): MinimalModel {
  const { terms, clients = [], budgets = {}, disabled = [] } = plan;
  const servers = serverNames(plan.servers);
  const options = { ...DEFAULT_TIMES, servers, machine: register(), ...plan.rules };
  const elections = servers.map((server) => [
    `${server}/raft/electionTimeout`,
    terms.filter(({ candidate }) => candidate === server).length,
  ]);
  const timeouts = {
    ...Object.fromEntries(elections.filter(([, times]) => times !== 0)),
    ...(clients.length > 0 && { 'client/think': 1 }),
    ...budgets.timeouts,
    '*': 0,
  };
  const clientLinks = clients.flatMap(({ name }) =>
    servers.flatMap((server) => [`${name}>${server}`, `${server}>${name}`]),
  );
  return {
    nodes: [...clients, ...servers.map((name) => raftServer(name, options))],
    network: datagrams(),
    script: [],
    claims: plan.claims,
    ends: ms(1000),
    onlyStates: true,
    budgets: { ...budgets, timeouts },
    disabled: [...listUnusedLinks(servers, terms), ...disabled],
    // A client starts at any point, so a delay of its messages adds little.
    eager: [...clientLinks.filter((link) => !disabled.includes(link)), ...(plan.eager ?? [])],
    keepsEager: true,
    stateConstraint: (event) => isOutsidePlan(terms, event),
  };
}

/** "Term 1: S1 asks S2 for its vote and replicates to S3." */
export function describeTerms(terms: readonly Term[]): string {
  const sentences = terms.map(({ candidate, voters, followers }, n) => {
    const replicates = followers.length > 0 ? ` and replicates to ${followers.join(', ')}` : '';
    return `Term ${n + 1}: ${candidate} asks ${voters.join(', ') || 'no server'}${replicates}.`;
  });
  return sentences.join(' ');
}

const RECIPIENTS: Readonly<Record<string, 'voters' | 'followers'>> = {
  RequestVote: 'voters',
  AppendEntries: 'followers',
  InstallSnapshot: 'followers',
};

/** Messages that no term delivers are disabled, so that they are not part of any state. */
function listUnusedLinks(servers: readonly NodeId[], terms: readonly Term[]): string[] {
  return [...new Set(terms.map(({ candidate }) => candidate))].flatMap((from) =>
    servers.flatMap((to) => {
      const isUsed = (role: 'voters' | 'followers'): boolean =>
        terms.some((term) => term.candidate === from && term[role].includes(to));
      if (to === from) return [];
      return [
        ...(isUsed('voters') ? [] : [`${from}>${to}:RequestVote`]),
        ...(isUsed('followers') ? [] : [`${from}>${to}:AppendEntries`]),
      ];
    }),
  );
}

function isOutsidePlan(terms: readonly Term[], event: TraceEvent): boolean {
  const stands = readFact(event, 'stands');
  if (stands) return terms[stands.term - 1]?.candidate !== event.node;
  const role = event.kind === 'deliver' ? RECIPIENTS[event.type] : undefined;
  if (role === undefined) return false;
  return !terms[Number(getFields(event.data)['term']) - 1]?.[role].includes(event.node);
}

/**
 * Minimal models of the Raft lessons: a lesson's servers with a workload small enough for model
 * checking. Datagrams need no explicit faults. A lost or partitioned message is equivalent to a
 * message that has not arrived yet. A permanently crashed server is equivalent to a server that
 * receives nothing.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import { raftClient, raftServer, register } from '../protocol/index.ts';
import type { ClientOptions, RaftOptions } from '../protocol/index.ts';
import type { Budgets } from '../../../sim-core/lesson/budgets.ts';
import { type Cluster, type MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { getSafetyClaims, within } from '../../shared/vocabulary.ts';
import { datagrams, serverNames, DEFAULT_TIMES } from './cluster.ts';

export interface ModelLimits
  extends Partial<Budgets>, Partial<Pick<MinimalModel, 'disabled' | 'symmetric' | 'script'>> {
  /** Default: the lesson's own servers. */
  readonly servers?: readonly NodeSpec[];
  readonly clients?: readonly NodeSpec[];
  /** Maximum number of election timeouts for each server. */
  readonly stands: { readonly [server: NodeId]: number };
  /** Claims that this model does not check. */
  readonly but?: readonly string[];
}

/**
 * Builds a minimal model. Only the listed timers fire, plus each client's think timer before its
 * single command.
 */
export function smallCluster({ nodes, claims }: Cluster, limits: ModelLimits): MinimalModel {
  const { servers = nodes.filter(({ group }) => group === 'servers'), clients = [] } = limits;
  const { stands, disabled = [], symmetric = [], script = [], but = [] } = limits;
  const { crashes = 0, mortal = null } = limits;
  const elections = Object.entries(stands).map(
    ([server, max]) => [`${server}/raft/electionTimeout`, max] as const,
  );
  const thinking = clients.length > 0 ? { 'client/think': 1 } : {};
  const timeouts = { ...Object.fromEntries(elections), ...thinking, ...limits.timeouts, '*': 0 };
  return {
    nodes: [...clients, ...servers],
    network: datagrams(),
    script,
    claims: getSafetyClaims(claims, ...but),
    onlyStates: true,
    budgets: { timeouts, crashes, mortal },
    tolerates: { crashes: 2, duplicates: 1 },
    disabled,
    symmetric,
  };
}

export function threeServers(rules: Partial<RaftOptions>): readonly NodeSpec[] {
  const servers = serverNames(3);
  return servers.map((name) =>
    raftServer(name, { ...DEFAULT_TIMES, servers, machine: register(), ...rules }),
  );
}

/** A client with one command, which tries these servers in turn. */
export function submitsOnce(
  name: NodeId,
  servers: readonly NodeId[],
  command: Json,
  more: Partial<ClientOptions> = {},
): NodeSpec {
  const times = { think: within(0, 0), patience: ms(100) };
  return raftClient(name, { servers, commands: [command], ...times, ...more });
}

export function writesOnce(name: NodeId, server: NodeId): NodeSpec {
  return submitsOnce(name, [server], { op: 'write', value: name });
}

export function readsOnce(name: NodeId, server: NodeId): NodeSpec {
  return submitsOnce(name, [server], { op: 'read' }, { queries: true });
}

/** Patterns that disable all messages between two nodes. */
export function disconnected(one: NodeId, other: NodeId): readonly string[] {
  return [`${one}>${other}`, `${other}>${one}`];
}

/**
 * Limits for a change of leader. S1 campaigns and accepts a write, and S2 campaigns, each at any
 * point. To keep the model small, S1 asks only S2 for its vote, S2 asks only S3, and S1 learns of
 * its successor only from replies.
 */
export const SUCCESSION = {
  clients: [writesOnce('A', 'S1')],
  stands: { S1: 1, S2: 1 },
  disabled: [
    'S1>S3:RequestVote',
    'S1>S3:PreVote',
    'S2>S1:RequestVote',
    'S2>S1:PreVote',
    'S2>S1:AppendEntries',
  ],
} satisfies ModelLimits;

/** Like SUCCESSION, but no message passes between S1 and S3. */
export const CHAIN = {
  ...SUCCESSION,
  disabled: [...SUCCESSION.disabled, ...disconnected('S1', 'S3')],
} satisfies ModelLimits;

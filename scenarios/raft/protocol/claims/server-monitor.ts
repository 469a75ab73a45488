/**
 * Claims that read the servers' states, for the sampled wide models. A corrupt state may take many
 * unlikely faults to reach a client, and these claims report it in the step that causes it.
 */
import { count } from '../../../../sim-core/base/text/format.ts';
import { compareNames, type NodeId } from '../../../../sim-core/base/names.ts';
import { holds, violated } from '../../../../sim-core/checkers/claims/claim.ts';
import type {
  Claim,
  ClaimInfo,
  Judgement,
  Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import type { NodeView } from '../../../../sim-core/trace/event.ts';
import type { Server } from '../nodes/server.ts';

export interface ServerCheck extends Partial<Pick<Monitor, 'eventKinds' | 'see'>> {
  /**
   * Returns what is wrong with a server that has changed, as a sentence without its subject.
   * @param before its previous state, or undefined if it has just started
   * @param running the states of all servers that are up
   */
  findProblem(
    server: Server,
    before: Server | undefined,
    running: ReadonlyMap<NodeId, Server>,
  ): string | null;
}

export interface ClusterNames {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
}

export function checkServers(
  info: ClaimInfo,
  { servers, clients }: ClusterNames,
  createCheck: () => ServerCheck,
): Claim {
  const sorted = [...servers, ...clients].sort(compareNames);
  const indexes = servers.map((name) => sorted.indexOf(name));
  return {
    ...info,
    monitor() {
      const { eventKinds = [], see = () => {}, findProblem } = createCheck();
      const running = new Map<NodeId, Server>();
      let checked = 0;
      let broken: Judgement | null = null;
      const seeNode = ({ name, status, fields }: NodeView, event: number): void => {
        if (status !== 'up') return void running.delete(name);
        // A server has one part, and this is its context.
        const server = fields as Server;
        const before = running.get(name);
        if (server === before) return;
        running.set(name, server);
        checked++;
        const problem = findProblem(server, before, running);
        if (problem) broken = violated(`${name} ${problem}.`, [event], checked);
      };
      return {
        eventKinds,
        ignoresPayloadText: true,
        see,
        seeSystem(event, system) {
          for (const index of indexes) if (!broken) seeNode(system.getNode(index), event);
        },
        verdict: () =>
          broken ?? holds(`It was true in ${count(checked, 'server state')}.`, checked),
      };
    },
  };
}

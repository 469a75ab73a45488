/**
 * Failure attribution for claims. Finds the root cause of a broker's exit or of a client's lost
 * connection.
 */
import type { Json } from '../../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../../sim-core/base/names.ts';
import {
  serializeState,
  projectMap,
} from '../../../../../sim-core/checkers/claims/monitor-state.ts';
import type { TraceEvent } from '../../../../../sim-core/trace/event.ts';
import { isBroker, rankName } from './rules.ts';
import { childrenOf, parentOf, type Tree } from './tree.ts';

export interface FailureTracker {
  readonly see: (event: TraceEvent) => void;
  /**
   * Returns the broker crash that ultimately broke a client's connection, or null if only a
   * connection failed.
   */
  readonly findCause: (linkDown: TraceEvent) => Failure | null;
  readonly state: () => Json;
}

interface Failure {
  readonly node: NodeId;
  readonly event: number;
}

/**
 * A broker that loses its parent exits after its whole subtree. The cause is therefore the nearest
 * crashed ancestor, or none if a connection between two brokers broke.
 * @param by how to link a broken connection to a crash; model checking records no causes
 */
export function trackFailures(tree: Tree, by: 'causes' | 'who is down' = 'causes'): FailureTracker {
  const down = new Set<NodeId>();
  const isCausedByCrash = ({ cause, peer }: TraceEvent) =>
    by === 'causes' ? cause >= 0 : down.has(peer);
  /**
   * By broker: the crash that cut it off from its parent, or null if only the connection failed.
   */
  const cutOff = new Map<NodeId, Failure | null>();
  /** Cause of each broker's crash. */
  const crashCauses = new Map<NodeId, Failure | null>();
  const parents = new Map(
    Array.from({ length: tree.size }, (_, rank) => {
      const parent = parentOf(tree, rank);
      return [rankName(rank), parent === null ? '' : rankName(parent)] as const;
    }),
  );
  const findAncestorFailure = (broker: NodeId): Failure | null => {
    for (let one = broker; one !== ''; one = parents.get(one) ?? '') {
      const reason = cutOff.get(one);
      if (reason !== undefined) return reason;
    }
    return null;
  };
  const markCutOff = (child: NodeId, reason: Failure | null) => {
    if (!cutOff.has(child)) cutOff.set(child, reason);
  };
  return {
    see(event) {
      const { kind, node, peer, index } = event;
      if (!isBroker(node)) return;
      if (kind === 'crash') {
        const reason = isVoluntaryExit(event) ? findAncestorFailure(node) : { node, event: index };
        crashCauses.set(node, reason);
        down.add(node);
        const rank = [...parents.keys()].indexOf(node);
        for (const child of childrenOf(tree, rank)) markCutOff(rankName(child), reason);
      }
      if (kind === 'restart') {
        cutOff.delete(node);
        down.delete(node);
      }
      if (kind === 'linkDown' && !isCausedByCrash(event) && parents.get(node) === peer)
        markCutOff(node, null);
    },
    findCause: (linkDown) =>
      isCausedByCrash(linkDown) ? (crashCauses.get(linkDown.peer) ?? null) : null,
    state: () =>
      serializeState([
        down,
        ...[cutOff, crashCauses].map((why) => projectMap(why, (one) => one?.node ?? null)),
      ]),
  };
}

function isVoluntaryExit({ data }: TraceEvent): boolean {
  return typeof data === 'object' && data !== null && Object.hasOwn(data, 'exit');
}

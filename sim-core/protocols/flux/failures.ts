/**
 * Failure attribution for claims. Finds the root cause of a broker's exit or of a client's lost
 * connection.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { asData, byKey } from '../../checkers/kept.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { isBroker, rankName } from './rules.ts';
import { childrenOf, parentOf, type Tree } from './tree.ts';

export interface Failures {
  readonly see: (event: TraceEvent) => void;
  /**
   * Returns the original broker crash that broke a client's connection, or null if only a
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
export function gatherFailures(tree: Tree, by: 'causes' | 'who is down' = 'causes'): Failures {
  const down = new Set<NodeId>();
  const isByDeath = ({ cause, peer }: TraceEvent) =>
    by === 'causes' ? cause >= 0 : down.has(peer);
  /** Cause of each broker losing its parent, or null if only the connection failed. */
  const cutOff = new Map<NodeId, Failure | null>();
  /** Cause of each broker's crash. */
  const died = new Map<NodeId, Failure | null>();
  const parents = new Map(
    Array.from({ length: tree.size }, (_, rank) => {
      const parent = parentOf(tree, rank);
      return [rankName(rank), parent === null ? '' : rankName(parent)] as const;
    }),
  );
  const above = (broker: NodeId): Failure | null => {
    for (let one = broker; one !== ''; one = parents.get(one) ?? '') {
      const reason = cutOff.get(one);
      if (reason !== undefined) return reason;
    }
    return null;
  };
  const loses = (child: NodeId, reason: Failure | null) => {
    if (!cutOff.has(child)) cutOff.set(child, reason);
  };
  return {
    see(event) {
      const { kind, node, peer, index } = event;
      if (!isBroker(node)) return;
      if (kind === 'crash') {
        const reason = endedItself(event) ? above(node) : { node, event: index };
        died.set(node, reason);
        down.add(node);
        const rank = [...parents.keys()].indexOf(node);
        for (const child of childrenOf(tree, rank)) loses(rankName(child), reason);
      }
      if (kind === 'restart') {
        cutOff.delete(node);
        down.delete(node);
      }
      if (kind === 'linkDown' && !isByDeath(event) && parents.get(node) === peer) loses(node, null);
    },
    findCause: (linkDown) => (isByDeath(linkDown) ? (died.get(linkDown.peer) ?? null) : null),
    state: () =>
      asData([down, ...[cutOff, died].map((why) => byKey(why, (one) => one?.node ?? null))]),
  };
}

function endedItself({ data }: TraceEvent): boolean {
  return typeof data === 'object' && data !== null && Object.hasOwn(data, 'exit');
}

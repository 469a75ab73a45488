/** For claims: whose failure it was that a broker died, or that a client lost its own. */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { asData, byKey } from '../../checkers/kept.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { isBroker, rankName } from './rules.ts';
import { childrenOf, parentOf, type Tree } from './tree.ts';

export interface Failures {
  readonly see: (event: TraceEvent) => void;
  /**
   * The crash of the broker that failed of itself, when a client's connection breaks; null if only
   * the connection broke.
   */
  readonly behind: (linkDown: TraceEvent) => Failure | null;
  readonly kept: () => Json;
}

interface Failure {
  readonly node: NodeId;
  readonly event: number;
}

/**
 * A broker that loses its parent ends itself, after all that are below it: so the failure is that
 * of the nearest broker above which is gone, and none if a connection between two of them broke.
 * @param by what tells that a connection broke with a death: a search through states has no causes
 */
export function gatherFailures(tree: Tree, by: 'causes' | 'who is down' = 'causes'): Failures {
  const down = new Set<NodeId>();
  const isByDeath = ({ cause, peer }: TraceEvent) =>
    by === 'causes' ? cause >= 0 : down.has(peer);
  /** By broker: why it has lost its parent; null if only the connection broke. */
  const cutOff = new Map<NodeId, Failure | null>();
  /** By broker: why it died. */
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
    behind: (linkDown) => (isByDeath(linkDown) ? (died.get(linkDown.peer) ?? null) : null),
    kept: () =>
      asData([down, ...[cutOff, died].map((why) => byKey(why, (one) => one?.node ?? null))]),
  };
}

function endedItself({ data }: TraceEvent): boolean {
  return typeof data === 'object' && data !== null && Object.hasOwn(data, 'exit');
}

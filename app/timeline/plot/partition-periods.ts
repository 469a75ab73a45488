/**
 * Partition periods: the intervals in which the same links are cut. Partitions may overlap, so the
 * diagram draws what they cut together, and not each partition on its own.
 */
import { bisectLeft } from 'd3-array';
import { asPartition, separates } from '../../../sim-core/spec/spec.ts';
import type { PartitionSpan } from '../../../sim-core/trace/spans.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import { memoize } from '../../ui/page/memoize.ts';

export interface PartitionPeriod {
  /** The event that starts the period, and the one that ends it or else -1. */
  readonly started: number;
  readonly ended: number;
  readonly from: number;
  readonly until: number;
  readonly standing: readonly PartitionSpan[];
  /** True if the period's partitions block the messages from one lane to another. */
  isCut(from: number, to: number): boolean;
}

const cache = new WeakMap<TraceIndex, readonly PartitionPeriod[]>();

/** Lists the periods in which any partition stands, in order. */
export function getPartitionPeriods(traceIndex: TraceIndex): readonly PartitionPeriod[] {
  return memoize(cache, traceIndex, () => findPeriods(traceIndex));
}

function findPeriods(traceIndex: TraceIndex): PartitionPeriod[] {
  const { trace, spans } = traceIndex;
  const changes = spans.partitions.flatMap(({ started, healed }) => [started, healed]);
  const edges = [...new Set(changes)].filter((event) => event >= 0).sort((a, b) => a - b);
  const delivered = listDeliveredLinks(traceIndex, edges);
  return edges.flatMap((started, index) => {
    const ended = edges[index + 1] ?? -1;
    const from = trace.at(started);
    const until = ended < 0 ? trace.ends : trace.at(ended);
    const standing = spans.partitions.filter(
      (one) => one.started <= started && (one.healed < 0 || started < one.healed),
    );
    // Partitions that start together are one change.
    const isInstant = ended === started + 1 && from === until && !trace.data.isStepwise;
    if (standing.length === 0 || isInstant) return [];
    const known = new Map<number, boolean>();
    const isCut = (sender: number, receiver: number): boolean => {
      const link = sender * trace.nodes.length + receiver;
      return memoize(known, link, () => {
        const [a = '', b = ''] = [sender, receiver].map((lane) => trace.nodes[lane]?.name);
        if (a === b || delivered[index]?.has(link)) return false;
        return standing.some(({ wall }) => separates(asPartition(wall), a, b));
      });
    };
    return { started, ended, from, until, standing, isCut };
  });
}

/**
 * Lists, for each edge, the links that carry a message from its send to its delivery before the
 * next edge. A recording may announce a partition that some messages still pass.
 */
function listDeliveredLinks({ trace, spans }: TraceIndex, edges: readonly number[]): Set<number>[] {
  const links = edges.map(() => new Set<number>());
  if (edges.length === 0) return links;
  for (const { sent, until, fate } of spans.messages) {
    const next = bisectLeft(edges, sent);
    if (fate === 'delivered' && until < (edges[next] ?? Infinity))
      links[next - 1]?.add(trace.lane(sent) * trace.nodes.length + trace.peerLane(sent));
  }
  return links;
}

/**
 * Unused lanes: the nodes on which a figure draws nothing. A silent server still counts towards a
 * quorum, so only one of many clients is unused while another node with its role is in use.
 */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { TimeView } from '../axis/view.ts';
import { getLaneValues } from '../trace-index/lane-values.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import { getDrawings } from '../trace-index/drawings.ts';
import { getResources } from '../trace-index/resources.ts';
import { getOwn } from '../../../sim-core/base/text/fields.ts';

interface Content {
  readonly window: TimeView;
  /** The steps, the evidence and the sends of the messages that are drawn. */
  readonly events: readonly number[];
  readonly options: DiagramOptions | null;
}

/** With so few lanes there is room for an idle client, which a step may name. */
const MAX_ROOMY = 7;

export function listUnusedLanes(traceIndex: TraceIndex, content: Content): readonly number[] {
  const { trace, spans, outages } = traceIndex;
  const { nodes, data } = trace;
  const { window, events, options } = content;
  const isInView = (first: number, last: number): boolean =>
    trace.at(first) <= window.until && (last < 0 || trace.at(last) >= window.from);
  // A partition and a protocol's own drawings, such as a cut, involve every node.
  const isPartitioned = spans.partitions.some(({ started, healed }) => isInView(started, healed));
  if (data.annotations || isPartitioned || getDrawings(trace).items.length > 0) return [];
  const holds = getResources(traceIndex).holdings.filter((one) =>
    isInView(one.event, one.endEvent),
  );
  const marks = [
    ...holds.map(({ event }) => ({ lane: trace.lane(event) })),
    ...spans.operations.filter(({ begun, ended }) => isInView(begun, ended)),
    ...outages.filter((outage) => isInView(...outage.events)),
    ...getLaneValues(traceIndex, options).stays.filter(({ step, endStep }) =>
      isInView(step, endStep),
    ),
  ];
  const used = new Set([...listLanes(trace, events), ...marks.map(({ lane }) => lane)]);
  const roles = nodes.map(({ name, group }) => getOwn(data.guide?.lanes ?? {}, name) ?? group);
  const active = new Set(roles.filter((_, lane) => used.has(lane)));
  if (active.size === 0) return [];
  return nodes.flatMap(({ group }, lane) => {
    const isOneOfMany = group === 'clients' && nodes.length > MAX_ROOMY;
    return used.has(lane) || (!isOneOfMany && active.has(roles[lane]!)) ? [] : lane;
  });
}

/** Lists the lanes of these events and of their peers. */
export function listLanes(trace: Trace, events: readonly number[]): number[] {
  return events.flatMap((event) => [trace.lane(event), trace.peerLane(event)]);
}

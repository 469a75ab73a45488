/** Edits of the link between two nodes, or between two groups of lanes. */
import { formatTime } from '../../../../sim-core/base/time.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Fault } from '../../../../sim-core/spec/spec.ts';
import { faultEdit, FAULT_DURATION, type Edit, type EditGroup } from './edit.ts';
import { listFaultEdits } from './fault-editors.ts';
import { allNodes, type EditContext } from './edit-context.ts';

export type NodePair = readonly [NodeId, NodeId];

/** Returns the edits between a message's sender and receiver. */
export function linkGroups(context: EditContext, ends: NodePair): readonly EditGroup[] {
  const [from, to] = ends;
  return [
    partitionGroup(context, ends, [partitionEdits(context, [[from], [to]])]),
    trafficGroup(context, ends),
  ];
}

/**
 * Returns the edits for a gap between lanes. A partition separates all lanes above from all below.
 */
export function gapGroups(context: EditContext, [above, below]: Sides): readonly EditGroup[] {
  const ends = [above.at(-1) ?? '', below[0] ?? ''] as const;
  const pair = above.length + below.length > 2 ? [pairEdits(context, ends)] : [];
  const partitions = [partitionEdits(context, [above, below]), ...pair];
  return [partitionGroup(context, ends, partitions), trafficGroup(context, ends)];
}

function partitionGroup(
  { at }: EditContext,
  [one, other]: NodePair,
  sections: EditGroup['sections'],
): EditGroup {
  return { about: 'link', name: `Between ${one} and ${other}, at ${formatTime(at)}`, sections };
}

/** Returns the link edits other than partitions. */
function trafficGroup(context: EditContext, [from, to]: NodePair): EditGroup {
  const name = `Messages between ${from} and ${to}`;
  return { about: 'link', name, sections: [listFaultEdits('link', { ...context, from, to })] };
}

/** The nodes on the two sides of a partition. */
export type Sides = readonly [readonly NodeId[], readonly NodeId[]];

function partitionEdits({ at }: EditContext, [one, other]: Sides): readonly Edit[] {
  const groups = [one, other];
  const partition: Fault = { type: 'partition', wall: { type: 'groups', groups } };
  const oneWay = (from: readonly NodeId[], to: readonly NodeId[], id: string) =>
    faultEdit(
      `One-way partition from ${formatSide(from)} to ${formatSide(to)}`,
      at,
      { type: 'partition', wall: { type: 'oneWay', from, to } },
      id,
    );
  return [
    faultEdit('Partition', at, partition),
    temporaryPartition(at, groups, partition),
    oneWay(one, other, 'partition forward'),
    oneWay(other, one, 'partition backward'),
  ];
}

function temporaryPartition(
  at: number,
  groups: readonly (readonly NodeId[])[],
  partition: Fault,
): Edit {
  return {
    id: 'temporary partition',
    short: `Partition for ${formatTime(FAULT_DURATION)}`,
    title:
      `Partition between ${groups.map(formatSide).join(' and ')} for ` +
      `${formatTime(FAULT_DURATION)}`,
    interventions: [
      { do: 'fault', at, fault: partition },
      { do: 'fault', at: at + FAULT_DURATION, fault: { type: 'heal' } },
    ],
  };
}

/** Partitions only these two nodes. Offered if the run has other nodes as well. */
function pairEdits({ at }: EditContext, [one, other]: NodePair): readonly Edit[] {
  const partition = { type: 'groups', groups: [[one], [other]] } as const;
  const short = `Partition only ${one} and ${other}`;
  return [faultEdit(short, at, { type: 'partition', wall: partition }, 'partition pair')];
}

/** Lists up to three nodes, and abbreviates a longer list. */
export function formatSide(names: readonly NodeId[]): string {
  return names.length > 3 ? `${names[0]} … ${names.at(-1)}` : names.join(', ');
}

/** Returns the nodes drawn above and below a gap. Hidden lanes count as below. */
export function splitAtGap(context: EditContext, order: readonly number[]): Sides | null {
  const [upper] = context.lanes;
  const names = allNodes(context.run);
  const cut = upper === undefined ? -1 : order.indexOf(upper);
  if (cut < 0) return null;
  const above = order.slice(0, cut + 1).map((lane) => names[lane] ?? '');
  return [above, names.filter((name) => !above.includes(name))];
}

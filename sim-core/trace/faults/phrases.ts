/** Phrases for the parts of a fault: its nodes, links, partition and unsynced writes. */
import { unreachable } from '../../base/assert.ts';
import { formatList } from '../../base/text/format.ts';
import type { NodeId } from '../../base/names.ts';
import { THAT_NODE, THAT_PEER, type Command } from '../../network/faults.ts';
import type { Partition, RandomPartition } from '../../network/partitions.ts';
import type { LinkFilter } from '../../network/rules.ts';

/** How a fault's sentence is told. A story and a step use the present, and a caption the past. */
export interface Voice {
  /** "S1 and S2". A caller may add an article or a role. */
  nameNodes(nodes: readonly NodeId[]): string;
  readonly isPast: boolean;
  /** True if the caller tells what becomes of the node's disk, or leaves that out. */
  readonly isBrief: boolean;
}

export const PLAIN_VOICE: Voice = {
  nameNodes: (nodes) => formatList(nodes.map(describeNode)),
  isPast: false,
  isBrief: false,
};

export const OTHER_NODES = 'all other nodes';

/** Returns a node's name, or a description of a placeholder that the trigger fills in. */
export function describeNode(node: string): string {
  return node === THAT_NODE ? 'that node' : node === THAT_PEER ? 'that peer' : node;
}

export function describeLinks({ from, to }: LinkFilter): string {
  if (from === undefined && to === undefined) return 'all messages';
  const source = from === undefined ? '' : ` from ${describeNode(from)}`;
  return `messages${source}${to === undefined ? '' : ` to ${describeNode(to)}`}`;
}

export function joinNodes(nodes: readonly NodeId[]): string {
  return nodes.map(describeNode).join(', ');
}

export function describeUnsynced(unsynced: 'lost' | 'torn' | undefined): string {
  if (unsynced === undefined) return '';
  return unsynced === 'lost' ? ', losing its unsynced writes' : ', tearing its unsynced writes';
}

/** With a verb, the phrase becomes a clause: "a partition starts around S1". */
export function describePartition(
  partition: Partition | RandomPartition,
  verb?: 'starts' | 'heals',
): string {
  const noun = verb ? `partition ${verb}` : 'partition';
  switch (partition.type) {
    case 'groups':
      return describeSides(partition.groups, noun);
    case 'oneWay':
      if (partition.from.length === 0 || partition.to.length === 0) return describeSides([], noun);
      return `a one-way ${noun} from ${joinNodes(partition.from)} to ${joinNodes(partition.to)}`;
    case 'isolate':
      return `a ${noun} around ${describeNode(partition.node)}`;
    case 'bridge': {
      const sides = describeSides(partition.sides, noun);
      return `${sides}, with ${describeNode(partition.node)} as a bridge`;
    }
    case 'majorityRing':
      return `a ${noun} in which each of ${joinNodes(partition.ring)} sees a different majority`;
    case 'drawn':
      return describeRandomPartition(partition, noun);
    default:
      return unreachable(partition);
  }
}

/** "S1 and S2 from S3", or null unless the partition has exactly two sides. */
export function describeSeparation(
  wall: Partition | RandomPartition,
  { nameNodes } = PLAIN_VOICE,
): string | null {
  if (wall.type === 'isolate') return `${nameNodes([wall.node])} from ${OTHER_NODES}`;
  const isPair = wall.type === 'groups' && wall.groups.length === 2;
  if (!isPair || wall.groups.some((group) => group.length === 0)) return null;
  return wall.groups.map((group) => nameNodes(group)).join(' from ');
}

function describeSides(sides: readonly (readonly NodeId[])[], noun: string): string {
  const occupied = sides.filter((side) => side.length > 0);
  if (occupied.length < 2) return `a ${noun} with nobody on one side`;
  return `a ${noun} between ${formatList(occupied.map(describeSide))}`;
}

function describeSide(nodes: readonly NodeId[]): string {
  return nodes.length === 1 ? joinNodes(nodes) : `{${joinNodes(nodes)}}`;
}

function describeRandomPartition({ shape, of, node = '' }: RandomPartition, noun: string): string {
  const among = `of ${joinNodes(of)}`;
  switch (shape) {
    case 'isolate':
      return `a random ${noun} around one ${among}`;
    case 'halves':
      return `a random ${noun} between two halves ${among}`;
    case 'bridge':
      return `a random ${noun} with one ${among} as a bridge`;
    case 'majorityRing':
      return `a random ${noun} in which each ${among} sees a different majority`;
    case 'reaches':
      return `a random one-way ${noun} from ${describeNode(node)} to some ${among}`;
    default:
      return unreachable(shape);
  }
}

/** Returns a command as it is typed: `put car "red sedan"`. */
export function formatCommand({ name, args }: Pick<Command, 'name' | 'args'>): string {
  return [name, ...args].map(formatWord).join(' ');
}

/** Quotes a word that the console would otherwise split or skip. */
export function formatWord(word: string): string {
  return /^[^\s"“”'|;]+$/.test(word) ? word : JSON.stringify(word);
}

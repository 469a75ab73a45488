/** Edits of the link between two nodes, or between two groups of lanes. */
import { ms, timeWords } from '../../../sim-core/base/time.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { Fault } from '../../../sim-core/run/spec.ts';
import { faultEdit, type Edit, type Offer } from './edit.ts';
import { A_WHILE } from './node-edits.ts';
import { everyNode, type EditPlace } from './place.ts';

export type Ends = readonly [NodeId, NodeId];

/** Returns the edits between a message's sender and receiver. */
export function linkOffers(place: EditPlace, ends: Ends): readonly Offer[] {
  const [from, to] = ends;
  return [betweenOffer(place, ends, [wallEdits(place, [[from], [to]])]), flowOffer(place, ends)];
}

/**
 * Returns the edits for a gap between lanes. A partition separates all lanes above from all below.
 */
export function gapOffers(place: EditPlace, [above, below]: Sides): readonly Offer[] {
  const ends = [above.at(-1) ?? '', below[0] ?? ''] as const;
  const pair = above.length + below.length > 2 ? [pairEdits(place, ends)] : [];
  const walls = [wallEdits(place, [above, below]), ...pair];
  return [betweenOffer(place, ends, walls), flowOffer(place, ends)];
}

function betweenOffer({ at }: EditPlace, [one, other]: Ends, sections: Offer['sections']): Offer {
  return { about: 'link', name: `Between ${one} and ${other}, at ${timeWords(at)}`, sections };
}

/** Returns the link edits other than partitions. */
function flowOffer(place: EditPlace, ends: Ends): Offer {
  const name = `Messages between ${ends.join(' and ')}`;
  return { about: 'link', name, sections: [linkEdits(place, ends)] };
}

/** The nodes on the two sides of a partition. */
export type Sides = readonly [readonly NodeId[], readonly NodeId[]];

function wallEdits({ at }: EditPlace, [one, other]: Sides): readonly Edit[] {
  const groups = [one, other];
  const wall: Fault = { type: 'partition', wall: { type: 'groups', groups } };
  const oneWay = (from: readonly NodeId[], to: readonly NodeId[], id: string) =>
    faultEdit(
      `One-way partition from ${sideWords(from)} to ${sideWords(to)}`,
      at,
      { type: 'partition', wall: { type: 'oneWay', from, to } },
      id,
    );
  return [
    faultEdit('Partition', at, wall),
    wallForAWhile(at, groups, wall),
    oneWay(one, other, 'partition forward'),
    oneWay(other, one, 'partition backward'),
  ];
}

function wallForAWhile(at: number, groups: readonly (readonly NodeId[])[], wall: Fault): Edit {
  return {
    id: 'temporary partition',
    short: `Partition for ${timeWords(A_WHILE)}`,
    title: `Partition between ${groups.map(sideWords).join(' and ')} for ${timeWords(A_WHILE)}`,
    interventions: [
      { do: 'fault', at, fault: wall },
      { do: 'fault', at: at + A_WHILE, fault: { type: 'heal' } },
    ],
  };
}

/** Partitions only these two nodes. Offered if the run has other nodes as well. */
function pairEdits({ at }: EditPlace, [one, other]: Ends): readonly Edit[] {
  const wall = { type: 'groups', groups: [[one], [other]] } as const;
  const short = `Partition only ${one} and ${other}`;
  return [faultEdit(short, at, { type: 'partition', wall }, 'partition pair')];
}

function linkEdits({ run, at }: EditPlace, [one, other]: Ends): readonly Edit[] {
  const clog = (from: NodeId, to: NodeId) =>
    faultEdit(`Hold messages from ${from} to ${to}`, at, { type: 'clog', from, to });
  const bandwidth = { type: 'bandwidth', bytesPerSecond: 10_000, from: one, to: other } as const;
  const slow = {
    type: 'latency',
    latency: { shape: 'fixed', micros: ms(50) },
    from: one,
    to: other,
  } as const;
  const reset: Fault = { type: 'reset', between: [one, other] };
  return [
    clog(one, other),
    clog(other, one),
    ...(run.links === 'ordered' ? [faultEdit('Reset the connection', at, reset)] : []),
    weather(`Latency from ${one} to ${other}: 50 ms`, at, slow),
    weather(`Bandwidth from ${one} to ${other}: 10 kB/s`, at, bandwidth),
  ];
}

type Rule = Extract<Fault, { type: 'weather' }>['rules'][number];

export function weather(short: string, at: number, ...rules: readonly Rule[]): Edit {
  return faultEdit(short, at, { type: 'weather', rules }, `conditions ${rules[0]?.type ?? 'calm'}`);
}

/** Lists up to three nodes, and abbreviates a longer list. */
function sideWords(names: readonly NodeId[]): string {
  return names.length > 3 ? `${names[0]} … ${names.at(-1)}` : names.join(', ');
}

/** Returns the nodes drawn above and below a gap. Hidden lanes count as below. */
export function sidesOf(place: EditPlace, order: readonly number[]): Sides | null {
  const [upper] = place.lanes;
  const names = everyNode(place.run);
  const cut = upper === undefined ? -1 : order.indexOf(upper);
  if (cut < 0) return null;
  const above = order.slice(0, cut + 1).map((lane) => names[lane] ?? '');
  return [above, names.filter((name) => !above.includes(name))];
}

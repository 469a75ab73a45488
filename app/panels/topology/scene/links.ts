/**
 * Links, partitions and cuts. A link towards another side ends at the partition. A link that is
 * blocked in any other way gets a cut of its own.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { getWindow } from '../../../model/axis/window.ts';
import { isCut } from '../../../model/run/sides.ts';
import { getFields } from '../../../model/text/format-data.ts';
import { linkBetween, pointOn, trimCurve, type LinkCurve } from './curve.ts';
import { cutAcross, type Cut } from '../../../model/canvas/cuts.ts';
import { getBend } from './link-curves.ts';
import type { Stage } from './scene.ts';
import { findEnds, findDivider, DIVIDER, type Layout } from './seats.ts';

type Pair = readonly [number, number];

export interface LinkMark {
  readonly lanes: Pair;
  readonly curve: LinkCurve;
  /** `closed`: cut. `clogged`: messages are held. `broken`: the connection is down. */
  readonly state: 'open' | 'divided' | 'closed' | 'clogged' | 'broken';
}

export interface PartitionMark extends Cut {
  /** The event that started the partition. */
  readonly event: number;
}

/** A live link stays for this many seconds at normal speed after its last message. */
const LINGERS = 1.5;

export function listLinks(stage: Stage): LinkMark[] {
  const { layout } = stage;
  const links = new Map<number, LinkMark>();
  const isDivided = ([a, b]: Pair): boolean =>
    findDivider(layout, ...findEnds(layout, a, b)) !== undefined;
  const standing = listStandingPairs(stage).flatMap(([a, b]): Pair[] => {
    if (!isDivided([a, b])) return [[a, b]];
    // A chain shows where the partition has broken it.
    return isChain(stage)
      ? [
          [a, b],
          [b, a],
        ]
      : [];
  });
  for (const pair of [...standing, ...listPairsInUse(stage)]) {
    const [a, b] = isDivided(pair) || pair[0] < pair[1] ? pair : [pair[1], pair[0]];
    const key = a * layout.at.length + b;
    if (links.has(key)) continue;
    const whole = linkBetween(...findEnds(layout, a, b), getBend(layout, a, b));
    const curve = trimCurve(whole, findDividerFraction(layout, whole, [a, b]) ?? 1);
    const state = isDivided(pair) ? 'divided' : getState(stage, pair);
    links.set(key, { lanes: [a, b], curve, state });
  }
  return [...links].sort(([a], [b]) => a - b).map(([, link]) => link);
}

export function listPartitions(stage: Stage, links: readonly LinkMark[]): PartitionMark[] {
  const { trace, moment, layout } = stage;
  const event = moment.partitions.at(-1)?.started ?? 0;
  const dividers = layout.dividers.map((y) => {
    return {
      from: { x: layout.opening ?? 0, y },
      to: { x: layout.room.width, y },
      blocks: null,
      event,
    };
  });
  const cuts = links
    .filter(({ state }) => state === 'closed')
    .map(({ lanes: [a, b], curve }) => {
      const ahead = isCut(trace, moment, a, b);
      const back = isCut(trace, moment, b, a);
      const near = pointOn(curve, ahead ? 0.45 : 0.55);
      const far = pointOn(curve, ahead ? 0.55 : 0.45);
      const own = moment.partitions.find((one) =>
        isCut(trace, { partitions: [one] }, ahead ? a : b, ahead ? b : a),
      );
      return { ...cutAcross(near, far, ahead !== back), event: own?.started ?? event };
    });
  return [...dividers, ...cuts];
}

/** Returns how far a curve between two lanes gets before a partition, or null if it meets none. */
export function findDividerFraction(layout: Layout, curve: LinkCurve, [a, b]: Pair): number | null {
  const [from, to] = findEnds(layout, a, b);
  const divider = findDivider(layout, from, to);
  if (divider === undefined) return null;
  let fraction = 0;
  for (let step = 0.5; step > 0.002; step /= 2) {
    const gap = (divider - pointOn(curve, fraction + step).y) * Math.sign(to.y - from.y);
    if (gap > DIVIDER + 9) fraction += step;
  }
  return fraction;
}

/** A whole run shows every link that it uses. A live run shows its faulty links, and a chain. */
function listStandingPairs(stage: Stage): readonly Pair[] {
  const { trace, talk, layout, moment } = stage;
  const window = getWindow(trace);
  if (!window) {
    const used = talk.pairs.map(({ lanes }) => lanes);
    return used.filter(
      (pair) => !layout.dial || isSpoke(stage, pair) || getState(stage, pair) !== 'open',
    );
  }
  const lanes = [...layout.at.keys()].filter((lane) => layout.at[lane]!.radius > 0);
  const all = lanes.flatMap((a) => lanes.filter((b) => a < b).map((b): Pair => [a, b]));
  const isWired = (pair: Pair): boolean =>
    window.wiring.length === 0
      ? lanes.length === talk.callers.size || !pair.every((lane) => talk.callers.has(lane))
      : window.wiring.some((wired) => pair.every((lane) => wired.includes(lane)));
  const isHealthy = moment.partitions.length + moment.intervals.length === 0;
  const faulty = isHealthy ? [] : all.filter((pair) => getState(stage, pair) !== 'open');
  const chain = isChain(stage) ? all.filter(isWired) : [];
  // A cut between nodes that never talk is shown only if it would otherwise leave no trace.
  return [...chain, ...(faulty.some(isWired) ? faulty.filter(isWired) : faulty)];
}

/** A job ring keeps only its spokes, because the other links cross it. */
function isSpoke({ looks }: Stage, pair: Pair): boolean {
  const ends = pair.flatMap((lane) => looks[lane] ?? []);
  return ends.some((end) => end.isFilled) && ends.some((end) => end.color !== null);
}

function isChain({ trace, layout }: Stage): boolean {
  const { length } = getWindow(trace)?.wiring ?? [];
  const isSparse = layout.shape === 'ring' && length <= trace.nodes.length;
  return length > 0 && (layout.shape === 'rows' || isSparse);
}

/** Lists each pair with its sender first. */
function listPairsInUse(stage: Stage): Pair[] {
  const { trace, spans, moment, layout, looks } = stage;
  const pace = getWindow(trace)?.pace;
  const recent = pace
    ? spans.messages.filter(
        ({ until }) => until >= 0 && trace.ends - trace.at(until) < LINGERS * pace,
      )
    : [];
  const toPair = ({ sent }: { readonly sent: number }): Pair => [
    trace.lane(sent),
    trace.peerLane(sent),
  ];
  const isKept = (pair: Pair): boolean => {
    const ends = pair.flatMap((lane) => looks[lane] ?? []);
    if (layout.dial) return isSpoke(stage, pair) || isCut(trace, moment, ...pair);
    // Only a leader keeps sending to a node that is down.
    if (ends.some(({ caption }) => caption.condition === 'down'))
      return ends.some(({ isFilled }) => isFilled);
    // A candidate has the arrows of its votes instead.
    return ends.every(({ votes, caption }) => votes === null && caption.condition !== 'spare');
  };
  return [...moment.inFlight.map(toPair), ...recent.map(toPair).filter(isKept)].filter(
    ([a, b]) => a >= 0 && b >= 0 && a !== b,
  );
}

function getState({ trace, moment }: Stage, [a, b]: Pair): LinkMark['state'] {
  if (isCut(trace, moment, a, b) || isCut(trace, moment, b, a)) return 'closed';
  const one = trace.nodes[a]?.name;
  const other = trace.nodes[b]?.name;
  for (const { kind, from } of moment.intervals) {
    const ends = [trace.lane(from), trace.peerLane(from)];
    if (kind === 'broken' && ends.includes(a) && ends.includes(b)) return 'broken';
    if (kind === 'clogged' && isClogged(trace.event(from).data, one, other)) return 'clogged';
  }
  return 'open';
}

/** True if a clog holds messages between two nodes, in either direction. */
function isClogged(data: Json, a: string | undefined, b: string | undefined): boolean {
  const { from, to } = getFields(data);
  const fits = (named: Json | undefined, name: string | undefined) =>
    named === undefined || named === '' || named === name;
  return (fits(from, a) && fits(to, b)) || (fits(from, b) && fits(to, a));
}

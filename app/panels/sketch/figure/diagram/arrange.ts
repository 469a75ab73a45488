/**
 * Arrangement of a diagram's events, lines and labels. A long diagram gets ample room. A short one
 * starts tight, and hill climbing pushes single events to the right where that is worth the width.
 * The result depends only on the diagram.
 */
import { max, mean, sum } from 'd3-array';
import { getItem } from '../../../../../sim-core/base/checked.ts';
import type { Diagram } from '../../../../../sim-core/sketches/notation/diagram.ts';
import { createDice, type Dice } from '../../../../../sim-core/sketches/notation/dice.ts';
import { FAULT, placeCaptions, type Caption, type Captions } from './labels.ts';
import { listLineFlaws } from './flaws.ts';
import { MIN_WIDTH } from '../scene/scene.ts';
import { measureDiagram, type Metrics } from './metrics.ts';
import { measureFlight, measureStep, sweep, type Skeleton, type Tuning } from './sweep.ts';

export interface Arrangement extends Skeleton {
  readonly captions: Captions;
  readonly ys: readonly number[];
  readonly width: number;
  readonly height: number;
}

/** The number of stops that a search may place in all, and the most that it can arrange well. */
const BUDGET = 1600;
const MAX_SEARCHED = 60;
const MAX_ROUNDS = 80;
/** The search starts again with more room while a line passes through a label. */
const ROOMS = [0.2, 0.4, 0.7, 1] as const;

export function arrangeDiagram(diagram: Diagram): Arrangement {
  const metrics = measureDiagram(diagram);
  const size = sum(metrics.lanes, (lane) => lane.length);
  const floors = new Map<number, number>();
  if (size === 0 || size > MAX_SEARCHED) {
    const roomy = { floors, room: 1 };
    return arrange(metrics, takeUpSlack(metrics, roomy, sweep(metrics, roomy).xs));
  }
  const dice = createDice(0, 'figure');
  const rounds = Math.min(MAX_ROUNDS, BUDGET / size);
  let best = climb(metrics, { floors, room: 0 }, rounds, dice);
  for (const room of ROOMS) {
    if (!best.hasFault) break;
    const next = climb(metrics, { floors, room }, rounds / 2, dice);
    if (next.cost < best.cost) best = next;
  }
  return best.result;
}

const MARGIN = { right: 20, below: 6, lane: 16 } as const;

function arrange(metrics: Metrics, tuning: Tuning): Arrangement {
  const { xs, lines } = sweep(metrics, tuning);
  const captions = placeCaptions(metrics, { xs, lines });
  let right = Math.max(MIN_WIDTH, (max(xs) ?? 0) + MARGIN.right);
  let bottom = metrics.ys.at(-1)! + MARGIN.lane;
  const labels = listCaptions({ captions }).flatMap(({ boxes }) => boxes);
  for (const box of [...labels, ...lines.map(({ bounds }) => bounds)]) {
    right = Math.max(right, box.right + 2);
    bottom = Math.max(bottom, box.bottom);
  }
  const width = Math.ceil(right);
  const height = Math.ceil(bottom) + MARGIN.below;
  return { xs, lines, captions, ys: metrics.ys, width, height };
}

function listCaptions({ captions }: Pick<Arrangement, 'captions'>): Caption[] {
  return [...captions.tags, ...captions.cuts, ...captions.messages.values()];
}

interface Attempt {
  readonly tuning: Tuning;
  readonly result: Arrangement;
  readonly cost: number;
  /** The stops to push. Those with an expensive label or line occur more often. */
  readonly suspects: readonly number[];
  /** True if a line passes through a label. */
  readonly hasFault: boolean;
}

const PUSHES = [8, 14, 22, 32, 46, 64] as const;
const SLANTS = [30, 60, 100] as const;
const NOTABLE_COST = 30;
/** The numbers of rounds after which the search tries each of its larger changes again. */
const PERIODS = { slack: 24, cut: 6, squeeze: 6 } as const;

function climb(metrics: Metrics, start: Tuning, rounds: number, dice: Dice): Attempt {
  let best = attempt(metrics, start);
  for (let round = 0; round < rounds; round++) {
    const next = attempt(metrics, vary(metrics, best, round, dice));
    if (next.cost < best.cost) best = next;
  }
  return best;
}

function vary(
  metrics: Metrics,
  { tuning, result, suspects }: Attempt,
  round: number,
  dice: Dice,
): Tuning {
  if (round % PERIODS.slack === 0) return takeUpSlack(metrics, tuning, result.xs);
  const { cuts } = metrics.diagram;
  if (round % PERIODS.cut === 1 && cuts.length > 0) {
    const moved = straightenCut(metrics, result, dice.below(cuts.length), dice.pick(SLANTS));
    return { ...tuning, floors: new Map([...tuning.floors, ...moved]) };
  }
  const floors = new Map(tuning.floors);
  const id = dice.pick(suspects);
  const x = getItem(result.xs, id);
  const by = dice.pick(PUSHES);
  if (round % PERIODS.squeeze === 2 && floors.size > 0) {
    const from = dice.pick([...floors.values()]);
    for (const [other, floor] of floors) if (floor >= from) floors.set(other, floor - by);
  } else if (floors.has(id) && dice.below(3) === 0) floors.delete(id);
  else floors.set(id, x + by);
  return { ...tuning, floors };
}

function attempt(metrics: Metrics, tuning: Tuning): Attempt {
  const result = arrange(metrics, tuning);
  const captions = listCaptions(result);
  const flaws = [...captions, ...listLineFlaws(result.lines)];
  const suspects = [...result.xs.keys()];
  for (const flaw of flaws) {
    for (let rest = flaw.cost; rest >= NOTABLE_COST; rest /= 1.4) suspects.push(...flaw.suspects);
  }
  const cost = result.width + sum(flaws, (flaw) => flaw.cost);
  return { tuning, result, cost, suspects, hasFault: captions.some((one) => one.cost >= FAULT) };
}

/** Moves a cut's crossings towards its rightmost one. It keeps a slant, as a drawn cut has. */
function straightenCut({ lanes }: Metrics, { xs }: Arrangement, cut: number, slant: number) {
  const ids = lanes.flat().flatMap((stop) => (stop.cut === cut ? stop.id : []));
  const floor = Math.max(...ids.map((id) => getItem(xs, id))) - slant;
  return ids.filter((id) => getItem(xs, id) < floor).map((id) => [id, floor] as const);
}

/** Moves each send towards its receipts and each crossing towards its cut, where there is room. */
function takeUpSlack(metrics: Metrics, tuning: Tuning, before: readonly number[]): Tuning {
  const xs = [...before];
  const floors = new Map(tuning.floors);
  const stops = metrics.lanes.flat().sort((a, b) => xs[b.id]! - xs[a.id]!);
  const goals = new Map<number, number>();
  const findMiddle = (cut: number): number =>
    mean(stops, (stop) => (stop.cut === cut ? before[stop.id] : undefined))!;
  for (const stop of stops) {
    const { id, process, cut, senders } = stop;
    const lane = getItem(metrics.lanes, process);
    const next = lane[lane.indexOf(stop) + 1];
    const limit = next ? xs[next.id]! - measureStep(metrics, tuning, stop, next) : max(xs)!;
    // In a roomy figure, a lane that waits for nothing would otherwise run far ahead.
    const idle = tuning.room === 1 && next && senders.length === 0 ? Infinity : 0;
    const goal = cut === null ? (goals.get(id) ?? idle) : findMiddle(cut);
    const x = Math.floor(Math.min(goal, limit));
    if (x > xs[id]!) floors.set(id, (xs[id] = x));
    for (const send of senders) {
      const lanes = Math.abs(getItem(metrics.diagram.events, send).process - process);
      goals.set(send, Math.min(goals.get(send) ?? Infinity, xs[id]! - 1.5 * measureFlight(lanes)));
    }
  }
  return { ...tuning, floors };
}

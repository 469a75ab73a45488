/**
 * Frames of a comparison: the steps of both runs, merged into one sequence by time. Every frame
 * shows both runs over the same window. A sentence that is true of both runs is told once.
 *
 *     upper    ──1─────2────────────3──
 *     lower    ──1─────────2──3────────
 *     frames     1     2   3  4     5
 */
import type { TimeView } from '../../model/axis/view.ts';
import { getFigure, listEvidence } from '../../model/figure/figure.ts';
import {
  findHandlerStart,
  getFrames,
  MAX_FRAMES,
  planPages,
} from '../../model/figure/frames/frames.ts';
import type { Frame } from '../../model/figure/frames/frames.ts';
import { openFrame } from '../../model/figure/frames/open-frame.ts';
import type { Step } from '../../model/figure/steps.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { HALVES, type HalfName, type RunPair } from './pair.ts';

export interface PairedFrame {
  /** Each run's part of the frame. It has no steps if the frame tells none of that run's. */
  readonly parts: Readonly<Record<HalfName, Frame>>;
  readonly sentences: readonly PairedSentence[];
  /** The time up to which both runs are shown. */
  readonly until: number;
  /** The window, with its margins. It is computed when first read. */
  readonly view: TimeView;
}

/** A step of one run, or a step with the same text in both. */
export type PairedSentence = Readonly<Partial<Record<HalfName, Step>>>;

type Runs = Omit<RunPair, 'looked'>;

const cache = new WeakMap<RunPair['comparison'], readonly PairedFrame[]>();

export function getPairedFrames(pair: Runs): readonly PairedFrame[] {
  return memoize(cache, pair.comparison, () => {
    return createFrames(pair, limitGroups(joinCounterparts(pair, listOwnFrames(pair, getFrames))));
  });
}

/** Returns frames that tell at most one step of each run, however many that makes. */
export function planPairedPages(pair: Runs): readonly PairedFrame[] {
  return createFrames(pair, joinCounterparts(pair, listOwnFrames(pair, planPages)));
}

function createFrames(pair: Runs, groups: readonly Group[]): PairedFrame[] {
  const frames: PairedFrame[] = [];
  groups.forEach((group, index) => {
    frames.push(createFrame(pair, group, frames.at(-1), groups.slice(index + 1).flat()));
  });
  return frames;
}

/** Returns the number of the frame that tells this step of one run. */
export function findFrameOfStep(pair: Runs, half: HalfName, step: number): number | null {
  const index = getPairedFrames(pair).findIndex(({ parts }) => {
    return parts[half].steps.some(({ number }) => number === step);
  });
  return index < 0 ? null : index + 1;
}

/** A frame that one run has on its own. */
interface OwnFrame extends Frame {
  readonly half: HalfName;
  /** The time of its last step. */
  readonly at: number;
}

type Group = readonly OwnFrame[];

/** At one instant the runs take turns, so that the steps that they share are neighbours. */
function listOwnFrames(pair: Runs, plan: typeof getFrames): OwnFrame[] {
  const frames = HALVES.flatMap((half) => {
    const run = pair[half];
    const own = plan(run);
    const times = own.map(({ steps }) => run.trace.at(steps.at(-1)!.event));
    return own.map((frame, index) => {
      const at = times[index]!;
      return { ...frame, half, at, turn: index - times.indexOf(at) };
    });
  });
  return frames.sort((a, b) => a.at - b.at || a.turn - b.turn);
}

/** Neighbours from the two runs share a frame if they tell the same event or the same sentence. */
function joinCounterparts({ comparison }: Runs, frames: readonly OwnFrame[]): Group[] {
  const areAlike = (one: OwnFrame, other: OwnFrame): boolean => {
    const [upper, lower] = one.half === 'upper' ? [one, other] : [other, one];
    return upper.steps.some(({ event, text }) =>
      lower.steps.some((step) => step.text === text || step.event === comparison.pairs[event]),
    );
  };
  const groups: OwnFrame[][] = [];
  for (const frame of frames) {
    const [alone, second] = groups.at(-1) ?? [];
    const joins = alone && !second && alone.half !== frame.half && areAlike(alone, frame);
    if (joins) groups.at(-1)!.push(frame);
    else groups.push([frame]);
  }
  return groups;
}

/** Joins the neighbours with the fewest sentences, the closest first, until the frames fit. */
function limitGroups(all: readonly Group[]): readonly Group[] {
  const length = 1 + (all.at(-1)?.at(-1)?.at ?? 0);
  let groups = all;
  while (groups.length > MAX_FRAMES) {
    const joined = groups.slice(1).map((group, index) => [...groups[index]!, ...group]);
    const costs = joined.map((group) => {
      return listSentences(group).length + (group.at(-1)!.at - group[0]!.at) / length;
    });
    const best = costs.indexOf(Math.min(...costs));
    groups = groups.toSpliced(best, 2, joined[best]!);
  }
  return groups;
}

function listSentences(group: Group): PairedSentence[] {
  const sentences: Partial<Record<HalfName, Step>>[] = [];
  for (const { half, steps } of group) {
    const other = half === 'upper' ? 'lower' : 'upper';
    for (const step of steps) {
      const same = sentences.find((one) => !one[half] && one[other]?.text === step.text);
      if (same) same[half] = step;
      else sentences.push({ [half]: step });
    }
  }
  return sentences;
}

function createFrame(
  pair: Runs,
  group: Group,
  previous: PairedFrame | undefined,
  later: Group,
): PairedFrame {
  // The last frame reaches the end of both witnesses.
  const ends = HALVES.flatMap((half) => {
    const run = pair[half];
    const own = group.filter((one) => one.half === half).map(({ last }) => last);
    return [...own, ...(later.length > 0 ? [] : listEvidence(run))].map((one) => run.trace.at(one));
  });
  const until = Math.max(previous?.until ?? 0, ...ends);
  const createPart = (half: HalfName): Frame => {
    const { trace } = pair[half];
    const own = group.filter((one) => one.half === half);
    const shown = previous?.parts[half].last ?? -1;
    // The steps of one instant are shown one at a time.
    const next = later.find((one) => one.half === half)?.steps[0]?.event;
    const isNext = next !== undefined && trace.at(next) === until;
    const reached = isNext ? findHandlerStart(trace, next) - 1 : trace.lastBefore(until);
    const steps = own.flatMap((one) => one.steps);
    // The previous frame may have run past a step before it was told.
    const past = Math.min(shown, steps[0] ? findHandlerStart(trace, steps[0].event) - 1 : shown);
    return { steps, past, last: Math.max(0, shown, reached, ...own.map(({ last }) => last)) };
  };
  const parts = { upper: createPart('upper'), lower: createPart('lower') };
  let view: TimeView | undefined;
  return {
    parts,
    sentences: listSentences(group),
    until,
    get view() {
      return (view ??= { from: findWindowStart(pair, parts), until: until + 1 });
    },
  };
}

/** A compared diagram has half the room of a single one, and so takes fewer arrows at a glance. */
const MAX_ARROWS = 9;

/** The window goes back to the previous frame if both runs stay sparse, or else to the steps. */
function findWindowStart(pair: Runs, parts: PairedFrame['parts']): number {
  const findStart = (isClose: boolean): number =>
    Math.min(...HALVES.map((half) => findOwnStart(pair[half], parts[half], isClose)));
  const wide = findStart(false);
  const isSparse = HALVES.every((half) => {
    const { trace } = openFrame(pair[half], parts[half], Math.ceil(wide));
    return getFigure(trace)!.near.size <= MAX_ARROWS;
  });
  return isSparse ? wide : Math.max(wide, findStart(true));
}

/** Returns where the window must start for this part. A part with nothing to tell has no say. */
function findOwnStart(run: OpenRun, part: Frame, isClose: boolean): number {
  const evidence = listEvidence(run).filter((event) => part.past < event && event <= part.last);
  const first = Math.min(...evidence, ...part.steps.map(({ event }) => event));
  if (first === Infinity) return Infinity;
  return openFrame(run, isClose ? { ...part, past: first - 1 } : part).view.from;
}

/**
 * The legibility rules. They read only traces and what is painted, so a lesson's author cannot tune
 * them. `docs/internals/performance.md` states the rules.
 */
import { count } from '../../../sim-core/base/text/format.ts';
import { isInWindow, listHiddenCauses } from './causes.ts';
import { measureClutter } from './clutter.ts';
import { findCoverage } from './coverage.ts';
import { isReadable, recordPainting, type Diagram, type Painting } from './painting.ts';
import type { RequiredEvent } from './required-events.ts';

/** `opening` fails if the screen shows no figure, and `frames` if the figure has too many. */
export const RULES = ['clutter', 'causes', 'coverage', 'room', 'frames', 'opening'] as const;

export interface Failure {
  readonly rule: (typeof RULES)[number];
  /** Counted from 1. Null for the figure as a whole, or for one without frames. */
  readonly frame: number | null;
  readonly reason: string;
}

/** The diagrams of one run. */
export interface Figure {
  /** Without the overview. */
  readonly frames: readonly Diagram[];
  readonly overview: Diagram;
  readonly required: readonly RequiredEvent[];
}

const MAX = { arrows: 30, crossings: 8, struckTexts: 5, hiddenCauses: 2 } as const;
/** Including the overview. */
export const MAX_FRAMES = 12;
/** In CSS pixels. */
const MIN_LANE_GAP = 36;

/**
 * Returns no failures for a legible figure. The overview counts only if there are no frames.
 * @param acceptsBars false to count a cause as hidden although a waiting bar stands for it
 */
export function scoreFigure({ frames, overview, required }: Figure, acceptsBars = true): Failure[] {
  const paintings = (frames.length > 0 ? frames : [overview]).map(recordPainting);
  const ofFrames = paintings.flatMap((painting, index) => {
    const frame = frames.length > 0 ? index + 1 : null;
    return [
      ...toFailures('clutter', frame, checkClutter(painting)),
      ...toFailures(
        'causes',
        frame,
        checkCauses(acceptsBars ? painting : { ...painting, waits: [] }),
      ),
      ...toFailures('coverage', frame, checkFading(painting, paintings[index - 1])),
      ...toFailures('room', frame, checkRoom(painting)),
    ];
  });
  const tooMany = frames.length < MAX_FRAMES ? [] : [`more than ${MAX_FRAMES} frames`];
  return [
    ...ofFrames,
    ...toFailures('coverage', null, checkContent(paintings, overview)),
    ...toFailures('coverage', null, checkCoverage(paintings, required)),
    ...toFailures('frames', null, tooMany),
  ];
}

function toFailures(rule: Failure['rule'], frame: number | null, reasons: readonly string[]) {
  return reasons.map((reason): Failure => ({ rule, frame, reason }));
}

function checkClutter(painting: Painting): string[] {
  const { arrows, crossings, struckTexts } = measureClutter(painting);
  return [
    ...(arrows > MAX.arrows ? [`${arrows} foreground arrows`] : []),
    ...(crossings > MAX.crossings ? [`${crossings} crossings`] : []),
    ...(struckTexts > MAX.struckTexts ? [`${struckTexts} struck texts`] : []),
  ];
}

function checkCauses(painting: Painting): string[] {
  const { length } = listHiddenCauses(painting);
  return length > MAX.hiddenCauses ? [`${length} hidden causes`] : [];
}

function checkRoom({ scene: { plot }, trace, visible }: Diagram): string[] {
  const isVisible = (y: number): boolean =>
    visible.top <= y && y <= Math.min(visible.bottom, plot.area.bottom);
  const unseen = trace.nodes.filter((_, lane) => {
    const rows = plot.rowsOf(lane);
    return rows.length === 0 || !rows.every(({ y }) => isVisible(y));
  });
  const gap = Math.min(...plot.rows.slice(1).map(({ y }, index) => y - plot.rows[index]!.y));
  return [
    ...(unseen.length > 0 ? [`${count(unseen.length, 'lane')} out of view`] : []),
    ...(gap < MIN_LANE_GAP - 1e-6 ? [`lanes ${Math.floor(gap)} px apart`] : []),
  ];
}

/** A frame may fade the past, but not also all the arrows that end after the previous frame. */
function checkFading({ arrows }: Painting, previous: Diagram | undefined): string[] {
  if (arrows.some(({ isForeground }) => isForeground)) return [];
  const past = previous?.trace.data.kind.findLastIndex((_, event) => isInWindow(previous, event));
  return arrows.some(({ until }) => until > (past ?? -1)) ? ['every arrow is faded'] : [];
}

/** A figure must label a message. If its run has none, it must have some text on its lanes. */
function checkContent(paintings: readonly Painting[], { trace }: Diagram): string[] {
  const hasMessages = trace.data.kind.some((_, event) => trace.kind(event) === 'send');
  const hasContent = paintings.some((painting) => {
    const { arrows, texts, scene } = painting;
    const candidates = hasMessages
      ? arrows.filter(({ isForeground }) => isForeground).map(({ label }) => label)
      : texts.filter(({ y }) => y < scene.plot.area.bottom);
    return candidates.some((text) => isReadable(painting, text));
  });
  return hasContent ? [] : [hasMessages ? 'no message is labelled' : 'the figure is empty'];
}

/** Returns one reason for all events that have the same role and the same problem. */
function checkCoverage(paintings: readonly Painting[], required: readonly RequiredEvent[]) {
  const problems = new Map<string, string[]>();
  for (const one of required) {
    const found = paintings.map((painting) => findCoverage(painting, one));
    if (found.includes('labelled')) continue;
    const problem = `${one.role} ${found.includes('unlabelled') ? 'unlabelled' : 'out of view'}`;
    problems.set(problem, [...(problems.get(problem) ?? []), `${one.kind} ${one.event}`]);
  }
  return [...problems].map(([problem, [first, ...more]]) => {
    return `${problem} (${first}${more.length > 0 ? ` and ${more.length} more` : ''})`;
  });
}

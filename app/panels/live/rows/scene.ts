/**
 * The live timeline's scene. It has the marks of every other diagram, but lays out those with a
 * text so that the text stays in place while the axis moves.
 */
import { getWindow } from '../../../model/axis/window.ts';
import type { Point } from '../../../model/canvas/geometry.ts';
import { findStoredData } from '../../../session/tabs.ts';
import { computeTicks } from '../../../timeline/marks/axis/axis.ts';
import { createDrawing, DEFAULT_DISPLAY, type Drawing } from '../../../timeline/plot/drawing.ts';
import { setFocus } from '../../../timeline/plot/focus.ts';
import type { Tick } from '../../../timeline/plot/footer.ts';
import { MARKS, type MarkLayouts, type Scene } from '../../../timeline/scene.ts';
import type { Size } from '../../../ui/page/use-size.ts';
import { layOutCalls, layOutOutages, layOutStates, layOutWaits } from './boxes.ts';
import type { LiveFigure } from './figure.ts';
import { addReasons, layOutCrosses } from './losses.ts';
import { labelLiveArrows } from './pinned-labels.ts';
import { layOutSteps, listCaptions } from './pinned-steps.ts';
import { labelQueues } from './queues.ts';
import { layOutBracket } from './race.ts';
import { createLivePlot, FONT, type Pose } from './plot.ts';

export interface LiveScene extends Scene {
  readonly figure: LiveFigure;
  /** They replace the ticks, whose grid would move behind the arrows. */
  readonly times: readonly Tick[];
  /** The losses of folded messages. */
  readonly crosses: readonly Point[];
  /** True while rows move. No place stays free then, so the discs and labels ride along. */
  readonly isRiding: boolean;
  /** The labels that have faded out since the picture was last at rest. */
  readonly retired?: ReadonlySet<string>;
}

const TICK_SPACING = 120;

/** @param before an earlier frame with the same window, whose texts keep their places */
export function layOutLiveScene(
  figure: LiveFigure,
  pose: Pose,
  size: Size,
  before?: LiveScene,
): LiveScene {
  const { traceIndex } = figure;
  const plot = createLivePlot(figure, pose, size);
  const drawing = {
    ...createDrawing(traceIndex, plot, 'whole', DEFAULT_DISPLAY),
    fontSize: FONT.text,
  };
  setFocus(drawing, figure.focus);
  const own = layOutOwnMarks(drawing, figure, before);
  const others = Object.entries(MARKS)
    .filter(([name]) => !(name in own))
    .map(([name, mark]) => [name, mark.layOut(drawing)] as const);
  // The cast is safe because the keys come from MARKS.
  const marks = { ...Object.fromEntries(others), ...own } as MarkLayouts & typeof own;
  const times = computeTicks(drawing, TICK_SPACING);
  return { ...marks, plot, figure, times, ends: pose.until, isImported: false, leftOut: '' };
}

function layOutInbox(drawing: Drawing, { episode }: LiveFigure): MarkLayouts['inbox'] {
  const { tiles } = MARKS.inbox.layOut(drawing);
  return { tiles, surplus: labelQueues(drawing, episode.queues) };
}

/** The marks that cannot move take their room first. */
function layOutOwnMarks(drawing: Drawing, figure: LiveFigure, before: LiveScene | undefined) {
  const { stop, area } = drawing.plot;
  const isSystem = getWindow(drawing.traceIndex.trace)?.folds !== undefined;
  const isRing = findStoredData(drawing.traceIndex.trace)?.shape === 'ring';
  const bars = layOutCalls(drawing, figure);
  const fixed = {
    breaks:
      stop !== null && stop < area.right ? [{ left: stop, right: stop + 12, label: null }] : [],
    dots: [],
    ticks: [],
    timeouts: [],
    // A job's box already says that its thread is busy.
    ...(isRing && { works: [] }),
    inbox: isRing ? { tiles: [], surplus: [] } : layOutInbox(drawing, figure),
    bars,
    outages: layOutOutages(drawing),
    held: MARKS.held.layOut(drawing),
    bands: layOutStates(drawing, figure, bars),
    partitions: MARKS.partitions.layOut(drawing),
    cuts: MARKS.cuts.layOut(drawing),
    waits: layOutWaits(drawing, figure),
    faults: MARKS.faults.layOut(drawing),
    // The steps of a live system already tell these.
    executions: isSystem ? [] : MARKS.executions.layOut(drawing),
    drops: isSystem ? [] : MARKS.drops.layOut(drawing),
    readRounds: isSystem ? [] : MARKS.readRounds.layOut(drawing),
    annotations: MARKS.annotations.layOut(drawing),
    crosses: layOutCrosses(drawing),
    margin: figure.race ? layOutBracket(drawing, figure.race) : null,
  };
  const isRiding =
    before?.plot.rows.some(({ lane, strand, y }) =>
      drawing.plot.rowsOf(lane).some((row) => row.strand === strand && row.y !== y),
    ) ?? false;
  const explained = addReasons(drawing);
  const steps = layOutSteps(drawing, figure.steps, before?.steps ?? [], isRiding);
  const { tallies } = figure;
  const arrows = labelLiveArrows(drawing, explained, { tallies, before: before?.arrows, isRiding });
  const late = figure.race?.kind === 'too late' ? figure.race.second : null;
  const marked = arrows.map((one) => (one.until === late ? { ...one, isLate: true } : one));
  return { ...fixed, steps, captions: listCaptions(drawing, steps), arrows: marked, isRiding };
}

/**
 * The live timeline's scene. It has the marks of every other diagram, but lays out those with a
 * text so that the text stays in place while the axis moves.
 */
import { getWindow } from '../../../model/axis/window.ts';
import { findStoredData } from '../../../session/tabs.ts';
import { getArrowLayout } from '../../../timeline/marks/arrow-layout.ts';
import { computeTicks } from '../../../timeline/marks/axis/axis.ts';
import { createDrawing, DEFAULT_DISPLAY, type Drawing } from '../../../timeline/plot/drawing.ts';
import { setFocus } from '../../../timeline/plot/focus.ts';
import type { Tick } from '../../../timeline/plot/footer.ts';
import { MARKS, type MarkLayouts, type Scene } from '../../../timeline/scene.ts';
import type { Size } from '../../../ui/page/use-size.ts';
import { layOutCalls, layOutOutages, layOutStates, layOutWaits, layOutDividers } from './boxes.ts';
import type { LiveFigure } from './figure.ts';
import { layOutArrows } from './pinned-labels.ts';
import { layOutSteps, listCaptions } from './pinned-steps.ts';
import { layOutBracket } from './race.ts';
import { createLivePlot, FONT, type Pose } from './plot.ts';

export interface LiveScene extends Scene {
  readonly figure: LiveFigure;
  /** They replace the ticks, whose grid would move behind the arrows. */
  readonly times: readonly Tick[];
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
  const own: Partial<MarkLayouts> = layOutOwnMarks(drawing, figure, before);
  const others = Object.entries(MARKS)
    .filter(([name]) => !(name in own))
    .map(([name, mark]) => [name, mark.layOut(drawing)] as const);
  // The cast is safe because the keys come from MARKS.
  const marks = { ...Object.fromEntries(others), ...own } as MarkLayouts;
  const times = computeTicks(drawing, TICK_SPACING);
  return { ...marks, plot, figure, times, ends: pose.until, isImported: false, leftOut: '' };
}

/** The marks that cannot move take their room first. */
function layOutOwnMarks(drawing: Drawing, figure: LiveFigure, before: LiveScene | undefined) {
  const { stop, area } = drawing.plot;
  const isSystem = getWindow(drawing.traceIndex.trace)?.folds !== undefined;
  const fixed = {
    breaks:
      stop !== null && stop < area.right ? [{ left: stop, right: stop + 12, label: null }] : [],
    dots: [],
    ticks: [],
    timeouts: [],
    // A job's box already says that its thread is busy.
    ...(findStoredData(drawing.traceIndex.trace)?.shape === 'ring' && {
      works: [],
      inbox: { tiles: [], surplus: [] },
    }),
    bars: layOutCalls(drawing, figure),
    outages: layOutOutages(drawing),
    held: MARKS.held.layOut(drawing),
    bands: layOutStates(drawing),
    partitions: layOutDividers(drawing, figure),
    waits: layOutWaits(drawing, figure),
    faults: MARKS.faults.layOut(drawing),
    // The steps of a live system already tell these.
    executions: isSystem ? [] : MARKS.executions.layOut(drawing),
    drops: isSystem ? [] : MARKS.drops.layOut(drawing),
    readRounds: isSystem ? [] : MARKS.readRounds.layOut(drawing),
    annotations: MARKS.annotations.layOut(drawing),
    margin: figure.race ? layOutBracket(drawing, figure.race) : null,
  };
  // While rows pass each other, no place stays free. The discs ride along, and the labels wait.
  const isRiding =
    before?.plot.rows.some(({ lane, y }) => (drawing.plot.rowsOf(lane)[0]?.y ?? y) !== y) ?? false;
  const steps = layOutSteps(drawing, figure.steps, before?.steps ?? [], isRiding);
  const arrows = isRiding
    ? getArrowLayout(drawing).arrows
    : layOutArrows(drawing, before?.arrows ?? null);
  const late = figure.race?.kind === 'too late' ? figure.race.second : null;
  const marked = arrows.map((one) => (one.until === late ? { ...one, isLate: true } : one));
  return { ...fixed, steps, captions: listCaptions(drawing, steps), arrows: marked };
}

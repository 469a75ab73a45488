/**
 * Exported image of a run: the diagram with lane names, and an optional title, list of steps and
 * legend. It uses the page's layout and painter, and can be drawn with any brush.
 */
import { sum } from 'd3-array';
import { getDiagramSettings as lessonPicture } from '../../../model/run/diagram-settings.ts';
import type { Player } from '../../../session/player.ts';
import { computeHighlights } from '../../../model/run/highlights.ts';
import { describeVerdict } from '../../../model/text/claim-text.ts';
import { hasSpec, type OpenRecording } from '../../../model/run/open-run.ts';
import { drawLabel, fillBox, strokePath, type Brush } from '../../../model/canvas/brush.ts';
import { DEFAULT_DISPLAY } from '../../../timeline/plot/drawing.ts';
import { computeLayout } from '../../../timeline/layout.ts';
import { buildLegend } from '../../../timeline/legend.ts';
import { hasOwnElasticScale } from '../../../model/axis/elastic-axis.ts';
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import { paint } from '../../../timeline/paint.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { paintPlayhead, layOutPlayhead } from '../../../timeline/marks/playhead.ts';
import type { Scene } from '../../../timeline/scene.ts';
import { arrangeForExport } from '../../../model/run/arrangement.ts';
import { computeMinHeight, type PlotPairing } from '../../../timeline/plot/plot.ts';
import { getTraceIndex } from '../../../model/trace-index/trace-index.ts';
import { fit, type TimeView } from '../../../model/axis/view.ts';
import { getInset } from '../../../timeline/insets/inset.ts';
import { logsWidth } from '../../../timeline/logs/width.ts';
import { layOutExtras, type ImageExtras } from './image-extras.ts';
import type { ImageFrame } from './image-frames.ts';
import { layOutStepList, type Conclusion } from './image-steps.ts';
import { boxAround, line } from '../../../model/canvas/geometry.ts';
import { findConclusion, listSteps, type Step } from '../../../model/figure/steps.ts';
import { findStoryView } from '../../../model/run/story-view.ts';
import { PARTING_LABEL } from '../../../model/run/parting.ts';
import { computeGutter, fitLaneNames } from '../../../timeline/plot/gutter.ts';
import { getRowTitle } from '../../../timeline/plot/lane-names.ts';
import { getLaneSubtitle } from '../../../timeline/plot/lane-subtitle.ts';
import { withOffset } from './offset.ts';
import { legendHeight, paintLegend, placeLegend, type ImageLegendItem } from './swatches.ts';
import type { TimeScale } from '../../../model/axis/axis.ts';
import { EDGE, fitText, layOutText } from './image-text.ts';
import { LINE, measure, write } from '../../../timeline/insets/text.ts';
import { layOutCover, paintCover } from '../../../timeline/marks/cover.ts';
import type { Selection } from '../../../model/figure/fold/overview.ts';

export interface ImageOptions {
  /** The run's figure, the whole run, or the screen: an open step, or else the visible range. */
  readonly of: 'figure' | 'run' | 'screen';
  readonly width: number;
  readonly steps: boolean;
  readonly title: boolean;
  readonly legend: boolean;
  /** Each run's frame of the open step. */
  readonly frames?: ReadonlyMap<OpenRecording, ImageFrame>;
  /** Set if the run is cut off at an open question: the scale of the whole run. */
  readonly questionScale?: TimeScale;
}

export interface RunImage {
  readonly width: number;
  readonly height: number;
  /** Text description of the image. */
  readonly title: string;
  draw(brush: Brush, palette: Palette): void;
}

/** On paper, the smallest text has 14 px / 780 px × 16 cm, which is 8.1 pt. */
export const WIDTHS = { slide: 1280, paper: 780 } as const;
/** Minimum height of a diagram. With a title and a few steps, one diagram fills a 16:9 slide. */
const HEIGHT = { single: 480, half: 400 } as const;

/** What one of two compared runs shares with the other. */
export interface ComparisonHalf extends PlotPairing {
  readonly name: string;
  /** Widths of the lane names and of the logs. */
  readonly gutter: number;
  readonly logs: number;
  readonly timeScale: TimeScale;
  readonly differs: Uint8Array | null;
  readonly shown: Selection;
  /** The view of both runs' figures. */
  readonly figure: TimeView | null;
}

export function createImage(run: OpenRecording, state: Player, choice: ImageOptions): RunImage {
  const { figure, notes, legend } = layOutRun(run, state, choice, null);
  return toImage(run.title, choice.width, [figure, notes, layOutLegend(legend, choice.width)]);
}

export function toImage(title: string, width: number, parts: readonly ImageExtras[]): RunImage {
  const content = stackParts(parts);
  const { height } = content;
  return {
    width,
    height,
    title,
    draw(brush, palette) {
      fillBox(brush, { left: 0, right: width, top: 0, bottom: height }, palette.paper);
      content.paint(brush, palette);
    },
  };
}

/** @param above the space above the first part */
export function stackParts(parts: readonly ImageExtras[], above = 0): ImageExtras {
  return {
    height: above + sum(parts, (part) => part.height),
    paint(brush, palette) {
      let top = above;
      for (const part of parts) {
        withOffset(brush, 0, top, () => part.paint(brush, palette));
        top += part.height;
      }
    },
  };
}

/** Returns the diagram with its title, the text that goes below it, and its legend's items. */
export function layOutRun(
  run: OpenRecording,
  state: Player,
  choice: ImageOptions,
  half: ComparisonHalf | null,
) {
  const subject = chooseSubject(run, choice, half);
  const scene = layOutScene(subject, state, choice, half);
  const playhead = choice.of === 'screen' && !subject.frame ? state : null;
  const { width } = choice;
  const extras = layOutExtras(subject, scene, playhead, { width, logs: width - scene.plot.width });
  const diagram: ImageExtras = {
    height: scene.plot.height + extras.height,
    paint(brush, palette) {
      paintParting(brush, scene, palette);
      paint(brush, scene, palette);
      paintNames(brush, scene, listNames(subject, scene, width), palette);
      extras.paint(brush, palette);
      if (choice.questionScale) {
        paintCover(brush, { ...layOutCover(scene, scene.ends), caption: '' }, palette);
      } else if (playhead) paintPlayhead(brush, layOutPlayhead(scene, playhead.at), palette);
    },
  };
  const title = choice.title ? [layOutTitle(run, subject.verdicts, width)] : [];
  const steps = choice.steps ? subject.steps : [];
  return {
    figure: stackParts([...title, diagram]),
    notes: layOutNotes(half?.name ?? '', scene.leftOut, steps, width),
    legend: choice.legend ? buildLegend(scene).filter(({ isInStrip }) => isInStrip) : [],
  };
}

/** @param name says which of two runs the note and the steps are about */
export function layOutNotes(
  name: string,
  note: string,
  steps: Subject['steps'],
  width: number,
): ImageExtras {
  const list = layOutStepList(steps, width - 2 * EDGE);
  return stackParts([
    layOutText(note !== '' || steps.length > 0 ? name : '', 'heading', width),
    layOutText(note, 'note', width),
    {
      height: list.height,
      paint: (brush, palette) => withOffset(brush, EDGE, 0, () => list.paint(brush, palette)),
    },
  ]);
}

export function layOutLegend(items: readonly ImageLegendItem[], width: number): ImageExtras {
  const legend = placeLegend(items, width - 2 * EDGE);
  return {
    height: legend.length > 0 ? legendHeight(legend) + EDGE : 0,
    paint: (brush, palette) =>
      withOffset(brush, EDGE, 4, () => paintLegend(brush, legend, palette)),
  };
}

/** What an image draws: a run, or one frame of it. */
interface Subject extends Pick<OpenRecording, 'trace' | 'verdicts'> {
  readonly run: OpenRecording;
  readonly frame: ImageFrame | undefined;
  readonly inset: ReturnType<typeof getInset>;
  readonly steps: readonly (Step | Conclusion)[];
}

/**
 * A frame has no inset and no later verdict, because they would show the future. An inset would
 * also separate a compared run from its axis.
 */
function chooseSubject(
  run: OpenRecording,
  { of, frames, questionScale }: ImageOptions,
  half: ComparisonHalf | null,
): Subject {
  const frame = of === 'screen' ? frames?.get(run) : undefined;
  const { trace, verdicts } = frame?.frame ?? run;
  const inset = frame || half || questionScale ? null : getInset(run);
  const conclusion = findConclusion(run);
  const numbered = listSteps(run).filter(({ isMinor }) => !isMinor);
  const steps = frame?.steps ?? [...numbered, ...(conclusion ? [conclusion] : [])];
  return { run, frame, trace, verdicts, inset, steps };
}

function layOutScene(
  { run, frame: step, inset }: Subject,
  state: Player,
  { of, width, questionScale }: ImageOptions,
  half: ComparisonHalf | null,
): Scene {
  const opened = step?.frame;
  const { trace, spans, verdicts } = opened ?? state.excerpt ?? run;
  const arrangement = arrangeForExport(state.lanes);
  const index = getTraceIndex(trace, spans);
  const timeScale = (step ?? half)?.timeScale ?? questionScale ?? getTimeScale(trace, state.axis);
  // A history has no figure, and its labels fit only at the zoom of the screen.
  const own = hasOwnElasticScale(trace) ? state.view : findStoryView(run, state.axis);
  const figure = half ? half.figure : own;
  const view = { figure, screen: (opened ?? state).view, run: null }[of] ?? fit(timeScale);
  const least = half ? HEIGHT.half : HEIGHT.single;
  const height = Math.max(least, Math.round(computeMinHeight(index, arrangement) * 1.6));
  const frame = {
    width: width - (half?.logs ?? logsWidth(trace, width, inset)),
    gutter: half?.gutter ?? computeGutter(trace, width, arrangement),
    pairing: half ? { hasAxis: half.hasAxis, parting: opened ? null : half.parting } : undefined,
    height,
    view,
    furniture: 'whole',
    timeScale,
    arrangement,
    hasQuestion: questionScale !== undefined,
  } as const;
  const highlights = {
    selection: state.selected,
    verdicts,
    ...computeHighlights(opened ?? run, state),
  };
  const options = lessonPicture(run);
  const shown = {
    ...DEFAULT_DISPLAY,
    ...highlights,
    differs: opened ? null : (half?.differs ?? null),
    shown: opened ? null : (half?.shown ?? null),
    options,
    showsSteps: !questionScale,
    showsAll: state.all,
  };
  return computeLayout(index, frame, shown);
}

/** Returns each row's name and its second line. */
function listNames({ trace }: Subject, { plot }: Scene, width: number) {
  const room = plot.area.left - EDGE - 2;
  return plot.rows.map((row) => {
    const isFitted = trace.data.annotations && row.members.length === 1;
    const title = isFitted
      ? (fitLaneNames(trace, width)[row.lane] ?? '')
      : fitText(getRowTitle(row), 'value', room);
    const text = fitText(getLaneSubtitle(trace, plot.rows, row), 'words', room);
    return { title: row.first ? title : '', text };
  });
}

/** A thread's name is level with its lane, below its node's name. A group is below the name. */
function paintNames(
  brush: Brush,
  { plot }: Scene,
  names: readonly { readonly title: string; readonly text: string }[],
  { ink, soft }: Palette,
): void {
  plot.rows.forEach(({ y, strand }, row) => {
    const { title = '', text = '' } = names[row] ?? {};
    const isThread = strand !== null;
    const head = { x: EDGE, y: isThread ? y - 18 : y, align: 'left' } as const;
    if (title !== '') write(brush, title, { ...head, font: 'value', color: ink });
    const spot = isThread ? { x: EDGE + 6, y } : { x: EDGE, y: y + LINE };
    const color = isThread ? ink : soft;
    if (text !== '') write(brush, text, { ...spot, align: 'left', font: 'words', color });
  });
}

function paintParting(brush: Brush, { plot }: Scene, { accent, paper }: Palette): void {
  if (!plot.parting) return;
  const { x, label: box } = plot.parting;
  const pen = { color: accent, width: 1.5, dash: [5, 4] };
  strokePath(brush, line(x, 0, x, plot.hasAxis ? box.top : plot.height), pen);
  if (!plot.hasAxis) return;
  const centre = { x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 };
  const width = measure(PARTING_LABEL, 'words') + 8;
  fillBox(brush, boxAround(centre, width, box.bottom - box.top), accent);
  const label = { ...centre, align: 'center', text: PARTING_LABEL } as const;
  drawLabel(brush, label, { face: 'words', color: paper });
}

/** @param moment names the time of a picture that has no axis */
export function layOutTitle(
  run: OpenRecording,
  [worst]: OpenRecording['verdicts'],
  width: number,
  moment = '',
): ImageExtras {
  const verdict = worst ? describeVerdict(worst) : '';
  const below = hasSpec(run)
    ? [`seed ${run.spec.seed}`, verdict, `fingerprint ${run.fingerprint}`]
    : [verdict];
  const details = [moment, ...below].filter((one) => one !== '').join(' · ');
  return stackParts(
    [layOutText(run.title, 'title', width), layOutText(details, 'note', width)],
    EDGE / 2,
  );
}

/**
 * Exported image of a run: the diagram with lane names, and an optional title and legend. It uses
 * the page's layout and painter, and can be drawn with any brush.
 */
import { getDiagramSettings as lessonPicture } from '../run/diagram-settings.ts';
import type { Player } from '../session/player.ts';
import { computeHighlights } from '../run/highlights.ts';
import { describeVerdict } from '../text/claim-text.ts';
import { hasSpec, type OpenRecording } from '../run/open-run.ts';
import { fillBox, type Brush } from '../canvas/brush.ts';
import { DEFAULT_DISPLAY } from '../timeline/plot/drawing.ts';
import { computeLayout } from '../timeline/layout.ts';
import { buildLegend } from '../timeline/legend.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import { paint } from '../timeline/paint.ts';
import type { Palette } from '../canvas/palette.ts';
import { paintPlayhead, layOutPlayhead } from '../timeline/marks/playhead.ts';
import type { Scene } from '../timeline/scene.ts';
import { computeMinHeight } from '../timeline/plot/plot.ts';
import { getTraceIndex } from '../trace-index/trace-index.ts';
import { fit } from '../axis/view.ts';
import { getInset } from '../timeline/insets/inset.ts';
import { logsWidth } from '../timeline/logs/width.ts';
import { layOutExtras } from './image-extras.ts';
import { withOffset } from './offset.ts';
import { legendHeight, paintLegend, placeLegend } from './swatches.ts';
import type { TimeScale } from '../axis/axis.ts';

export interface ImageOptions {
  /** The whole run, or the visible range with the playhead. */
  readonly of: 'run' | 'screen';
  readonly title: boolean;
  readonly legend: boolean;
}

export interface RunImage {
  readonly width: number;
  readonly height: number;
  /** Text description of the image. */
  readonly title: string;
  draw(brush: Brush, palette: Palette): void;
}

const WIDTH = 1280;
const EDGE = 16;
const HEAD = 52;
const TITLE_FONT = '600 16px "Inter Variable", sans-serif';
const NAME_FONT = '600 13px "Inter Variable", sans-serif';
const SMALL_FONT = '12px "Inter Variable", sans-serif';

/** The shared time scale and the differing events, for one of two compared runs. */
export interface ComparisonHalf {
  readonly timeScale: TimeScale;
  readonly differs: Uint8Array | null;
}

export function createImage(
  run: OpenRecording,
  state: Player,
  choice: ImageOptions,
  half: ComparisonHalf = { timeScale: getTimeScale(run.trace, state.axis), differs: null },
): RunImage {
  const scene = layOutScene(run, state, choice, half);
  const legend = choice.legend ? placeLegend(buildLegend(scene), WIDTH - 2 * EDGE) : [];
  const head = choice.title ? HEAD : 0;
  const foot = legend.length > 0 ? legendHeight(legend) + EDGE : 0;
  const { height } = scene.plot;
  const extras = layOutExtras(run, scene, choice.of === 'screen' ? state : null, WIDTH);
  const whole = { left: 0, right: WIDTH, top: 0, bottom: head + height + extras.height + foot };
  return {
    width: WIDTH,
    height: whole.bottom,
    title: run.title,
    draw(brush, palette) {
      fillBox(brush, whole, palette.paper);
      if (choice.title) paintTitle(brush, run, palette);
      withOffset(brush, 0, head, () => {
        paint(brush, scene, palette);
        paintNames(brush, scene, palette);
        extras.paint(brush, palette);
        if (choice.of === 'screen') paintPlayhead(brush, layOutPlayhead(scene, state.at), palette);
      });
      withOffset(brush, EDGE, whole.bottom - foot + 4, () => paintLegend(brush, legend, palette));
    },
  };
}

function layOutScene(
  run: OpenRecording,
  state: Player,
  { of }: ImageOptions,
  { timeScale, differs }: ComparisonHalf,
): Scene {
  const { trace, spans } = run;
  const { lanes: arrangement } = state;
  const index = getTraceIndex(trace, spans);
  const view = (of === 'screen' ? state.view : null) ?? fit(timeScale);
  const height = Math.max(400, Math.round(computeMinHeight(index, arrangement) * 1.6));
  const frame = {
    width: WIDTH - logsWidth(trace, WIDTH, getInset(run)),
    height,
    view,
    furniture: 'whole',
    timeScale,
    arrangement,
  } as const;
  const highlights = {
    selection: state.selected,
    verdicts: run.verdicts,
    ...computeHighlights(run, state),
  };
  const options = lessonPicture(run, state.all);
  const shown = {
    ...DEFAULT_DISPLAY,
    ...highlights,
    differs,
    options,
    showsSteps: true,
    showsAll: state.all,
  };
  return computeLayout(index, { ...frame, gutter: gutterFor(run) }, shown);
}

const NAME_CHARACTER_WIDTH = 7.8;

function gutterFor({ trace: { nodes } }: OpenRecording): number {
  const longest = Math.max(0, ...nodes.map(({ name }) => name.length));
  return Math.min(172, Math.max(56, longest * NAME_CHARACTER_WIDTH + 30));
}

function paintNames(brush: Brush, scene: Scene, { ink }: Palette): void {
  const room = Math.floor((scene.plot.area.left - 22) / NAME_CHARACTER_WIDTH);
  for (const { name, y } of scene.lanes) {
    const shown = name.length <= room ? name : `${name.slice(0, Math.max(1, room - 1))}…`;
    writeAt(brush, { x: EDGE, y, text: shown, font: NAME_FONT }, ink);
  }
}

function paintTitle(brush: Brush, run: OpenRecording, { ink, soft }: Palette): void {
  const worst = run.verdicts[0];
  const verdict = worst ? describeVerdict(worst) : '';
  const below = hasSpec(run)
    ? [`seed ${run.spec.seed}`, verdict, `fingerprint ${run.fingerprint}`]
    : [verdict];
  const details = below.filter((one) => one !== '').join('  ·  ');
  writeAt(brush, { x: EDGE, y: 20, text: run.title, font: TITLE_FONT }, ink);
  writeAt(brush, { x: EDGE, y: 41, text: details, font: SMALL_FONT }, soft);
}

interface Label {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly font: string;
}

function writeAt(brush: Brush, { x, y, text, font }: Label, color: string): void {
  brush.font = font;
  brush.textAlign = 'left';
  brush.textBaseline = 'middle';
  brush.fillStyle = color;
  brush.fillText(text, x, y);
}

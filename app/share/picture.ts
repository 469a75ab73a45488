/**
 * Exported image of a run: the diagram with lane names, and an optional title and legend. It uses
 * the page's layout and painter, and can be drawn with any brush.
 */
import { pictureOf as lessonPicture } from '../run/lesson-picture.ts';
import type { Player } from '../session/player.ts';
import { argumentOf } from '../run/argument.ts';
import { verdictWords } from '../words/claim-words.ts';
import { hasRecipe, type OpenRecording } from '../run/open-run.ts';
import { fillBox, type Brush } from '../canvas/brush.ts';
import { NOTHING_SHOWN } from '../timeline/sheet/drawing.ts';
import { layOut } from '../timeline/layout.ts';
import { legendOf } from '../timeline/legend.ts';
import { paceOf } from '../axis/pace.ts';
import { paint } from '../timeline/paint.ts';
import type { Palette } from '../canvas/palette.ts';
import { paintPlayhead, playheadOn } from '../timeline/marks/playhead.ts';
import type { Scene } from '../timeline/scene.ts';
import { leastHeight } from '../timeline/sheet/sheet.ts';
import { surveyOf } from '../survey/survey.ts';
import { fit } from '../axis/view.ts';
import { legendHeight, paintLegend, placeLegend } from './swatches.ts';
import type { Pace } from '../axis/axis.ts';

export interface PictureChoice {
  /** The whole run, or the visible range with the playhead. */
  readonly of: 'run' | 'screen';
  readonly title: boolean;
  readonly legend: boolean;
}

export interface Picture {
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
export interface Half {
  readonly pace: Pace;
  readonly differs: Uint8Array | null;
}

export function pictureOf(
  run: OpenRecording,
  state: Player,
  choice: PictureChoice,
  half: Half = { pace: paceOf(run.trace, state.axis), differs: null },
): Picture {
  const scene = sceneOf(run, state, choice, half);
  const legend = choice.legend ? placeLegend(legendOf(scene), WIDTH - 2 * EDGE) : [];
  const head = choice.title ? HEAD : 0;
  const foot = legend.length > 0 ? legendHeight(legend) + EDGE : 0;
  const { height } = scene.plot;
  const whole = { left: 0, right: WIDTH, top: 0, bottom: head + height + foot };
  return {
    width: WIDTH,
    height: whole.bottom,
    title: run.title,
    draw(brush, palette) {
      fillBox(brush, whole, palette.paper);
      if (choice.title) paintTitle(brush, run, palette);
      moved(brush, 0, head, () => {
        paint(brush, scene, palette);
        paintNames(brush, scene, palette);
        if (choice.of === 'screen') paintPlayhead(brush, playheadOn(scene, state.at), palette);
      });
      moved(brush, EDGE, head + height + 4, () => paintLegend(brush, legend, palette));
    },
  };
}

function sceneOf(
  run: OpenRecording,
  state: Player,
  { of }: PictureChoice,
  { pace, differs }: Half,
): Scene {
  const { trace, spans } = run;
  const { lanes: arrangement } = state;
  const survey = surveyOf(trace, spans);
  const view = (of === 'screen' ? state.view : null) ?? fit(pace);
  const height = Math.max(400, Math.round(leastHeight(survey, arrangement) * 1.6));
  const sheet = {
    width: WIDTH,
    height,
    view,
    furniture: 'whole',
    timeScale: pace,
    arrangement,
  } as const;
  const told = { selection: state.selected, verdicts: run.verdicts, ...argumentOf(run, state) };
  const picture = lessonPicture(run, state.all);
  const shown = { ...NOTHING_SHOWN, ...told, differs, picture };
  return layOut(survey, { ...sheet, gutter: gutterFor(run) }, shown);
}

const NAME = 7.8;

function gutterFor({ trace: { nodes } }: OpenRecording): number {
  const longest = Math.max(0, ...nodes.map(({ name }) => name.length));
  return Math.min(172, Math.max(56, longest * NAME + 30));
}

function paintNames(brush: Brush, scene: Scene, { ink }: Palette): void {
  const room = Math.floor((scene.plot.area.left - 22) / NAME);
  for (const { name, y } of scene.lanes) {
    const shown = name.length <= room ? name : `${name.slice(0, Math.max(1, room - 1))}…`;
    writeAt(brush, { x: EDGE, y, text: shown, font: NAME_FONT }, ink);
  }
}

function paintTitle(brush: Brush, run: OpenRecording, { ink, soft }: Palette): void {
  const worst = run.verdicts[0];
  const verdict = worst ? verdictWords(worst) : '';
  const below = hasRecipe(run)
    ? [`seed ${run.spec.seed}`, verdict, `fingerprint ${run.fingerprint}`]
    : [verdict];
  const words = below.filter((one) => one !== '').join('  ·  ');
  writeAt(brush, { x: EDGE, y: 20, text: run.title, font: TITLE_FONT }, ink);
  writeAt(brush, { x: EDGE, y: 41, text: words, font: SMALL_FONT }, soft);
}

interface Words {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly font: string;
}

function writeAt(brush: Brush, { x, y, text, font }: Words, color: string): void {
  brush.font = font;
  brush.textAlign = 'left';
  brush.textBaseline = 'middle';
  brush.fillStyle = color;
  brush.fillText(text, x, y);
}

export function moved(brush: Brush, x: number, y: number, draw: () => void): void {
  brush.save();
  brush.translate(x, y);
  draw();
  brush.restore();
}

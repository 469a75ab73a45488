/** The cover of every lesson's question, which must not cut or hide a label. */
import { expect, it } from 'vitest';
import { CATALOGUE } from '../../../scenarios/catalogue.ts';
import { getTimeScale } from '../../model/axis/time-scale.ts';
import { textWidth } from '../../model/canvas/label-placer.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import { openRun } from '../../model/run/open-run.ts';
import { truncateRun, viewForQuestion } from '../../model/run/question-state.ts';
import { getOpeningAxis } from '../../model/run/story-view.ts';
import { SAMPLE, shownSample } from '../../testing/sample-run.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { computeLayout } from '../layout.ts';
import { LAYERS } from '../paint.ts';
import { DEFAULT_DISPLAY } from '../plot/drawing.ts';
import { computeGutter } from '../plot/gutter.ts';
import type { Scene } from '../scene.ts';
import { createRecordingBrush } from '../testing/brush.ts';
import { colorNames } from '../testing/color-names.ts';

it.each(CATALOGUE)('cuts no label of $id', ({ id, variants, seed }) => {
  const spec = { ...SAMPLE, scenario: id, variant: variants[0]!.id, seed };
  const payload = shownSample(spec, true);
  const whole = openRun(payload);
  const question = payload.question!;
  const { trace, spans } = truncateRun(whole, question.stop);
  const axis = getOpeningAxis(whole);
  const state = { question, whole, given: null, isRevealed: false, example: null };
  const plot = {
    height: 460,
    view: viewForQuestion(state, axis),
    axis,
    timeScale: getTimeScale(whole.trace, axis),
    furniture: 'whole',
    hasQuestion: true,
  } as const;
  const display = { ...DEFAULT_DISPLAY, options: getDiagramSettings(whole) };
  for (const width of [390, 880, 1280]) {
    const options = { ...plot, width, gutter: computeGutter(trace, width) };
    const scene = computeLayout(getTraceIndex(trace, spans), options, display);
    expect(listCutLabels(scene), `${width} px`).toEqual([]);
  }
});

/** Lists the painted words that reach beyond the cover's edge. */
function listCutLabels(scene: Scene): readonly string[] {
  const { brush } = createRecordingBrush(new Map());
  const cut: string[] = [];
  brush.fillText = (text, x) => {
    const size = Number(/([\d.]+)px/.exec(brush.font)?.[1]);
    const width = textWidth(text, 'words', size);
    const { textAlign } = brush;
    const right = x + (textAlign === 'left' ? width : textAlign === 'center' ? width / 2 : 0);
    if (text.length > 1 && right > scene.plot.stop! + 1) cut.push(text);
  };
  for (const paintLayer of LAYERS) paintLayer(brush, scene, colorNames());
  return cut;
}

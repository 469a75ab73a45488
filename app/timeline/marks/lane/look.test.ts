/** The look of a figure: boxes on the lanes, few dots and labels, and text that can be read. */
import { describe, expect, it } from 'vitest';
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import { fit } from '../../../model/axis/view.ts';
import { crossesBox, distance } from '../../../model/canvas/geometry.ts';
import { labelBox } from '../../../model/canvas/label-placer.ts';
import { getDiagramSettings } from '../../../model/run/diagram-settings.ts';
import { findStoryView } from '../../../model/run/story-view.ts';
import { getTraceIndex } from '../../../model/trace-index/trace-index.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { SCENARIOS } from '../../../../scenarios/all.ts';
import { computeLayout } from '../../layout.ts';
import { buildLegend } from '../../legend.ts';
import { paint } from '../../paint.ts';
import { DEFAULT_DISPLAY, type DisplayState } from '../../plot/drawing.ts';
import type { Scene } from '../../scene.ts';
import { createRecordingBrush } from '../../testing/brush.ts';
import { colorNames } from '../../testing/color-names.ts';

describe('put versus update', () => {
  const scene = layOutLesson('store/put-versus-update');
  const boxes = [...scene.bars, ...scene.held];

  it('has its calls and values on their lanes, with the text inside', () => {
    for (const { top, bottom, label } of boxes) {
      expect(scene.plot.rows.map(({ y }) => y)).toContainEqual(expect.closeTo((top + bottom) / 2));
      expect(label?.y).toBeCloseTo((top + bottom) / 2);
    }
    expect(scene.bands).toEqual([]);
  });

  it('starts and ends every arrow at the edge of a box', () => {
    const edges = boxes.flatMap(({ top, bottom }) => [top, bottom]);
    for (const { y } of scene.arrows.flatMap(({ points }) => points))
      expect(edges).toContainEqual(expect.closeTo(y));
  });

  it('has each step beside its event, clear of the box', () => {
    expect(scene.captions).toHaveLength(3);
    for (const step of scene.steps) {
      expect(Math.abs(step.y - step.anchor.y)).toBeGreaterThan(20);
      expect(distance(step, step.anchor)).toBeLessThan(50);
    }
  });

  it('needs no legend for its labelled marks', () => {
    const labelled = buildLegend(scene).filter(({ isInStrip }) => !isInStrip);
    expect(labelled.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(['request', 'reply', 'ok', 'held', 'step']),
    );
  });

  it('has dots only under Show all', () => {
    expect(scene.dots.some(({ isDrawn }) => isDrawn)).toBe(false);
    const { dots } = layOutLesson('store/put-versus-update', { showsAll: true });
    expect(dots.filter(({ isDrawn }) => isDrawn).length).toBeGreaterThan(8);
  });
});

describe('the election', () => {
  const scene = layOutLesson('raft/election', { showsSteps: false });

  it('is painted in the text font, at 14 px or more', () => {
    const { brush } = createRecordingBrush(new Map());
    const fonts = new Set<string>();
    brush.fillText = () => void fonts.add(brush.font);
    paint(brush, scene, colorNames());
    expect([...fonts].join('\n')).toMatch(/^(\d+ 1[4-9]px "Inter.*\n?)+$/);
  });

  it('names roles and terms in words that no arrow crosses', () => {
    const labels = scene.bands.flatMap(({ label }) => label ?? []);
    expect(labels.map(({ text }) => text)).toContain('candidate, term 1');
    const crossed = labels.filter((label) =>
      scene.arrows.some(
        ({ points, isBackground }) =>
          !isBackground && crossesBox(points, labelBox(label.text, 'words', label)),
      ),
    );
    expect(crossed).toEqual([]);
  });

  it('names its timeouts', () => {
    expect(new Set(scene.timeouts.map(({ text }) => text))).toEqual(new Set(['election timeout']));
  });
});

it('labels a relayed message once, and no timer that paces the workload', () => {
  const { arrows, timeouts } = layOutLesson('kvs/watch-chaining', { verdicts: [] });
  expect(arrows.filter(({ label }) => label?.text === 'new job 7')).toHaveLength(1);
  expect(timeouts).toEqual([]);
});

it('keeps the dots that a clock counts', () => {
  const { dots, annotations } = layOutLesson('classics/lamport-clocks');
  const stamps = annotations.filter(({ kind }) => kind === 'value');
  expect(dots.filter(({ isDrawn }) => isDrawn)).toHaveLength(stamps.length);
});

it('shows the ring’s Master as the leader of the epoch that it starts', () => {
  const { bands } = layOutLesson('ring/resize', {}, 'repaired-lossy');
  expect(bands).toContainEqual(expect.objectContaining({ term: 1, stance: 'leads' }));
});

function layOutLesson(id: string, display: Partial<DisplayState> = {}, variant?: string): Scene {
  const { lesson } = SCENARIOS.find((one) => one.lesson.id === id)!;
  const run = sampleRun({
    scenario: id,
    variant: variant ?? lesson.variants[0]!.id,
    seed: lesson.seed,
  });
  const view = findStoryView(run, 'story') ?? fit(getTimeScale(run.trace, 'story'));
  const options = getDiagramSettings(run, false);
  return computeLayout(
    getTraceIndex(run.trace, run.spans),
    { width: 1024, height: 530, gutter: 80, furniture: 'whole', axis: 'story', view },
    { ...DEFAULT_DISPLAY, verdicts: run.verdicts, options, showsSteps: true, ...display },
  );
}
